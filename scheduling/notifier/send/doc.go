// Package send makes one try to deliver notifications to one receiver, in the format of its service. Queueing, grouping
// and retries are the notifier's. It does not link Raft, so that commands can call [Check].
//
// # What it promises
//
// A try has succeeded only if the service has confirmed it in the way that it documents. It ends with its timeout or
// its context. No error shows a secret of the receiver, in whole or in a longer part, also if the server repeats it.
//
// A batch is worded once, as a note, and each service renders that. A note is shortened until it is within the
// service's limit: output first, then the list of a group, then long lines. Title and link stay. What jobs have written
// loses its terminal codes and control characters, and cannot become a mention, a link or markup in a chat.
//
// # What happens when things fail
//
// The error says what the server has answered, and what to do. It is a [BusyError] if the service asks for a pause.
// It is a [RefusedError] if the service rejects the content, so that only a shorter message can succeed.
// Trying again is safe: at worst a message arrives twice.
//
// A mail goes to the recipients that the server accepts, and is then delivered. It fails only before anyone has it.
//
// PagerDuty takes one event for each request. A Sender remembers which ones a try that failed has delivered, and goes on
// from there. A new leader begins again.
//
// # Bounds
//
// A request follows no redirect, uses only the configured proxy, and of its answer 4 KiB are read. A template cannot
// recurse, loops only over the events, and has a budget for the texts that it makes.
//
// # Concurrency
//
// Any goroutine may call a Sender. It has no goroutines but those of idle connections, which Close ends.
package send

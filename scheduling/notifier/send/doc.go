// Package send makes a single try to deliver notifications to one receiver, in the format of its service. Package
// notifier is responsible for queueing, grouping and retries. This package does not link Raft, so CLI commands can call
// [Check].
//
// # Guarantees
//
// A try succeeds only if the service confirms it in the documented way. A try ends when its timeout expires or its
// context is canceled. Errors never contain a receiver's secret or a long part of one, even if the server echoes it.
//
// A batch is first turned into a service-independent note, which each service then renders. If the result exceeds the
// service's limit, the note is shortened: first the output, then the list of grouped events, and then long lines. The
// title and the link are kept. Terminal codes and control characters are removed from the output of jobs, and that
// output cannot become a mention, a link or markup in a chat.
//
// # Failures
//
// An error includes the server's response and suggests a fix. It is a [BusyError] if the service asks for a pause, and
// a [RefusedError] if the service rejects the content, so that only a shorter message can succeed. Retrying is safe; at
// worst, a message arrives twice.
//
// An email is sent to the recipients that the server accepts, and then counts as delivered. It fails only if no
// recipient has received it.
//
// PagerDuty accepts one event per request. A Sender remembers which events a failed try has delivered, and continues
// after them. A new leader starts from the beginning.
//
// # Limits
//
// Requests follow no redirects and use only the configured proxy. At most 4 KiB of a response are read. A template
// cannot recurse, can loop only over the events, and has a budget for the text that it produces.
//
// # Concurrency
//
// A Sender is safe for concurrent use. Its only goroutines belong to idle connections, and Close stops them.
package send

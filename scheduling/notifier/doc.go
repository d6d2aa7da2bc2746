// Package notifier decides when notifications are sent, and records the result of each try in the log. Apply queues the
// notifications, and package send delivers them.
//
// The leader runs five loops. The courier delivers to notify blocks. The dispatcher delivers to receivers, and handles
// grouping, quiet hours and the heartbeat. The watcher reports late runs and the problems that last. Two timers
// advance silences and request reminders. A further loop runs on every server, and reports when there is no leader.
//
// # Guarantees
//
// Delivery is at least once. A notification leaves the queue only through a log entry that is written after the
// receiver has accepted it or the tries are exhausted. If the leader dies before that entry, the next leader sends the
// notification again with the same event ID. A receiver gets the notifications of each job in order; a notify block
// gets them in any order.
//
// The notifier never blocks other components, because it only reads the store and proposes commands. The cost of
// queueing does not depend on how a service responds.
//
// # States of a notification
//
//	pending -> delivered (and removed)
//	   |  ^
//	   |  `-- a try failed: pending until the next try
//	   |----> failed: the tries are exhausted
//	   |----> withdrawn (and removed) by Apply: a silence covers it
//	   `----> dropped by Apply: the queue was full
//
// # Failures
//
// After a failed try, the delay doubles from one second up to ten minutes, and is randomly shortened by up to a
// quarter. The tries end one day after the first. If a service asks for a pause, the notifier waits for that long, up
// to ten minutes. If a service rejects the content of a message, Apply shortens the message, splits it, and finally
// drops it. If a result cannot be recorded, the notifier retries the proposal, and starts no new tries until it
// succeeds.
//
// # Limits
//
// The courier and the dispatcher each run up to 64 tries and 4 commands at a time. One receiver gets at most 4
// concurrent tries, or one if its last try failed, so that unresponsive receivers cannot starve the others. The courier
// also allows only 8 tries for each host and one command for each job.
//
// # Concurrency
//
// At most one call of Run and one call of WatchLeader may be active at a time. Each owns the goroutines that it starts.
package notifier

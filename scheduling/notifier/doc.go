// Package notifier decides when notifications are sent, and logs what came of each try. Apply queues them;
// package send makes the tries.
//
// The leader has five loops. The courier delivers to notify blocks, the dispatcher to receivers, which includes
// grouping, quiet hours and the heartbeat. The watcher finds late runs and problems of the cluster. Two timers end
// silences and ask for reminders. Another loop runs on every node, and sends that there is no leader.
//
// # What it promises
//
// At least once: a notification leaves the queue only by an entry that is written
// after the receiver has taken it, or after the tries have ended. A leader that
// dies in between leaves it to the next, which sends it again, with the same event
// ID. A receiver gets what is about one job in its order; a notify block in no order.
//
// Nobody waits for it: it only reads the store and proposes. The cost of queueing
// does not depend on how a service answers.
//
// # States of a notification
//
//	pending -> delivered (and forgotten)
//	   |  ^
//	   |  `-- a try failed: pending again, until its next time
//	   |----> failed: the tries have ended
//	   |----> withdrawn (and forgotten): a silence covers it, by Apply
//	   `----> dropped: the queue was full, by Apply
//
// # What happens when things fail
//
// After a try that failed the next one is due after a pause that doubles from one second
// to ten minutes, less up to a quarter at random; a day after the first try it is the
// last. A service that asks for a pause is left alone for that long, ten minutes at most.
// If a service rejects the content of a message, Apply shortens, splits and finally drops it.
// What cannot be recorded is recorded again, and meanwhile nothing new is begun.
//
// # Bounds
//
// Courier and dispatcher each have 64 tries under way at a time, 4 of them to one
// receiver, and one to a receiver whose last try failed, so that those that hang leave
// room for the others. Each runs 4 commands at a time. The courier also keeps to 8 tries
// for one host, and to one command of each job.
//
// # Concurrency
//
// One Run at a time, and one WatchLeader. Each owns every goroutine that it starts.
package notifier

// Package trigger implements a node's side of boot and path triggers. It observes the machine and reports events to the
// log.
//
// For each trigger and node, the log stores the node's last observation ([model.Mark]). A report names the mark that it
// replaces, so a repeated or late report has no effect. A change that happens while the agent is down is detected when
// the agent starts. Apply decides whether a report starts a run.
//
// Paths are polled instead of being watched with inotify. Polling also detects writes by other machines to a network
// file system, works for directories that do not exist yet, and has no queue that can overflow. A file system that
// hangs blocks only its own trigger.
//
// A failed report is repeated after the next poll. An error on a path is logged once and is a lasting error of the
// node, and polling continues.
package trigger

// Package trigger is the node's half of boot and path triggers: it looks at the machine, and reports to the log.
//
// The log has, for each trigger and node, what the node saw last ([model.Mark]). A report names the mark that it
// replaces, so one that is repeated or late changes nothing, and a change while the agent was down is found at its
// next start. Whether a run follows is for Apply to decide.
//
// Paths are polled, not watched with inotify: that also sees what other machines write to a network file system,
// needs no watch on folders that are yet to be made, and has no queue that overflows. A file system that hangs holds
// up its own trigger and nothing else.
//
// A report that fails is made again after the next look. Errors of a path are logged once, and it is looked at again.
package trigger

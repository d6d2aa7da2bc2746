// Package nodestate is the part of the replicated state that one node needs in order to run its jobs.
//
// The executor reads through the interfaces [State] and [View], which have two implementations. On a server, [Full]
// reads the replica. On a worker, a [Slice] holds only the rows that concern that worker: the shards that it holds or
// owes a result for, their runs, tasks, items, outputs and secrets, every run that blocks them, the triggers that it
// watches, the workspaces that it keeps, its own row and the settings.
//
// A slice is a pure function of the state and the node. A server computes it with a [Feed], which also returns what
// has changed since the previous [Update], and the worker passes each update to [Slice.Install].
//
// # Missing rows
//
// On a server, a missing row has a meaning: a blocker that is missing has ended, and a list that is missing is empty.
// A slice must never give such an answer only because a row was not sent. It therefore has a row for every blocker,
// output and secret, even for those that do not exist. Install refuses an update that leaves a reference without its
// row, and a read of a row that nothing refers to panics.
package nodestate

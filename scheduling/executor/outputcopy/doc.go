// Package outputcopy keeps a second copy of the output of attempts, so that it outlives the node that ran them.
//
//	any node       the same server, or a worker's relay       another server          optional
//	Sender ------> Router ----------------------------------> Holder ----> Archiver ----> object store
//
// The [Sender] offers the files of an attempt by name and size, and the response says how much of each file the holder
// has. The sender then sends the missing bytes. Files only grow, so a request is safe to repeat, to lose, and to deliver
// to another holder than the previous one. No bytes leave a node before the [Router] has checked that the job allows it.
// The [Server] carries the requests between servers, and finds the copy for a reader.
//
// # Guarantees
//
// Copying never delays a job or its result. Nothing about a copy enters the Raft log: a reader asks the servers which of
// them has it. A copy contains only masked output, and mirrors the node's files, so output_limit applies to it too.
//
// Copies are not synced to disk. A copy that a power loss has shortened is recognized, and counts as partial.
//
// # Failures
//
// A sender retries until a holder has the output or the node's own retention removes it. After a restart it finds the
// unfinished work by the modification times of the output. A holder keeps a copy until the object store has
// accepted it, within the holder's budget. Both report their backlog in the node's heartbeat.
package outputcopy

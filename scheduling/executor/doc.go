// Package executor starts the attempts that the log has armed on this node, and reports their results to the leader.
//
// # Guarantees
//
// An attempt starts only if all of these conditions hold (rules 8, 22 and 23 in docs/design/protocol.md):
//
//   - The applied log shows that it is armed on this node, for the current incarnation of the agent.
//   - According to cluster time, its start time has come and its deadline has not passed.
//   - The node holds a valid lease.
//   - The attempt's overlap condition holds.
//
// The process manager, package proc, refuses to start the same attempt twice, and checks the expiry again immediately
// before the exec.
//
// # States of an attempt on this node
//
//	(unknown) -> starting -> live -> ended
//	    |            |
//	    |            +-> (unknown)   refused: certainly not started
//	    +-> tombstoned               never, skipped or missed
//
// A single goroutine reconciles the node's attempts with the log. Because it makes every decision, an attempt cannot be
// both started and reported as skipped or never started. The process manager records a decision not to start before
// anything depends on that decision (rule 24). Ended and tombstoned attempts are kept and reported repeatedly until the
// log contains their results.
//
// # Failures
//
// Without a leader, no reports are delivered, and nothing starts after the lease has expired. Running attempts continue
// until stop_after. A restarted agent reads the results of its processes from the process manager. It reports attempts
// of earlier incarnations as never started if the process manager does not list them (rule 13).
package executor

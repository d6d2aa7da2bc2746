// Package raftnode runs one Raft node, and adds the safeguards that an unattended cluster needs.
//
// It provides these guarantees beyond those of the Raft library:
//
//   - The store is checked before it is used. A damaged file never causes a panic; it results in ErrCorrupt, with the
//     path and instructions for recovery. A second agent on the same directory gets ErrLocked. A damaged node is not
//     repaired, because it may have forgotten its votes; it must rejoin as a new node. The check reads the whole log,
//     which snapshots keep short.
//   - The state records the node that it belongs to, and its newest snapshot (owner.go). A node therefore never votes with
//     the state of another node, or without entries that it has acknowledged.
//   - A log that is deleted, replaced or truncated while the node runs stops the process before the node acknowledges
//     anything else. A lost snapshot is taken again (watch.go).
//   - Every log entry and every vote has a checksum, so corrupt data is detected when it is read and is never applied.
//   - A disk that hangs or fails stops the process through Config.OnFatal. Otherwise, a leader that is blocked in a
//     write would keep sending heartbeats, and its followers would wait forever. Nothing is written after a failed
//     fsync, because the contents of the disk are then unknown.
//   - Replaying the log at startup takes at most a few seconds, regardless of the size of its entries (replay.go).
//   - Each period of leadership is a Term, which has an increasing epoch and a context that is canceled when the term
//     ends. Work that began in one term therefore cannot take effect in another.
//   - A quorum check counts only voters, and only responses to requests that were sent after the check began.
//   - Calls take a context. Their errors distinguish a command that is certainly not in the log (ErrNotApplied) from a
//     command that may be in it (model.ErrUnknownFate).
//
// # States
//
//	Open ──► running ──► Shutdown ──► closed
//	            │
//	            └─ write failed, hung, or log diverged ──► failed: OnFatal, no more writes
//
// A failed node refuses every write. It steps down if it was the leader, and can neither vote nor acknowledge entries.
// The process is expected to exit, and recovers by starting again.
//
// # Failures
//
// A full disk is treated like any other failed write: the process exits with ErrNoSpace. It would be useless to
// continue, because a node that cannot store its vote cannot participate, and because Raft misremembers its last entry
// if the store fails between a truncation and an append. Open returns the same error until space is available, so the
// restarted process does the waiting.
//
// If a snapshot from the leader contradicts the log, Raft would download it again forever. The node detects the
// contradiction once the snapshot is on disk, and exits. The next Open discards the log that the snapshot replaces.
//
// A stuck leadership transfer makes Raft refuse every write, in the current and all later terms. Apply detects this and
// stops the process.
//
// Raft backs off for up to 10 s before it resends entries to an unreachable peer. The transport delays reporting such a
// failure until the peer responds to a heartbeat, so a peer that returns receives entries immediately.
//
// A leader whose process is proven dead is replaced immediately; see [Node.PeerDied]. An unresponsive leader is
// replaced after Raft's timeouts.
//
// # Timings
//
// Raft's timings follow the values that the cluster has agreed on and the node's own measurements; see [Node.Timings].
// On slow links, the leader sends a heartbeat before the previous one has been acknowledged (overlap.go). An idle
// leader sends its heartbeats in rounds, which uses less CPU time (pace.go).
//
// All methods of [Node] are safe for concurrent use.
package raftnode

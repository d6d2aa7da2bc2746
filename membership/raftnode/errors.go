package raftnode

import "errors"

// Open returns errors that wrap the following errors. The full message names the path and the remedy.
var (
	// ErrCorrupt means that the node's files are damaged. The node may have forgotten its votes, so it must rejoin the
	// cluster with a new identity.
	ErrCorrupt = errors.New("raft data is corrupt")
	// ErrLocked means that another process uses the data directory.
	ErrLocked = errors.New("data directory is in use by another agent")
)

// Config.OnFatal receives errors that wrap the following errors. Open can also return ErrNoSpace.
var (
	// ErrNoSpace means that the disk is full.
	ErrNoSpace = errors.New("no space left for the raft log")
	// ErrWriteFailed means that a write or an fsync of the store failed.
	ErrWriteFailed = errors.New("raft store write failed")
	// ErrStalled means that a write of the store took longer than
	// Config.StallTimeout.
	ErrStalled = errors.New("raft store write hangs")
	// ErrDivergedLog means that a snapshot from the leader contradicts the log.
	// The next Open repairs it.
	ErrDivergedLog = errors.New("raft log contradicts the leader's snapshot")
	// ErrTransferStuck means that raft refuses writes because of a leadership
	// transfer that ended long ago. Only a restart clears that.
	ErrTransferStuck = errors.New("leadership transfer is stuck")
)

// The methods of a running node return errors that wrap the following errors.
var (
	// ErrNotApplied means that the command is not in the log and never will be, so it is safe to resend it to any node.
	ErrNotApplied = errors.New("command was not applied")
	// ErrTransferTimeout means that leadership did not move in time.
	ErrTransferTimeout = errors.New("leadership transfer timed out")
	// ErrBusy means that too many calls are waiting for raft.
	ErrBusy = errors.New("too many calls are waiting for Raft")
	// ErrClosed means that Shutdown has begun.
	ErrClosed = errors.New("raft node is closed")
	// ErrShutdownTimeout means that Raft did not stop in time, which happens only if the disk hangs. The store remains
	// open, and the caller must terminate the process.
	ErrShutdownTimeout = errors.New("raft did not stop in time")
)

// remedy is appended to every ErrCorrupt message, to tell the operator how to recover.
const remedy = "To give up this state, move the directory raft out of the data directory and start the agent, " +
	"which then joins its cluster as a new node. If it was the only server, restore a backup"

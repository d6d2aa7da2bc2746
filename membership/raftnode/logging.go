package raftnode

import (
	"log/slog"
)

// earlyAnnouncement is how raft warns of an append behind an entry that it does not
// hold: to a follower that lags a little, every announcement of a commit is one.
const earlyAnnouncement = "failed to get previous log"

// brokenConnections are raft's errors about a connection to a peer. Each reload of an
// agent breaks some, and raft makes them anew: they are warnings.
var brokenConnections = map[string]bool{
	"failed to start pipeline replication to":   true,
	"failed to appendEntries to":                true,
	"failed to pipeline appendEntries":          true,
	"failed to send snapshot to":                true,
	"failed to heartbeat to":                    true,
	"failed to make requestVote RPC":            true,
	"failed to decode incoming command":         true,
	"failed to flush response":                  true,
	"peer has newer term, stopping replication": true,
}

// LogLevel returns the level at which a line of raft belongs into the log; its own is
// sometimes too high.
func LogLevel(msg string, own slog.Level) slog.Level {
	switch {
	case msg == earlyAnnouncement:
		return slog.LevelDebug
	case brokenConnections[msg]:
		return min(own, slog.LevelWarn)
	}
	return own
}

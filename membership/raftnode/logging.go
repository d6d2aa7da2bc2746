package raftnode

import (
	"log/slog"
)

// earlyAnnouncement is Raft's warning that the previous entry of an append is missing. On a follower that lags
// slightly, every commit announcement causes it.
const earlyAnnouncement = "failed to get previous log"

// brokenConnections are Raft's error messages about connections to peers. They are logged as warnings, because every
// reload of an agent breaks some connections, and Raft reconnects.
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

// LogLevel returns the level at which to log a message from the Raft library, whose own level is sometimes too high.
func LogLevel(msg string, own slog.Level) slog.Level {
	switch {
	case msg == earlyAnnouncement:
		return slog.LevelDebug
	case brokenConnections[msg]:
		return min(own, slog.LevelWarn)
	}
	return own
}

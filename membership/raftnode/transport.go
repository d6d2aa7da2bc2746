package raftnode

import (
	"cmp"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

const (
	// transportPool keeps the connections for overlapping heartbeats, an append and an announcement.
	transportPool    = maxOverlap + 2
	transportTimeout = 2 * time.Second
)

// NewTransport returns raft's network transport over stream, with the settings
// that a node needs. The timeout (0: 2 s) bounds a request, so it also bounds
// how long a connection that died in a partition delays the recovery; a large request
// gets more time while it makes progress. addresses says where each server is, whatever address the
// configuration has; nil leaves them as they are there.
func NewTransport(stream raft.StreamLayer, addresses raft.ServerAddressProvider, library hclog.Logger, timeout time.Duration) *raft.NetworkTransport {
	if timeout == 0 {
		timeout = transportTimeout
	}
	return raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Stream:                progressStream{stream},
		ServerAddressProvider: addresses,
		MaxPool:               transportPool,
		Timeout:               timeout,
		Logger:                cmp.Or(library, hclog.NewNullLogger()),
		// One at a time: with pipelining a follower whose store failed once can
		// stay stuck for good.
		MaxRPCsInFlight: 1,
	})
}

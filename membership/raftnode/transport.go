package raftnode

import (
	"cmp"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

const (
	// transportPool is the number of pooled connections per peer: enough for maxOverlap concurrent heartbeats, one request
	// with log entries and one commit notification.
	transportPool    = maxOverlap + 2
	transportTimeout = 2 * time.Second
)

// NewTransport returns Raft's network transport over stream. timeout (default 2 s) limits each request, and therefore
// also how long a connection that a partition has broken can delay the recovery. A large request gets more time while
// it makes progress. addresses, if not nil, overrides the server addresses in the Raft configuration.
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
		// Pipelining is disabled, because it can leave a follower permanently stuck after one failure of its store.
		MaxRPCsInFlight: 1,
	})
}

// Package overview serves the API routes that summarize the cluster: the health check, running and ready
// tasks, and the status page without scripts.
package overview

import (
	"context"

	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// Cluster reports whether the cluster has a leader and which peers are reachable. Its methods must be
// safe for concurrent use.
type Cluster interface {
	lookup.Cluster
	// Replayed is described at pipeline.Cluster.
	Replayed(ctx context.Context) error
	// Survey asks the members of Raft's configuration. It takes half a second at most, and needs no leader.
	Survey(ctx context.Context) []health.Peer
}

// API holds the handlers of this package and their dependencies.
type API struct {
	*pipeline.Pipeline
	Cluster Cluster

	cache health.Cache
}

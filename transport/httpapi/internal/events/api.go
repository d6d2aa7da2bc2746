// Package events serves the API routes that stream changes as server-sent events.
package events

import (
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// Cluster reports the current leader. Its methods must be safe for concurrent use.
type Cluster interface {
	// Leader is described at lookup.Cluster.
	Leader() (api.Leader, bool)
}

// API holds the handlers of this package and their dependencies.
type API struct {
	*pipeline.Pipeline
	Cluster Cluster
}

// Package history serves the API routes about past scheduled times: fires, accounting, explanations,
// the timeline, and backfills.
package history

import (
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// Cluster reports the health of the nodes. Its methods must be safe for concurrent use.
type Cluster interface {
	// Health is described at lookup.Cluster.
	Health() map[string]model.Health
}

// API holds the handlers of this package and their dependencies.
type API struct {
	*pipeline.Pipeline
	Cluster Cluster
}

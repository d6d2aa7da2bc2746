// Package security serves the API routes of tokens, secrets and the audit log, and the route that
// secures a cluster.
package security

import (
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// Cluster reports the current leader. Its methods must be safe for concurrent use.
type Cluster interface {
	health.Cluster
	// IsLeader is described at pipeline.Cluster.
	IsLeader() bool
}

// API holds the handlers of this package and their dependencies.
type API struct {
	*pipeline.Pipeline
	Cluster Cluster
	// Security is nil if the node has no key file.
	Security Security
}

// Package overview serves the API routes that summarize the cluster: the health check, running and ready
// tasks, and the status page without scripts.
package overview

import (
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// API holds the handlers of this package and their dependencies.
type API struct {
	*pipeline.Pipeline
}

// Package jobs serves the API routes that read, pause, resume and delete jobs, and that read their
// versions and namespace defaults.
package jobs

import (
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// API holds the handlers of this package and their dependencies.
type API struct {
	*pipeline.Pipeline
}

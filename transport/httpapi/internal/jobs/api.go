// Package jobs serves the API routes that read, pause, resume and delete jobs, and that read their
// versions and namespace defaults.
package jobs

import (
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// Compiler verifies the stored source of a job. Its methods must be safe for concurrent use.
type Compiler interface {
	// CheckSource reports whether a masked block may be that of the spec, and whether it surely is.
	CheckSource(text string, spec *model.JobSpec) (plausible, verified bool)
}

// API holds the handlers of this package and their dependencies.
type API struct {
	*pipeline.Pipeline
	Compiler Compiler
}

// Package history serves the API routes about past scheduled times: fires, accounting, explanations,
// the timeline, and backfills.
package history

import (
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// API holds the handlers of this package and their dependencies.
type API struct {
	*pipeline.Pipeline
}

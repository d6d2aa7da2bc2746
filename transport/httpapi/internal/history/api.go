// Package history serves the API routes about past scheduled times: fires, accounting, explanations,
// the timeline, and backfills.
package history

import (
	"context"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// API holds the handlers of this package and their dependencies.
type API struct {
	*pipeline.Pipeline
	// ProblemsOf returns the current problems of a job.
	ProblemsOf func(context.Context, *report.State, model.JobKey) []api.Problem
}

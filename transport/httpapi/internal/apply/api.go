// Package apply serves the API routes that apply job files: apply, plan, rollback and import.
package apply

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/warn"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// API holds the handlers of this package and their dependencies.
type API struct {
	*pipeline.Pipeline
}

// review returns the consequences of a command that has been applied or tried.
func (a *API) review(command *prepared, results model.ApplyResult) ([]model.TimeChange, []string) {
	times, warnings := warn.Review(command.before, &model.Edit{PutJobs: *command.PutJobs, Result: results, Deleted: command.deleted})
	return times, slices.Concat(command.warnings, warnings)
}

// waitingRuns counts the runs that have not started, for each job that a command changes.
func waitingRuns(command *prepared, results model.ApplyResult) (counts []api.WaitingRuns) {
	for _, result := range results.Jobs {
		if !result.Changed {
			continue
		}
		if n := len(warn.WaitingRuns(command.before, result.Job, command.At)); n > 0 {
			counts = append(counts, api.WaitingRuns{Job: result.Job, Count: n})
		}
	}
	return counts
}

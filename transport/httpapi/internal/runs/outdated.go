package runs

import (
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

const maxOutdatedIDs = 100

// GetOutdated serves GET /v1/outdated-runs.
func GetOutdated(r *http.Request, s *report.State) (any, error) {
	ids := decode.ValuesOf(r.URL.Query(), "id")
	if len(ids) > maxOutdatedIDs {
		return nil, respond.BadRequest("id: %d were given, at most %d are allowed", len(ids), maxOutdatedIDs)
	}
	outdated := api.OutdatedRuns{Runs: map[string][]api.ChangedJob{}}
	for _, id := range ids {
		if changed := changedJobs(s.View, id); len(changed) > 0 {
			outdated.Runs[id] = changed
		}
	}
	return outdated, nil
}

// changedJobs returns the jobs that have changed since a run, or one of the called runs that its retry would resume, has
// used them. It returns nil unless the run has failed or was cancelled.
func changedJobs(v *fsm.View, id string) (changed []api.ChangedJob) {
	seen := map[string]bool{}
	for queue := []string{id}; len(queue) > 0; queue = queue[1:] {
		run := v.Run(queue[0])
		if run == nil || seen[run.ID] || run.State != model.RunFailed && run.State != model.RunCancelled {
			continue
		}
		seen[run.ID] = true
		queue = append(queue, calledRuns(v, run)...)
		job := v.Job(run.JobKey())
		isListed := slices.ContainsFunc(changed, func(c api.ChangedJob) bool { return c.Job == run.Job })
		if job != nil && job.Version != run.Version && !isListed {
			changed = append(changed, api.ChangedJob{Job: run.Job, Version: run.Version, CurrentVersion: job.Version})
		}
	}
	return changed
}

// calledRuns returns the IDs of the runs that were called by those tasks of a run that have not succeeded.
func calledRuns(v *fsm.View, run *model.Run) (ids []string) {
	for task := range v.Tasks(run.ID) {
		if task.State == model.TaskSucceeded {
			continue
		}
		if task.Child != "" {
			ids = append(ids, task.Child)
			continue
		}
		for shard := range v.ShardsOfTask(run.ID, task.Name) {
			if shard.Child != "" && shard.State != model.ShardSucceeded {
				ids = append(ids, shard.Child)
			}
		}
	}
	return ids
}

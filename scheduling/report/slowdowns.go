package report

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const maxListedSlowdowns = 200

// SlowdownQuery asks which tasks of some jobs have become slower.
type SlowdownQuery struct {
	Jobs model.Selector
	// Range, Zone and Step are as in TrendQuery, so that both reports examine the same runs.
	model.Range
	Zone *time.Location
	Step string
}

// Slowdowns returns the tasks that have become slower, without those of deleted jobs. When ctx ends, it counts the remaining
// jobs as skipped. The error wraps model.ErrInvalid.
func (s *State) Slowdowns(ctx context.Context, q SlowdownQuery) (api.Slowdowns, error) {
	starts, err := periodsOf(q.Range, q.Zone, q.Step, s.Now)
	if err != nil {
		return api.Slowdowns{}, err
	}
	result := api.Slowdowns{Range: model.Range{From: starts[0], To: starts[len(starts)-1]}, Tasks: []api.SlowerTask{}}
	archived := map[model.JobKey]bool{}
	for _, key := range s.archivedJobs(q.Jobs, result.From, runsLeftUntil) {
		archived[key] = true
	}
	for j := range s.Catalog().Jobs(q.Jobs, model.JobKey{}) {
		if j.Row == nil {
			continue
		}
		if ctx.Err() != nil {
			result.SkippedJobs++
			continue
		}
		sample := s.endedRunsOf(j.Key, archived[j.Key]).sample(result.Range)
		result.Jobs++
		result.MoreTasks = result.MoreTasks || sample.moreTasks
		if slower := sample.slowerTasks(j.Key); len(slower) > 0 {
			result.Total += len(slower)
			result.Tasks = largestSlowdowns(append(result.Tasks, slower...), maxListedSlowdowns)
		}
	}
	result.Incomplete = s.MissingRuns(catalog.RunQuery{Jobs: q.Jobs, Range: result.Range})
	return result, nil
}

// largestSlowdowns sorts tasks by their slowdown, the largest first, and returns at most n of them.
func largestSlowdowns(tasks []api.SlowerTask, n int) []api.SlowerTask {
	slices.SortFunc(tasks, func(a, b api.SlowerTask) int {
		return cmp.Or(cmp.Compare(b.Change.Slowdown, a.Change.Slowdown), catalog.CompareKeys(a.Job, b.Job), cmp.Compare(a.Task, b.Task))
	})
	return tasks[:min(n, len(tasks))]
}

package jobdiff

import (
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// Planner makes a plan of a dry run.
type Planner struct {
	Now time.Time
	// NextTimes returns the next n times at which a job will run.
	NextTimes func(spec *model.JobSpec, after time.Time, n int) ([]time.Time, error)
	// Current returns the content that a job has in the cluster; nil if it is not there.
	Current func(model.JobKey) (*model.JobSpec, error)
}

// Plan returns what applying the jobs would do. Its errors are those of the planner's functions.
func (p Planner) Plan(jobs []model.JobSpec, dryRun api.PutAnswer) (api.Plan, error) {
	results := make(map[model.JobKey]model.PutResult, len(dryRun.Items))
	for _, r := range dryRun.Items {
		results[r.Job] = r
	}
	plan := api.Plan{Jobs: []api.PlannedJob{}, Pools: dryRun.Pools, Receivers: dryRun.Receivers, Declared: dryRun.Declared, Warnings: dryRun.Warnings}
	upcoming := make(map[model.JobKey][]time.Time, len(dryRun.Upcoming))
	for _, times := range dryRun.Upcoming {
		upcoming[times.Job] = times.Next
	}
	changes := make(map[model.JobKey]*model.TimeChange, len(dryRun.TimeChanges))
	for i, change := range dryRun.TimeChanges {
		changes[change.Job] = &dryRun.TimeChanges[i]
	}
	waiting := make(map[model.JobKey]int, len(dryRun.WaitingRuns))
	for _, runs := range dryRun.WaitingRuns {
		waiting[runs.Job] = runs.Count
	}
	jobs = completed(jobs, dryRun.Completed)
	for i := range jobs {
		planned, err := p.planJob(&jobs[i], results[jobs[i].Key()])
		if err != nil {
			return api.Plan{}, err
		}
		if next, ok := upcoming[planned.Job]; ok {
			planned.Next = next
		}
		planned.TimeChange, planned.WaitingRuns = changes[planned.Job], waiting[planned.Job]
		plan.Jobs = append(plan.Jobs, planned)
	}
	return plan, nil
}

// completed returns the jobs as the cluster would apply them, followed by those that it would change with them.
func completed(sent, byCluster []model.JobSpec) []model.JobSpec {
	places := make(map[model.JobKey]int, len(sent))
	for i := range sent {
		places[sent[i].Key()] = i
	}
	jobs := slices.Clone(sent)
	for i := range byCluster {
		if at, ok := places[byCluster[i].Key()]; ok {
			jobs[at] = byCluster[i]
		} else {
			jobs = append(jobs, byCluster[i])
		}
	}
	return jobs
}

func (p Planner) planJob(spec *model.JobSpec, result model.PutResult) (planned api.PlannedJob, err error) {
	planned = api.PlannedJob{Job: spec.Key(), Action: api.PlanNone, Paused: result.Paused, Shadow: result.Shadow}
	if planned.Next, err = p.NextTimes(spec, p.Now, api.PlanTimes); err != nil {
		return planned, err
	}
	switch {
	case result.Created:
		planned.Action = api.PlanCreate
	case result.Changed:
		planned.Action = api.PlanUpdate
		planned.Changes, err = p.changesOf(spec)
	}
	return planned, err
}

func (p Planner) changesOf(spec *model.JobSpec) ([]api.SpecChange, error) {
	old, err := p.Current(spec.Key())
	if err != nil || old == nil {
		return nil, err
	}
	changes, err := Compare(old.Redacted(), spec.Redacted()) // clients are not sent secrets
	if err == nil && len(changes) == 0 {
		changes = append(changes, secretChange("notify secret, which is not shown"))
	}
	return changes, err
}

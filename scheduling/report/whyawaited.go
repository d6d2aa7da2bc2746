package report

import (
	"errors"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
	"github.com/rota-scheduler/rota/scheduling/leader/awaited"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// isWaitRepaired reports whether the time that a task of the wait driver needs in a run has since succeeded, or is being made up.
// It reports false if that time cannot be determined.
func (s *State) isWaitRepaired(task *model.Task, runID string) bool {
	run := s.WithRun(runID).Run(runID)
	if run == nil || s.UpstreamJob(run.Namespace, task.Other.Job) == nil {
		return false
	}
	other := s.UpstreamVersion(run.Namespace, task.Other.Job).Spec()
	t, err := s.awaitedTime(task, run, other)
	if err != nil {
		return false
	}
	v, key := s.Whole(), other.Key()
	fireTimes := []model.Time{t}
	for _, schedule := range other.Schedules {
		fireTimes = append(fireTimes, t.Add(model.Duration(cronspec.Offset(key, schedule.Jitter))))
	}
	for _, at := range fireTimes {
		b := v.Backfill(key, at).Counted()
		if b != nil && b.Queued || task.Other.Task == "" && fsm.LatestRun(v.Fire(key, at), b).Result == model.RunSucceeded {
			return true
		}
	}
	deciding := v.RunFor(key, t)
	if deciding == nil {
		return false
	}
	if rt := v.Task(deciding.ID, task.Other.Task); rt != nil {
		return !rt.State.Ended() || rt.ForDependents() == model.TaskSucceeded
	}
	return task.Other.Task == "" && (!deciding.State.Ended() || deciding.State == model.RunSucceeded)
}

// awaitedTime returns the run.time of the job other that a task waits for in a run. It fails if that depends on an output.
func (s *State) awaitedTime(task *model.Task, run *model.Run, other *model.JobSpec) (model.Time, error) {
	spec := s.LatestVersion(run.JobKey()).Spec()
	zone, err := expr.Zone(spec.ZoneOfRun(run))
	if err != nil {
		return 0, err
	}
	scope := expr.Scope{
		Run: run, Zone: zone, Params: spec.Params,
		Value: func(string) (string, error) { return "", errors.ErrUnsupported },
		Mask:  func(text string) string { return text },
	}
	var table cronspec.Timetable
	for _, source := range awaited.WithUpstreams(other, awaited.Stored(s.View)) {
		table = append(table, cronspec.Of(source)...)
	}
	return awaited.Time(task, expr.NewEvaluator(task, scope), scope, table)
}

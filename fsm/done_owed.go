package fsm

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// A run that repeats failed work owes the tasks that had failed, and fails if it skips one of them. Otherwise a check that
// skips "because this was already begun" would turn the failure into a success.

// maxOwedTasks bounds [model.Run.Owed].
const maxOwedTasks = 100

// owedAfter returns the tasks that the next repetition of a run owes.
func (v *View) owedAfter(r *model.Run) (names []string) {
	for rt := range v.Tasks(r.ID) {
		interrupted := rt.State == model.TaskCancelled && rt.StartedAt != 0
		if (rt.State == model.TaskFailed || interrupted || slices.Contains(r.Owed, rt.Name) && !hadEffect(rt)) && len(names) < maxOwedTasks {
			names = append(names, rt.Name)
		}
	}
	return names
}

// owedByNewRun returns the tasks that a new run owes if it repeats a run, or is for a time whose latest run has failed.
func (v *View) owedByNewRun(key model.JobKey, origin model.Origin) []string {
	t := cmp.Or(origin.For, origin.FollowedAt)
	if t == 0 && origin.RetryOf == "" || !v.supports(model.FeaturePlannedRedo) {
		return nil
	}
	row := v.Fire(key, t)
	latest := LatestRun(row, v.Backfill(key, t))
	if origin.RetryOf == "" && latest.Result != model.RunFailed && latest.Result != model.RunCancelled {
		return nil
	}
	return v.owedAfterRunOf(row, cmp.Or(origin.RetryOf, latest.RunID))
}

// owedAfterRunOf is owedAfter for a run that may have left memory. row is the row of its time, or nil.
func (v *View) owedAfterRunOf(row *model.Fire, id string) []string {
	if run := v.Run(id); run != nil {
		return v.owedAfter(run)
	}
	if row != nil && row.Failure != nil && row.Failure.Task != "" {
		return []string{row.Failure.Task}
	}
	return nil
}

// hadEffect reports whether a task has succeeded with at least one shard, or was marked as done.
func hadEffect(rt *model.RunTask) bool { return rt.DidWork() && (rt.Done > 0 || rt.MarkedDone != nil) }

// SkippedOwed returns the owed tasks of a run that have ended without a failure, but also without any effect. It leaves out
// the tasks that the job itself replaces: handlers of failures, and loads that are chosen by the last success.
func (v *View) SkippedOwed(r *model.Run) (names []string) {
	for _, name := range r.Owed {
		rt, t := v.Task(r.ID, name), v.TaskSpec(r, name)
		if rt == nil || t == nil || !rt.State.Ended() || rt.State.Failed() || hadEffect(rt) {
			continue
		}
		if t.RunIf != model.RunIfAnyFailed && !slices.ContainsFunc(t.ReferencesIn(t.When), model.IsSuccessReference) {
			names = append(names, name)
		}
	}
	return names
}

// planOwed gives the plan of a run's retry the tasks that it owes. Those that the run has skipped are repeated, together
// with the tasks that made them skip, unless the retry accepts the skip by naming them with --mark-done.
func (v *View) planOwed(p *retryPlan, run *model.Run) {
	p.run.Owed = v.owedAfter(run)
	p.unskipped = setOfNames(v.SkippedOwed(run))
	if len(p.unskipped) == 0 {
		return
	}
	marks := setOfNames(p.marks)
	isAccepted := func(name string) bool { return marks[name] && p.unskipped[name] }
	p.run.Owed, p.marks = slices.DeleteFunc(p.run.Owed, isAccepted), slices.DeleteFunc(slices.Clone(p.marks), isAccepted)
	p.unskipped = setOfNames(slices.DeleteFunc(v.SkippedOwed(run), isAccepted))
	for _, t := range slices.Backward(model.InOrder(p.now.Spec())) {
		for _, name := range t.DependsOn {
			if d := v.Task(run.ID, name); p.unskipped[t.Name] && d != nil {
				listedNothing := t.Shards != nil && t.Shards.ItemsFrom == name && len(d.Items) == 0
				p.unskipped[name] = p.unskipped[name] || d.ForDependents() == model.TaskSkipped || listedNothing
			}
		}
	}
}

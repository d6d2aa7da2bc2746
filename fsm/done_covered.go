package fsm

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file decides when a later success has done the work of an earlier time. It rests only on what the job declares:
// make_up = "next_run", or a last success that each of its tasks reads.

// isCovered is [Covers] for all times of a row, or for the time of its request. One of them may be nil, and the row may come
// from the archive.
func (v *View) isCovered(row *model.Fire, b *model.Backfill) bool {
	if b == nil {
		return Covers(v, row.JobKey(), row.Last(), row, nil)
	}
	return Covers(v, b.JobKey(), b.Time, row, b)
}

// IsOnlyCovered reports whether a time would be undone if later runs had not done its work. row and b are as for [UndoneAs].
func IsOnlyCovered(v *View, row *model.Fire, b *model.Backfill) bool {
	return undoneByItself(v, row, b.Counted()) != "" && v.isCovered(row, b.Counted())
}

// Covers reports whether later runs of a job have done the work of a time. row and b are as for [UndoneAs]. A time that a
// person has asked to repeat is never covered.
func Covers(v *View, key model.JobKey, t model.Time, row *model.Fire, b *model.Backfill) bool {
	switch {
	case AsksToRepeat(v, row, b):
		return false
	case !v.supports(model.FeaturePlannedRedo):
		return v.coversTime(key, t, row)
	}
	job := v.Job(key)
	if job == nil {
		return false
	}
	version := v.Version(key, job.Version)
	covered := version.Outline().MakesUpByNextRun && v.nextRunCovers(version, t, row, b) || v.incrementalVersion(key, row) != nil && v.loadsCover(version, t, row)
	return covered && !v.IsAwaited(version.Spec())
}

// NextRunWouldCover reports whether a later run would have done the work of a time if its job had make_up = "next_run", and no
// other job needed that time.
func NextRunWouldCover(v *View, key model.JobKey, t model.Time, row *model.Fire, b *model.Backfill) bool {
	return !AsksToRepeat(v, row, b) && v.nextRunCovers(v.LatestVersion(key), t, row, b)
}

// AsksToRepeat reports whether a request is for more than the repair of a time. row and b may be nil.
func AsksToRepeat(v *View, row *model.Fire, b *model.Backfill) bool {
	switch {
	case b == nil:
		return false
	case b.Repeats || b.HadParams || row != nil && row.Result == model.RunSucceeded:
		return true
	case v.supports(model.FeaturePlannedRedo):
		return b.Trigger == model.TriggerBackfill && b.Again && !b.UnlessDone
	}
	return b.Trigger == model.TriggerBackfill && row == nil
}

// loadsCover reports whether every task but the handlers of failures reads a last success, and has loaded a time.
func (v *View) loadsCover(version *model.JobVersion, t model.Time, row *model.Fire) bool {
	spec, succeeded, loaded := version.Spec(), succeededBeforeFailure(version, row), map[string]bool{}
	for _, reader := range model.LoadsOf(spec, model.IsSuccessReference).Readers {
		owner := loadingTask(version, reader.Name)
		loaded[reader.Name] = succeeded[owner] || v.hasLoadedPast(version, reader, t)
		loaded[owner] = loaded[reader.Name]
	}
	return !slices.ContainsFunc(spec.Tasks, func(task model.Task) bool {
		return task.RunIf != model.RunIfAnyFailed && !loaded[loadingTask(version, task.Name)]
	})
}

// nextRunCovers reports whether a run for a later time has succeeded with the params of a time, and has completed the tasks
// that had failed on all their nodes.
func (v *View) nextRunCovers(version *model.JobVersion, t model.Time, row *model.Fire, b *model.Backfill) bool {
	key, schedule := version.JobKey(), &model.Schedule{}
	if row != nil && row.Upstream == nil {
		schedule = cmp.Or(v.ScheduleOf(row), schedule)
	}
	paramsUnknown := row.HadParams() || version.Spec().HasScheduleParams() && (row == nil || v.ScheduleOf(row) == nil)
	if stats := v.Stats(key); stats == nil || stats.LastSuccessAt <= t || paramsUnknown {
		return false
	}
	owed := v.owedAfterRunOf(row, LatestRun(row, b).RunID)
	if strandsData(version, owed) {
		return false
	}
	for r := range v.endedRuns(key) {
		if !r.DidRegularWork() || r.Recency() <= t || r.Selection != nil || r.Part != nil || r.Origin != "" || r.Premature || v.Spec(r) == nil {
			continue
		}
		isOpen := func(name string) bool {
			rt := v.Task(r.ID, name)
			return rt != nil && !didAllWork(rt) && !v.handlesFailure(r, name)
		}
		if params, _ := v.Spec(r).ResolveLoggedParams(schedule.Params); maps.Equal(params, r.ExactParams()) && !slices.ContainsFunc(owed, isOpen) {
			return true
		}
	}
	return false
}

// strandsData reports whether one of the failed tasks comes after a load that has advanced its run.task_last_success. Later runs
// continue from that value, so they do not give the failed task the data that it has missed.
func strandsData(version *model.JobVersion, failed []string) bool {
	if len(failed) == 0 || !version.Outline().ReadsTaskLastSuccess {
		return false
	}
	loads, hasFailed, advanced := model.LoadsOf(version.Spec(), model.IsTaskLastSuccess), setOfNames(failed), &model.RunPart{}
	for _, reader := range loads.Readers {
		if !slices.ContainsFunc(loads.Steps([]*model.Task{reader}, nil), func(t *model.Task) bool { return hasFailed[t.Name] }) {
			advanced.Tasks = append(advanced.Tasks, reader.Name)
		}
	}
	after, _ := advanced.Selected(version.Spec())
	return slices.ContainsFunc(failed, func(name string) bool { return after[name] })
}

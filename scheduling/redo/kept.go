package redo

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file finds the results that redone work relies on, and the runs that may have replaced them.

// mayCleanUp reports whether a task also runs after a failure, as a cleanup or a rollback does.
func mayCleanUp(t *model.Task) bool { return t.RunIfStopped || !t.StopsAtFailure() }

func namesOf(tasks []*model.Task) []string {
	names := make([]string, len(tasks))
	for i, t := range tasks {
		names[i] = t.Name
	}
	return names
}

// keptAncestors returns the tasks whose results are kept, and that come before a task that runs. nearest has those of them
// that no other one follows. tasks must be in order.
func keptAncestors(tasks []*model.Task, keepsResult func(*model.Task) bool, runs func(task string) bool) (kept []*model.Task, nearest []string) {
	beforeWork, beforeKept := map[string]bool{}, map[string]bool{}
	for _, t := range slices.Backward(tasks) {
		isKept := beforeWork[t.Name] && keepsResult(t)
		if isKept {
			kept = append(kept, t)
		}
		if isKept && !beforeKept[t.Name] {
			nearest = append(nearest, t.Name)
		}
		remains := runs(t.Name) && !onlyWaits(t) && t.RunIf != model.RunIfAnyFailed
		for _, name := range t.DependsOn {
			beforeWork[name] = beforeWork[name] || beforeWork[t.Name] || remains
			beforeKept[name] = beforeKept[name] || beforeKept[t.Name] || isKept
		}
	}
	slices.Reverse(kept)
	slices.Reverse(nearest)
	return kept, nearest
}

// otherRunSince describes the run that may have replaced the results of some tasks of a run, which are as old as since. It
// returns "" if it is certain that there is none.
func (p *Planner) otherRunSince(run *model.Run, since model.Time, tasks []string) string {
	key, listed := run.JobKey(), model.Few(tasks, maxNamedTasks)
	for _, other := range p.startedRuns(key) {
		// The order of the log also holds if the clock was set back.
		isLater := !other.State.Ended() || other.EndedAt > since || other.CreateIndex > run.ModifyIndex
		if isLater && other.ID != run.ID && other.OverlapGroup.Conflicts(run.OverlapGroup) && !p.omitsAll(other, tasks) {
			return p.text("run %s has run since, and may have replaced the results of task %s", other.ID, listed)
		}
	}
	removed := slices.ContainsFunc(cmp.Or(p.View.Stats(key), &model.JobStats{}).Removed, func(r model.RemovedRuns) bool { return r.Until > since })
	if losses := p.View.Settings().Losses; removed || losses != nil && losses.RestoredAt > since {
		return p.text("other runs may have run since, and replaced the results of task %s", listed)
	}
	return ""
}

// omitsAll reports whether a run is for a part of its job that has none of the given tasks, and has started no cleanup.
func (p *Planner) omitsAll(run *model.Run, tasks []string) bool {
	if run.Part == nil {
		return false
	}
	for rt := range p.View.Tasks(run.ID) {
		t := p.View.TaskSpec(run, rt.Name)
		if rt.Omitted == "" && (t == nil || slices.Contains(tasks, rt.Name) || mayCleanUp(t) && rt.StartedAt != 0) {
			return false
		}
	}
	return true
}

// startedRuns returns the runs of a job that have started, newest first.
func (p *Planner) startedRuns(key model.JobKey) []*model.Run {
	runs, known := p.started[key]
	if known {
		return runs
	}
	runs = slices.DeleteFunc(slices.Collect(p.View.RunsBack(key)), func(r *model.Run) bool { return r.StartedAt == 0 })
	if p.started == nil {
		p.started = map[model.JobKey][]*model.Run{}
	}
	p.started[key] = runs
	return runs
}

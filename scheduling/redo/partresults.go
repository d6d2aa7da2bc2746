package redo

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// A part of a graph may read files that the tasks before it have written. rota cannot see such files, and any later task may have
// removed them, so a person or the job must say that they are not needed or still there.

// checkResults refuses a part that leaves out one of its ancestors, unless the request accepts the risk. The job's make_up can accept
// it too, except for a workspace or a declared cleanup. source is the run that has produced the results, or nil.
func (p *Planner) checkResults(key model.JobKey, source *model.Run, part Part) error {
	spec := p.View.LatestVersion(key).Spec()
	selected, _ := part.Selected(spec)
	tasks := model.InOrder(spec)
	hasResult := func(t *model.Task) bool {
		if selected[t.Name] || onlyWaits(t) || t.RunIf == model.RunIfAnyFailed {
			return false
		}
		if source == nil {
			return true
		}
		rt := p.View.Task(source.ID, t.Name)
		return rt == nil || rt.ForDependents() != model.TaskSkipped
	}
	kept, nearest := keptAncestors(tasks, hasResult, func(name string) bool { return selected[name] })
	if len(kept) == 0 || part.Keep {
		return nil
	}
	inWorkspace := slices.DeleteFunc(slices.Clone(kept), func(t *model.Task) bool { return !spec.UsesWorkspace(t) })
	if len(inWorkspace) > 0 && slices.ContainsFunc(tasks, func(t *model.Task) bool { return selected[t.Name] && spec.UsesWorkspace(t) }) {
		listed := model.Few(namesOf(inWorkspace), maxNamedTasks)
		return resultsError(key, p.text("the run would get an empty workspace, without the files of task %s", listed), inWorkspace[0].Name, false)
	}
	for _, run := range p.runsWithResultsOf(p.wholeRunOf(source)) {
		if cleanup, undone := p.cleanupAfter(run, tasks, kept); cleanup != "" {
			return resultsError(key, p.text("task %s has run after task %s, and may have undone its work", cleanup, undone), undone, false)
		}
	}
	if spec.MakeUp == model.MakeUpKeep {
		return nil
	}
	why := p.text("later tasks or runs may have removed or replaced the results of task %s", model.Few(namesOf(kept), maxNamedTasks))
	return resultsError(key, why, nearest[0], true)
}

// wholeRunOf returns the run of all tasks from which a run, which may be nil, has its results. It returns nil if there is none in memory.
func (p *Planner) wholeRunOf(run *model.Run) *model.Run {
	for run != nil && run.Part != nil {
		run = p.View.Run(run.Part.Source)
	}
	return run
}

// runsWithResultsOf returns a whole run, which may be nil, followed by the parts that have used its results.
func (p *Planner) runsWithResultsOf(whole *model.Run) []*model.Run {
	runs := []*model.Run{whole}
	if whole == nil {
		return runs
	}
	for _, run := range p.startedRuns(whole.JobKey()) {
		if run.Part != nil && p.wholeRunOf(run) == whole {
			runs = append(runs, run)
		}
	}
	return runs
}

// cleanupAfter returns a cleanup that has run after one of the kept tasks, and that task. If run is nil, any cleanup that also
// follows a success counts. tasks must be in order.
func (p *Planner) cleanupAfter(run *model.Run, tasks, kept []*model.Task) (cleanup, undone string) {
	keptBefore := map[string]string{} // for each task, the first kept task among its ancestors and itself
	for _, t := range kept {
		keptBefore[t.Name] = t.Name
	}
	for _, t := range tasks {
		i := slices.IndexFunc(t.DependsOn, func(name string) bool { return keptBefore[name] != "" })
		if i < 0 {
			continue
		}
		keptBefore[t.Name] = keptBefore[t.DependsOn[i]]
		hasRun := t.RunIf != model.RunIfAnyFailed
		if run != nil {
			rt := p.View.Task(run.ID, t.Name)
			hasRun = rt != nil && rt.StartedAt != 0
		}
		if hasRun && mayCleanUp(t) {
			return t.Name, keptBefore[t.Name]
		}
	}
	return "", ""
}

package redo

import (
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// To repeat a task also repeats the work after it, and to repeat an upstream job starts its followers again. If that work must
// not happen twice, a side run can write the lost results, and a retry can then keep everything. This file plans that answer.

// rebuild is a side run that repeats some tasks of an earlier run.
type rebuild struct {
	source *model.Run
	tasks  []string
}

// planRebuild offers to rebuild those of the kept results that are followed by other work that has succeeded. tasks must be
// in order.
func (s *resumption) planRebuild(tasks, kept []*model.Task) {
	beforeWork := map[string]bool{}
	for _, t := range slices.Backward(tasks) {
		rt := s.rows[t.Name]
		hasWork := beforeWork[t.Name] || rt != nil && s.p.View.TaskHasDoneWork(s.run, rt)
		for _, name := range t.DependsOn {
			beforeWork[name] = beforeWork[name] || hasWork
		}
	}
	names := slices.DeleteFunc(namesOf(kept), func(name string) bool { return !beforeWork[name] || s.rows[name].State != model.TaskSucceeded })
	if len(names) > 0 {
		s.plan.rebuild = &rebuild{s.run, names}
	}
}

// planUpstreamRebuild offers to rebuild the results of another job's run, which may be nil. It replaces any other offer, because
// the tasks of the plan's own job may need those results too. It offers nothing while other work would get the old results.
func (p *Planner) planUpstreamRebuild(plan *Plan, source *model.Run) {
	plan.rebuild = nil
	if source == nil || source.Namespace != plan.Job.Namespace || p.hasWaitingReader(source.JobKey()) {
		return
	}
	plan.rebuild = &rebuild{source: source}
	for rt := range p.View.Tasks(source.ID) {
		if p.View.TaskHasDoneWork(source, rt) {
			plan.rebuild.tasks = append(plan.rebuild.tasks, rt.Name)
		}
	}
}

func doSameWork(a, b *model.Run) bool {
	return a.RunTime() == b.RunTime() && maps.Equal(a.Params, b.Params)
}

// rebuildOf returns the latest side run that has repeated some tasks of a run since its end. It returns nil if there is none, or
// if one of its tasks has not done its work.
func (p *Planner) rebuildOf(run *model.Run) *model.Run {
	for _, side := range p.startedRuns(run.JobKey()) {
		if !side.Side || side.Part == nil || side.CreateIndex < run.ModifyIndex || !doSameWork(side, run) {
			continue
		}
		isLeftUndone := func(name string) bool { return !p.View.Task(side.ID, name).DidWork() }
		if side.State != model.RunSucceeded || slices.ContainsFunc(side.Part.Tasks, isLeftUndone) {
			return nil
		}
		return side
	}
	return nil
}

// canRun reports whether "rota run --time" would accept the side run, and would give its tasks the values that they had.
func (r *rebuild) canRun(p *Planner) bool {
	key := r.source.JobKey()
	version := p.View.LatestVersion(key)
	if len(r.tasks) == 0 || len(r.tasks) > model.MaxFromTasks || r.source.Selection != nil || r.source.Origin != "" || len(r.source.GivenParams()) > 0 {
		return false
	}
	if _, err := p.SidePart(key, r.source.ExactParams(), r.source.RunTime(), Part{RunPart: model.RunPart{Tasks: r.tasks, Only: true}}); err != nil {
		return false
	}
	readers := model.LoadsOf(version.Spec(), model.IsSuccessReference).Readers
	return !slices.ContainsFunc(readers, func(t *model.Task) bool { return slices.Contains(r.tasks, t.Name) })
}

// appliedTo returns the rebuild of the same tasks for another plan, or nil if that does not answer the plan's doubts.
func (r *rebuild) appliedTo(p *Planner, plan *Plan) *rebuild {
	if plan.run == nil || len(plan.Without(model.DoubtOtherRun, model.DoubtUpstream)) > 0 {
		return nil
	}
	same := &rebuild{plan.run, r.tasks}
	if plan.rebuild != nil {
		same.source = plan.rebuild.source
	}
	hasNoResult := func(name string) bool { return p.stateOf(same.source, name) != model.TaskSucceeded }
	if same.source.Job != r.source.Job || slices.ContainsFunc(r.tasks, hasNoResult) || !same.canRun(p) {
		return nil
	}
	return same
}

// offerRebuild offers the first possible rebuild, for each of the first times whose doubts it answers.
func (a *questioner) offerRebuild() {
	p, plans := a.p, a.plans[:min(len(a.plans), maxTried)]
	i := slices.IndexFunc(plans, func(plan *Plan) bool { return plan.rebuild != nil && plan.rebuild.appliedTo(p, plan) != nil })
	if i < 0 {
		return
	}
	first := plans[i].rebuild
	choice := model.Choice{Answer: model.ChoiceRebuild, Tasks: first.tasks}
	var commands, times []string
	for _, plan := range plans {
		r := first.appliedTo(p, plan)
		if r == nil {
			continue
		}
		retry := Retry{Update: a.updates && p.View.Job(plan.Job).Version != plan.run.Version}
		if plan.Resume != nil {
			retry.MarkDone, retry.MarkUnstarted = plan.Resume.MarkDone, plan.Resume.MarkUnstarted
		}
		if _, err := p.Run(plan.run, retry); err != nil {
			continue
		}
		at := r.source.RunTime()
		side := slices.Concat([]string{"rota", "run", r.source.JobKey().String(), "--time", at.Seconds()}, flagForEach("--task", r.tasks), []string{"--wait"})
		flags := append(markFlags(retry.MarkDone, retry.MarkUnstarted), "--rebuilt", "--wait")
		commands, times = append(commands, input.ShellWords(side...), retryCommand(plan.run.ID, retry.Update, flags)), append(times, at.Seconds())
		choice.Rebuilds = append(choice.Rebuilds, model.Rebuild{Job: r.source.Job, Time: at, RunID: plan.run.ID})
	}
	if len(times) == 0 {
		return
	}
	tasks, when := model.Few(first.tasks, maxNamedTasks), model.Few(times, maxNamedTasks)
	choice.Text = p.text("For %s, run task %s of job %s again without starting followers, and then continue. This is wrong if it must not run twice, or if its current results are still needed.",
		when, tasks, first.source.Job)
	if first.source.JobKey() == a.q.JobKey {
		choice.Text = p.text("For %s, run only task %s again, and then continue, repeating nothing else. This is wrong if a listed task must not run twice, or if another result is gone too.", when, tasks)
	}
	choice.Command = strings.Join(commands, " && ")
	a.add(choice)
}

package redo

import (
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file has the rules for incremental loads, which are the tasks that read a last success.

func isIncremental(version *model.JobVersion) bool {
	return version.Outline().ReadsLastSuccess || version.Outline().ReadsTaskLastSuccess
}

// doubtFullLoad adds a doubt if a new run for a time would have no last success to start from.
func (p *Planner) doubtFullLoad(plan *Plan, t fsm.BackfillTime, params map[string]string) {
	if run := fsm.LoadsOfNewRun(p.View, plan.Job, t, params); run != nil && run.SuccessUnknown {
		plan.doubt(model.DoubtFullLoad, p.text("no success before that time is known, and later times have been loaded, so a run would load all data again"))
	}
}

// doubtLoads adds a doubt if a run would load a period that a later run has loaded. runs reports whether a task would run, and
// is nil for a new run.
func (p *Planner) doubtLoads(plan *Plan, run *model.Run, version *model.JobVersion, runs func(task string) bool) {
	if run.Again || run.Part != nil { // a person has asked to repeat these loads
		return
	}
	steps := p.repeatedLoads(run, version)
	for i := 0; version.Outline().UsesJobs && i < len(version.Spec().Tasks); i++ {
		t := &version.Spec().Tasks[i]
		if t.CallsJob() && p.callRepeatsLoad(run, t, plan.run) {
			steps = append(steps, t.Name)
		}
		if t.CallsJob() && plan.run != nil && (runs == nil || runs(t.Name)) {
			p.doubtFullLoadOfCall(plan, t)
		}
	}
	isKept := func(name string) bool { return runs != nil && !runs(name) }
	// A failed run does not advance run.last_success, so the later run has also repeated the tasks that a retry keeps.
	overtaken := slices.IndexFunc(steps, func(name string) bool {
		return isKept(name) && slices.ContainsFunc(version.Task(name).References(), model.IsLastSuccess)
	})
	if overtaken >= 0 && !slices.ContainsFunc(steps, runs) {
		plan.doubt(model.DoubtLoaded, p.text("a later run has loaded its period, and task %s would load it again", steps[overtaken]))
		return
	}
	steps = slices.DeleteFunc(steps, isKept)
	if len(steps) > 0 {
		// The later run has done the work of the load, but not that of a task that has never started.
		if plan.run != nil && !slices.ContainsFunc(steps, func(name string) bool { return p.stateOf(plan.run, name) != model.TaskFailed }) {
			plan.mayBeDone = steps
		}
		plan.doubt(model.DoubtLoaded, p.text("a later run has loaded its period, and task %s would load it again", steps[0]))
	} else if isIncremental(version) {
		plan.Basis = p.basisOf(run)
	}
}

// doubtFullLoadOfCall adds a doubt if the run that a task has called had no last success, and a new one would have none either.
func (p *Planner) doubtFullLoadOfCall(plan *Plan, t *model.Task) {
	call := p.View.FirstOpenCall(plan.run.ID, t.Name)
	if call == nil {
		return
	}
	if child := p.View.Run(call.Child); child != nil && child.SuccessUnknown {
		called := &Plan{Job: child.JobKey()}
		p.doubtFullLoad(called, fsm.BackfillTime{Time: child.RunTime()}, child.Params)
		for _, d := range called.Doubts {
			plan.doubt(d.Kind, p.text("in the called job %s, %s", child.Job, d.Text))
		}
	}
}

// repeatedLoads returns the tasks of a run whose loads have advanced past its time.
func (p *Planner) repeatedLoads(run *model.Run, version *model.JobVersion) (names []string) {
	if !isIncremental(version) {
		return nil
	}
	loads := model.LoadsOf(version.Spec(), model.IsSuccessReference)
	ahead := slices.DeleteFunc(loads.Readers, func(reader *model.Task) bool { return fsm.LoadedUntil(p.View, run, version, reader) <= run.RunTime() })
	for _, step := range loads.Steps(ahead, nil) {
		names = append(names, step.Name)
	}
	return names
}

// callRepeatsLoad reports whether a task would call a job whose loads have advanced past the caller's time, and which does not
// allow that. earlier is the previous run for the caller's work, or nil.
func (p *Planner) callRepeatsLoad(caller *model.Run, t *model.Task, earlier *model.Run) bool {
	key := model.JobKey{Namespace: caller.Namespace, Name: t.Other.Job}
	version := p.View.LatestVersion(key)
	if version == nil || !isIncremental(version) || answeredBy(version.Spec().MakeUp)(model.Doubt{Kind: model.DoubtLoaded}) {
		return false
	}
	if earlier != nil {
		if call := p.View.FirstOpenCall(earlier.ID, t.Name); call != nil && p.View.Run(call.Child) != nil {
			child := p.View.Run(call.Child) // it has the params that the task's expressions evaluate to
			return slices.ContainsFunc(p.repeatedLoads(child, version), func(name string) bool {
				return caller != earlier || p.stateOf(child, name) != model.TaskSucceeded
			})
		}
	}
	called := &model.Run{Namespace: key.Namespace, Job: key.Name, UpstreamAt: caller.RunTime(), Side: caller.Side}
	called.Params, _ = version.Spec().ResolveLoggedParams(t.Other.Params)
	if len(p.repeatedLoads(called, version)) > 0 {
		return true
	}
	// Only a run evaluates expressions, so the params of the task's recent calls stand in for them.
	hasExpression := slices.ContainsFunc(slices.Collect(maps.Values(t.Other.Params)), func(value string) bool { return strings.Contains(value, "${") })
	recent := p.startedRuns(key)
	return hasExpression && slices.ContainsFunc(recent[:min(len(recent), maxTried)], func(child *model.Run) bool {
		called.Params = child.Params
		return child.Caller != nil && child.Caller.Task == t.Name && child.Side == caller.Side && len(p.repeatedLoads(called, version)) > 0
	})
}

// renewLoads gives the unfinished loads of a run the last successes of the times that have been made up since it started. With
// their old values, they would load the data of those times again. It returns the tasks that run again for that reason, as they
// would in the job's next run.
func (p *Planner) renewLoads(cmd *fsm.RetryRunWithOptions, run *model.Run, version *model.JobVersion) (repeated map[string]bool) {
	repeated = map[string]bool{}
	readsValues := run.ReadsLastSuccess || len(run.TaskLastSuccess) > 0
	if !readsValues || run.FireTime() == 0 || !p.View.Settings().Supports(model.FeaturePlannedRedo) {
		return repeated
	}
	current, renewed := fsm.LastSuccessesFor(p.View, run), &model.LastSuccesses{Job: run.LastSuccess, Tasks: maps.Clone(run.TaskLastSuccess)}
	loads := model.LoadsOf(version.Spec(), model.IsSuccessReference)
	isUnfinished := func(t *model.Task) bool {
		return p.stateOf(run, t.Name).Failed() && !slices.Contains(cmd.MarkDone, t.Name)
	}
	for _, t := range loads.Readers {
		steps := loads.Steps([]*model.Task{t}, nil)
		jobAdvanced := run.ReadsLastSuccess && current.Job > run.LastSuccess && slices.ContainsFunc(t.References(), model.IsLastSuccess)
		taskAdvanced := current.Tasks[t.Name] > run.TaskLastSuccess[t.Name]
		decidesAgain := p.wasSkippedByValue(run, t)
		if !jobAdvanced && !taskAdvanced || !decidesAgain && !slices.ContainsFunc(steps, isUnfinished) && !slices.Contains(cmd.From, t.Name) {
			continue
		}
		cmd.Loads = renewed
		if jobAdvanced {
			renewed.Job = current.Job
		}
		if taskAdvanced {
			renewed.Tasks[t.Name] = current.Tasks[t.Name]
		}
		if decidesAgain || p.stateOf(run, t.Name) == model.TaskSucceeded {
			cmd.From = append(slices.Clip(cmd.From), t.Name)
			for _, step := range steps {
				repeated[step.Name] = true
			}
		}
	}
	return repeated
}

// stateOf returns the state of a run's task, or "" if the run has no such task.
func (p *Planner) stateOf(run *model.Run, task string) model.TaskState {
	if rt := p.View.Task(run.ID, task); rt != nil {
		return rt.State
	}
	return ""
}

// wasSkippedByValue reports whether a task was skipped by a condition that reads a last success.
func (p *Planner) wasSkippedByValue(run *model.Run, t *model.Task) bool {
	isSkipped := func(name string) bool { return p.stateOf(run, name) == model.TaskSkipped }
	return isSkipped(t.Name) && slices.ContainsFunc(t.ReferencesIn(t.When), model.IsSuccessReference) && !slices.ContainsFunc(t.DependsOn, isSkipped)
}

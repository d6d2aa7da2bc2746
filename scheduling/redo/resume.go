package redo

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// maxNamedTasks bounds the tasks that one doubt names.
	maxNamedTasks = 5
	// maxCalledRuns bounds the called runs of one task that a plan examines. The others count as a doubt.
	maxCalledRuns = 1000
)

// resumption is the retry of a run, whose steps are being examined for doubts.
type resumption struct {
	p    *Planner
	plan *Plan
	run  *model.Run
	Retry
	version *model.JobVersion
	steps   map[string]model.TaskRetry
	rows    map[string]*model.RunTask
	// repeatable has the tasks that run again because their loads get new values.
	repeatable map[string]bool
	// isRebuilt is set if the request relies on a side run that is still the job's latest run.
	isRebuilt bool
}

// resume returns the unsettled plan to continue a run.
func (p *Planner) resume(run *model.Run, r Retry) (*Plan, error) {
	cmd := r.Command(p.View, run, p.Now)
	version := p.View.Version(run.JobKey(), cmp.Or(cmd.Version, run.Version))
	s := &resumption{p: p, plan: &Plan{Job: run.JobKey(), Resume: cmd, run: run}, run: run, Retry: r, version: version}
	if version != nil {
		s.repeatable = p.renewLoads(cmd, run, version)
	}
	steps, err := fsm.PlanSteps(p.View, run, cmd)
	if err != nil {
		return nil, err
	}
	s.steps = make(map[string]model.TaskRetry, len(steps.Tasks))
	for _, step := range steps.Tasks {
		s.steps[step.Name] = step
	}
	s.rows = make(map[string]*model.RunTask, run.TasksTotal)
	for rt := range p.View.Tasks(run.ID) {
		s.rows[rt.Name] = rt
	}
	tasks := model.InOrder(version.Spec())
	s.doubtKeptResults(tasks, steps.NewWorkspace)
	s.doubtCleanups(tasks)
	s.doubtRepeats(tasks, steps.Tasks)
	s.doubtDefaults()
	p.doubtGoneParams(s.plan, version.Spec())
	p.doubtLoads(s.plan, run, version, s.runs)
	p.doubtUpstreams(s.plan, run, version, r.Rebuilt)
	p.doubtLateSuccess(s.plan, s.runs)
	p.doubtChosenNodes(s.plan, s.runs)
	if !slices.ContainsFunc(p.View.SkippedOwed(run), func(name string) bool { return slices.Contains(r.MarkDone, name) }) {
		p.doubtSkipped(s.plan)
	}
	p.doubtUnknown(s.plan, r.Unknown)
	return s.plan, nil
}

// runs reports whether the retry runs a task, or a part of it.
func (s *resumption) runs(task string) bool {
	action := s.steps[task].Action
	return action == model.RetryContinues || action == model.RetryRepeats || action == model.RetryAdds
}

// onlyWaits reports whether a task has no effect of its own, like a wait or an approval.
func onlyWaits(t *model.Task) bool { return t.OnlyWaits() && !t.CallsJob() }

// keepsResult reports whether the retry relies on something that a task has done.
func (s *resumption) keepsResult(t *model.Task) bool {
	switch rt := s.rows[t.Name]; {
	case rt == nil || onlyWaits(t):
		return false
	case s.steps[t.Name].Action == model.RetryKeeps:
		return rt.State == model.TaskSucceeded || rt.Omitted == model.TaskSucceeded
	default:
		return s.steps[t.Name].Action == model.RetryContinues && s.p.View.TaskHasDoneWork(s.run, rt)
	}
}

// doubtKeptResults adds the doubts about the results that the remaining work may need.
func (s *resumption) doubtKeptResults(tasks []*model.Task, newWorkspace string) {
	p := s.p
	for _, t := range tasks {
		if step := s.steps[t.Name]; step.Changed && step.Action == model.RetryKeeps && s.keepsResult(t) {
			s.plan.doubt(model.DoubtOutdated, p.text("task %s has changed since it succeeded", t.Name), t.Name)
		}
	}
	kept, nearest := keptAncestors(tasks, s.keepsResult, s.runs)
	if len(kept) == 0 {
		return
	}
	var since model.Time
	for _, t := range kept {
		rt := s.rows[t.Name]
		if rt.State == model.TaskSucceeded || rt.Omitted != "" {
			since = model.Earliest(since, rt.EndedAt)
		} else {
			since = model.Earliest(since, rt.StartedAt)
		}
		if t.Sensitive {
			s.plan.doubt(model.DoubtOutdated, p.text("task %s is sensitive, so its result may have expired", t.Name), t.Name)
		}
		if t.CallsJob() && rt.State == model.TaskSucceeded {
			s.doubtKeptCall(t)
		}
	}
	names := namesOf(kept)
	listed := model.Few(names, maxNamedTasks)
	author := s.run
	if side := p.rebuildOf(s.run); side != nil && s.Rebuilt {
		author, since = side, side.StartedAt
	}
	text := p.otherRunSince(author, since, names)
	if text == "" && s.Preceded {
		text = p.text("the run for an earlier time goes first, and may replace the results of task %s", listed)
	}
	if text != "" {
		s.plan.doubt(model.DoubtOtherRun, text, nearest...)
		s.planRebuild(tasks, kept)
	} else {
		s.plan.Basis, s.isRebuilt = p.basisOf(s.run), author != s.run
	}
	if newWorkspace != "" {
		s.plan.doubt(model.DoubtOutdated, p.text("the run would get an empty workspace, without the files of task %s", listed), names[0])
	}
	if s.hasFailedAgain() {
		s.plan.doubt(model.DoubtFailedAgain, p.text("run %s was resumed before and has failed in the same way, so the results of task %s may be at fault", s.run.ID, listed), nearest...)
	}
}

// doubtKeptCall adds a doubt if a call has succeeded, and a task of the called job is sensitive or has changed since.
func (s *resumption) doubtKeptCall(call *model.Task) {
	p := s.p
	current := p.View.LatestVersion(model.JobKey{Namespace: s.run.Namespace, Name: call.Other.Job})
	if current == nil {
		return
	}
	used := current
	if child := p.View.Run(s.rows[call.Name].Child); child != nil {
		used = cmp.Or(p.View.Version(child.JobKey(), child.Version), current)
	}
	for i := range used.Spec().Tasks {
		var text string
		switch t := &used.Spec().Tasks[i]; {
		case t.Sensitive:
			text = p.text("task %s is sensitive, so its result may have expired", t.Name)
		case used != current && !bytes.Equal(model.Marshal(t), model.Marshal(current.Task(t.Name))):
			text = p.text("task %s has changed since it succeeded", t.Name)
		default:
			continue
		}
		s.plan.doubt(model.DoubtOutdated, p.text("in the called job %s, %s", call.Other.Job, text), call.Name)
		return
	}
}

// hasFailedAgain reports whether the run's last retry has failed like the try before it, and the job has not changed since.
func (s *resumption) hasFailedAgain() bool {
	if s.run.Retries == 0 || s.run.State != model.RunFailed || s.p.View.Job(s.run.JobKey()).Version != s.run.Version {
		return false
	}
	culprit := s.p.View.Culprit(s.run)
	if culprit == nil {
		return false
	}
	last := culprit.LastAttempt()
	return slices.ContainsFunc(culprit.Past, func(a model.Attempt) bool {
		return a.Number != last.Number && a.EndedAt <= s.run.EndedBefore && a.Outcome == last.Outcome && a.ExitCode == last.ExitCode
	})
}

// doubtCleanups adds a doubt for each task that has handled the failure, and may thereby have undone a kept result.
func (s *resumption) doubtCleanups(tasks []*model.Task) {
	keptBefore := map[string]string{} // for each task, the first task with kept work among its ancestors and itself
	for _, t := range tasks {
		isReopened := false
		for _, name := range t.DependsOn {
			keptBefore[t.Name] = cmp.Or(keptBefore[t.Name], keptBefore[name])
			isReopened = isReopened || s.steps[name].Action != model.RetryKeeps
		}
		rt := s.rows[t.Name]
		if kept := keptBefore[t.Name]; kept != "" && mayCleanUp(t) && isReopened && rt != nil && rt.StartedAt != 0 {
			s.plan.doubt(model.DoubtCleanup, s.p.text("task %s has run after the failure, and may have undone the work of task %s", t.Name, kept), kept)
			s.repeatable[t.Name] = true // one doubt is enough
		} else if kept == "" && s.keepsResult(t) && (rt.Omitted != "" || s.p.View.TaskHasDoneWork(s.run, rt)) {
			keptBefore[t.Name] = t.Name
		}
	}
}

// doubtRepeats adds a doubt for each task in which work that has succeeded would run again, also in the runs that it has called.
func (s *resumption) doubtRepeats(tasks []*model.Task, steps []model.TaskRetry) {
	p := s.p
	hasWork := func(name string) bool {
		rt := s.rows[name]
		return rt != nil && !s.repeatable[name] && p.View.TaskHasDoneWork(s.run, rt)
	}
	added := slices.IndexFunc(steps, func(step model.TaskRetry) bool { return step.Action == model.RetryAdds })
	removed := slices.IndexFunc(steps, func(step model.TaskRetry) bool { return step.Action == model.RetryRemoves && hasWork(step.Name) })
	if added >= 0 && removed >= 0 {
		s.plan.doubt(model.DoubtRepeats, p.text("task %s is new, and may repeat the work of the removed task %s", steps[added].Name, steps[removed].Name))
	}
	for _, t := range tasks {
		switch step := s.steps[t.Name]; {
		case !s.runs(t.Name):
		case hasWork(t.Name) && (step.Action == model.RetryRepeats || t.CallsJob() && step.Changed):
			s.plan.doubt(model.DoubtRepeats, p.text("the work that has succeeded in task %s would run again", t.Name))
		case t.CallsJob() && step.Action == model.RetryContinues:
			s.doubtCalledRuns(t.Name)
		}
	}
}

// doubtCalledRuns adds the first doubt of each kind about the runs that a task would resume.
func (s *resumption) doubtCalledRuns(task string) {
	p, examined, kinds := s.p, 0, map[string]bool{}
	for call := range p.View.OpenCalls(s.rows[task]) {
		child := p.View.Run(call.Child)
		if examined++; child == nil || examined > maxCalledRuns {
			s.plan.doubt(model.DoubtRepeats, p.text("run %s, which task %s has called, cannot be checked, so its work may run again", call.Child, task), task)
			return
		}
		for _, d := range s.doubtsOfCalled(child) {
			if !kinds[d.Kind] {
				kinds[d.Kind] = true
				s.plan.doubt(d.Kind, p.text("in the called job %s, %s", child.Job, d.Text), task)
			}
		}
	}
}

// doubtsOfCalled returns the doubts about resuming a called run that its own job does not answer.
func (s *resumption) doubtsOfCalled(child *model.Run) []model.Doubt {
	p := s.p
	if successor, _ := p.View.SuccessorOf(child); successor != "" || !child.State.Ended() || child.State == model.RunSucceeded {
		return nil
	}
	plan, err := p.resume(child, Retry{Request: Request{Preceded: s.Preceded}, Update: s.Update})
	switch {
	case err != nil && p.View.HasDoneWork(child):
		return []model.Doubt{{Kind: model.DoubtNoResume, Text: p.text("a part of run %s has succeeded, and it cannot be resumed (%s)", child.ID, err)}}
	case err != nil:
		return nil
	}
	plan.settle(model.Answer{}, p.View.LatestVersion(child.JobKey()).Spec().MakeUp)
	if plan.Basis != nil { // another run of the caller would call that job too
		s.plan.Basis = p.basisOf(s.run)
	}
	if s.isRebuilt { // the person has named all results that were lost
		return plan.Without(model.DoubtOtherRun, model.DoubtUpstream)
	}
	return plan.Doubts
}

// doubtDefaults adds a doubt if the run has a default that its job no longer has, because a retry keeps all values.
func (s *resumption) doubtDefaults() {
	current, given, values := s.p.View.LatestVersion(s.run.JobKey()).Spec(), s.run.GivenParams(), s.run.ExactParams()
	for i := range current.Params {
		param := &current.Params[i]
		value, has := values[param.Name]
		if _, isGiven := given[param.Name]; has && !isGiven && param.Default != nil && *param.Default != value && !current.SchedulesSet(param.Name, value) {
			s.plan.doubt(model.DoubtOutdated, s.p.text("run %s keeps the old default of param %q, and only a new run gets the current one", s.run.ID, param.Name))
			return
		}
	}
}

// doubtGoneParams adds a doubt if the plan's run was given a param that a version lacks. A dry run would become a real one.
func (p *Planner) doubtGoneParams(plan *Plan, now *model.JobSpec) {
	if name := plan.run.GoneParam(now); name != "" {
		plan.doubt(model.DoubtParamGone, p.text("run %s was given the param %q, which the job no longer has", plan.run.ID, name))
	}
}

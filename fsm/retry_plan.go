package fsm

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// retryPlan lists the steps of a retry. Apply and a dry run compute it in the same way.
type retryPlan struct {
	// run is a copy of the run with its new version, parameters and workspace.
	run *model.Run
	// old and now are the run's version and the version with which it continues. They may be the same.
	old, now *model.JobVersion
	// updates is set if the retry was asked to use the job's current version.
	updates bool
	from    []string
	// marks names the tasks that the retry was asked to mark as done.
	marks []string
	// unskipped has the tasks that run again because the run has skipped a task that it owes.
	unskipped map[string]bool
	// lessTrusted is set if the author of the old version may have lacked rights that the new version uses.
	lessTrusted bool
	// newWorkspace says why the workspace is discarded; it is empty if it is not.
	newWorkspace string
	steps        []retryStep
}

// retryStep is the action of a retry for one task.
type retryStep struct {
	task           *model.Task
	action, reason string
	// hangs counts the dependencies that run again, except for renewed approvals, which renewals counts.
	hangs, renewals int
	// marked counts the dependencies in hangs that are marked as done. The task does not have to wait for them.
	marked int
	// keepsMark is set if the task keeps the mark of an earlier retry.
	keepsMark bool
	// marksShards is set if the task was named with --mark-done after it had stopped midway. Only markedShards are
	// marked, and it continues with the others.
	marksShards  bool
	markedShards []*model.Shard
	// unstarted has the steps of called runs that the mark passes although they never ran.
	unstarted []model.UnstartedStep
	changed   bool
	// waits is set if the task is reopened. A task that will be skipped also waits for the dependencies that run again.
	waits bool
}

func (s *retryStep) runs() bool {
	return s.action != model.RetryKeeps && s.action != model.RetrySkips && s.action != model.RetryMarks
}

// hasOptions reports whether the command asks for more than a plain retry.
func (p *retryPlan) hasOptions() bool { return p.updates || len(p.from) > 0 || len(p.marks) > 0 }

// PlanRetry returns the plan of a command, or the error with which it would be refused. It does not check the
// overlap policy, which depends on the moment. It refuses to pass steps that never ran in every log format, whereas
// Apply does so only with [model.FeatureMarkUnstarted].
func (v *View) PlanRetry(cmd *RetryRunWithOptions) (*model.RetryPlan, error) {
	run := v.Run(cmd.ID)
	if run == nil {
		return nil, model.Reason("no_run").Errorf("run %s: %w", cmd.ID, model.ErrNotFound)
	}
	plan, err := v.planRetry(run, cmd)
	if err != nil {
		return nil, err
	}
	if err := v.checkUnstarted(plan, cmd.MarkUnstarted); err != nil {
		return nil, err
	}
	v.predictCalls(plan, cmd.At)
	return v.describePlan(run, plan), nil
}

// PlanSteps is like [View.PlanRetry], but ignores pauses and quotas, and says nothing about called runs.
func PlanSteps(v *View, run *model.Run, cmd *RetryRunWithOptions) (*model.RetryPlan, error) {
	plan, err := v.planResumeOf(run, cmd)
	if err != nil {
		return nil, err
	}
	return v.describePlan(run, plan), nil
}

// planResumeOf is planRetry without the checks of pauses and quotas.
func (v *View) planResumeOf(run *model.Run, cmd *RetryRunWithOptions) (*retryPlan, error) {
	if err := v.mayRetry(run, cmd.At); err != nil {
		return nil, err
	}
	return v.planRetrySteps(run, cmd)
}

func (v *View) describePlan(run *model.Run, plan *retryPlan) *model.RetryPlan {
	out := &model.RetryPlan{RunID: run.ID, FromVersion: run.Version, ToVersion: plan.now.Version, NewWorkspace: plan.whyEmptyWorkspace()}
	for _, step := range plan.steps {
		if rt := v.Task(run.ID, step.task.Name); rt != nil && rt.Omitted != "" {
			step.action, step.reason, step.changed = model.RetryKeeps, reasonOmitted, false
		}
		out.Tasks = append(out.Tasks, model.TaskRetry{Name: step.task.Name, Action: step.action, Reason: step.reason, Changed: step.changed})
		if len(step.unstarted) == 0 {
			continue
		}
		if out.Unstarted == nil {
			out.Unstarted = map[string][]model.UnstartedStep{}
		}
		out.Unstarted[step.task.Name] = step.unstarted
	}
	for _, rt := range v.removedTasks(run.ID, plan.now) {
		out.Tasks = append(out.Tasks, model.TaskRetry{Name: rt.Name, Action: model.RetryRemoves, Reason: "the job no longer has it"})
	}
	return out
}

func (v *View) planRetry(run *model.Run, cmd *RetryRunWithOptions) (*retryPlan, error) {
	if err := cmp.Or(v.mayRetry(run, cmd.At), v.checkUnbound(run.JobKey(), "retried")); err != nil {
		return nil, err
	}
	if err := v.checkWaitingQuota(run.Namespace); err != nil && !v.servesActiveCaller(run) {
		return nil, err
	}
	return v.planRetrySteps(run, cmd)
}

// planRetrySteps is planRetry for a run that mayRetry has accepted. It ignores pauses and quotas.
func (v *View) planRetrySteps(run *model.Run, cmd *RetryRunWithOptions) (*retryPlan, error) {
	old := v.Version(run.JobKey(), run.Version)
	p := &retryPlan{run: new(*run), old: old, now: old, updates: cmd.Version != 0, from: cmd.From, marks: cmd.MarkDone}
	if cmd.Loads != nil {
		p.run.LastSuccess, p.run.TaskLastSuccess = cmd.Loads.Job, cmd.Loads.Tasks
	}
	if p.hasOptions() {
		if err := v.planOptions(p, cmd.Version); err != nil {
			return nil, err
		}
	}
	if v.supports(model.FeaturePlannedRedo) {
		v.planOwed(p, run)
	}
	v.planWorkspace(p)
	v.planSteps(p)
	return p, cmp.Or(v.checkMarks(p), v.checkChosenTasks(p), p.checkMarkedOutputs(), v.checkKeptOutputs(p), v.checkRetryWorkspace(p), v.checkRetriedLoads(p))
}

// checkChosenTasks refuses a command that names a task which would not run.
func (v *View) checkChosenTasks(p *retryPlan) error {
	for _, name := range slices.Concat(p.from, p.marks) {
		if rt := v.Task(p.run.ID, name); rt != nil && rt.Omitted != "" {
			return fmt.Errorf("%w: task %s is not part of run %s: start another run for it", model.ErrConflict, name, p.run.ID)
		}
	}
	for _, step := range p.steps {
		if !step.runs() && slices.Contains(p.from, step.task.Name) {
			return model.Reason("task_would_skip").Errorf("%w: task %s of run %s would be skipped, because %s: name an earlier task with --from-task", model.ErrConflict, step.task.Name, p.run.ID, step.reason)
		}
	}
	return nil
}

// planOptions checks the version and the tasks that a command names, and moves the plan to that version.
func (v *View) planOptions(p *retryPlan, version uint64) error {
	if err := v.Settings().CheckFeature(model.FeaturePipelines); err != nil {
		return err
	}
	if err := v.Settings().CheckFeature(model.FeatureMarkDone); err != nil && len(p.marks) > 0 {
		return err
	}
	key := p.run.JobKey()
	if p.updates && v.Job(key).Version != version {
		return model.Reason("job_changed").Errorf("%w: job %s is no longer at version %d: read it again and repeat the change", model.ErrConflict, key, version)
	}
	if p.updates && version != p.old.Version {
		p.now = v.Version(key, version)
		_, p.lessTrusted = p.now.Spec().GainedUser(p.old.Spec())
		if err := cmp.Or(v.checkRemovedSize(p), v.moveToVersion(p.run, p.now)); err != nil {
			return err
		}
	}
	if err := p.now.CheckTasks(p.from); err != nil {
		return err
	}
	for _, name := range p.marks {
		if err := p.now.CheckTasks([]string{name}); err != nil {
			return fmt.Errorf("%w%s", err, v.hintAtCalledStep(p.run, name))
		}
	}
	return nil
}

// removedTasks returns the tasks of a run that a version does not have.
func (v *View) removedTasks(run string, version *model.JobVersion) []*model.RunTask {
	kept := model.NewGraph(version.Spec()).Tasks
	return slices.DeleteFunc(slices.Collect(v.Tasks(run)), func(rt *model.RunTask) bool { return kept[rt.Name] != nil })
}

// checkRemovedSize refuses to remove more shards than fit into one log entry.
func (v *View) checkRemovedSize(p *retryPlan) error {
	shards := 0
	for _, rt := range v.removedTasks(p.run.ID, p.now) {
		shards += rt.Made
	}
	if shards > MaxUpdatedShards {
		return fmt.Errorf(`%w: version %d removes tasks with %d shards from run %s, and at most %d can be removed: run "rota retry --latest %[4]s"`,
			model.ErrConflict, p.now.Version, shards, p.run.ID, MaxUpdatedShards)
	}
	return nil
}

// planSteps decides about each task of the new version, after the tasks that it depends on.
func (v *View) planSteps(p *retryPlan) {
	var before map[string]*model.Task
	if p.now != p.old {
		before = model.NewGraph(p.old.Spec()).Tasks
	}
	skipped, again, from, marks := map[string]bool{}, map[string]bool{}, setOfNames(p.from), setOfNames(p.marks)
	outdated, renewed := v.approvalsToRenew(p), map[string]bool{}
	p.run.Renewed = nil
	for _, t := range model.InOrder(p.now.Spec()) {
		step, rt := retryStep{task: t}, v.Task(p.run.ID, t.Name)
		skip := false
		for _, d := range t.DependsOn {
			step.countDependency(again[d], renewed[d], marks[d])
			skip = skip || skipped[d] && t.BlockedBy(model.TaskSkipped)
		}
		was := cmp.Or(before[t.Name], t)
		step.changed = was != t && !bytes.Equal(contentOfTask(v.withUserOf(t, was, p.run)), contentOfTask(t))
		step.action, step.reason = p.actionFor(&step, was, rt, from[t.Name])
		if why := outdated[t.Name]; why != "" && t.IsApproval() && step.hangs == 0 && !from[t.Name] {
			step.action, step.reason, renewed[t.Name] = model.RetryRepeats, why, true
			p.run.Renewed = append(p.run.Renewed, t.Name)
		}
		p.skipByRunIf(&step, skip)
		skipped[t.Name] = step.action == model.RetrySkips || step.action == model.RetryKeeps && rt.ForDependents() == model.TaskSkipped
		step.waits = step.runs() || step.hangs > 0 && v.supports(model.FeatureAncestorsFirst)
		again[t.Name] = step.waits
		v.planMark(&step, was, rt, marks[t.Name])
		marks[t.Name] = step.action == model.RetryMarks
		p.steps = append(p.steps, step)
	}
}

// withUserOf returns was, the old definition of t, with the user of t if that is the default user on all nodes of a run.
func (v *View) withUserOf(t, was *model.Task, run *model.Run) *model.Task {
	hasOtherDefault := func(name string) bool { n := v.NodeByName(name); return n == nil || n.JobUser != t.User }
	if was.User != "" || t.User == "" || len(run.Nodes) == 0 || slices.ContainsFunc(run.Nodes, hasOtherDefault) {
		return was
	}
	named := *was
	named.User = t.User
	return &named
}

func setOfNames(names []string) map[string]bool {
	set := make(map[string]bool, len(names))
	for _, name := range names {
		set[name] = true
	}
	return set
}

// countDependency counts one dependency of the step's task. again is set if the retry replaces its result.
func (s *retryStep) countDependency(again, renewed, marked bool) {
	switch {
	case !again:
	case renewed:
		s.renewals++
	case marked:
		s.hangs++
		s.marked++
	default:
		s.hangs++
	}
}

// planMark replaces the action of a task that would run, if the command marks that task as done.
func (v *View) planMark(s *retryStep, was *model.Task, rt *model.RunTask, named bool) {
	switch {
	case named && s.runs() && stoppedMidway(was, rt):
		s.marksShards, s.markedShards = true, v.unfinishedShards(rt)
		if s.action == model.RetryContinues {
			s.reason = "these shards are marked as done, and the remaining shards run: " + few(namesOfShards(s.markedShards))
		}
	case named && s.runs():
		s.action, s.reason, s.waits = model.RetryMarks, "it was named with --mark-done", false
	case s.action == model.RetryKeeps && rt.MarkedDone != nil:
		s.reason, s.keepsMark = "it was marked as done", true
	}
}

// skipByRunIf changes a step that would run a task whose run_if cannot be met. blocked is set if a skipped dependency
// keeps the task from running.
func (p *retryPlan) skipByRunIf(step *retryStep, blocked bool) {
	switch {
	case !step.runs():
	case blocked:
		step.action, step.reason = model.RetrySkips, "a task that it depends on was skipped"
	case step.hangs == step.marked && step.task.Condition() == model.RunIfAnyFailed && p.hasOptions():
		step.action, step.reason = model.RetrySkips, reasonNothingFailed
	}
}

// approvalsToRenew returns the reason for each approval that a retry asks again without repeating the tasks after it.
func (v *View) approvalsToRenew(p *retryPlan) map[string]string {
	reasons := map[string]string{}
	for _, name := range p.run.Renewed {
		reasons[name] = "the changes to the run have not been approved yet"
	}
	if p.updates {
		maps.Copy(reasons, v.outdatedApprovals(p.run, p.old.Spec(), p.now.Spec()))
	}
	return reasons
}

// actionFor returns the action for a task unless its run_if skips it. was is its old definition, and rt is nil for a
// new task. chosen is set if the command names the task.
func (p *retryPlan) actionFor(step *retryStep, was *model.Task, rt *model.RunTask, chosen bool) (action, reason string) {
	t := step.task
	otherKind := was.DriverKind().WaitsFor != t.DriverKind().WaitsFor
	switch {
	case rt == nil:
		return model.RetryAdds, "it is new"
	case chosen:
		return model.RetryRepeats, "it was named with --from-task"
	case p.unskipped[t.Name]:
		return model.RetryRepeats, "the work that had failed was skipped"
	case step.hangs > 0 && rt.State == model.TaskUpstreamFailed:
		return model.RetryRepeats, "it has not run yet"
	case step.marked > 0:
		return model.RetryRepeats, "a task before it is marked as done"
	case step.hangs > 0:
		return model.RetryRepeats, "a task before it runs again"
	case otherKind && (rt.State != model.TaskSucceeded || t.IsApproval()):
		return model.RetryRepeats, "its driver has changed"
	case rt.State == model.TaskSkipped && step.changed && rt.Omitted == "":
		return model.RetryRepeats, "it was skipped, and has changed"
	case !rt.State.Failed():
		return model.RetryKeeps, "it " + pastOf(rt.State)
	}
	return p.actionForFailed(step, was, rt)
}

// actionForFailed decides whether the succeeded shards of a task that has not succeeded can stay.
func (p *retryPlan) actionForFailed(step *retryStep, was *model.Task, rt *model.RunTask) (action, reason string) {
	t := step.task
	switch {
	case step.changed && !bytes.Equal(contentOfTask(&model.Task{Shards: was.Shards}), contentOfTask(&model.Task{Shards: t.Shards})):
		return model.RetryRepeats, "its shards have changed"
	case p.newWorkspace != "" && p.now.Spec().UsesWorkspace(t):
		return model.RetryRepeats, "the workspace is new"
	case p.lessTrusted:
		return model.RetryRepeats, "the new version runs as further users"
	}
	return model.RetryContinues, "it " + pastOf(rt.State)
}

func pastOf(state model.TaskState) string {
	switch state {
	case model.TaskSkipped, model.TaskCancelled:
		return "was " + string(state)
	case model.TaskUpstreamFailed:
		return "has not run yet"
	}
	return string(state)
}

// checkKeptOutputs refuses a new version that reads an output which stays, if that output was not collected or comes
// from a less trusted version.
func (v *View) checkKeptOutputs(p *retryPlan) error {
	if p.now == p.old {
		return nil
	}
	var missing, untrusted, exposed []string
	for _, step := range p.steps {
		name := step.task.Name
		_, line := slices.BinarySearch(p.now.Reads.Lines, name)
		_, list := slices.BinarySearch(p.now.Reads.Lists, name)
		switch {
		case step.action != model.RetryKeeps || !line && !list:
		case p.lessTrusted:
			untrusted = append(untrusted, name)
		case v.Task(p.run.ID, name).State == model.TaskSucceeded && readsMore(p.old, p.now, name):
			missing = append(missing, name)
		case v.Task(p.run.ID, name).State == model.TaskSucceeded && becomesSensitive(p.old.Task(name), step.task):
			exposed = append(exposed, name)
		}
	}
	switch {
	case len(untrusted) > 0:
		return errRepeat(untrusted, "run %s cannot continue with version %d: that version runs as users that version %d did not, and it reads the output of task %s: "+
			"discard the output with", p.run.ID, p.now.Version, p.old.Version, few(untrusted))
	case len(missing) > 0:
		return errRepeat(missing, "run %s cannot continue with version %d: that version reads the output of task %s, which was not collected: add",
			p.run.ID, p.now.Version, few(missing))
	case len(exposed) > 0:
		return errRepeat(exposed, "run %s cannot continue with version %d: task %s is now sensitive, but its kept output would not be masked: add",
			p.run.ID, p.now.Version, few(exposed))
	}
	return nil
}

func becomesSensitive(was, t *model.Task) bool { return t.Sensitive && !was.Sensitive }

// RepeatError refuses a retry unless it also repeats some tasks.
type RepeatError struct {
	error
	Tasks []string
}

func (e *RepeatError) Unwrap() error { return e.error }

// errRepeat returns a [RepeatError] whose message ends with the flags for its tasks.
func errRepeat(tasks []string, format string, args ...any) error {
	return &RepeatError{fmt.Errorf("%w: %s%s", model.ErrConflict, fmt.Sprintf(format, args...), fromTaskFlags(tasks)), tasks}
}

// fromTaskFlags spells the flags that repeat some tasks. It stops with an ellipsis if there are many.
func fromTaskFlags(tasks []string) (flags string) {
	const most = 20
	for i, name := range tasks {
		if i == most {
			return flags + " ..."
		}
		flags += " --from-task " + name
	}
	return flags
}

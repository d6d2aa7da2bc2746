package fsm

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/rota-scheduler/rota/fsm/model"
)

// A retry can mark tasks as done instead of running them. A marked task succeeds in the entry of the retry, and its
// shards keep their results as history. The end of a task implies the end of all its ancestors, so a task can be
// marked only if none of them is reopened.

// reasonMarked explains why a marked task has no output, and why the late results of its attempts do not count.
const reasonMarked = "the task was marked as done"

// maxSearchedTasks bounds the tasks of called jobs that one retry searches for approvals.
const maxSearchedTasks = 10_000

// markDone lets a task succeed without running it.
func markDone(c *change, old *model.RunTask, at model.Time) {
	voidTask(c, old, reasonMarked)
	rt := *old
	rt.MarkedDone = &model.DoneMark{By: c.actor.String(), At: at}
	rt.State, rt.Reason, rt.EndedAt = model.TaskSucceeded, "marked as done"+model.By(rt.MarkedDone.By), at
	rt.Unmet, rt.Upstream, rt.Approval = 0, "", nil
	rt.Output, rt.Items, rt.Listed, rt.Masked, rt.Unread = "", nil, false, nil, reasonMarked
	c.putTask(&rt)
}

// unfinishedShards returns the shards of an ended task that have failed, or that the stop of the run has interrupted.
func (v *View) unfinishedShards(rt *model.RunTask) []*model.Shard {
	run := v.Run(rt.RunID)
	if rt.Placeholder || !run.Opened { // its shard does not stand for a known item or node
		return nil
	}
	return slices.DeleteFunc(slices.Collect(v.ShardsOfTask(rt.RunID, rt.Name)), func(s *model.Shard) bool {
		interrupted := s.State == model.ShardCancelled && run.Cancelling && mayHaveBegun(s)
		return s.Index >= rt.Made || s.State != model.ShardFailed && !interrupted
	})
}

func namesOfShards(shards []*model.Shard) (names []string) {
	for _, s := range shards {
		names = append(names, cmp.Or(s.Label, strconv.Itoa(s.Index)))
	}
	return names
}

// markShards lets some shards of a task succeed without running.
func markShards(c *change, rt *model.RunTask, shards []*model.Shard, at model.Time) {
	voidTask(c, rt, reasonMarked)
	for _, planned := range shards {
		s := *c.Shard(rt.RunID, rt.Name, planned.Index)
		s.State, s.Reason = model.ShardSucceeded, "marked as done"+model.By(c.actor.String())+" at "+at.Seconds()
		c.putShard(&s)
	}
}

// announceMarks sends the success events of the tasks that a retry has marked. r is the reopened run.
func announceMarks(c *change, r *model.Run, p *retryPlan, at model.Time) {
	if len(p.marks) == 0 {
		return
	}
	if r.StartedAt == 0 && !slices.ContainsFunc(p.steps, func(step retryStep) bool { return step.runs() }) {
		r.State, r.StartedAt = model.RunRunning, at // no attempt will start the run
		setDeadline(r, c.Spec(r), at)
	}
	c.putRun(new(*r)) // the events read its parameters
	for _, step := range p.steps {
		if step.action == model.RetryMarks {
			notifyTask(c, r, c.Task(r.ID, step.task.Name))
		}
	}
}

// checkMarks refuses a retry that names a task which cannot be marked as done.
func (v *View) checkMarks(p *retryPlan) error {
	if len(p.marks) == 0 {
		return nil
	}
	search := approvalSearch{v: v, namespace: p.run.Namespace, searched: map[string]bool{}}
	reopened := map[string]*model.Task{} // for each task, a reopened task among its ancestors and itself
	for _, step := range p.steps {
		t := step.task
		var ancestor *model.Task
		for _, d := range t.DependsOn {
			ancestor = approvalOrFirst(ancestor, reopened[d])
		}
		reopened[t.Name] = ancestor
		if step.waits {
			reopened[t.Name] = approvalOrFirst(ancestor, t)
		}
		if !slices.Contains(p.marks, t.Name) {
			continue
		}
		if why := cmp.Or(p.whyNotMarked(&step, ancestor), search.whyStepIsNotMarked(p.run, &step)); why != "" {
			return p.errNotMarked(t.Name, why)
		}
	}
	return nil
}

// approvalOrFirst chooses the task that a refusal names. Either task may be nil.
func approvalOrFirst(first, second *model.Task) *model.Task {
	if first == nil || !first.IsApproval() && second.IsApproval() {
		return second
	}
	return first
}

func (p *retryPlan) errNotMarked(task, why string) error {
	return model.Reason("cannot_mark_done").Errorf("%w: task %s of run %s cannot be marked as done, because %s", model.ErrConflict, task, p.run.ID, why)
}

// whyNotMarked returns why a task's place in the run forbids a mark, or "". ancestor is a reopened ancestor, or nil.
func (p *retryPlan) whyNotMarked(step *retryStep, ancestor *model.Task) string {
	switch {
	case slices.Contains(p.from, step.task.Name):
		return "it is also named with --from-task"
	case step.marksShards && step.action != model.RetryContinues:
		return "it has stopped midway, and the retry starts it from the beginning: " + step.reason
	case step.marksShards && len(step.markedShards) == 0:
		return "it has max_failures, and no shard is known to have started without success: a plain retry runs the remaining shards"
	case step.action != model.RetryMarks && !step.marksShards:
		return "the retry would not run it: " + step.reason
	case step.task.IsApproval():
		return "it is an approval: retry the run, and then approve the task"
	case ancestor.IsApproval():
		return "it needs the approval " + ancestor.Name + ": retry the run, which asks for that approval"
	case ancestor != nil && slices.Contains(p.marks, ancestor.Name):
		return "the remaining shards of task " + ancestor.Name + ", which comes before it, must run first"
	case ancestor != nil:
		return "the retry reopens task " + ancestor.Name + ", which comes before it: if that task is done too, add --mark-done " + ancestor.Name
	}
	return ""
}

// checkMarkedOutputs refuses a retry that needs the output of a task which this retry or an earlier one has marked.
func (p *retryPlan) checkMarkedOutputs() error {
	var readers map[string]string
	for _, step := range p.steps {
		name := step.task.Name
		if step.action != model.RetryMarks && !step.keepsMark {
			continue
		}
		if readers == nil {
			readers = p.readersOfOutputs()
		}
		switch reader := readers[name]; {
		case reader == "":
		case step.keepsMark:
			return fmt.Errorf("%w: run %s cannot continue: %s reads the output of task %s, which was marked as done and has none: add --from-task %[4]s",
				model.ErrConflict, p.run.ID, reader, name)
		default:
			return p.errNotMarked(name, reader+" reads its output: let the task run, or change the job and add --update")
		}
	}
	return nil
}

// readersOfOutputs describes one reader for each task whose output is needed after the retry.
func (p *retryPlan) readersOfOutputs() map[string]string {
	spec, readers := p.now.Spec(), map[string]string{}
	add := func(reader string, part *model.JobSpec) {
		reads := model.ReadsOf(part)
		for _, source := range slices.Concat(reads.Lines, reads.Lists) {
			readers[source] = cmp.Or(readers[source], reader)
		}
	}
	for _, step := range p.steps {
		if step.runs() {
			add("task "+step.task.Name, &model.JobSpec{Tasks: []model.Task{*step.task}})
		}
	}
	add("the job's output_from", &model.JobSpec{OutputFrom: spec.OutputFrom})
	add("a notify block", &model.JobSpec{Notify: spec.Notify})
	return readers
}

// approvalSearch finds the approvals of called jobs that a mark would pass.
type approvalSearch struct {
	v         *View
	namespace string
	// searched has the jobs whose current versions have been searched, and tasks counts all searched tasks.
	searched map[string]bool
	tasks    int
}

// whyStepIsNotMarked is like whyCallIsNotMarked, but ignores the shards that the retry still runs.
func (s *approvalSearch) whyStepIsNotMarked(run *model.Run, step *retryStep) string {
	if !step.marksShards || !step.task.CallsJob() {
		return s.whyCallIsNotMarked(run, step.task)
	}
	var children []*model.Run
	for _, shard := range step.markedShards {
		children = s.appendCalled(children, shard.Child, step.task)
	}
	return s.searchCalls(step.task, children, len(children) == len(step.markedShards))
}

// appendCalled appends a run that a task has called, if that run can still be searched.
func (s *approvalSearch) appendCalled(children []*model.Run, id string, t *model.Task) []*model.Run {
	if child := s.v.Run(id); child != nil && child.Job == t.Other.Job && s.v.Spec(child) != nil {
		return append(children, child)
	}
	return children
}

// whyCallIsNotMarked returns why the job that a task calls forbids a mark, or "". run is nil if the task's job has not
// been started. If a shard of the task has no called run, every approval of the called job counts as not given.
func (s *approvalSearch) whyCallIsNotMarked(run *model.Run, t *model.Task) string {
	if s.awaitsApproval(t) {
		return "it waits for the approval " + t.Other.Task + " of job " + t.Other.Job + ": give that approval, and then retry the run"
	}
	if !t.CallsJob() {
		return ""
	}
	children, complete := s.calledRuns(run, t)
	return s.searchCalls(t, children, complete)
}

// searchCalls searches the runs that a task has called. Unless they are complete, it also searches the whole called job.
func (s *approvalSearch) searchCalls(t *model.Task, children []*model.Run, complete bool) string {
	for _, child := range children {
		if !child.State.Ended() {
			return "the called run " + child.ID + " is active: wait for it, or cancel it"
		}
		if why := s.searchJob(child, s.v.Spec(child)); why != "" {
			return why
		}
	}
	key := model.JobKey{Namespace: s.namespace, Name: t.Other.Job}
	if complete || s.searched[key.Name] || s.v.Job(key) == nil {
		return ""
	}
	s.searched[key.Name] = true
	return s.searchJob(nil, s.v.currentSpec(key))
}

func (s *approvalSearch) awaitsApproval(t *model.Task) bool {
	if !t.AwaitsRun() || t.Other.Task == "" {
		return false
	}
	other := s.v.LatestVersion(model.JobKey{Namespace: s.namespace, Name: t.Other.Job})
	return other != nil && other.Task(t.Other.Task).IsApproval()
}

// calledRuns returns the runs of a task's unsuccessful calls, and reports whether each unsuccessful shard has one.
func (s *approvalSearch) calledRuns(run *model.Run, t *model.Task) (children []*model.Run, complete bool) {
	if run == nil || s.v.Task(run.ID, t.Name) == nil {
		return nil, false
	}
	rt := s.v.Task(run.ID, t.Name)
	for call := range s.v.OpenCalls(rt) {
		children = s.appendCalled(children, call.Child, t)
	}
	return children, len(children) > 0 && len(children) >= rt.Shards-rt.Done && (rt.Child != "" || rt.Made == rt.Shards)
}

// searchJob searches the tasks that an ended run has not completed, or all tasks of a job if run is nil.
func (s *approvalSearch) searchJob(run *model.Run, spec *model.JobSpec) string {
	s.tasks += len(spec.Tasks)
	if s.tasks > maxSearchedTasks {
		return fmt.Sprintf("the called jobs have more than %d tasks to check for approvals: mark the tasks of the called run instead", maxSearchedTasks)
	}
	for i := range spec.Tasks {
		t := &spec.Tasks[i]
		if run != nil && !s.v.Task(run.ID, t.Name).State.Failed() {
			continue
		}
		if t.IsApproval() {
			return "it needs the approval " + t.Name + " of the called job " + spec.Name + ": retry the run, which asks for that approval"
		}
		if why := s.whyCallIsNotMarked(run, t); why != "" {
			return why
		}
	}
	return ""
}

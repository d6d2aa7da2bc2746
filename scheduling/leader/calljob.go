package leader

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
)

// call decides about a task of the job driver that has not started its child yet.
func (f *jobFollower) call(run *model.Run, s *model.Shard, job *model.Job) *fsm.WaitDecision {
	v := f.view
	if job.Shadow {
		return decision(s, fsm.WaitFail, `job %s is in shadow mode, so no other job can start it: run "rota shadow release %[1]s"`, job.Name)
	}
	rt := v.CallOf(s)
	if rt.Child == "" && f.callWaits(run, s.Task, job) { // this saves the evaluation for as long as the job is busy
		return nil
	}
	in, err := newTaskInputs(v, run, s.Task)
	if err != nil {
		return decision(s, fsm.WaitFail, "%s", err)
	}
	in.shard = s
	spec := v.Version(job.Key(), job.Version).Spec()
	params, err := in.params(spec)
	child, unreadable := v.ChildToResume(s, params)
	err = cmp.Or(err, unreadable)
	if d := f.checkNode(s, child); d != nil {
		return d
	}
	if why := f.whySameWork(run, s); why != "" && child == nil {
		return decision(s, fsm.WaitFail, "job %s was not started: %s", job.Name, why)
	}
	waits := v.WhyCallWaits(run, s.Task, job, child) != ""
	// An active child is checked too, unless the call waits, because it may fail before the decision is applied.
	if err == nil && child != nil && (child.State.Ended() || !waits) && rt.UpdateChild && child.Version != job.Version {
		if err = v.CheckChildUpdate(child, spec); err != nil {
			err = fmt.Errorf("run %s cannot be resumed with the current version; a retry with --from-task starts a new run instead (%w)", child.ID, err)
		}
	}
	if err != nil {
		return decision(s, fsm.WaitFail, "job %s was not started: %s", job.Name, in.mask(err.Error()))
	}
	if waits {
		return nil
	}
	d := decision(s, fsm.WaitCall, "")
	d.Params, d.Masked, d.Version = params, model.MaskParams(params, in.secretSet()), job.Version
	if err := v.SealCall(d, job.Key(), child); errors.Is(err, model.ErrNoValueKey) {
		return nil // the leader is about to add one
	} else if err != nil {
		return decision(s, fsm.WaitFail, "job %s was not started: %s", job.Name, in.mask(err.Error()))
	}
	return d
}

// checkNode returns the decision about a call whose node may no longer be used, or nil. child is the run that the call
// continues, or nil. A node on which the job has already begun is never skipped, because it may be half changed.
func (f *jobFollower) checkNode(s *model.Shard, child *model.Run) *fsm.WaitDecision {
	why, excluded := f.rules.WhyNotCalled(f.view, s)
	switch {
	case why == "", child != nil && (!child.State.Ended() || child.State == model.RunSucceeded):
		return nil
	case excluded && s.Child == "" && !f.view.Run(s.RunID).Selection.Requires(s.Job, s.Task, f.view.NodeName(s.NodeID)):
		return decision(s, fsm.WaitSkip, "%s", why)
	case !excluded && fsm.MayLeaveOut(f.view, s):
		return decision(s, fsm.WaitLeaveOut, "%s", why)
	case excluded && child != nil:
		return decision(s, fsm.WaitFail, `%s, but its run is unfinished: "rota retry %s" completes that run; then retry this run`, why, child.ID)
	}
	return decision(s, fsm.WaitFail, "%s: a retry with --mark-done %s gives up all failed shards, and --from-task %[2]s repeats the task on all nodes", why, s.Task)
}

// whySameWork returns why a per_node call would only repeat work on other nodes, or "". Such a call must fail, because its
// success would claim that the work was done for its node.
func (f *jobFollower) whySameWork(run *model.Run, s *model.Shard) string {
	v, t := f.view, f.view.TaskSpec(run, s.Task)
	if s.NodeID == "" || t == nil || !t.CallsPerNode() {
		return ""
	}
	nodes := placement.SameWorkNodes(t, func(name string) *model.JobSpec {
		if version := v.LatestVersion(model.JobKey{Namespace: run.Namespace, Name: name}); version != nil {
			return version.Spec()
		}
		return nil
	})
	own := v.NodeName(s.NodeID)
	if !slices.ContainsFunc(nodes, func(name string) bool { return name != own }) {
		return ""
	}
	return fmt.Sprintf("all of its steps are constrained to %s, and nothing tells them that this call is for node %s: "+
		"remove those constraints, or pass node.name in params", model.Few(nodes, 3), own)
}

// callWaits reports whether a run cannot start a new child of a job now. A busy job is examined once in each pass.
func (f *jobFollower) callWaits(run *model.Run, task string, job *model.Job) bool {
	if slices.Contains(f.busy, job) {
		return true
	}
	if !f.view.ConditionMet(run) || f.view.CallExceedsBudget(run, job.Name) { // other runs can still call the job
		return true
	}
	if f.view.WhyCallWaits(run, task, job, nil) == "" {
		return false
	}
	f.busy = append(f.busy, job)
	return true
}

// params evaluates the parameters of a call. They are checked as an operator's are, because an operator may have written
// the calling job, and because the output of a program must not become code in another job.
func (in *taskInputs) params(target *model.JobSpec) (params map[string]string, err error) {
	written := in.task.Other.Params
	if len(written) > 0 {
		params = make(map[string]string, len(written))
	}
	for _, name := range slices.Sorted(maps.Keys(written)) {
		if params[name], err = in.Text("params", written[name]); err != nil {
			return nil, err
		}
	}
	return params, cmp.Or(target.CheckCallParams(params), in.view.Settings().CheckParamSize(params))
}

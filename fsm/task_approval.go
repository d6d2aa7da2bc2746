package fsm

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// DecideApproval approves or rejects a task of the approval driver.
type DecideApproval struct {
	At   model.Time `codec:"at"`
	ID   string     `codec:"id"`
	Task string     `codec:"t"`
	// Attempt is the attempt that the caller saw, so that a late command cannot answer the question of a retry. A command
	// that repeats the recorded decision on that attempt changes nothing.
	Attempt int    `codec:"n"`
	Approve bool   `codec:"a,omitempty"`
	Comment string `codec:"c,omitempty"`
	// By is checked against the task's approvers. It requires FeatureApprovers.
	By *Decider `codec:"by,omitempty"`
}

// details describes the decision for the audit log.
func (cmd *DecideApproval) details() string {
	return ", task " + cmd.Task + ": " + verdictOf(cmd.Approve)
}

func verdictOf(approved bool) string {
	if approved {
		return "approved"
	}
	return "rejected"
}

func applyDecideApproval(c *change, cmd *DecideApproval) (any, error) {
	run, old, err := c.runWithTask(cmd.ID, cmd.Task)
	if err != nil {
		return nil, err
	}
	if spec := c.Spec(run); spec != nil && spec.Task(old.Name).IsApproval() && c.supports(model.FeatureApprovers) {
		if err := CheckDecider(&c.View, run, spec.Task(old.Name), *cmp.Or(cmd.By, &Decider{}), cmd.Approve); err != nil {
			return nil, err
		}
	}
	s := c.Shard(run.ID, old.Name, 0)
	current := s != nil && s.Current.Number == cmd.Attempt
	if current && old.Approval != nil && old.Approval.Approved == cmd.Approve && old.Approval.By == c.actor.String() {
		return nil, nil
	}
	if !current || !s.Wait.Is(model.WaitApproval) || run.Cancelling || s.Wait.Until < cmd.At {
		return nil, model.Reason("no_approval").Errorf("%w: task %s of run %s does not wait for approval: %s", model.ErrConflict, old.Name, run.ID, c.whyNoApproval(run, old))
	}
	rt := *old
	rt.Approval = &model.Approval{Approved: cmd.Approve, By: c.actor.String(), At: cmd.At, Comment: c.clip(cmd.Comment, model.MaxErrorText)}
	c.putTask(&rt)
	outcome, reason := model.AttemptFailed, verdictOf(cmd.Approve)+model.By(rt.Approval.By)
	if cmd.Approve {
		outcome = model.AttemptSucceeded
		noteApprover(c, run)
	}
	if rt.Approval.Comment != "" {
		reason += ": " + rt.Approval.Comment
	}
	endWait(c, s, outcome, reason, cmd.At)
	return nil, nil
}

// whyNoApproval explains why a task cannot be approved or rejected now.
func (v *View) whyNoApproval(run *model.Run, rt *model.RunTask) string {
	switch spec := v.Spec(run); {
	case spec != nil && !spec.Task(rt.Name).IsApproval():
		return "its driver is " + spec.Task(rt.Name).DriverName()
	case rt.Approval != nil:
		return "it was " + verdictOf(rt.Approval.Approved) + model.By(rt.Approval.By)
	case rt.State.Ended():
		return "it has ended (" + cmp.Or(rt.Reason, string(rt.State)) + ")"
	case run.Cancelling:
		return "the run is being stopped"
	case rt.State == model.TaskRunning:
		return "it has timed out, or has asked again since"
	}
	return "its turn has not come yet"
}

// withHosts records the hosts that the question of an approval lists, in place of those of an earlier question. hosts may be nil.
func withHosts(c *change, run *model.Run, task string, hosts *model.ApprovedHosts) *model.Run {
	if hosts == nil && run.Hosts == nil {
		return run
	}
	r := *c.Run(run.ID)
	r.Hosts = slices.DeleteFunc(slices.Clone(r.Hosts), func(old *model.ApprovedHosts) bool { return old.Task == task })
	if hosts != nil {
		r.Hosts = append(r.Hosts, hosts)
	}
	if len(r.Hosts) == 0 {
		r.Hosts = nil
	}
	c.putRun(&r)
	return &r
}

// notifyApproval tells the receivers that a task has begun to wait for a decision.
func notifyApproval(c *change, run *model.Run, s *model.Shard, at model.Time) {
	if !c.subscribed(run.JobKey(), model.EventApproval) {
		return
	}
	e := &model.Event{Name: model.EventApproval, OccurredAt: at}
	describeRun(e, run)
	e.EventAttempt = &model.EventAttempt{Task: s.Task, Attempt: s.Current.Number, ExitResult: model.ExitResult{ExitCode: -1}}
	e.Reason, e.Until = s.Wait.Message, s.Wait.Until
	if c.supports(model.FeatureApprovers) {
		e.Approval = ApprovalRequest(&c.View, run, c.taskOf(run, s.Task))
		e.Approval.Hosts = e.Approval.Hosts[:min(len(e.Approval.Hosts), model.MaxRunNodes)]
	}
	identifyEvent(e, run.ID+"/"+s.Task+"/"+strconv.Itoa(s.Current.Number), rowkey.Number(run.CreateIndex))
	notifyReceivers(c, e)
}

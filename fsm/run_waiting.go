package fsm

import (
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file moves runs that have not started to the current version of their job (rule 42). The leader decides what each
// run becomes; see package scheduling/leader/runupdate.

// UpdateWaitingRuns carries decisions about runs for which [View.AwaitsUpdate] is true. The result has one error for each. A
// decision about an armed run only retracts it, so the leader must repeat it once the nodes have responded.
type UpdateWaitingRuns struct {
	At      model.Time  `codec:"at"`
	Updates []RunUpdate `codec:"u"`
}

// RunUpdate is the decision about one run.
type RunUpdate struct {
	ID string `codec:"id"`
	// Seen is the ModifyIndex of the run, and Version the current version of its job.
	Seen    uint64 `codec:"se"`
	Version uint64 `codec:"v"`
	// Refusal, if set, makes the run fail for that reason.
	Refusal string `codec:"r,omitempty"`
	// These five are as in [StartRun].
	Params    map[string]string   `codec:"p,omitempty"`
	Masked    *model.MaskedParams `codec:"ms,omitempty"`
	Schedules model.ScheduleSet   `codec:"sc,omitempty"`
	Trusted   bool                `codec:"tr,omitempty"`
	Selection *model.RunSelection `codec:"sel,omitempty"`
	Side      bool                `codec:"si,omitempty"`
}

// AwaitsUpdate reports whether the leader must not place a run until it has decided about it with [UpdateWaitingRuns].
func (v *View) AwaitsUpdate(r *model.Run) bool {
	if !r.TakesNewVersions() || !v.supports(model.FeatureWaitingRuns) {
		return false
	}
	job := v.Job(r.JobKey())
	return job != nil && !job.Deleting && (job.Version != r.Version || r.InheritsNodes)
}

// RunsInheritingNodes yields the runs that await an update although their job has not changed.
func (v *View) RunsInheritingNodes() iter.Seq[*model.Run] {
	return scan[model.Run](v, tableRuns, byInheriting, nil)
}

func applyUpdateWaitingRuns(c *change, cmd *UpdateWaitingRuns) (any, error) {
	return eachItem(c, cmd.Updates, func(u *RunUpdate) error { return updateWaitingRun(c, u, cmd.At) }), nil
}

func updateWaitingRun(c *change, u *RunUpdate, at model.Time) error {
	run := c.Run(u.ID)
	if run == nil || run.ModifyIndex != u.Seen || !c.AwaitsUpdate(run) || c.Job(run.JobKey()).Version != u.Version || len(run.WaitsFor) > 0 {
		return model.ErrStale
	}
	r, shards := *run, slices.Collect(c.Shards(run.ID))
	defer c.chargeReads(len(shards))
	switch {
	case slices.ContainsFunc(shards, func(s *model.Shard) bool { return s.Maybe }):
		r.KeepsVersion = true
		c.putRun(&r)
	case c.anyBegun(r.ID):
		for _, s := range shards {
			if s.State == model.ShardArmed && !c.mustYield() {
				retract(c, s, model.WhyDrain) // this reason only returns the shard to pending
			}
		}
	case u.Refusal != "":
		failUnstarted(c, r, u.Refusal, at)
	default:
		rebuildRun(c, r, u, at)
	}
	return nil
}

// rebuildRun gives an unstarted run the parameters and tasks of a new run. It keeps its place in the queue
// of its job.
func rebuildRun(c *change, r model.Run, u *RunUpdate, at model.Time) {
	spec, before := c.currentSpec(r.JobKey()), r
	params, err := spec.ResolveSealedParams(spec.WithScheduleParams(u.Params, u.Schedules), u.Masked)
	if err != nil { // the leader has checked them
		failUnstarted(c, r, r.MaskError(err).Error(), at)
		return
	}
	giveParams(&r, spec, params, u.Masked)
	r.Defaulted, r.ParamsTrusted, r.HasSensitive = defaulted(spec, u.Params), u.Trusted, r.HasSensitive || spec.HasSensitive()
	r.Version, r.Selection, r.Side, r.InheritsNodes = u.Version, u.Selection, u.Side, false
	r.Gate, r.TasksTotal = spec.Gate().Name, len(spec.Tasks)
	r.RemovedAttempts = max(r.RemovedAttempts, removeOtherTasks(c, r.ID, spec))
	if !hasSharedWorkspace(&r) {
		r.Workspace = nil
	}
	if !sameParams(&before, &r) {
		r.TaskLastSuccess = nil
	}
	inheritZone(c, &r, spec)
	reserveShards(&r, spec)
	setFirstLastSuccess(c, &r)
	queueIfExclusive(c, &r, spec)
	decideTasksAgain(c, r, nil, at)
	if r.Overlap != before.Overlap && !r.Held {
		overtakeHeld(c, r.JobKey())
	}
}

// queueIfExclusive puts a run that was allowed to overlap others behind them, if its new version allows one run at a time.
// It does so only within the bound of a queue, and never makes runs wait for each other.
func queueIfExclusive(c *change, r *model.Run, spec *model.JobSpec) {
	if r.OverlapPolicy().Exclusive || r.ScheduledAt != 0 || !model.OverlapPolicyOf(spec.Overlap()).Exclusive {
		return
	}
	if r.Delayed() {
		r.Overlap = model.OverlapQueue
		return
	}
	if c.rivalCount(r.JobKey(), r.OverlapGroup) > MaxQueuedRuns {
		return
	}
	ahead, earlier := slices.Clone(r.Condition), true
	for other := range c.rivalsOf(r) {
		earlier = earlier && other.ID != r.ID
		if (earlier || other.State != model.RunPending) && !slices.Contains(ahead, other.ID) {
			ahead = append(ahead, other.ID)
		}
	}
	c.chargeReads(len(ahead) * len(ahead))
	if !c.waitedFor(ahead)[r.ID] {
		r.Overlap, r.Opened, r.Condition = model.OverlapQueue, false, ahead
	}
}

// failUnstarted fails a run that has no attempt on any node. It cancels all tasks, including failure handlers.
func failUnstarted(c *change, r model.Run, reason string, at model.Time) {
	r.Reason, r.WakeAt = c.clip(reason, model.MaxErrorText), 0
	for t := range c.Tasks(r.ID) {
		if !t.State.Ended() {
			rt := *t
			rt.Reason = r.Reason
			cancelTask(c, &rt, at)
			r.TasksDone++
			r.TasksFailed++
		}
	}
	endRun(c, &r, at)
}

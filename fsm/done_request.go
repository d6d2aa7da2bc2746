package fsm

import (
	"cmp"
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file records the runs that people have asked for in the request of their time, so that they count for that time.

// linkBackfill makes a run the latest one of a request, and notes it in the ledger.
func linkBackfill(c *change, old *model.Backfill, run *model.Run) {
	b := *old
	if c.supports(model.FeatureDoneRule) {
		if before := old.Counted().Run(); before.RunID != "" && before.RunID != run.ID {
			b.Prior = &before
		}
		b.Uncounted, b.NoWork = run.Side, false
	}
	b.Queued, b.RunID, b.Result, b.Given, b.Answer = false, run.ID, "", nil, nil
	if old.Queued {
		b.HadParams = old.Given != nil
		if c.supports(model.FeatureHealUndone) {
			b.EndedAt = 0
		}
	}
	c.put(tableBackfills, &b)
	if row := c.rowMadeUpBy(&b); row != nil && !run.Side {
		f := *row
		f.HealedBy, f.HealResult = run.ID, ""
		c.putFire(&f)
	}
}

// rowMadeUpBy returns the ledger row that names the run of a request: the row of a skipped time, or of a time whose own
// run has not succeeded. It returns nil for other times.
func (v *View) rowMadeUpBy(b *model.Backfill) *model.Fire {
	if b.Row != 0 || !v.supports(model.FeatureDoneRule) {
		return v.Fire(b.JobKey(), b.Row)
	}
	if row := v.Fire(b.JobKey(), b.Time); row != nil && row.Outcome == model.OutcomeRan && row.Class().IsMishap() && row.RunID != b.RunID {
		return row
	}
	return nil
}

// keepBackfillResult records the result of a request's run. result is empty if the run is active again.
func keepBackfillResult(c *change, r *model.Run, result model.RunState) {
	old := c.Backfill(r.JobKey(), r.FireTime())
	if old == nil || old.RunID != r.ID {
		return
	}
	b := *old
	b.Result, b.EndedAt = result, r.EndedAt
	if c.supports(model.FeatureDoneRule) {
		b.Uncounted, b.NoWork = r.Side || c.leavesTimeAsItWas(r, &b), c.didNoWork(r)
	}
	if result == model.RunSucceeded && b.Row != 0 && !b.Healed && !r.Side {
		b.Healed = true
		countHealed(c, &b)
	}
	c.put(tableBackfills, &b)
	if row := c.rowMadeUpBy(&b); row != nil && row.HealedBy == r.ID {
		f := *row
		f.HealResult = result
		c.putFire(&f)
	}
}

// leavesTimeAsItWas reports whether a run was cancelled before it started, and so must not hide what happened before.
// Only a cancelled heal or backfill of a time that never had a run is a result of its own.
func (v *View) leavesTimeAsItWas(r *model.Run, b *model.Backfill) bool {
	if !r.NeverRan() {
		return false
	}
	row := v.Fire(b.JobKey(), b.Time)
	return b.Prior != nil || row != nil && row.RunID != "" || r.Trigger != model.TriggerHeal && r.Trigger != model.TriggerBackfill
}

// didNoWork reports whether a run has ended without doing any work, because it was idle or because no part of it succeeded.
func (v *View) didNoWork(r *model.Run) bool {
	if r.State == model.RunSucceeded || !r.State.Ended() {
		return r.Idle && r.Part == nil
	}
	return v.supports(model.FeatureDoneRule) && !v.HasDoneWork(r)
}

// countHealed counts a skipped time as made up: in its row, or in the sums if the row has left memory.
func countHealed(c *change, b *model.Backfill) {
	if row := c.Fire(b.JobKey(), b.Row); row != nil && row.Healable() {
		f := *row
		f.Healed++
		c.putFire(&f)
	} else if stats := c.statsFor(b.JobKey()); stats.Sums.Covers(b.Time) {
		stats.Sums = stats.Sums.With(&model.Fire{ScheduledAt: b.Time, Own: new(0), Healed: 1})
		c.putStats(stats)
	}
}

// checkRoomForRequests refuses a job's counts if they exceed the limit of requests.
func checkRoomForRequests(job model.JobKey, requests int) error {
	if requests <= model.MaxBackfills {
		return nil
	}
	return fmt.Errorf("%w: job %s can remember at most %d requested times for as long as it keeps their outcomes", model.ErrConflict, job, model.MaxBackfills)
}

// countForTime makes a run that heal and backfill have not started the latest run of a past time. skippedIn is the key
// of the ledger row that covers the time, or 0. If another run of the time's request is active, or a side run is queued,
// nothing changes yet; settleRequest records r if it succeeds.
func countForTime(c *change, r *model.Run, t, skippedIn model.Time) {
	b := c.Backfill(r.JobKey(), t)
	switch {
	case b != nil && (c.RunActive(b.RunID) || b.IsSide()):
		return
	case b == nil:
		b = &model.Backfill{
			Namespace: r.Namespace, Job: r.Job, Time: t, Trigger: r.Trigger, Parallel: 1,
			By: r.StartedBy, RequestedAt: r.CreatedAt, Jitter: r.Jitter, Moved: r.Moved,
		}
		if row := cmp.Or(c.Fire(r.JobKey(), t), c.Fire(r.JobKey(), skippedIn)); isSkippedIn(row, t) {
			b.Row = row.ScheduledAt
		}
		stats := c.statsFor(r.JobKey())
		stats.Backfills++
		c.putStats(stats)
	case !b.Queued:
		b = new(*b)
		b.Trigger, b.By, b.RequestedAt, b.EndedAt, b.HadParams = r.Trigger, r.StartedBy, r.CreatedAt, 0, false
		b.Repeats = b.Repeats || r.Part != nil
	}
	r.LoadsFrom = unloadedFrom(b)
	linkBackfill(c, b, r)
}

// countCalledRun lets a run that another job has started count for its run.time, if it has succeeded with the regular
// parameters of a time that was not done.
func countCalledRun(c *change, r *model.Run) {
	if r.FireTime() != 0 || r.UpstreamAt == 0 || r.State != model.RunSucceeded || r.Side || r.Origin != "" || !c.supports(model.FeatureDoneRule) {
		return
	}
	row, spec := c.Fire(r.JobKey(), r.RunTime()), c.Spec(r)
	if row == nil || row.Until != 0 || spec == nil || UndoneAs(&c.View, row, c.Backfill(r.JobKey(), row.ScheduledAt)) == "" {
		return
	}
	if sched := c.ScheduleOf(row); sched == nil || sched.Jitter != 0 || len(sched.Params) > 0 || !hasOnlyDefaults(r, spec) {
		return
	}
	forTime := *r
	forTime.For = row.ScheduledAt
	countForTime(c, &forTime, row.ScheduledAt, 0)
	keepBackfillResult(c, &forTime, r.State)
}

// A time that is requested because it has not succeeded can still be done by an earlier run: a person retries that run, or its
// lost node reports a success. The following functions keep the request from doing the work again.

// nextBackfill returns the oldest queued time of a job, or nil. It passes over a time while an earlier run may do its work.
func (v *View) nextBackfill(key model.JobKey) *model.Backfill {
	for b := range v.QueuedBackfills(key) {
		if !b.UnlessDone {
			return b
		}
		if row := v.Fire(key, b.Time); !v.RunActive(b.RunID) && (row == nil || !v.RunActive(row.RunID)) {
			return b
		}
	}
	return nil
}

// settleRequest makes a run that has succeeded the run of such a request for its time, if there is one. It returns the ID of
// the run that the request had before, for withdrawRepeat.
func settleRequest(c *change, r *model.Run, at model.Time) (repeat string) {
	if r.State != model.RunSucceeded || r.FireTime() == 0 || r.Side {
		return ""
	}
	old := c.Backfill(r.JobKey(), r.FireTime())
	if old == nil || old.RunID == r.ID && !old.Queued {
		return ""
	}
	hasFailed := c.supports(model.FeatureDoneRule) && UndoneAs(&c.View, c.Fire(r.JobKey(), old.Time), old) != ""
	if !old.UnlessDone && !hasFailed {
		return ""
	}
	linkBackfill(c, old, r)
	// A late result has an earlier end than the runs that have failed since.
	latest := *r
	latest.EndedAt = max(r.EndedAt, at)
	keepBackfillResult(c, &latest, r.State)
	return old.RunID
}

// withdrawRepeat cancels a run whose work another run has done, unless a node may have started it.
func withdrawRepeat(c *change, id string, doneBy *model.Run, at model.Time) {
	if id == "" {
		return
	}
	repeat := c.Run(id)
	if repeat == nil || repeat.State != model.RunPending || repeat.Side {
		return
	}
	for s := range c.Shards(id) {
		if s.State.Held() {
			return
		}
	}
	cancelRun(c, repeat, "run "+doneBy.ID+" has done its work", at)
}

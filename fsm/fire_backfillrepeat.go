package fsm

import "github.com/rota-scheduler/rota/fsm/model"

// A time that is requested because it has not succeeded can still be done by an earlier run: a person retries that run, or its
// lost node reports a success. This file keeps the request from doing the work again.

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
	if r.State != model.RunSucceeded || r.FireTime() == 0 {
		return ""
	}
	old := c.Backfill(r.JobKey(), r.FireTime())
	if old == nil || !old.UnlessDone || old.RunID == r.ID && !old.Queued {
		return ""
	}
	linkBackfill(c, old, r.ID)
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
	if repeat == nil || repeat.State != model.RunPending {
		return
	}
	for s := range c.Shards(id) {
		if s.State.Held() {
			return
		}
	}
	cancelRun(c, repeat, "run "+doneBy.ID+" has done its work", at)
}

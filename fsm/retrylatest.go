package fsm

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// originOfRetry returns the origin of a new run that repeats a failed or cancelled run with the job's current version.
func (v *View) originOfRetry(cmd *StartRun) (model.Origin, error) {
	old := v.Run(cmd.RetryOf)
	if old == nil || old.JobKey() != cmd.Job {
		return model.Origin{}, fmt.Errorf("run %s: %w", cmd.RetryOf, model.ErrNotFound)
	}
	if old.State != model.RunFailed && old.State != model.RunCancelled {
		return model.Origin{}, fmt.Errorf("%w: run %s is %s, and only a failed or cancelled run can be retried; \"rota run %s\" starts a new run",
			model.ErrConflict, old.ID, old.State, old.JobKey())
	}
	if !old.Opened && old.NotBefore > cmd.At {
		return model.Origin{}, errNotDue(old)
	}
	if other, did := v.successorOf(old); other != "" {
		return model.Origin{}, fmt.Errorf("%w: run %s was for %s, and run %s %s for that time; \"rota backfill --again\" runs a time again",
			model.ErrConflict, old.ID, old.FireTime().Seconds(), other, did)
	}
	return model.OriginOfRetry(old), nil
}

// successorOf returns another run for the fire time of r that is active or has succeeded since r ended, and says which
// of the two it is. The schedule and a backfill may both have a run for one time.
func (v *View) successorOf(r *model.Run) (id, did string) {
	check := func(other string, result model.RunState, endedAt model.Time) {
		if v.RunActive(other) {
			id, did = other, "is already running"
		} else if result == model.RunSucceeded && endedAt >= r.EndedAt {
			id, did = other, "has already succeeded"
		}
	}
	if f := v.Fire(r.JobKey(), r.FireTime()); f != nil {
		check(f.RunID, f.Result, f.EndedAt)
	}
	if b := v.Backfill(r.JobKey(), r.FireTime()); b != nil {
		check(b.RunID, b.Result, b.EndedAt)
	}
	if other, result := v.latestRunFor(r); id == "" && result == model.RunSucceeded { // the clock may have been set back
		id, did = other, "has already succeeded"
	}
	return id, did
}

func errNotDue(run *model.Run) error {
	return fmt.Errorf("%w: run %s was ended before it was due: it can be retried from %s on; a new run starts at once", model.ErrConflict, run.ID, run.NotBefore)
}

// latestRunFor returns the run that currently stands for the fire time of r, and its result. The ID is empty if r has
// no fire time, or if the record of that time has expired.
func (v *View) latestRunFor(r *model.Run) (id string, result model.RunState) {
	switch t := r.FireTime(); {
	case t == 0:
	case r.Trigger == model.TriggerSchedule:
		if f := v.Fire(r.JobKey(), t); f != nil {
			return f.RunID, f.Result
		}
	default:
		if b := v.Backfill(r.JobKey(), t); b != nil {
			return b.RunID, b.Result
		}
	}
	return "", ""
}

// adoptTime makes a retried run the run of its fire time, so that its result counts for that time. A time keeps
// another run that is active or has succeeded.
func adoptTime(c *change, r *model.Run) {
	other, result := c.latestRunFor(r)
	if other == "" || other == r.ID || result == model.RunSucceeded || c.RunActive(other) || !c.supports(model.FeatureOriginRules) {
		return
	}
	if r.Trigger != model.TriggerSchedule {
		linkBackfill(c, c.Backfill(r.JobKey(), r.For), r.ID)
		return
	}
	f := *c.Fire(r.JobKey(), r.FireTime())
	f.RunID, f.EndedAt, f.Result, f.Failure = r.ID, 0, "", nil
	c.putFire(&f)
}

package fsm

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// originOfRetry returns the origin of a new run that repeats a failed or cancelled run with the job's current version.
func (v *View) originOfRetry(cmd *StartRun) (model.Origin, error) {
	old := v.Run(cmd.RetryOf)
	if old == nil || old.JobKey() != cmd.Job {
		return model.Origin{}, model.Reason("no_run").Errorf("run %s: %w", cmd.RetryOf, model.ErrNotFound)
	}
	if old.ID == cmd.ID {
		return model.Origin{}, fmt.Errorf("%w: run %s cannot repeat itself: use another Idempotency-Key", model.ErrConflict, old.ID)
	}
	if old.State != model.RunFailed && old.State != model.RunCancelled {
		return model.Origin{}, fmt.Errorf("%w: run %s is %s, and only a failed or cancelled run can be retried; \"rota run %s\" starts a new run",
			model.ErrConflict, old.ID, old.State, old.JobKey())
	}
	if !old.Opened && old.NotBefore > cmd.At {
		return model.Origin{}, errNotDue(old)
	}
	if old.Workspace != nil && old.Workspace.Shared {
		return model.Origin{}, fmt.Errorf(`%w: run %s uses the workspace of its caller, which a new run would not get: run "rota retry --update %s" instead`,
			model.ErrConflict, old.ID, old.ID)
	}
	return model.OriginOfRetry(old), v.checkNotRepeated(old)
}

// checkNotRepeated refuses the retry of a run whose work another run is doing or has done, because work that
// is known to have succeeded must not run again.
func (v *View) checkNotRepeated(r *model.Run) error {
	other, did := v.SuccessorOf(r)
	if other == "" || !v.supports(model.FeatureOriginRules) {
		return nil
	}
	again := "rota run " + r.JobKey().String()
	if r.FireTime() != 0 {
		again = "rota backfill " + r.JobKey().String() + " --again --from " + r.FireTime().Seconds() + " --to " + r.FireTime().Add(model.LateAfter).Seconds()
	}
	return model.Reason("run_repeated").Errorf("%w: run %s has been repeated by run %s, which %s; to do the work once more, use %q", model.ErrConflict, r.ID, other, did, again)
}

// SuccessorOf returns a run that does the work of the ended run r, and is active or has succeeded. did says which of
// the two it is. That run belongs to the same series of retries, or is another run of the schedule or of a backfill for the same time.
func (v *View) SuccessorOf(r *model.Run) (id, did string) {
	check := func(other string, result model.RunState, endedAt model.Time) {
		if v.RunActive(other) {
			id, did = other, "is already running"
		} else if result == model.RunSucceeded && endedAt >= r.EndedAt {
			id, did = other, "has already succeeded"
		}
	}
	if r.RepeatedBy != "" {
		return r.RepeatedBy, "has already succeeded"
	}
	for _, other := range v.seriesOf(r) {
		if other.ID != r.ID {
			check(other.ID, other.State, r.EndedAt)
		}
	}
	if r.Side {
		return id, did
	}
	if f := v.Fire(r.JobKey(), r.FireTime()); f != nil {
		check(f.RunID, f.Result, f.EndedAt)
	}
	if b := v.Backfill(r.JobKey(), r.FireTime()).Counted(); b != nil {
		check(b.RunID, b.Result, b.EndedAt)
	}
	if other, result := v.latestRunFor(r); id == "" && result == model.RunSucceeded { // the clock may have been set back
		id, did = other, "has already succeeded"
	}
	return id, did
}

// seriesOf returns the kept runs that repeat the same first run as r, and that first run.
func (v *View) seriesOf(r *model.Run) []*model.Run {
	series := r.SeriesKey()
	runs := slices.Collect(scan[model.Run](v, tableRuns, bySeries, rowkey.Text(series)))
	id, _, _ := strings.Cut(series, " ")
	if first := v.Run(id); first != nil && first.SeriesKey() == series {
		runs = append(runs, first)
	}
	return runs
}

// rememberSuccess is called for a run that has left the history. If it succeeded, the remaining runs of its series
// record that, so that they still cannot be retried. This step does not yield: it writes each kept run at most once.
func rememberSuccess(c *change, gone *model.Run) {
	if gone.State != model.RunSucceeded || !c.supports(model.FeatureOriginRules) || c.awaitsDeletion(gone) {
		return
	}
	for _, other := range c.seriesOf(gone) {
		if other.RepeatedBy == "" && other.State != model.RunSucceeded {
			r := *other
			r.RepeatedBy = gone.ID
			c.put(tableRuns, &r) // ModifyIndex stays, because continueTrim finds the run that ended last by it
		}
	}
}

func errNotDue(run *model.Run) error {
	return fmt.Errorf("%w: run %s was ended before it was due: it can be retried from %s on; a new run starts at once", model.ErrConflict, run.ID, run.NotBefore)
}

// latestRunFor returns the run that currently stands for the fire time of r, and its result. The ID is empty if r has
// no fire time, or if the record of that time has expired.
func (v *View) latestRunFor(r *model.Run) (id string, result model.RunState) {
	switch t := r.FireTime(); {
	case t == 0:
	case r.HasOwnFire():
		if f := v.Fire(r.JobKey(), t); f != nil {
			return f.RunID, f.Result
		}
	default:
		b := v.Backfill(r.JobKey(), t)
		if !r.Side {
			b = b.Counted()
		} else if b != nil && !b.Uncounted { // a side run never takes the place of a run that counts
			b = nil
		}
		return b.Run().RunID, b.Run().Result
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
	if !r.HasOwnFire() {
		linkBackfill(c, c.Backfill(r.JobKey(), r.For), r)
		return
	}
	f := *c.Fire(r.JobKey(), r.FireTime())
	f.RunID, f.EndedAt, f.Result, f.Failure, f.NoWork = r.ID, 0, "", nil, false
	c.putFire(&f)
}

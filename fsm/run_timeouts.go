package fsm

import (
	"iter"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TimeoutRuns ends the runs whose deadline has passed, and admits the delayed runs that are due. The result has one
// error for each run, at the same index.
type TimeoutRuns struct {
	At  model.Time `codec:"at"`
	IDs []string   `codec:"ids"`
}

// ReasonTimedOut is the reason of a run that its job's timeout has ended.
const ReasonTimedOut = "timed out"

func applyTimeoutRuns(c *change, cmd *TimeoutRuns) (any, error) {
	return eachItem(c, cmd.IDs, func(id *string) error {
		run := c.Run(*id)
		if run == nil || run.NextDeadline() == 0 || cmd.At < run.NextDeadline() {
			return model.ErrStale
		}
		if run.Cleanup == model.CleanupRunning {
			checkCleanup(c, run, cmd.At)
			return nil
		}
		if run.Delayed() {
			wakeDelayed(c, run, cmd.At)
			return nil
		}
		late := *run
		late.TimedOut = true
		c.putRun(&late)
		cancelRun(c, &late, ReasonTimedOut, cmd.At)
		return nil
	}), nil
}

// Deadlines yields the active runs that have a deadline and are not being ended
// yet, the earliest deadline first.
func (v *View) Deadlines() iter.Seq[*model.Run] {
	return scan[model.Run](v, tableRuns, byDeadline, nil)
}

// NoteSlowRuns notes that runs still run after the expected duration of their
// job; each answer stands at its run's place. A run is noted once.
type NoteSlowRuns struct {
	At  model.Time `codec:"at"`
	IDs []string   `codec:"ids"`
}

func applyNoteSlowRuns(c *change, cmd *NoteSlowRuns) (any, error) {
	return eachItem(c, cmd.IDs, func(id *string) error {
		run := c.Run(*id)
		if run == nil || run.State.Ended() || run.Slow || run.SlowAt == 0 || cmd.At < run.SlowAt {
			return model.ErrStale
		}
		slow := *run
		slow.Slow = true
		c.putRun(&slow)
		notifySlow(c, &slow, cmd.At)
		return nil
	}), nil
}

func notifySlow(c *change, r *model.Run, at model.Time) {
	spec := c.Spec(r)
	if !c.wanted(spec, model.EventSlow) {
		return
	}
	e := &model.Event{Name: model.EventSlow, OccurredAt: at}
	describeRun(e, r)
	e.Reason = "still running after " + spec.ExpectedDuration.String()
	enqueue(c, spec, e)
}

// SlowRuns yields the active runs that are to be noted as slow when their time
// comes, the earliest first.
func (v *View) SlowRuns() iter.Seq[*model.Run] { return scan[model.Run](v, tableRuns, bySlow, nil) }

package fsm

import (
	"cmp"
	"iter"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// NoteLateRuns notifies of runs that have not started within the late_after of their jobs, once for each.
type NoteLateRuns struct {
	At  model.Time `codec:"at"`
	IDs []string   `codec:"ids"`
}

func applyNoteLateRuns(c *change, cmd *NoteLateRuns) (any, error) {
	for _, id := range cmd.IDs {
		if c.mustYield() {
			break // the leader finds the remaining runs again
		}
		if old := c.Run(id); old != nil && old.MayBeLate() && old.LateAt <= cmd.At {
			r := *old
			r.LateAt = 0
			c.putRun(&r)
			notifyLate(c, &r, "not started", cmd.At)
		}
	}
	return nil, nil
}

// expectStart notes in a new run from when on it is late, if a receiver would get that.
func expectStart(c *change, r *model.Run, spec *model.JobSpec) {
	if c.subscribed(r.JobKey(), model.EventLate) {
		r.LateAt = max(r.DueAt().Add(cmp.Or(spec.LateAfter, model.DefaultLateAfter)), r.NotBefore)
	}
}

// notifyStart notifies of a run that has started. awaited: it was not noted as late before.
func notifyStart(c *change, r *model.Run, awaited bool) {
	if awaited && r.LateAt <= r.StartedAt {
		notifyLate(c, r, "started", r.StartedAt)
	}
	if c.subscribed(r.JobKey(), model.EventStart) {
		e := &model.Event{Name: model.EventStart, OccurredAt: r.StartedAt}
		describeRun(e, r)
		notifyReceivers(c, e)
	}
}

func notifyLate(c *change, r *model.Run, what string, at model.Time) {
	e := &model.Event{Name: model.EventLate, OccurredAt: at}
	describeRun(e, r)
	e.Reason, e.Cause = what+" "+at.Sub(r.DueAt()).Round(time.Second).String()+" after its time", r.Cause.String()
	notifyReceivers(c, e)
}

// LateRuns yields the runs that are to be noted as late when their time comes, the earliest first.
func (v *View) LateRuns() iter.Seq[*model.Run] { return scan[model.Run](v, tableRuns, byLate, nil) }

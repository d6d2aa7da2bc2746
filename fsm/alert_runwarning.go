package fsm

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// A run warning is the event late or slow about one run, for a receiver that keeps no incidents. It normally opens no
// alert and has no recovery. While a silence holds it back, it is stored as an alert whose Subject is the ID of the run.

// maxHeldWarnings limits the run warnings that are stored for one job, event and receiver.
const maxHeldWarnings = 8

func isRunWarning(kind string, e *model.Event) bool {
	return (e.Name == model.EventLate || e.Name == model.EventSlow) && e.RunID != "" && !model.ReceiverKindOf(kind).Incidents
}

func isHeldWarning(a *model.Alert) bool { return !a.IsCondition() && a.Subject != "" }

// warningApplies reports whether the run of a warning is still active.
func (v *View) warningApplies(e *model.Event) bool {
	run := v.Run(e.RunID)
	return run != nil && !run.State.Ended() && v.Job(e.JobKey()) != nil
}

// holdWarning stores a run warning until a silence ends. It removes the stored warnings of runs that have ended. At the
// limit it replaces the last warning, so that both the oldest runs and the newest run are remembered.
func holdWarning(c *change, receiver string, e *model.Event, silence string) {
	if !c.warningApplies(e) {
		return
	}
	prefix := rowkey.AppendText(rowkey.AppendText(rowkey.Job(e.JobKey()), receiver), e.Name)
	stored := slices.Collect(scan[model.Alert](&c.View, tableAlerts, indexID, prefix))
	c.chargeReads(2 * len(stored))
	kept := 0
	for _, old := range stored {
		switch {
		case !isHeldWarning(old):
		case old.RunID == e.RunID || kept == maxHeldWarnings-1 || !c.warningApplies(&old.Event):
			closeAlert(c, old)
		default:
			kept++
		}
	}
	// The success of another run does not end the warning, but the deletion of the job does.
	a := &model.Alert{Event: *e, Receiver: receiver, Since: e.OccurredAt, For: endOfTime, HeldBy: silence, Unannounced: true}
	a.Subject, a.Tail = e.RunID, nil
	if c.Receiver(a.ReceiverKey()).Open < MaxOpenAlerts {
		c.changeReceiver(a.ReceiverKey(), func(r *model.Receiver) { r.Open++ })
		c.put(tableAlerts, a)
	}
}

// releaseWarning removes a stored run warning, and queues it if its run is still active.
func releaseWarning(c *change, r *model.ReceiverSpec, held *model.Alert, at model.Time) {
	closeAlert(c, held)
	a := *held
	if a.Subject = ""; c.warningApplies(&a.Event) && needsReminder(c, r, &a) {
		queueReminder(c, &a, at)
	}
}

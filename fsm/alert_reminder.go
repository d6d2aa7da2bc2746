package fsm

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// RepeatAlerts reminds a receiver of the open alerts whose repeat interval has passed, as far as the budget allows. The
// leader proposes it while [View.NextReminder] has passed.
type RepeatAlerts struct {
	At       model.Time   `codec:"at"`
	Receiver model.JobKey `codec:"r"`
}

func applyRepeatAlerts(c *change, cmd *RepeatAlerts) (any, error) {
	r := c.Receiver(cmd.Receiver)
	if r == nil || r.Spec.RepeatInterval <= 0 {
		return nil, model.ErrStale
	}
	for a := range scan[model.Alert](&c.View, tableAlerts, byDue, rowkey.Job(cmd.Receiver)) {
		if a.LastNotified().Add(r.Spec.RepeatInterval) > cmd.At {
			break
		}
		if remind(c, a, cmd.At); c.mustYield() {
			break
		}
	}
	return nil, nil
}

// NextReminder returns when the next reminder for a receiver is due. It is unset if none is planned.
func (v *View) NextReminder(r *model.ReceiverSpec) model.Time {
	if r.RepeatInterval <= 0 {
		return 0
	}
	if a := First(scan[model.Alert](v, tableAlerts, byDue, rowkey.Job(r.Key()))); a != nil {
		return a.LastNotified().Add(r.RepeatInterval)
	}
	return 0
}

// remind queues the latest event of an open alert, because its silence has ended or its repeat interval has passed. If a
// silence covers the alert, that silence holds it instead.
func remind(c *change, old *model.Alert, at model.Time) {
	a, r := *old, c.Receiver(old.ReceiverKey())
	if s := suppress(c, r.Spec.Kind, &a.Event, at); s != nil {
		a.HeldBy = s.ID
	} else if isHeldWarning(old) {
		releaseWarning(c, &r.Spec, old, at)
		return
	} else if a.HeldBy, a.NotifiedAt = "", at; needsReminder(c, &r.Spec, &a) {
		queueReminder(c, &a, at)
	}
	c.put(tableAlerts, &a)
}

// queueReminder queues the notification, and notes it in the alert.
func queueReminder(c *change, a *model.Alert, at model.Time) {
	if a.Unannounced {
		c.changeReceiver(a.ReceiverKey(), func(r *model.Receiver) { a.Incident = chooseIncident(c, r, a, at) })
	}
	n := &model.Notification{Event: a.Event, Since: a.Since, Incident: a.Incident, Repeats: max(a.Unsent-1, 0)}
	n.Reminder, n.Announces = true, a.Unannounced
	// The event is in the future if cluster time was set back since. Its time decides when the notification is due.
	n.OccurredAt = min(n.OccurredAt, at)
	identifyEvent(&n.Event, "reminder/"+a.ID, rowkey.Time(at)) // with the old ID it would be dropped as a duplicate
	a.Unannounced, a.Unsent = false, 0
	queueFor(c, a.ReceiverKey(), n)
}

// needsReminder is false if the receiver no longer gets the event, or if a message about the alert is still waiting. It
// is also false for a paused job that the receiver knows about, because such a job cannot recover.
func needsReminder(c *change, r *model.ReceiverSpec, a *model.Alert) bool {
	if a.IsCondition() && !c.watches(r, a.Condition()) {
		return false
	}
	if !a.IsCondition() && (!r.Gets(c.currentSpec(a.JobKey()), a.Name) || c.Job(a.JobKey()).Paused && !a.Unannounced) {
		return false
	}
	waiting := slices.Collect(scan[model.Notification](&c.View, tableNotifications, byLane, laneKey(&model.Notification{Event: a.Event, Receiver: a.Receiver})))
	c.chargeReads(len(waiting))
	isCurrent := func(n *model.Notification) bool {
		return n.Name == a.Name && n.Since == a.Since && sameProblem(&n.Event, &a.Event)
	}
	return a.Unannounced || !slices.ContainsFunc(waiting, isCurrent)
}

// reminderKey is the key of the alerts' index byDue. An alert that a silence holds is reported when the silence ends.
func reminderKey(a *model.Alert) []byte {
	if a.HeldBy != "" {
		return nil
	}
	return slices.Concat(rowkey.Job(a.ReceiverKey()), rowkey.Time(a.LastNotified()), alertKey(a))
}

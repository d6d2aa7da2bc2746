package notifier

import (
	"context"
	"fmt"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/health"
)

const (
	// accountWithin is how long after its time a fire has an outcome or a known wait, when all is well.
	accountWithin = model.Duration(10e9)
	// heartbeatRetry is how soon a heartbeat that failed or was withheld is looked at again.
	heartbeatRetry = model.Duration(10e9)
)

// beginHeartbeat sends the cluster's heartbeat if it is due, and returns when it is due next. It withholds the heartbeat
// while scheduling is stuck or alerts reach nobody, and records the reason only when that changes.
func (d *dispatcher) beginHeartbeat(ctx context.Context, v *fsm.View, r *model.Receiver, now model.Time) model.Time {
	key, every := r.Spec.Key(), r.Spec.Every
	last, known := d.ticked[key]
	if !known {
		last = r.SentAt
	}
	if r.Failures > 0 || r.Withheld != "" || last > r.SentAt { // the latest was not sent
		every = min(every, heartbeatRetry)
	}
	if due := max(last.Add(every), r.RestsUntil); due > now {
		return due
	}
	if !d.hasRoom(r) {
		return 0
	}
	d.ticked[key] = now
	m := &message{lane: lane{receiver: key}, receiver: r, withheld: unaccounted(v, now)}
	warning := `scheduling is stuck: a due time has neither run nor been skipped, so a receiver's heartbeat is withheld; check "rota health"`
	if m.withheld == "" {
		m.withheld = undeliverable(v, now)
		warning = `alerts cannot be delivered, so the heartbeat is withheld; fix the failing receiver that "rota receivers" shows`
	}
	switch m.withheld {
	case "":
		m.items = []*model.Notification{notice(&r.Spec, model.EventHeartbeat, "every due time has an outcome, or a known wait", now)}
	case r.Withheld:
		return now.Add(every)
	default:
		d.cfg.Logger.Warn(warning, "receiver", key, "why", m.withheld)
	}
	d.start(ctx, m)
	return 0
}

// undeliverable explains why alerts reach nobody, or returns "" if they can be delivered. Readers of the default
// namespace see the text, so it names no receiver of another namespace. It quotes no error, which could change with each try.
func undeliverable(v *fsm.View, now model.Time) string {
	r := health.UnreportedReceiver(v, now)
	switch {
	case r == nil:
		return ""
	case r.Spec.Namespace != model.DefaultNamespace:
		return "a receiver of another namespace is failing, and no working receiver gets the event receiver_failing for it"
	}
	return fmt.Sprintf("receiver %s is failing, and no working receiver gets the event receiver_failing for it", r.Spec.Key())
}

// unaccounted names a due time that has neither an outcome nor a known wait within its deadline; "" if there is
// none.
func unaccounted(v *fsm.View, now model.Time) string {
	before := now.Add(-accountWithin)
	for cur := range v.Due() {
		if cur.Next >= before {
			break
		}
		if job := v.Job(cur.JobKey()); job != nil && !job.Deleting {
			return fmt.Sprintf("job %s was due at %s, and that is not decided", cur.JobKey(), cur.Next.Seconds())
		}
	}
	waiting := catalog.RunQuery{States: []model.RunState{model.RunPending}, Triggers: []string{model.TriggerSchedule}, Range: model.Range{To: before}}
	for entry := range v.Catalog().Runs(waiting) {
		r := entry.Row
		switch fire := v.Fire(r.JobKey(), r.ScheduledAt); {
		case fire == nil || fire.Outcome != "":
		case r.StartDeadline != 0 && r.StartDeadline < before:
			return fmt.Sprintf("job %s was due at %s, and has no outcome after its start deadline", r.JobKey(), r.ScheduledAt.Seconds())
		case r.Cause == nil && len(r.Condition) == 0 && r.NotBefore < before:
			return fmt.Sprintf("job %s was due at %s, and has not started for no known reason", r.JobKey(), r.ScheduledAt.Seconds())
		}
	}
	return ""
}

// notice is a notification that is in no queue, and about no job.
func notice(spec *model.ReceiverSpec, event, text string, now model.Time) *model.Notification {
	return &model.Notification{Event: fsm.ConditionEvent(spec.Namespace, &model.Condition{Event: event, Text: text}, now), Receiver: spec.Name, Since: now}
}

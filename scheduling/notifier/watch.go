package notifier

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// watchEvery is how often late runs and the conditions of the cluster are looked for.
	watchEvery = 2 * time.Second
	// maxNoted bounds the runs, and the conditions, of one entry of the log.
	maxNoted = 500
)

// topic is a condition without its text.
type topic struct{ event, subject string }

// watcher finds the events that no entry of the log brings about, because they are about time that passes.
type watcher struct {
	*Notifier
	// holding is since when each condition has held, over since when each that has alerts has not.
	holding, over map[topic]time.Time
	workers       workerProblems
	// began is when this node became the leader.
	began time.Time
}

// watch runs until ctx ends. Without receivers it does nothing.
func (n *Notifier) watch(ctx context.Context) {
	w := &watcher{Notifier: n, workers: workerProblems{}, began: time.Now()}
	for n.awaitReceivers(ctx) && tick.Sleep(ctx, watchEvery) {
		w.noteLateRuns(ctx)
		w.noteConditions(ctx)
	}
}

func (w *watcher) noteLateRuns(ctx context.Context) {
	cmd := &fsm.NoteLateRuns{At: w.cfg.Now()}
	for r := range w.cfg.Store.Read().LateRuns() {
		if r.LateAt > cmd.At || len(cmd.IDs) == maxNoted {
			break
		}
		cmd.IDs = append(cmd.IDs, r.ID)
	}
	if len(cmd.IDs) > 0 {
		w.commit(ctx, model.OpNoteLateRuns, cmd, func() { cmd.At = w.cfg.Now() })
	}
}

// noteConditions raises what has held for model.ConditionFor, and clears what has been over for as long. A new
// leader counts from its own beginning, except for the silence of a node, which the log records.
func (w *watcher) noteConditions(ctx context.Context) {
	found, reporting := w.cfg.Conditions(ctx)
	v := w.cfg.Store.Read()
	cmd := &fsm.NoteConditions{At: w.cfg.Now()}
	receivers := slices.Collect(v.Receivers())
	holding := map[topic]time.Time{}
	var lasting []model.Condition
	for _, cond := range found {
		t := topic{cond.Event, cond.Subject}
		if lasts(holding, w.holding, t) || silentForLong(v, &cond) || w.workers.hasLasted(t) {
			lasting = append(lasting, cond)
		}
	}
	for _, cond := range groupWorkers(v, receivers, w.workers.update(v, lasting, holding), cmd.At) {
		if model.IsWorkersSubject(cond.Subject) {
			holding[topic{cond.Event, cond.Subject}] = time.Now()
		}
		raise(cmd, v, receivers, cond)
	}
	for _, cond := range failingReceivers(receivers, cmd.At) { // they have lasted
		holding[topic{cond.Event, cond.Subject}] = time.Now()
		raise(cmd, v, receivers, cond)
	}
	w.holding = holding
	w.clear(cmd, v, receivers, reporting)
	if len(cmd.Raised)+len(cmd.Cleared) > 0 {
		w.commit(ctx, model.OpNoteConditions, cmd, func() { cmd.At = w.cfg.Now() })
	}
}

// lasts carries since when a topic has been seen over from the look before, and reports whether that is long
// enough.
func lasts(now, before map[topic]time.Time, t topic) bool {
	now[t] = cmp.Or(before[t], time.Now())
	return time.Since(now[t]) >= time.Duration(model.ConditionFor)
}

// silentForLong reports whether a condition is about a lost node that the log already shows as silent for long enough.
func silentForLong(v *fsm.View, cond *model.Condition) bool {
	if cond.Event != model.EventNodeLost {
		return false
	}
	n := v.NodeByName(cond.Subject)
	return n != nil && n.Revoked != nil && n.Revoked.Silent >= model.ConditionFor
}

// raise adds a condition to the command if some receiver has yet to hear of it.
func raise(cmd *fsm.NoteConditions, v *fsm.View, receivers []*model.Receiver, cond model.Condition) {
	if len(cmd.Raised) < maxNoted && slices.ContainsFunc(receivers, func(r *model.Receiver) bool { return v.Unannounced(r, &cond) }) {
		cond.Text = model.Clip(cond.Text, model.MaxErrorText)
		cmd.Raised = append(cmd.Raised, cond)
	}
}

// clear adds the conditions that have alerts and are over. The alerts of a lost node stay open, because nothing is
// known about its clock and disk.
func (w *watcher) clear(cmd *fsm.NoteConditions, v *fsm.View, receivers []*model.Receiver, reporting map[string]bool) {
	over := map[topic]time.Time{}
	for _, r := range receivers {
		for a := range v.ConditionAlerts(r.Spec.Key()) {
			t := topic{a.Name, a.Subject}
			_, holds := w.holding[t]
			_, lost := w.holding[topic{model.EventNodeLost, a.Subject}]
			unknown := lost && a.Name != model.EventReceiverFailing
			if model.IsWorkersSubject(a.Subject) { // a new leader knows the members only once their problems have lasted
				unknown = time.Since(w.began) < time.Duration(model.ConditionFor)
			}
			if _, seen := over[t]; holds || seen || unknown {
				continue
			}
			if a.Name == model.EventReceiverFailing && hasStuckNotification(v, receivers, a.Subject, cmd.At) {
				w.holding[t] = time.Now()
				continue
			}
			if lasts(over, w.over, t) && len(cmd.Cleared) < maxNoted {
				cmd.Cleared = append(cmd.Cleared, model.Condition{Event: a.Name, Subject: a.Subject, Text: endOf(t, reporting[a.Subject])})
			}
		}
	}
	w.over = over
}

// hasStuckNotification reports whether the receiver that a subject names has a notification that has been failing for
// model.ReceiverFailingFor. The delivery of other messages does not end that failure.
func hasStuckNotification(v *fsm.View, receivers []*model.Receiver, subject string, now model.Time) bool {
	i := slices.IndexFunc(receivers, func(r *model.Receiver) bool { return r.Spec.Key().String() == subject })
	if i < 0 {
		return false
	}
	for n := range v.NotificationsFor(receivers[i].Spec.Key()) {
		if n.FirstTryAt != 0 && now >= n.FirstTryAt.Add(model.ReceiverFailingFor) {
			return true
		}
	}
	return false
}

// endOf is the sentence for a condition that is over. reports: its node is in touch with the leader.
func endOf(t topic, reports bool) string {
	switch {
	case t.event == model.EventReceiverFailing:
		return "receiver " + t.subject + " no longer fails"
	case t.event == model.EventScalingStuck:
		return "autoscaling goes on"
	case t.subject == "":
		return "cluster time agrees with the clocks of the nodes again"
	case model.IsWorkersSubject(t.subject):
		return "the alert " + t.event + " for the group " + t.subject + " is over; any workers that still have the problem, or are unreachable, are reported separately"
	case !reports:
		return "node " + t.subject + " was taken out of use"
	case t.event == model.EventClockOff:
		return "the clock of node " + t.subject + " is right again"
	case t.event == model.EventNodeFaulty:
		return "node " + t.subject + " starts work again"
	case t.event == model.EventDiskFull:
		return "the disk of node " + t.subject + " has room again"
	}
	return "node " + t.subject + " is back"
}

// failingReceivers returns a condition for each receiver whose tries have failed for model.ReceiverFailingFor.
func failingReceivers(receivers []*model.Receiver, now model.Time) (found []model.Condition) {
	for _, r := range receivers {
		// Its rest begins with its latest try: one that is not tried, in its quiet hours, does not go on failing.
		until := min(now, r.RestsUntil)
		if r.Omitted > 0 { // a dropped message is not tried again, so the failure lasts until another message is delivered
			until = now
		}
		if r.Failures > 0 && until >= r.FailingSince.Add(model.ReceiverFailingFor) {
			found = append(found, model.Condition{
				Event: model.EventReceiverFailing, Subject: r.Spec.Key().String(), Namespace: r.Spec.Namespace,
				Text: fmt.Sprintf("receiver %s (%s) has taken no message since %s: %s", r.Spec.Key(), r.Spec.Kind, r.FailingSince.Seconds(), r.LastError),
			})
		}
	}
	return found
}

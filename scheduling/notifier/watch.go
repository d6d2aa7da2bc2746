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

// topic identifies a condition.
type topic = model.ProblemKey

// watcher finds the events that no entry of the log brings about, because they are about time that passes.
type watcher struct {
	*Notifier
	// holding is since when each condition has held, over since when each that was reported has not.
	holding, over map[topic]time.Time
	workers       workerProblems
	// began is when this node became the leader.
	began time.Time
}

// watch runs until ctx ends.
func (n *Notifier) watch(ctx context.Context) {
	w := &watcher{Notifier: n, workers: workerProblems{}, began: time.Now()}
	for tick.Sleep(ctx, watchEvery) {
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

// noteConditions raises the conditions that have lasted, and clears those that have been over for model.ConditionFor. A
// new leader counts from its own beginning, except for the silence of a node, which the log records.
func (w *watcher) noteConditions(ctx context.Context) {
	found, reporting := w.cfg.Conditions(ctx)
	v := w.cfg.Store.Read()
	r := &report{view: v, cmd: &fsm.NoteConditions{At: w.cfg.Now()}, receivers: slices.Collect(v.Receivers())}
	holding := map[topic]time.Time{}
	var ofCluster []model.Condition
	var others []sighting
	for _, cond := range found {
		t := cond.Key()
		if _, repeated := holding[t]; repeated {
			continue
		}
		lasted := lasts(holding, w.holding, t, model.DelayOfProblem(t.Kind))
		cond.Since = cmp.Or(cond.Since, r.cmd.At.Add(-model.Duration(time.Since(holding[t]))))
		if cond.Problem != nil {
			others = append(others, sighting{cond, lasted})
		} else if lasted || silentForLong(v, &cond) || w.workers.hasLasted(t) {
			ofCluster = append(ofCluster, cond)
		}
	}
	ofCluster = groupWorkers(v, r.receivers, w.workers.update(v, ofCluster, holding), r.cmd.At)
	for _, cond := range append(ofCluster, groupProblems(v, others, r.cmd.At)...) {
		if t := cond.Key(); holding[t].IsZero() && (cond.Problem != nil || model.IsWorkersSubject(cond.Subject)) { // it is a group
			holding[t] = time.Now()
		}
		r.raise(cond)
	}
	w.holding = holding
	w.clear(r, reporting)
	if len(r.cmd.Raised)+len(r.cmd.Cleared) > 0 {
		w.commit(ctx, model.OpNoteConditions, r.cmd, func() { r.cmd.At = w.cfg.Now() })
	}
}

// lasts carries the time since which a topic has been seen over from the previous look, and reports whether the given
// duration has passed since then.
func lasts(now, before map[topic]time.Time, t topic, d model.Duration) bool {
	now[t] = cmp.Or(before[t], time.Now())
	return time.Since(now[t]) >= time.Duration(d)
}

// silentForLong reports whether a condition is about a lost node that the log already shows as silent for long enough.
func silentForLong(v *fsm.View, cond *model.Condition) bool {
	if cond.Event != model.EventNodeLost {
		return false
	}
	n := v.NodeByName(cond.Subject)
	return n != nil && n.Revoked != nil && n.Revoked.Silent >= model.ConditionFor
}

// clear adds the reported conditions that are over.
func (w *watcher) clear(r *report, reporting map[string]bool) {
	for member := range r.view.Problems() {
		if member.Group != "" && w.isUnknown(member) {
			w.holding[topic{Kind: member.Problem.Kind, Namespace: member.Problem.Namespace, Subject: member.Group}] = time.Now()
		}
	}
	over := map[topic]time.Time{}
	for cond := range r.reported {
		t := cond.Key()
		_, holds := w.holding[t]
		if _, seen := over[t]; holds || seen || w.isUnknown(cond) {
			continue
		}
		if cond.Event == model.EventReceiverFailing && hasStuckNotification(r.view, r.receivers, cond.Subject, r.cmd.At) {
			w.holding[t] = time.Now()
			continue
		}
		if lasts(over, w.over, t, model.ConditionFor) && len(r.cmd.Cleared) < maxNoted {
			ended := model.Condition{Event: model.EventOfProblem(t.Kind), Subject: cond.Subject, Problem: cond.Problem}
			ended.Text, ended.Closed = endOf(r, cond, reporting[cond.Subject])
			r.cmd.Cleared = append(r.cmd.Cleared, ended)
		}
	}
	w.over = over
}

// isUnknown reports whether the leader cannot tell if a condition still holds. Nothing is known about the clock, disk and
// errors of a lost node, and a new leader knows the members of a group of workers only once their problems have lasted.
func (w *watcher) isUnknown(cond *model.Condition) bool {
	if model.IsWorkersSubject(cond.Node()) {
		return time.Since(w.began) < time.Duration(model.ConditionFor)
	}
	_, lost := w.holding[topic{Kind: model.EventNodeLost, Subject: cond.Node()}]
	return lost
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

// endOf describes the end of a condition. closed is true if the problem was not fixed, but no longer concerns the cluster.
// reports is true if the condition's node is in contact with the leader.
func endOf(r *report, cond *model.Condition, reports bool) (text string, closed bool) {
	isSubject := func(receiver *model.Receiver) bool { return receiver.Spec.Key().String() == cond.Subject }
	switch node := r.view.NodeByName(cond.Subject); {
	case cond.Problem != nil:
		return "this no longer applies: " + cond.Text, false
	case cond.Event == model.EventReceiverFailing && !slices.ContainsFunc(r.receivers, isSubject):
		return "receiver " + cond.Subject + " was deleted", true
	case cond.Event == model.EventReceiverFailing:
		return "receiver " + cond.Subject + " no longer fails", false
	case cond.Event == model.EventScalingStuck:
		return "autoscaling goes on", false
	case cond.Subject == "":
		return "cluster time agrees with the clocks of the nodes again", false
	case model.IsWorkersSubject(cond.Subject):
		return "the alert for the group " + cond.Subject + " is over; any workers that still have the problem, or are unreachable, are reported separately", true
	case node == nil || node.Status == model.NodeLeft:
		return "node " + cond.Subject + " is no longer a member of the cluster", true
	case !reports || cond.Event == model.EventNodeFaulty && node.Status.Drains():
		return "node " + cond.Subject + " was taken out of use", true
	}
	return fmt.Sprintf(cmp.Or(recoveriesOfNodes[cond.Event], "node %s is back"), cond.Subject), false
}

// recoveriesOfNodes holds the formats of the messages that a node has recovered, by event.
var recoveriesOfNodes = map[string]string{
	model.EventClockOff:   "the clock of node %s is right again",
	model.EventNodeFaulty: "node %s starts work again",
	model.EventDiskFull:   "the disk of node %s has room again",
}

package notifier

import (
	"context"
	"maps"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/notifier/send"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// leaderSettles is how long a leader has been known before its absence is over: by then this node has its
	// first entry.
	leaderSettles = 5 * time.Second
	// maxEndTries bounds the tries of the message that a leader is back.
	maxEndTries = 10
	// directSends is how many receivers a node without a leader sends to at a time.
	directSends = 8
)

// Leadership is what a node knows of the cluster's leader. Its methods are called from one goroutine.
type Leadership interface {
	// Missing reports whether this node has known a leader since it started, and knows none now.
	Missing() bool
	// Report asks the nodes in reach, within seconds. It returns a sentence about the missing leader if this node
	// is the one to send it, and else "".
	Report(ctx context.Context) string
}

// absence is a time without a leader, as one node sees it.
type absence struct {
	*Notifier
	// began and back are by this process's clock; back is unset while no leader is known.
	began, back time.Time
	since       model.Time
	// text is set once this node has found that it is the one to send.
	text       string
	deliveries map[model.JobKey]*delivery
}

// delivery is how the messages about an absence to one receiver stand.
type delivery struct {
	spec *model.ReceiverSpec
	// tried: it may have got the alert. sent: it has taken it, or, with ending, that it is over.
	tried, sent, ending bool
	failures, refusals  int
	next                time.Time
}

// WatchLeader sends the event no_leader from this node, straight from its replica: without a leader nothing can
// be queued. It runs on every node until ctx ends, and does nothing without receivers.
func (n *Notifier) WatchLeader(ctx context.Context, l Leadership) error {
	defer n.sender.Close()
	var a *absence
	for n.awaitReceivers(ctx) && tick.Sleep(ctx, watchEvery) {
		switch missing := l.Missing(); {
		case missing && (a == nil || a.ended()):
			a = &absence{Notifier: n, began: time.Now(), since: n.cfg.Now(), deliveries: a.unfinished()}
		case missing:
			a.back = time.Time{}
			a.announce(ctx, l)
		case a != nil && a.resolve(ctx):
			a = nil
		}
	}
	return nil
}

// ended reports whether a leader was back for long enough.
func (a *absence) ended() bool { return !a.back.IsZero() && time.Since(a.back) >= leaderSettles }

// unfinished returns new deliveries for the receivers that have yet to hear that an absence is over.
func (a *absence) unfinished() map[model.JobKey]*delivery {
	left := map[model.JobKey]*delivery{}
	if a != nil {
		for key, d := range a.deliveries {
			left[key] = &delivery{spec: d.spec, tried: d.tried}
		}
	}
	return left
}

// announce sends the alert where that is due.
func (a *absence) announce(ctx context.Context, l Leadership) {
	if time.Since(a.began) < time.Duration(model.ConditionFor) {
		return
	}
	if a.text == "" {
		if a.text = l.Report(ctx); a.text == "" {
			return
		}
	}
	cond := &model.Condition{Event: model.EventNoLeader, Text: a.text}
	for r := range a.cfg.Store.Read().Receivers() {
		if key := r.Spec.Key(); r.Spec.Watches(cond) && a.deliveries[key] == nil {
			a.deliveries[key] = &delivery{spec: &r.Spec}
		}
	}
	a.sendDue(ctx, func(spec *model.ReceiverSpec) *model.Notification {
		return &model.Notification{
			Event: fsm.ConditionEvent(spec.Namespace, cond, a.since), Receiver: spec.Name, Since: a.since, Incident: model.IncidentOf(cond.Event, ""),
		}
	})
}

// resolve sends that the leader is back, and reports whether all is done. Where the leader has logged the time
// without one, it notifies by itself: then only incidents are ended, which this node may have opened after that.
func (a *absence) resolve(ctx context.Context) bool {
	if a.back.IsZero() {
		a.back = time.Now()
	}
	if !a.ended() {
		return len(a.deliveries) == 0
	}
	logged := slices.ContainsFunc(a.cfg.Store.Read().Settings().Outages, func(o model.Outage) bool { return o.Until >= a.since && o.IsCondition() })
	for key, d := range a.deliveries {
		if !d.tried || logged && !model.ReceiverKindOf(d.spec.Kind).Incidents {
			delete(a.deliveries, key)
		} else if !d.ending {
			*d = delivery{spec: d.spec, tried: true, ending: true}
		}
	}
	a.sendDue(ctx, func(spec *model.ReceiverSpec) *model.Notification {
		text := "node " + a.cfg.Node + " can reach a leader again"
		return &model.Notification{Event: fsm.LeaderBack(spec.Namespace, text, a.since, a.since.Add(model.Duration(a.back.Sub(a.began)))), Receiver: spec.Name}
	})
	maps.DeleteFunc(a.deliveries, func(_ model.JobKey, d *delivery) bool { return d.sent || d.failures >= maxEndTries })
	return len(a.deliveries) == 0
}

// sendDue makes the tries that are due, and waits for them.
func (a *absence) sendDue(ctx context.Context, item func(*model.ReceiverSpec) *model.Notification) {
	var tries errgroup.Group
	tries.SetLimit(directSends)
	for _, d := range a.deliveries {
		repeat := time.Duration(d.spec.RepeatEvery())
		if d.sent && repeat == 0 || time.Now().Before(d.next) || quietUntil(d.spec, a.cfg.Now()) != 0 {
			continue
		}
		b := a.batch(d.spec, item(d.spec))
		b.Try, b.Refusals = d.failures+1, d.refusals
		tries.Go(func() error {
			err := a.sender.Send(ctx, b)
			if d.tried = true; err == nil {
				d.sent, d.failures, d.next = true, 0, time.Now().Add(repeat)
				return nil
			}
			if d.failures++; send.IsRefused(err) {
				d.refusals = model.RefusalsWithoutDetails // it has no output
			}
			d.next = time.Now().Add(max(pauseAfter(d.failures, 0), leastPause(d.spec, err)))
			a.cfg.Logger.Warn("cannot deliver a message to a receiver; trying again", "receiver", d.spec.Key(), "event", b.Items[0].Name, "try", d.failures, "error", err)
			return nil
		})
	}
	_ = tries.Wait() // none returns an error
}

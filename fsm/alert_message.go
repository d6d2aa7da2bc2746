package fsm

import (
	"cmp"
	"fmt"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Bounds of what waits for receivers. They are apart from those of notify blocks.
const (
	// MaxReceiverNotifications wait for one receiver, MaxAllReceiverNotifications for all. With one more, an
	// old one is dropped: of that receiver, or of one that has more than its share.
	MaxReceiverNotifications    = 2000
	MaxAllReceiverNotifications = 20_000
	// mergeAfter is how many of a job may wait for a receiver that groups before equal ones are merged.
	mergeAfter = 10
	// keepTails is how many may wait for such a receiver with their output: a long message shows none.
	keepTails = 20
)

// queueFor puts a notification at the end of a receiver's queue.
func queueFor(c *change, key model.JobKey, n *model.Notification) {
	r := c.Receiver(key)
	n.Receiver, n.Kind, n.To = key.NameIn(n.Namespace), r.Spec.Kind, r.Spec.Destination()
	n.Status, n.NextAt = model.NotificationPending, n.OccurredAt
	grouped := r.Spec.Window() > 0
	if grouped || model.ReceiverKindOf(r.Spec.Kind).Latest {
		mergeInto(c, n)
	}
	if grouped && r.Pending >= keepTails {
		n.Tail = nil
	}
	putPending(c, n)
	switch r = c.Receiver(key); {
	case r.Pending > MaxReceiverNotifications:
		omit(c, key, fmt.Sprintf("more than %d notifications waited for its receiver", MaxReceiverNotifications))
	case c.notifyStats().ForReceivers > MaxAllReceiverNotifications:
		c.chargeReads(c.notifyStats().Receivers)
		omit(c, c.aboveItsShare(r).Spec.Key(), fmt.Sprintf("more than %d notifications waited for all receivers", MaxAllReceiverNotifications))
	}
}

// aboveItsShare returns a receiver that has at least an equal share of all that waits; r if that has.
func (v *View) aboveItsShare(r *model.Receiver) *model.Receiver {
	stats := v.notifyStats()
	for other := range v.Receivers() {
		if r.Pending*stats.Receivers >= stats.ForReceivers {
			break
		}
		r = other
	}
	return r
}

// omit drops an old notification of a receiver, whose next message will mention that.
func omit(c *change, key model.JobKey, why string) {
	old := dispensable(c, key)
	dropNotification(c, old, why)
	c.changeReceiver(key, func(r *model.Receiver) { r.Omitted += 1 + old.Repeats })
}

// mergeInto has a new notification stand for the latest equal one too, if many of its job wait: a job that fails
// each second through a quiet night takes a few rows.
func mergeInto(c *change, n *model.Notification) {
	sameEnd := func(a, b model.Resolved) bool { return a.Event == b.Event && a.Incident == b.Incident }
	var equal *model.Notification
	waiting := 0
	for other := range scan[model.Notification](&c.View, tableNotifications, byLane, laneKey(n)) {
		waiting++
		if other.Name == n.Name && other.Incident == n.Incident && sameProblem(&other.Event, &n.Event) && slices.EqualFunc(other.Resolves, n.Resolves, sameEnd) {
			equal = other
		}
	}
	c.chargeReads(waiting)
	if waiting < mergeAfter || equal == nil {
		return
	}
	n.Repeats = equal.Repeats + 1
	n.Announces = n.Announces || equal.Announces && equal.Since == n.Since
	c.remove(tableNotifications, equal)
	leaveQueue(c, equal, func(s *NotifyStats) { s.Merged++ })
}

// dispensable returns the oldest notification of a receiver that ends no incident, if there is one among the first.
func dispensable(c *change, key model.JobKey) *model.Notification {
	const looks = 64
	var last *model.Notification
	seen := 0
	for n := range c.NotificationsFor(key) {
		last = n
		if seen++; seen == looks || !n.EndsIncident() {
			break
		}
	}
	return last
}

// RecordMessages logs the outcomes of tries to send messages to receivers; each answer stands at its place.
type RecordMessages struct {
	At       model.Time `codec:"at"`
	Messages []Message  `codec:"m"`
}

// Message is the outcome of one try.
type Message struct {
	Receiver model.JobKey `codec:"r"`
	// Seqs are the notifications that it stood for; none for a test, a heartbeat, or alerts that were repeated.
	Seqs []uint64 `codec:"q,omitempty"`
	// Try is that of the first of them, from 1. A try that was recorded already changes nothing.
	Try int `codec:"n,omitempty"`
	// Omitted is how many dropped notifications it has mentioned.
	Omitted int `codec:"o,omitempty"`
	// Error is why it failed; empty means that it was delivered.
	Error string `codec:"e,omitempty"`
	// Pause is how long its notifications wait after a failure, Rest how long all of the receiver's do.
	Pause model.Duration `codec:"p,omitempty"`
	Rest  model.Duration `codec:"re,omitempty"`
	// Withheld is why a heartbeat was not tried.
	Withheld string `codec:"w,omitempty"`
	// Refused is true if the service has rejected the content of the message. It requires FeatureRefusedMessages.
	Refused bool `codec:"rf,omitempty"`
	// Split is true if the content may be the cause of repeated failures. The notifications become one or two parts, which
	// other messages may overtake, and none is dropped. It requires FeatureRefusedMessages.
	Split bool `codec:"sp,omitempty"`
	// Rejoin is true if this delivery shows that the service, and not the content, caused the earlier failures. The parts
	// that were never refused become one message again. It requires FeatureRefusedMessages.
	Rejoin bool `codec:"rj,omitempty"`
}

func applyRecordMessages(c *change, cmd *RecordMessages) (any, error) {
	results := make([]error, len(cmd.Messages))
	for i := range cmd.Messages {
		results[i] = recordMessage(c, &cmd.Messages[i], cmd.At)
	}
	return results, nil
}

func recordMessage(c *change, m *Message, at model.Time) error {
	r, waiting := c.Receiver(m.Receiver), c.waitingOf(m)
	switch {
	case r == nil, len(m.Seqs) > 0 && len(waiting) == 0, len(m.Seqs) == 0 && at <= r.SentAt:
		return model.ErrStale
	case m.Withheld != "":
		c.changeReceiver(m.Receiver, func(r *model.Receiver) { r.Withheld = model.Clip(m.Withheld, model.MaxErrorText) })
	case m.Error != "":
		recordFailure(c, m, waiting, at)
	default:
		recordSuccess(c, m, waiting, at)
		if m.Rejoin && c.supports(model.FeatureRefusedMessages) {
			rejoinParts(c, m.Receiver, at)
		}
		if len(m.Seqs) == 0 && r.Failures > 0 {
			retryNow(c, &r.Spec, at)
		}
	}
	return nil
}

// waitingOf returns the notifications of a message that still wait; none if its try was recorded.
func (v *View) waitingOf(m *Message) (waiting []*model.Notification) {
	var last uint64
	for i, seq := range m.Seqs {
		n := get[model.Notification](v, tableNotifications, rowkey.Number(seq))
		if n == nil || seq <= last || n.Status != model.NotificationPending || n.ReceiverKey() != m.Receiver {
			continue
		}
		if i == 0 && m.Try != n.Tries+1 {
			return nil
		}
		waiting, last = append(waiting, n), seq
	}
	return waiting
}

func recordSuccess(c *change, m *Message, delivered []*model.Notification, at model.Time) {
	for _, n := range delivered {
		c.remove(tableNotifications, n)
		leaveQueue(c, n, func(s *NotifyStats) { s.Delivered++ })
	}
	c.changeReceiver(m.Receiver, func(r *model.Receiver) {
		r.Messages, r.SentAt, r.Omitted = r.Messages+1, at, max(r.Omitted-m.Omitted, 0)
		r.Failures, r.FailingSince, r.LastError, r.Withheld = 0, 0, "", ""
		if r.RestsUntil = 0; len(delivered) > 0 {
			r.WindowFrom = at
		}
	})
}

func recordFailure(c *change, m *Message, waiting []*model.Notification, at model.Time) {
	why := model.Clip(m.Error, model.MaxErrorText)
	if m.Refused && len(waiting) > 0 && c.supports(model.FeatureRefusedMessages) {
		recordRefusal(c, m, waiting, at)
		waiting = nil
	}
	for i, old := range waiting {
		n := *old
		if m.Split && c.supports(model.FeatureRefusedMessages) {
			n.Part = halfOf(waiting, i)
		}
		n.Tries, n.FirstTryAt, n.NextAt, n.LastError = n.Tries+1, cmp.Or(n.FirstTryAt, at), at.Add(m.Pause), why
		if n.NextAt > n.FirstTryAt.Add(model.GiveUpAfter) {
			giveUp(c, &n, model.NotificationFailed, why)
			continue
		}
		c.putNotification(&n)
		c.countNotifications(func(s *NotifyStats) { s.Retried++ })
	}
	c.changeReceiver(m.Receiver, func(r *model.Receiver) {
		r.Failures, r.FailingSince, r.LastError, r.Withheld = r.Failures+1, cmp.Or(r.FailingSince, at), why, ""
		r.RestsUntil = max(r.RestsUntil, at.Add(m.Rest))
	})
}

// NotificationsFor yields what waits for a receiver, the oldest first.
func (v *View) NotificationsFor(receiver model.JobKey) iter.Seq[*model.Notification] {
	return scan[model.Notification](v, tableNotifications, byReceiver, rowkey.Job(receiver))
}

// laneKey is the same for the notifications of one receiver that concern the same job and group, or the same subject.
func laneKey(n *model.Notification) []byte {
	receiver := n.ReceiverKey()
	return rowkey.AppendText(rowkey.AppendText(rowkey.AppendText(rowkey.Job(receiver), n.JobKey().NameIn(receiver.Namespace)), n.Subject), n.GroupID())
}

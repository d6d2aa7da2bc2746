package notifier

import (
	"cmp"
	"context"
	"iter"
	"math"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/notifier/send"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// suspectAfter is the number of failed tries after which the content of a message is suspected as their cause.
	suspectAfter = 3
	// fewTries is the number of failed tries up to which a part counts as a new message. It covers two splits.
	fewTries = suspectAfter + 1
	// maxNewMessagePause limits how long the failures of older parts delay a new message.
	maxNewMessagePause = time.Minute
	// maxRepeatRequests limits the requests that follow a rejected repetition of alerts. It is enough to isolate three alerts
	// among the 2,000 of a full request.
	maxRepeatRequests = 64
)

// sendableParts divides a receiver's queue into messages by Part, ordered by fewest tries and then by longest wait.
// It leaves out a notification that would overtake an earlier one about the same job or subject, would resolve an incident
// that another part has yet to trigger, or would trigger an incident that another part has yet to resolve.
func sendableParts(queue iter.Seq[*model.Notification]) (parts [][]*model.Notification) {
	const several = math.MaxUint64 // matches no part
	type key struct{ job, subject, incident, resolved string }
	owners, places := map[key]uint64{}, map[uint64]int{}
	ownedByOther := func(k key, part uint64) bool {
		owner, owned := owners[k]
		return owned && owner != part
	}
	for n := range queue {
		own := key{job: n.Job, subject: n.Subject}
		blocked := ownedByOther(own, n.Part) || slices.ContainsFunc(n.Resolves, func(r model.Resolved) bool {
			return r.Incident != "" && ownedByOther(key{incident: r.Incident}, n.Part)
		})
		blocked = blocked || n.Incident != "" && ownedByOther(key{resolved: n.Incident}, n.Part)
		claim := func(k key) {
			if blocked || ownedByOther(k, n.Part) {
				owners[k] = several
			} else {
				owners[k] = n.Part
			}
		}
		if claim(own); n.Incident != "" {
			claim(key{incident: n.Incident})
		}
		for _, r := range n.Resolves {
			if r.Incident != "" {
				claim(key{resolved: r.Incident})
			}
		}
		if blocked {
			continue
		}
		if _, ok := places[n.Part]; !ok {
			places[n.Part], parts = len(parts), append(parts, nil)
		}
		parts[places[n.Part]] = append(parts[places[n.Part]], n)
	}
	slices.SortStableFunc(parts, func(a, b []*model.Notification) int {
		return cmp.Or(cmp.Compare(a[0].Tries, b[0].Tries), cmp.Compare(a[0].NextAt, b[0].NextAt))
	})
	return parts
}

// dueAt returns when the grouped message that begins with a notification may be sent. The parts of a split message follow
// each other as fast as the service allows. So does a suspect, because each delivered part would restart its window.
func dueAt(r *model.Receiver, first *model.Notification, suspect bool) model.Time {
	window := r.Spec.Window()
	if first.Part != 0 || suspect {
		window = model.ReceiverKindOf(r.Spec.Kind).MinGroupFor
	}
	if suspect { // it does not wait for its own pause either, or the other parts would all be sent before it
		return r.WindowFrom.Add(window)
	}
	return max(first.NextAt, r.WindowFrom.Add(window))
}

// sharedPause is how long a message waits after the failure of any other part. It grows until a message is delivered, so
// that splitting does not multiply the requests to a service that fails for all messages.
func sharedPause(r *model.Receiver, first *model.Notification) model.Duration {
	pause := pauseAfter(r.Failures, 0)
	if first.Part == 0 || first.Tries <= fewTries {
		pause = min(pause, maxNewMessagePause)
	}
	return model.Duration(pause)
}

// noteSuspects remembers the notifications of a grouped message that has failed.
func (d *dispatcher) noteSuspects(m *message) {
	if m.receiver.Spec.Window() == 0 {
		return
	}
	suspects := make(map[uint64]bool, len(m.items))
	for _, n := range m.items {
		suspects[n.Seq] = true
	}
	d.suspects[m.lane.receiver] = suspects
}

// clearSuspects handles a delivered message. It reports whether all of the latest failed message has now been delivered in
// full, as one message or in parts, which shows that the service was at fault.
func (d *dispatcher) clearSuspects(m *message) bool {
	key := m.lane.receiver
	suspects := d.suspects[key]
	before := len(suspects)
	for _, n := range m.items {
		delete(suspects, n.Seq)
	}
	if len(suspects) == before {
		return false
	}
	if m.shortened || m.items[0].Refusals > 0 {
		delete(d.suspects, key)
		return false
	}
	for n := range d.cfg.Store.Read().NotificationsFor(key) {
		if suspects[n.Seq] {
			return false
		}
	}
	delete(d.suspects, key)
	return true
}

// suspectsFirst moves the parts that begin with a suspect to the front.
func suspectsFirst(parts [][]*model.Notification, suspects map[uint64]bool) [][]*model.Notification {
	var first, others [][]*model.Notification
	for _, items := range parts {
		if suspects[items[0].Seq] {
			first = append(first, items)
		} else {
			others = append(others, items)
		}
	}
	return append(first, others...)
}

// sendOrShorten makes one try. If a message keeps failing for an unknown reason, the try also sends a shorter form. The
// full form goes first, so that a service that was only down gets all details when it is back.
func (d *dispatcher) sendOrShorten(ctx context.Context, b *send.Batch) (shortened bool, err error) {
	err = d.sender.Send(ctx, b)
	if b.Try <= suspectAfter || b.Refusals >= model.RefusalsWithoutDetails || !send.MayBlameContent(err) {
		return false, err
	}
	if !tick.Sleep(ctx, leastPause(b.Receiver, err)) {
		return false, err
	}
	shorter := *b
	shorter.Refusals = min(b.Refusals+b.Try-suspectAfter, model.RefusalsWithoutDetails)
	return true, d.sender.Send(ctx, &shorter)
}

// isRejected reports whether the content of a request is, or may be, the cause of its failure.
func isRejected(err error) bool { return send.IsRefused(err) || send.MayBlameContent(err) }

// repeatAlerts sends open alerts again. The service would end all of them if one alert made it reject the request, so a
// rejected request is sent without details, and then halved, the largest parts first, within maxRepeatRequests.
func (d *dispatcher) repeatAlerts(ctx context.Context, b *send.Batch) error {
	if err := d.sender.Send(ctx, b); !isRejected(err) {
		return err
	}
	var rejection error
	parts := [][]*model.Notification{b.Items}
	for i := 0; i < min(len(parts), maxRepeatRequests); i++ {
		items, short := parts[i], *b
		short.Items, short.Refusals = items, model.RefusalsWithoutDetails
		err := d.sender.Send(ctx, &short)
		if err == nil {
			continue
		}
		if !isRejected(err) {
			return err
		}
		rejection = err
		if half := len(items) / 2; half > 0 {
			parts = append(parts, items[:half], items[half:])
		}
	}
	return rejection
}

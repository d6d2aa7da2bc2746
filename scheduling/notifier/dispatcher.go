package notifier

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/notifier/send"
)

// maxRest bounds the pause of a whole receiver after a failure, unless it asks for more. The fault may lie with
// the message of one job.
const maxRest = 8 * time.Second

// lane is what is sent one message after the other: all of a receiver that groups, else what is about one job or
// subject.
type lane struct {
	receiver     model.JobKey
	job, subject string
}

// message is one try.
type message struct {
	lane     lane
	receiver *model.Receiver
	items    []*model.Notification
	// queued: the items are rows of the queue, and not a heartbeat or alerts that are repeated.
	queued bool
	// withheld is why a heartbeat is not tried.
	withheld string
	// shortened is true if the full form failed and a shorter one was sent.
	shortened bool
	err       error
}

// dispatcher is the state of the deliveries to receivers in one term. Only its goroutine touches it; the tries
// send their outcomes.
type dispatcher struct {
	*Notifier
	lanes   map[lane]bool
	busy    map[model.JobKey]int
	running int // commands
	// ticked is when a heartbeat, or the repetition of alerts, was last due, by the clock with that correction.
	ticked     map[model.JobKey]model.Time
	correction model.Duration
	// failedAt is when a receiver's latest queued message failed, unless its content was refused.
	failedAt map[model.JobKey]model.Time
	// suspects are the notifications, by Seq, of a grouping receiver's latest failed message that are not yet delivered.
	suspects map[model.JobKey]map[uint64]bool
	// turns numbers the tries; turnOf has the latest of each receiver.
	turns    uint64
	turnOf   map[model.JobKey]uint64
	outcomes chan *message
	tries    sync.WaitGroup
}

// dispatch delivers to receivers until ctx ends.
func (n *Notifier) dispatch(ctx context.Context) {
	d := &dispatcher{
		Notifier: n, lanes: map[lane]bool{}, busy: map[model.JobKey]int{}, ticked: map[model.JobKey]model.Time{},
		turnOf: map[model.JobKey]uint64{}, failedAt: map[model.JobKey]model.Time{}, suspects: map[model.JobKey]map[uint64]bool{},
		outcomes: make(chan *message, inFlight+1), // each try has a place, and the heartbeat
	}
	defer d.tries.Wait()
	for ctx.Err() == nil {
		v := n.cfg.Store.Watch()
		if ended := await(ctx, v, d.outcomes, n.until(d.begin(ctx, v))); len(ended) > 0 {
			d.record(ctx, ended)
		}
	}
}

// begin starts the tries that are due and have room, and returns when the next is due; unset if none is. Every
// change of a queue changes the row of its receiver, so only those are watched.
func (d *dispatcher) begin(ctx context.Context, watched *fsm.View) (wake model.Time) {
	receivers := slices.Collect(watched.Receivers())
	v, now := d.cfg.Store.Read(), d.cfg.Now()
	if len(d.turnOf)+len(d.ticked) > 4*model.MaxReceivers || d.correction != v.Correction() { // some are gone, or of another clock
		clear(d.ticked)
		clear(d.turnOf)
		clear(d.failedAt)
		clear(d.suspects)
		d.correction = v.Correction()
	}
	// Where there is not room for all, that which has had none for longest comes first.
	slices.SortStableFunc(receivers, func(a, b *model.Receiver) int { return cmp.Compare(d.turnOf[a.Spec.Key()], d.turnOf[b.Spec.Key()]) })
	for _, r := range receivers {
		var next model.Time
		switch {
		case r.Spec.IsHeartbeat():
			next = d.beginHeartbeat(ctx, v, r, now)
		case r.RestsUntil > now:
			next = r.RestsUntil
		default:
			next = model.Earliest(d.beginRepeat(ctx, v, r, now), d.beginQueued(ctx, v, r, now))
		}
		wake = model.Earliest(wake, next)
	}
	return wake
}

// beginQueued starts the messages that wait for a receiver, and returns when to look again.
func (d *dispatcher) beginQueued(ctx context.Context, v *fsm.View, r *model.Receiver, now model.Time) (wake model.Time) {
	if r.Pending == 0 || !d.hasRoom(r) {
		return 0
	}
	if until := quietUntil(&r.Spec, now); until != 0 {
		return until
	}
	if r.Spec.Window() > 0 {
		return d.beginGroup(ctx, v, r, now)
	}
	return d.beginEach(ctx, v, r, now)
}

// beginGroup starts one message for all that waits, or for one part of a message that was split. Of the messages that are
// due, it chooses the one with the fewest tries.
func (d *dispatcher) beginGroup(ctx context.Context, v *fsm.View, r *model.Receiver, now model.Time) (wake model.Time) {
	parts := sendableParts(v.NotificationsFor(r.Spec.Key()))
	var suspects map[uint64]bool
	if r.Failures == 0 && len(parts) > 1 { // the service works, so the message that failed last shows whether its content was the cause
		suspects = d.suspects[r.Spec.Key()]
	}
	for _, items := range suspectsFirst(parts, suspects) {
		due := dueAt(r, items[0], suspects[items[0].Seq])
		if failedAt := d.failedAt[r.Spec.Key()]; len(parts) > 1 && r.Failures > 0 && failedAt != 0 {
			due = max(due, failedAt.Add(sharedPause(r, items[0])))
		}
		if due <= now {
			d.start(ctx, &message{lane: lane{receiver: r.Spec.Key()}, receiver: r, items: items, queued: true})
			return 0
		}
		wake = model.Earliest(wake, due)
	}
	return wake
}

// beginEach starts a message for the oldest notification of each lane, those first that have been due longest: the
// retries of messages that are refused take turns with new ones.
func (d *dispatcher) beginEach(ctx context.Context, v *fsm.View, r *model.Receiver, now model.Time) model.Time {
	laneOf := func(n *model.Notification) lane {
		return lane{n.ReceiverKey(), n.JobKey().NameIn(r.Spec.Namespace), n.Subject}
	}
	var heads []*model.Notification
	seen := map[lane]bool{}
	for n := range v.NotificationsFor(r.Spec.Key()) {
		if l := laneOf(n); !seen[l] && !d.lanes[l] {
			seen[l], heads = true, append(heads, n)
		}
	}
	slices.SortStableFunc(heads, func(a, b *model.Notification) int { return cmp.Compare(a.NextAt, b.NextAt) })
	for _, n := range heads {
		if !d.hasRoom(r) {
			break
		}
		if n.NextAt > now {
			return n.NextAt
		}
		d.start(ctx, &message{lane: laneOf(n), receiver: r, items: []*model.Notification{n}, queued: true})
	}
	return 0
}

// beginRepeat sends the open alerts again to a service that would end them otherwise, and returns when that is
// due next.
func (d *dispatcher) beginRepeat(ctx context.Context, v *fsm.View, r *model.Receiver, now model.Time) model.Time {
	key, every := r.Spec.Key(), r.Spec.RepeatEvery()
	if every == 0 || r.Open == 0 {
		delete(d.ticked, key)
		return 0
	}
	if d.ticked[key] == 0 && r.Pending >= r.Open { // they are about to be sent
		d.ticked[key] = now
	}
	if due := d.ticked[key].Add(every); due > now {
		return due
	}
	if !d.hasRoom(r) {
		return 0
	}
	m := &message{lane: lane{receiver: key}, receiver: r}
	for a := range v.AlertsOf(key) {
		if !a.Unannounced { // a reported alert is repeated also during a silence, or the service would call it resolved
			m.items = append(m.items, &model.Notification{Event: a.Event, Receiver: a.Receiver, Since: a.Since, Incident: a.Incident})
		}
	}
	if d.ticked[key] = now; len(m.items) > 0 {
		d.start(ctx, m)
	}
	return 0
}

// hasRoom reports whether another try for a receiver may begin. The heartbeat waits for no other.
func (d *dispatcher) hasRoom(r *model.Receiver) bool {
	limit := perReceiver
	switch {
	case r.Spec.IsHeartbeat():
		return d.busy[r.Spec.Key()] == 0
	case r.Spec.Window() > 0 || r.Failures > 0:
		limit = 1
	}
	return d.busy[r.Spec.Key()] < limit && len(d.lanes) < inFlight && (r.Spec.Kind != model.ReceiverCommand || d.running < commands)
}

// start books a try and makes it.
func (d *dispatcher) start(ctx context.Context, m *message) {
	d.turns++
	d.lanes[m.lane], d.turnOf[m.lane.receiver] = true, d.turns
	d.book(m, +1)
	d.tries.Go(func() {
		for items := range slices.Chunk(m.items, fsm.MaxReceiverNotifications) {
			b := d.batch(&m.receiver.Spec, items...)
			if m.queued {
				b.Omitted, b.Try, b.Refusals = m.receiver.Omitted, items[0].Tries+1, items[0].Refusals
			}
			if !m.queued && m.receiver.Spec.RepeatEvery() > 0 {
				err := d.repeatAlerts(ctx, b)
				if m.err = cmp.Or(err, m.err); err != nil && !isRejected(err) { // a rejection says nothing about the next chunk
					break
				}
			} else if m.shortened, m.err = d.sendOrShorten(ctx, b); m.err != nil {
				break
			}
		}
		d.outcomes <- m
	})
}

func (d *dispatcher) book(m *message, by int) {
	if d.busy[m.lane.receiver] += by; d.busy[m.lane.receiver] == 0 {
		delete(d.busy, m.lane.receiver)
	}
	if m.receiver.Spec.Kind == model.ReceiverCommand {
		d.running += by
	}
}

// batch is a first try of some notifications.
func (n *Notifier) batch(spec *model.ReceiverSpec, items ...*model.Notification) *send.Batch {
	return &send.Batch{Receiver: spec, Items: n.shown(spec, items), Cluster: n.cfg.Store.Read().Settings().Cluster, Base: n.cfg.Address(), Try: 1}
}

// record logs the outcomes of tries, and only then gives their places back: what is delivered and not recorded
// is bounded.
func (d *dispatcher) record(ctx context.Context, ended []*message) {
	if ctx.Err() != nil {
		return // they were cut off
	}
	cmd := &fsm.RecordMessages{At: d.cfg.Now()}
	for _, m := range ended {
		// A failure from before the receiver was changed says nothing of it now.
		if r := d.cfg.Store.Read().Receiver(m.lane.receiver); m.err == nil || r != nil && len(r.Spec.ChangesFrom(&m.receiver.Spec)) == 0 {
			cmd.Messages = append(cmd.Messages, d.outcomeOf(m))
		}
	}
	d.commit(ctx, model.OpRecordMessages, cmd, func() { cmd.At = d.cfg.Now() })
	for _, m := range ended {
		r := d.cfg.Store.Read().Receiver(m.lane.receiver)
		if m.err != nil && !m.queued && r != nil && r.Pending > 0 && !r.Spec.IsHeartbeat() {
			d.ticked[m.lane.receiver] = cmd.At // a rejected repetition can take long, and must leave time for the queue
		}
		delete(d.lanes, m.lane)
		d.book(m, -1)
	}
}

// outcomeOf decides what follows from a try.
func (d *dispatcher) outcomeOf(m *message) fsm.Message {
	r := m.receiver
	out := fsm.Message{Receiver: r.Spec.Key(), Withheld: m.withheld, Try: r.Failures + 1}
	if m.queued {
		delete(d.failedAt, out.Receiver)
		out.Try, out.Omitted = m.items[0].Tries+1, r.Omitted
		for _, n := range m.items {
			out.Seqs = append(out.Seqs, n.Seq)
		}
	}
	if m.err == nil {
		out.Rejoin = d.clearSuspects(m)
		return out
	}
	rest := min(pauseAfter(r.Failures+1, 0), maxRest)
	if !r.Spec.PerJob { // else the limit is that of one job's check
		rest = max(rest, leastPause(&r.Spec, m.err))
	}
	pause := max(pauseAfter(out.Try, rand.Float64()), leastPause(&r.Spec, m.err)) //nolint:gosec // jitter
	out.Refused = m.queued && send.IsRefused(m.err)
	if out.Refused {
		rest = max(firstPause, leastPause(&r.Spec, m.err)) // the service works, so there is no reason to back off
		pause = rest
	} else if m.queued {
		d.failedAt[out.Receiver] = d.cfg.Now()
		d.noteSuspects(m)
		out.Split = r.Spec.Window() > 0 && out.Try >= suspectAfter && send.MayBlameContent(m.err)
		if out.Split && len(m.items) > 1 {
			pause = rest // the halves are new messages; sharedPause limits the tries
		}
	}
	out.Error, out.Pause, out.Rest = model.Clip(m.err.Error(), model.MaxErrorText), model.Duration(pause), model.Duration(rest)
	d.logFailure(m, &out)
	return out
}

// leastPause is how long a receiver is left alone after a failure: for the limit of its service, or as it asks.
func leastPause(spec *model.ReceiverSpec, failure error) time.Duration {
	least := time.Duration(model.ReceiverKindOf(spec.Kind).MinGroupFor)
	if busy, ok := errors.AsType[*send.BusyError](failure); ok {
		return max(least, min(busy.After, maxPause))
	}
	return least
}

func (d *dispatcher) logFailure(m *message, out *fsm.Message) {
	log := d.cfg.Logger.With("receiver", out.Receiver, "to", m.receiver.Spec.Destination(), "notifications", len(out.Seqs), "try", out.Try, "error", m.err)
	if out.Refused {
		log.Warn("a receiver refused the content of a notification; sending a shorter one, or dropping it after repeated refusals", "earlier_refusals", m.items[0].Refusals)
		return
	}
	level := slog.LevelWarn
	if first := m.items[0].FirstTryAt; first != 0 && d.cfg.Now().Add(out.Pause) > first.Add(model.GiveUpAfter) {
		log.Error("a notification could not be delivered; giving up")
		return
	}
	if m.receiver.Failures > 0 {
		level = slog.LevelDebug // that of the first is enough for people
	}
	log.Log(context.Background(), level, "cannot deliver a message to a receiver; trying again")
}

package notifier

import (
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"sync"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/notifier/send"
)

// outcome is what a try came to.
type outcome struct {
	n   *model.Notification
	err error
	// correction is that of the clock that the times in n are of.
	correction model.Duration
}

// courier is the state of the deliveries to notify blocks in one term. Only its goroutine touches it; the tries send
// their outcomes.
type courier struct {
	*Notifier
	busy      map[uint64]bool
	hosts     map[string]int
	receivers map[string]*receiver
	running   int // commands
	// correction is that of the clock that the receivers' rests are counted by.
	correction model.Duration
	outcomes   chan outcome
	tries      sync.WaitGroup
}

// deliver delivers to notify blocks until ctx ends.
func (n *Notifier) deliver(ctx context.Context) {
	c := &courier{
		Notifier: n, busy: map[uint64]bool{}, hosts: map[string]int{}, receivers: map[string]*receiver{},
		outcomes: make(chan outcome, inFlight), // each try has a place
	}
	defer c.tries.Wait()
	for ctx.Err() == nil {
		v := n.cfg.Store.Watch()
		if ended := await(ctx, v, c.outcomes, n.until(c.begin(ctx, v))); len(ended) > 0 {
			c.record(ctx, ended)
		}
	}
}

// begin starts the tries that are due and have room, and returns when the next is
// due; unset if none is.
func (c *courier) begin(ctx context.Context, v *fsm.View) (wake model.Time) {
	c.followClock(v.Correction())
	now, addresses := c.cfg.Now(), newAddresses(v)
	for n := range v.DueNotifications() {
		if n.NextAt > now {
			return model.Earliest(wake, n.NextAt)
		}
		if len(c.busy) == inFlight {
			return 0
		}
		if c.busy[n.Seq] {
			continue
		}
		n = addresses.of(n)
		r := c.receivers[receiverOf(n)]
		if r != nil && r.rests > now {
			wake = model.Earliest(wake, r.rests)
			continue
		}
		if !c.hasRoom(n) {
			continue
		}
		c.take(n, 1)
		c.busy[n.Seq] = true
		correction := c.correction
		c.tries.Go(func() { c.outcomes <- outcome{n, c.try(ctx, n), correction} })
	}
	return wake
}

// record says in the log what tries came to, and only then gives their places
// back: what is delivered and not recorded is bounded.
func (c *courier) record(ctx context.Context, ended []outcome) {
	cmd := &fsm.RecordDeliveries{At: c.cfg.Now()}
	for _, o := range ended {
		cmd.Deliveries = append(cmd.Deliveries, c.deliveryOf(c.inClusterTime(o), cmd.At))
	}
	c.commit(ctx, model.OpRecordDeliveries, cmd, func() { delay(cmd, model.Duration(c.cfg.Now()-cmd.At)) })
	for _, o := range ended {
		delete(c.busy, o.n.Seq)
		c.take(o.n, -1)
		r := c.receivers[receiverOf(o.n)]
		if r.failed = o.err != nil; r.busy == 0 && !r.failed && r.rests <= cmd.At {
			delete(c.receivers, receiverOf(o.n))
		}
	}
	c.forget()
}

// deliveryOf decides what follows from a try.
func (c *courier) deliveryOf(o outcome, now model.Time) fsm.Delivery {
	d := fsm.Delivery{Seq: o.n.Seq, Try: o.n.Tries + 1}
	if o.err == nil {
		return d
	}
	d.Error = o.err.Error()
	log := c.cfg.Logger.With("job", o.n.JobKey(), "event", o.n.Name, "id", o.n.ID, "to", o.n.To, "try", d.Try, "error", o.err)
	pause := pauseAfter(d.Try, rand.Float64())
	if busy, ok := errors.AsType[*send.BusyError](o.err); ok {
		asked := busy.After
		r := c.receivers[receiverOf(o.n)]
		r.rests = max(r.rests, now.Add(model.Duration(asked)))
		pause = max(pause, asked)
	}
	next := now.Add(model.Duration(pause))
	if next > firstTry(o.n, now).Add(model.GiveUpAfter) || errors.Is(o.err, errForGood) {
		log.Error("a notification could not be delivered; giving up")
		return d
	}
	level := slog.LevelWarn
	if r := c.receivers[receiverOf(o.n)]; r != nil && r.failed {
		level = slog.LevelDebug // that of the first is enough for people
	}
	log.Log(context.Background(), level, "cannot deliver a notification; trying again", "at", next)
	d.Next = next
	return d
}

// firstTry returns when a notification was first tried: now, if it never was before. The
// cluster may have been off since the event.
func firstTry(n *model.Notification, now model.Time) model.Time {
	switch {
	case n.FirstTryAt != 0:
		return n.FirstTryAt
	case n.Tries == 0:
		return now
	}
	return n.OccurredAt // it was tried before the log kept the instant
}

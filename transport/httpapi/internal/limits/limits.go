// Package limits defines the concurrency limits and timeouts of the API.
package limits

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// ReadStall is how long a client may take no further piece of an answer.
const ReadStall = 30 * time.Second

// SmallBody is the size in bytes up to which a body needs no slot.
const SmallBody = 64 << 10

// Limits holds the limits of one API server. Only tests change the values of [Default].
type Limits struct {
	Processors            *Processors
	Blocked, Events, Logs Slots
	Requests              Slots // requests of any kind with tokens that are not admins'
	Monitors              Slots // of the logs of agents
	Large                 Slots // large pages that are being made
	Backups               Slots
	Compressors           Slots         // responses that are being compressed
	Strangers             Slots         // requests with a token that is not here yet
	Bodies                *Queue        // requests with a large body
	Unverified            *Queue        // large bodies of calls whose signature is not verified yet
	Parsers               *Queue        // job files that are being parsed or imported
	Queued                time.Duration // for which a request waits for one of those slots
	Pace                  time.Duration // between answers to a blocked read that cannot be dated
	Recheck               time.Duration // between looks at the index while blocked
	Beat                  time.Duration // between signs of life in an event stream
	EventPause            time.Duration // between looks for events
	Propose               time.Duration
	Keys                  int           // idempotency keys of one namespace
	Release               time.Duration // for a manual run to be let go
	Stall                 time.Duration // for which a client may take nothing of an answer
}

// Default returns the limits of a node, with all slots free.
func Default() *Limits {
	return &Limits{
		Blocked: NewSlots(2048), Events: NewSlots(256), Logs: NewSlots(256), Requests: NewSlots(1024), Monitors: NewSlots(16), Large: NewSlots(4), Backups: NewSlots(4),
		Processors: NewProcessors(), Compressors: NewSlots(8), Strangers: NewSlots(64),
		Bodies: NewQueue(2, 1), Unverified: NewQueue(8, 2), Parsers: NewQueue(4, 2), Queued: 20 * time.Second,
		Pace: 100 * time.Millisecond, Recheck: time.Second,
		Beat: 10 * time.Second, EventPause: 50 * time.Millisecond,
		Propose: 10 * time.Second, Release: 30 * time.Second, Stall: ReadStall,
		Keys: model.MaxKeys,
	}
}

// ErrBusy means that every slot for a kind of request is taken.
var ErrBusy = errors.New("too many requests of this kind are waiting")

// Slots bounds how many requests of a kind there are at a time.
type Slots chan struct{}

// NewSlots returns n free slots.
func NewSlots(n int) Slots { return make(Slots, n) }

// Take returns what gives the slot back, or an error that wraps ErrBusy.
func (s Slots) Take() (release func(), err error) {
	select {
	case s <- struct{}{}:
		return func() { <-s }, nil
	default:
		return nil, fmt.Errorf("%w: this node serves at most %d at once", ErrBusy, cap(s))
	}
}

// AwaitLarge waits at most Queued for a slot of Large, and returns the function that gives it back.
func (l *Limits) AwaitLarge(ctx context.Context) (release func(), err error) {
	defer Pause(ctx)()
	queued, cancel := context.WithTimeout(ctx, l.Queued)
	defer cancel()
	if !l.Large.await(queued) {
		return nil, cmp.Or(ctx.Err(), fmt.Errorf("%w: this node computes at most %d large pages or forecasts at once", ErrBusy, cap(l.Large)))
	}
	return func() { <-l.Large }, nil
}

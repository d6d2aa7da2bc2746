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

// ReadStall is how long a client may stop reading a response.
const ReadStall = 30 * time.Second

// SmallBody is the size in bytes up to which a body needs no slot.
const SmallBody = 64 << 10

// Limits on the streams that a node serves at once.
const (
	// MaxLogs is the limit for the output of tasks.
	MaxLogs = 256
	// MaxMonitors is the limit for the logs of agents.
	MaxMonitors = 16
)

// Limits holds the limits of one API server. Only tests change the values of [Default].
type Limits struct {
	Processors            *Processors
	Blocked, Events, Logs Slots
	Requests              Slots // requests of any kind with tokens that are not admins'
	Monitors              Slots // streams of the logs of agents
	Large                 Slots // large pages that are being computed
	Backups               Slots
	Compressors           Slots         // responses that are being compressed
	Strangers             Slots         // requests with a token that has not been replicated to this node yet
	Bodies                *Queue        // requests with a large body
	Unverified            *Queue        // large bodies of calls whose signature is not verified yet
	Parsers               *Queue        // job files that are being parsed or imported
	Queued                time.Duration // how long a request waits for a slot in a queue
	Pace                  time.Duration // minimum interval between responses to a blocking read whose last change is unknown
	Recheck               time.Duration // interval between checks of the index during a blocking read
	Beat                  time.Duration // interval between heartbeats in an event stream
	EventPause            time.Duration // interval between checks for new events
	Propose               time.Duration
	Keys                  int           // idempotency keys of one namespace
	Release               time.Duration // how long a request waits while its manual run is blocked by other runs
	Stall                 time.Duration // how long a client may stop reading a response
}

// Default returns the limits of a node, with all slots free.
func Default() *Limits {
	return &Limits{
		Blocked: NewSlots(2048), Events: NewSlots(256), Logs: NewSlots(MaxLogs), Requests: NewSlots(1024), Monitors: NewSlots(MaxMonitors),
		Large: NewSlots(4), Backups: NewSlots(4), Processors: NewProcessors(), Compressors: NewSlots(8), Strangers: NewSlots(64),
		Bodies: NewQueue(2, 1), Unverified: NewQueue(8, 2), Parsers: NewQueue(4, 2), Queued: 20 * time.Second,
		Pace: 100 * time.Millisecond, Recheck: time.Second,
		Beat: 10 * time.Second, EventPause: 50 * time.Millisecond,
		Propose: 10 * time.Second, Release: 30 * time.Second, Stall: ReadStall,
		Keys: model.MaxKeys,
	}
}

// ErrBusy means that every slot for a kind of request is taken.
var ErrBusy = errors.New("too many requests of this kind are waiting")

// Slots limits the number of concurrent requests of one kind.
type Slots chan struct{}

// NewSlots returns n free slots.
func NewSlots(n int) Slots { return make(Slots, n) }

// Take acquires a slot and returns a function that releases it. If none is free, the error wraps ErrBusy.
func (s Slots) Take() (release func(), err error) {
	select {
	case s <- struct{}{}:
		return func() { <-s }, nil
	default:
		return nil, fmt.Errorf("%w: this node serves at most %d at once", ErrBusy, cap(s))
	}
}

// AwaitLarge waits at most Queued for a slot of Large, and returns a function that releases it.
func (l *Limits) AwaitLarge(ctx context.Context) (release func(), err error) {
	defer Pause(ctx)()
	queued, cancel := context.WithTimeout(ctx, l.Queued)
	defer cancel()
	if !l.Large.await(queued) {
		return nil, cmp.Or(ctx.Err(), fmt.Errorf("%w: this node computes at most %d large pages or forecasts at once", ErrBusy, cap(l.Large)))
	}
	return func() { <-l.Large }, nil
}

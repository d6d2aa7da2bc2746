package relay

import (
	"context"
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/memstore"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/membership/worker/wire"
	"github.com/rota-scheduler/rota/transport/tick"
)

// The pause between two passes of the follower is a multiple of the time that the previous pass took, within these
// limits. Changes come in bursts, and one pass handles all of them.
const (
	passPauseFactor = 4
	minPassPause    = 2 * time.Millisecond
	maxPassPause    = 100 * time.Millisecond
)

// subscription is the state of a session's slice on the server.
type subscription struct {
	// from is the index of the slice that the worker already has. It is valid once active is set.
	from   uint64
	active atomic.Bool
	// floor is the highest floor of the worker's leases, and sent the index of the latest update.
	floor, sent atomic.Uint64
	// writing is true while an update waits for the connection. No other update is made until then, so a slow worker
	// costs a bounded amount of memory.
	writing atomic.Bool
	// feed belongs to the follower's goroutine.
	feed *nodestate.Feed
}

// follower keeps the slices of all subscribed sessions up to date. Its cost depends on what has changed, not on the
// number of sessions.
type follower struct {
	cfg  *Config
	wake chan struct{}

	mu sync.Mutex
	// asked are the sessions that need attention for another reason than a change of the state.
	asked map[*session]struct{}

	// The following fields belong to run. group knows what each slice was computed from. outdated are the sessions whose
	// slice may be out of date.
	group      memstore.Group[*session]
	outdated   map[*session]struct{}
	subscribed int
}

func newFollower(cfg *Config) *follower {
	return &follower{cfg: cfg, wake: make(chan struct{}, 1), asked: map[*session]struct{}{}, outdated: map[*session]struct{}{}}
}

// subscribe starts the updates of a session. Only the session's own goroutine calls it.
func (f *follower) subscribe(s *session, from uint64) {
	if s.subscription.active.Load() {
		return
	}
	s.subscription.from = from
	s.subscription.active.Store(true)
	f.ask(s)
}

// reach makes the index of a session's slice reach the floor of a lease, even if the slice does not change.
func (f *follower) reach(s *session, floor uint64) {
	sub := &s.subscription
	for old := sub.floor.Load(); old < floor && !sub.floor.CompareAndSwap(old, floor); {
		old = sub.floor.Load()
	}
	if floor > sub.sent.Load() {
		f.ask(s)
	}
}

// drop forgets a session whose connection is closed.
func (f *follower) drop(s *session) { f.ask(s) }

func (f *follower) ask(s *session) {
	if !s.subscription.active.Load() {
		return
	}
	f.mu.Lock()
	f.asked[s] = struct{}{}
	f.mu.Unlock()
	tick.Wake(f.wake)
}

// run follows the replica until ctx ends. It does not read the replica while no worker has subscribed.
func (f *follower) run(ctx context.Context) {
	var advanced <-chan struct{}
	for {
		select {
		case <-ctx.Done():
			return
		case <-advanced:
		case <-f.wake:
		}
		advanced = f.cfg.Store.Advanced()
		began := f.cfg.Mono()
		f.pass()
		if f.subscribed+len(f.outdated) == 0 {
			advanced = nil
		}
		tick.Sleep(ctx, min(max(passPauseFactor*time.Duration(f.cfg.Mono()-began), minPassPause), maxPassPause))
	}
}

// pass updates the slices that are out of date, all from one state.
func (f *follower) pass() {
	f.mu.Lock()
	maps.Copy(f.outdated, f.asked)
	clear(f.asked)
	f.mu.Unlock()
	v, cache := f.cfg.Store.Watch(), new(nodestate.Cache)
	maps.Copy(f.outdated, f.group.Advance(v.Watched()))
	for s := range f.outdated {
		if f.update(s, v, cache) {
			delete(f.outdated, s)
		}
	}
}

// update sends a session the changes up to v. It returns false if the session must be visited again in the next pass.
func (f *follower) update(s *session, v *fsm.View, cache *nodestate.Cache) (done bool) {
	sub := &s.subscription
	select {
	case <-s.conn.Closed():
		f.forget(s)
		return true
	default:
	}
	if refusal := s.checkAccess(v.Node(s.node)); refusal != nil {
		f.forget(s)
		go s.refuse(refusal) // it ends shortly, at the latest when the connection is closed
		return true
	}
	if sub.writing.Load() || v.Index() < sub.from { // rule W2
		return false
	}
	if sub.feed == nil {
		sub.feed = nodestate.NewFeed(s.node, f.cfg.Source)
		f.subscribed++
	}
	reads := v.Watching()
	update := sub.feed.Next(reads, cache)
	f.group.Set(s, reads.Watched())
	// An empty update comes from the same state as the changes, and after them on the connection (rule W3).
	floor := sub.floor.Load()
	if !update.Empty() || sub.sent.Load() < floor && floor <= update.Index {
		sub.writing.Store(true)
		sub.sent.Store(update.Index)
		s.conn.SendBulk(wire.KindUpdate, update, func() { f.written(s) })
	}
	return floor <= update.Index
}

// written lets the next update of a session follow.
func (f *follower) written(s *session) {
	s.subscription.writing.Store(false)
	tick.Wake(f.wake)
}

func (f *follower) forget(s *session) {
	f.group.Remove(s)
	if s.subscription.feed != nil {
		s.subscription.feed = nil
		f.subscribed--
	}
}

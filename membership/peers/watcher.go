package peers

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/transport"
)

const (
	// Interval is how often each side of a watch sends a message.
	Interval = 2 * time.Second
	// peerBackoff is the longest pause between attempts to connect.
	peerBackoff = time.Second
)

// Watcher watches every other node through a connection of its own, and notes when
// one is gone although its host answers (rule 17). Every node does so, so that
// whichever leads next has the notes already.
type Watcher struct {
	self         string
	members      membership.MemberSource
	watch        func(ctx context.Context, id, addr string) <-chan transport.PeerEvent
	incarnations *Incarnations
	// died hears of each note, on a goroutine of its own. It waits no longer once ctx has ended.
	died   func(ctx context.Context, id string)
	logger *slog.Logger

	mu    sync.Mutex
	notes map[string]RefusedConnection
}

// Config holds the dependencies of a Watcher.
type Config struct {
	// Watch configures the connection to each peer. NewWatcher sets its Silence and MaxBackoff.
	Watch transport.WatchConfig
	// Pace multiplies all intervals; it is 1 outside simulations.
	Pace    time.Duration
	Members membership.MemberSource
	// Incarnations receives the events of all connections.
	Incarnations *Incarnations
	// Died is called on its own goroutine when a peer's agent is gone. It must return when ctx ends.
	Died func(ctx context.Context, id string)
}

// NewWatcher returns a Watcher. The caller must call Run.
func NewWatcher(cfg Config) *Watcher {
	cfg.Watch.Silence, cfg.Watch.MaxBackoff = 3*Interval*cfg.Pace, peerBackoff*cfg.Pace
	return &Watcher{
		self: cfg.Watch.Hello.Node, members: cfg.Members, incarnations: cfg.Incarnations, died: cfg.Died, logger: cfg.Watch.Logger,
		notes: map[string]RefusedConnection{},
		watch: func(ctx context.Context, id, addr string) <-chan transport.PeerEvent {
			watch := cfg.Watch
			watch.Peer = id
			return transport.WatchPeer(ctx, addr, watch)
		},
	}
}

// RefusedConnection returns the recorded refusal of a connection to a node, if there is one.
func (p *Watcher) RefusedConnection(node string) (RefusedConnection, bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	r, ok := p.notes[node]
	return r, ok
}

// peerWatch is one peer's goroutine.
type peerWatch struct {
	addr   string
	cancel context.CancelFunc
	done   <-chan struct{}
}

// Run follows the membership until ctx ends and every watcher has stopped.
func (p *Watcher) Run(ctx context.Context) error {
	var wg sync.WaitGroup
	defer wg.Wait()
	watchers := map[string]peerWatch{}
	for {
		members, changed := p.members.Watch()
		seen := map[string]bool{}
		for _, m := range members {
			if m.ID == p.self {
				continue
			}
			// A member that left or was replaced is watched on: what it may have
			// started is still to be judged.
			seen[m.ID] = true
			w, ok := watchers[m.ID]
			if ok && w.addr == m.HTTPAddr {
				continue
			}
			if ok {
				w.cancel()
				<-w.done // its last word must not come after the first of the next
			}
			wctx, cancel := context.WithCancel(ctx)
			done := make(chan struct{})
			watchers[m.ID] = peerWatch{m.HTTPAddr, cancel, done}
			wg.Go(func() { defer close(done); p.follow(wctx, m.ID, m.HTTPAddr) })
		}
		for id, w := range watchers {
			if !seen[id] {
				w.cancel()
				<-w.done
				delete(watchers, id)
				p.forget(id)
			}
		}
		select {
		case <-ctx.Done():
			for _, w := range watchers {
				w.cancel()
			}
			return nil
		case <-changed:
		}
	}
}

// follow turns one peer's events into its note.
func (p *Watcher) follow(ctx context.Context, id, addr string) {
	var notified sync.WaitGroup
	defer notified.Wait()
	for ev := range p.watch(ctx, id, addr) {
		p.incarnations.note(id, ev)
		if ev.Kind == transport.PeerHeard {
			continue
		}
		p.mu.Lock()
		switch ev.Kind {
		case transport.PeerConnected:
			delete(p.notes, id)
		case transport.PeerRefused:
			if ev.Incarnation != 0 {
				p.notes[id] = RefusedConnection{Incarnation: ev.Incarnation, At: ev.At}
				notified.Go(func() { p.died(ctx, id) })
			}
		}
		p.mu.Unlock()
		p.logger.Debug("the connection to a peer has changed", "id", id, "addr", addr, "event", ev.Kind, "incarnation", ev.Incarnation)
	}
	p.incarnations.note(id, transport.PeerEvent{Kind: transport.PeerClosed}) // no watcher is left
}

// forget drops the note on a node that is a member no longer.
func (p *Watcher) forget(id string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.notes, id)
}

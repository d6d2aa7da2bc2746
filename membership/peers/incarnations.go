package peers

import (
	"errors"
	"io"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/transport"
)

// Incarnations is what this node has seen of the others, over the connection that it keeps to each: how
// often they had started, and how far their logs were. A node that says less later on has lost a
// part of its disk, and one that is in two places at once has been copied. Safe for concurrent use.
type Incarnations struct {
	// pace multiplies the times that are waited.
	pace time.Duration

	mu      sync.Mutex
	seen    map[string]seenLife
	changed chan struct{} // closed at the next news; nil: nothing waits for any
}

// NewIncarnations returns an empty record. pace multiplies its timeouts; it is 1 outside simulations.
func NewIncarnations(pace time.Duration) *Incarnations { return &Incarnations{pace: pace} }

type seenLife struct {
	transport.Life
	connected bool
	heard     time.Time // when it said something last
	// appliedBy is the process that reported Applied.
	appliedBy string
}

// maxIncarnations bounds what is remembered: the nodes of a cluster, and those that left it.
const maxIncarnations = 4096

// aliveFor is how long after its last word a connected node surely runs: it says something every
// two seconds.
const aliveFor = Interval * 5 / 4

// restartWait is how long Elsewhere waits to learn that the previous process of a node has ended.
const restartWait = time.Second

// note takes in what has been seen of a node.
func (l *Incarnations) note(node string, ev transport.PeerEvent) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.seen == nil || len(l.seen) >= maxIncarnations {
		l.seen = map[string]seenLife{}
	}
	s := l.seen[node]
	s.Node = node
	if s.connected && ev.Kind == transport.PeerClosed && (errors.Is(ev.Err, io.EOF) || errors.Is(ev.Err, io.ErrUnexpectedEOF)) {
		s.heard = time.Now() // the process ran until it closed the connection
	}
	s.connected = ev.Kind == transport.PeerConnected || ev.Kind == transport.PeerHeard
	if s.connected {
		s.heard = time.Now()
		if ev.Applied > s.Applied {
			s.appliedBy = ev.Process
		}
		s.Incarnation, s.Applied = max(s.Incarnation, ev.Incarnation), max(s.Applied, ev.Applied)
		s.Process = ev.Process
	}
	l.seen[node] = s
	if l.changed != nil {
		close(l.changed)
		l.changed = nil
	}
}

// news returns a channel that closes when something is noted.
func (l *Incarnations) news() <-chan struct{} {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.changed == nil {
		l.changed = make(chan struct{})
	}
	return l.changed
}

// Of returns the latest life of a node that was seen, and whether it surely runs now.
func (l *Incarnations) Of(node string) (life transport.Life, runs bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	s := l.seen[node]
	return s.Life, s.connected && time.Since(s.heard) < aliveFor*l.pace
}

// Superseded reports whether the process that describes itself in life has reported a later log index since. Such a
// description was delayed, for example while this node was frozen; it does not come from an older copy of a data dir.
func (l *Incarnations) Superseded(life transport.Life) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	s := l.seen[life.Node]
	return life.Process != "" && life.Process == s.appliedBy && life.Applied < s.Applied
}

// Silent reports whether a node has not been heard for longer than a running node pauses, plus the extra time. That is
// so for a frozen process, whose connections stay open. A node that was never heard is silent.
func (l *Incarnations) Silent(node string, extra time.Duration) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return time.Since(l.seen[node].heard) > (aliveFor+extra)*l.pace
}

// LastHeard returns when a node last said something, or the zero time if it never did.
func (l *Incarnations) LastHeard(node string) time.Time {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.seen[node].heard
}

// Connected reports whether the connection to a node stands: one that fell silent counts for a while.
func (l *Incarnations) Connected(node string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.seen[node].connected
}

// Elsewhere reports whether a node runs as another process than the given one. A node that has just
// been started again may be faster than the news of its end: that is waited for.
func (l *Incarnations) Elsewhere(node, process string) bool {
	timer := time.NewTimer(restartWait)
	defer timer.Stop()
	for waited := false; ; {
		news := l.news()
		life, runs := l.Of(node)
		if !runs || process == "" || life.Process == "" || life.Process == process {
			return false
		}
		if waited {
			return true
		}
		select {
		case <-news:
		case <-timer.C:
			waited = true
		}
	}
}

// RefusedConnection records that a node's connection was lost, and that its host then refused a new one (rule 17).
type RefusedConnection struct {
	// Incarnation is the incarnation that the connection belonged to.
	Incarnation uint64
	// At is the monotonic time of the refusal.
	At int64
}

package raftnode

import (
	"errors"
	"log/slog"
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/transport/tick"
)

// announcer notifies followers as soon as an entry is committed.
//
// Raft sends the commit index only with the next entries, or after the timeout Timings.Commit. A short timeout would
// keep an idle cluster busy, and a long one alone would delay the followers' jobs. So the timeout is long, and the
// announcer sends an empty AppendEntries request that names the committed entry as both the previous entry and the
// commit index. This is safe even after a change of leader: the entry stays committed, and a follower that lacks it
// rejects the request. If an announcement is lost, the follower learns of the commit from the next append.
type announcer struct {
	raft      *raft.Raft
	transport raft.Transport
	self      raft.RPCHeader
	logger    *slog.Logger

	mu     sync.Mutex
	next   committed
	busy   map[raft.ServerID]bool      // the followers with an announcement in flight
	behind map[raft.ServerID]time.Time // lagging followers, and until when they get no announcements

	wake chan struct{} // signals that there is a new commit to announce; has capacity 1
	quit chan struct{}
	done sync.WaitGroup
}

type committed struct{ index, term uint64 }

const (
	// soonPause is the initial delay before a commit is announced again to a follower that has not stored the entry yet.
	// Such a follower is usually only slightly behind. The delay doubles with each rejection.
	soonPause = 4 * time.Millisecond
	// behindPause is how long announcements are suspended for a follower that keeps rejecting them or does not respond.
	behindPause = time.Second
)

func newAnnouncer(r *raft.Raft, id raft.ServerID, transport raft.Transport, logger *slog.Logger) *announcer {
	a := &announcer{
		raft: r, transport: transport, logger: logger,
		self: raft.RPCHeader{
			ProtocolVersion: raft.ProtocolVersionMax,
			ID:              []byte(id), Addr: transport.EncodePeer(id, transport.LocalAddr()),
		},
		busy: map[raft.ServerID]bool{}, behind: map[raft.ServerID]time.Time{},
		wake: make(chan struct{}, 1), quit: make(chan struct{}),
	}
	a.done.Go(a.run)
	return a
}

// announcingFSM announces each commit before the leader applies it, so that the followers apply it at the same time.
type announcingFSM struct {
	raft.FSM
	announcer atomic.Pointer[announcer] // nil until raft has started
}

func (f *announcingFSM) Apply(entry *raft.Log) any {
	// Check the state before the term: if the term still matches afterwards, this node led in the entry's term.
	if a := f.announcer.Load(); a != nil && a.raft.State() == raft.Leader && a.raft.CurrentTerm() == entry.Term {
		a.committed(entry.Index, entry.Term)
	}
	return f.FSM.Apply(entry)
}

// committed schedules the announcement of a committed entry that this node appended as the leader of term. It does not block.
func (a *announcer) committed(index, term uint64) {
	a.mu.Lock()
	if index > a.next.index {
		a.next = committed{index, term}
	}
	a.mu.Unlock()
	tick.Wake(a.wake)
}

// close waits for the announcements in flight. Close the transport first, or close blocks until they time out.
func (a *announcer) close() {
	close(a.quit)
	a.done.Wait()
}

func (a *announcer) run() {
	for {
		select {
		case <-a.quit:
			return
		case <-a.wake:
		}
		a.mu.Lock()
		c := a.next
		a.mu.Unlock()
		// If the log has newer entries, their replication carries the commit index.
		if a.raft.LastIndex() == c.index {
			a.announce(c)
		}
	}
}

func (a *announcer) announce(c committed) {
	a.forgetBehind(time.Now())
	for _, s := range a.raft.GetConfiguration().Configuration().Servers {
		if s.ID != raft.ServerID(a.self.ID) && a.claim(s.ID) {
			a.done.Go(func() { a.tell(s, c) })
		}
	}
}

// claim marks a follower as busy, or returns false if it is already busy or is lagging. A follower that is skipped
// learns of the commit from the next append.
func (a *announcer) claim(id raft.ServerID) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	if _, behind := a.behind[id]; behind || a.busy[id] {
		return false
	}
	a.busy[id] = true
	return true
}

// forgetBehind deletes the expired entries of a.behind, including those of servers that have left.
func (a *announcer) forgetBehind(now time.Time) {
	a.mu.Lock()
	defer a.mu.Unlock()
	maps.DeleteFunc(a.behind, func(_ raft.ServerID, until time.Time) bool { return !now.Before(until) })
}

// tell announces a commit to one follower, and retries until the follower accepts it, newer entries are appended, or
// the backoff reaches behindPause. It also stops when this node loses the leadership, because a message from a leader
// would discourage the follower from starting an election.
func (a *announcer) tell(s raft.Server, c committed) {
	err := a.send(s, c)
	for pause := soonPause; errors.Is(err, errLacksEntry) && pause < behindPause; pause *= 2 {
		select {
		case <-a.quit:
		case <-time.After(pause):
		}
		if a.closed() || a.raft.State() != raft.Leader || a.raft.LastIndex() != c.index {
			err = nil
			break
		}
		err = a.send(s, c)
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	delete(a.busy, s.ID)
	if err != nil {
		a.behind[s.ID] = time.Now().Add(behindPause)
		a.logger.Debug("cannot notify another server that a change is committed; it will learn of that with the next change", "peer", s.ID, "index", c.index, "error", err)
		return
	}
	a.againIfNewer(c)
}

// errLacksEntry means that the follower has not stored the committed entry yet.
var errLacksEntry = errors.New("the follower has not stored the entry yet")

func (a *announcer) send(s raft.Server, c committed) error {
	var resp raft.AppendEntriesResponse
	err := a.transport.AppendEntries(s.ID, s.Address, &raft.AppendEntriesRequest{
		RPCHeader: a.self, Term: c.term,
		PrevLogEntry: c.index, PrevLogTerm: c.term, LeaderCommitIndex: c.index,
	}, &resp)
	if err == nil && !resp.Success {
		err = errLacksEntry
	}
	return err
}

func (a *announcer) closed() bool {
	return tick.Closed(a.quit)
}

// againIfNewer wakes the announcer if an entry newer than c was committed while the follower was busy.
func (a *announcer) againIfNewer(c committed) {
	if a.next.index == c.index {
		return
	}
	tick.Wake(a.wake)
}

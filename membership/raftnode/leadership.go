package raftnode

import (
	"context"
	"sync"
)

// Term is one continuous period in which this node is the leader.
type Term struct {
	// Epoch increases each time this node becomes the leader, even across restarts. It is at least Raft's term number.
	Epoch uint64
	// Ctx is cancelled when the node loses the leadership or shuts down.
	Ctx context.Context
}

// leadership converts Raft's leadership notifications into [Term] values. No notification is lost, because Raft blocks
// until it is received. A dedicated goroutine receives each at once, so a slow reader of terms never blocks Raft.
type leadership struct {
	notify chan bool
	terms  chan Term // holds the current term until it is read or ends
	stop   chan struct{}
	done   chan struct{}
	once   sync.Once

	epoch  uint64
	cancel context.CancelFunc // cancels the current term; nil if there is none
}

func newLeadership() *leadership {
	return &leadership{
		notify: make(chan bool),
		terms:  make(chan Term, 1),
		stop:   make(chan struct{}),
		done:   make(chan struct{}),
	}
}

// run processes notifications until close is called, and then closes l.terms. It passes each change to the callback
// leads, after ending the old term and before beginning a new one. Only run uses l.epoch and l.cancel.
func (l *leadership) run(raftTerm func() uint64, leads func(bool)) {
	defer close(l.done)
	defer close(l.terms)
	defer l.end()
	for {
		select {
		case <-l.stop:
			return
		case gained := <-l.notify:
			l.end()
			leads(gained)
			if gained {
				l.begin(raftTerm())
			}
		}
	}
}

// begin starts a term. raftTerm may already belong to a later leader, which is harmless: the epoch only has to increase.
func (l *leadership) begin(raftTerm uint64) {
	l.epoch = max(l.epoch+1, raftTerm)
	ctx, cancel := context.WithCancel(context.Background())
	l.cancel = cancel
	l.terms <- Term{Epoch: l.epoch, Ctx: ctx} // never blocks, because l.end has emptied the channel
}

// end cancels the current term, and removes it from the channel if it has not been read.
func (l *leadership) end() {
	if l.cancel != nil {
		l.cancel()
		l.cancel = nil
	}
	select {
	case <-l.terms:
	default:
	}
}

func (l *leadership) close() {
	l.once.Do(func() { close(l.stop) })
	<-l.done
}

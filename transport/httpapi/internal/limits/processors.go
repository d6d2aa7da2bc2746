package limits

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"sync"
	"time"
)

// maxWait is how long a reader waits for a turn.
const maxWait = 20 * time.Second

var errNoTurn = fmt.Errorf("%w: reads may use half of this node's processors, and others have kept them busy for %s", ErrBusy, maxWait)

// Processors keeps readers from starving Raft and the scheduler. Go has no priorities, so hundreds of runnable readers would
// delay every other goroutine of the agent. Readers therefore work in turns, of which only a few are in progress at once.
//
// Each caller has a queue for each route, and the queues get equal time. A turn that lasts too long lapses: its work
// continues, but the next turn begins. Processors is safe for concurrent use.
type Processors struct {
	size int

	mu     sync.Mutex
	busy   int // turns in progress that have not lapsed
	queues map[reader]*readerQueue
	// overdue counts the lapsed turns of each route that are still computing. A route gets no turn while this count is at least size.
	overdue map[string]int
	// fairUse is the time that a queue would have used if it had always had its share. A new queue begins with it.
	fairUse time.Duration
}

// reader identifies a queue.
type reader struct{ caller, route string }

type readerQueue struct {
	used    time.Duration
	waiting []chan struct{}
	users   int // turns that are waiting or in progress
}

// NewProcessors returns the readers' share of this process: half of its processors, and at least one.
func NewProcessors() *Processors { return newProcessors(max(1, runtime.GOMAXPROCS(0)/2)) }

func newProcessors(size int) *Processors {
	return &Processors{size: size, queues: map[reader]*readerQueue{}, overdue: map[string]int{}}
}

// turnKind describes the work of a turn.
type turnKind struct {
	lapsesAfter time.Duration
	// computes is true if work that outlasts its turn probably still uses a processor.
	computes bool
}

var (
	computing = turnKind{100 * time.Millisecond, true}
	// sending is a write to a connection. One that takes longer is waiting for its client.
	sending = turnKind{time.Millisecond, false}
)

// take waits for a turn. The caller must call end once, unless there is an error.
func (p *Processors) take(ctx context.Context, r reader, kind turnKind) (end func(), err error) {
	if err := p.await(ctx, r); err != nil {
		return nil, err
	}
	began, lapsed, ended := time.Now(), false, false
	timer := time.AfterFunc(kind.lapsesAfter, func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		if ended {
			return
		}
		lapsed = true
		if kind.computes {
			p.overdue[r.route]++
		}
		p.release(r, time.Since(began))
	})
	return func() {
		timer.Stop()
		p.mu.Lock()
		defer p.mu.Unlock()
		ended = true
		if !lapsed {
			p.release(r, time.Since(began))
		} else if kind.computes {
			p.overdue[r.route]--
			p.grant()
		}
	}, nil
}

// await waits until r is granted a turn. A turn that is free is taken even if ctx has ended.
func (p *Processors) await(ctx context.Context, r reader) error {
	granted := make(chan struct{})
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.queues[r] == nil {
		p.queues[r] = &readerQueue{used: p.fairUse}
	}
	q := p.queues[r]
	q.waiting, q.users = append(q.waiting, granted), q.users+1
	p.grant()
	if len(q.waiting) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeoutCause(ctx, maxWait, errNoTurn)
	defer cancel()
	p.mu.Unlock()
	select {
	case <-granted:
	case <-ctx.Done():
	}
	p.mu.Lock()
	select {
	case <-granted:
		return nil
	default:
		q.waiting = slices.DeleteFunc(q.waiting, func(c chan struct{}) bool { return c == granted })
		p.leave(r)
		return context.Cause(ctx)
	}
}

// release charges a turn to its queue, and passes its processor on.
func (p *Processors) release(r reader, took time.Duration) {
	p.queues[r].used += took
	p.fairUse += took / time.Duration(len(p.queues))
	p.busy--
	p.leave(r)
	p.grant()
}

func (p *Processors) leave(r reader) {
	if p.queues[r].users--; p.queues[r].users == 0 {
		delete(p.queues, r)
	}
}

// grant gives each free processor to the queue that has used the least time.
func (p *Processors) grant() {
	for ; p.busy < p.size; p.busy++ {
		var next *readerQueue
		for r, q := range p.queues {
			if len(q.waiting) > 0 && p.overdue[r.route] < p.size && (next == nil || q.used < next.used) {
				next = q
			}
		}
		if next == nil {
			return
		}
		close(next.waiting[0])
		next.waiting = next.waiting[1:]
	}
}

package limits

import (
	"context"
	"sync"
	"time"
)

// Queue bounds how many requests of a kind are served at a time, so that no caller can take all slots. Admins have
// slots of their own. It is safe for concurrent use.
type Queue struct {
	admins, others Slots
	perCaller      int

	mu      sync.Mutex
	callers map[string]*turns
}

// turns is the part of the slots that one caller may use.
type turns struct {
	slots Slots
	users int // requests that hold or await a slot
}

// NewQueue returns n slots for admins and n for everyone else. One caller may hold perCaller of them.
func NewQueue(n, perCaller int) *Queue {
	return &Queue{admins: NewSlots(n), others: NewSlots(n), perCaller: perCaller, callers: map[string]*turns{}}
}

// Await takes a slot for a caller, and returns the function that gives it back. If no slot becomes free within the
// given time, or before ctx ends, it returns ErrBusy. Only a caller's share waits in the common queue, so a caller with
// many requests does not delay the others.
func (s *Queue) Await(ctx context.Context, caller string, admin bool, wait time.Duration) (release func(), err error) {
	ctx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	common, own := s.others, s.join(caller)
	if admin {
		common = s.admins
	}
	if !own.slots.await(ctx) {
		s.leave(caller)
		return nil, ErrBusy
	}
	if !common.await(ctx) {
		<-own.slots
		s.leave(caller)
		return nil, ErrBusy
	}
	return func() {
		<-common
		<-own.slots
		s.leave(caller)
	}, nil
}

func (s *Queue) join(caller string) *turns {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.callers[caller] == nil {
		s.callers[caller] = &turns{slots: NewSlots(s.perCaller)}
	}
	s.callers[caller].users++
	return s.callers[caller]
}

func (s *Queue) leave(caller string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.callers[caller].users--; s.callers[caller].users == 0 {
		delete(s.callers, caller)
	}
}

// await takes a slot, and reports false if ctx ends first.
func (s Slots) await(ctx context.Context) bool {
	select {
	case s <- struct{}{}: // a free slot is taken even if ctx has ended
		return true
	default:
	}
	select {
	case s <- struct{}{}:
		return true
	case <-ctx.Done():
		return false
	}
}

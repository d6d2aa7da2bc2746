package limits

import (
	"fmt"
	"sync"
)

// Shares divides slots among tokens, so that one token cannot take them all and admins always find some free. The zero
// value is ready to use, and it is safe for concurrent use.
type Shares struct {
	mu    sync.Mutex
	taken map[share]int
}

// share identifies the slots of one kind that one token holds. Without a token it stands for all tokens together.
type share struct {
	slots Slots
	token string
}

// Take takes a slot for a token that is not an admin's. One token gets a quarter of the slots, and all such tokens
// together get seven eighths. token names the token or user as an error message does. The error wraps ErrBusy.
func (s *Shares) Take(slots Slots, token string) (release func(), err error) {
	own, all := share{slots, token}, share{slots: slots}
	s.mu.Lock()
	defer s.mu.Unlock()
	if limit := max(cap(slots)/4, 1); s.taken[own] >= limit {
		return nil, fmt.Errorf("%w: %s has %d open on this node, which is the limit for one token or user", ErrBusy, token, limit)
	}
	if limit := cap(slots) - cap(slots)/8; s.taken[all] >= limit {
		return nil, fmt.Errorf("%w: this node serves at most %d at once to callers who are not admins", ErrBusy, limit)
	}
	free, err := slots.Take()
	if err != nil {
		return nil, err
	}
	s.add(own, all, +1)
	return func() {
		free()
		s.mu.Lock()
		defer s.mu.Unlock()
		s.add(own, all, -1)
	}, nil
}

func (s *Shares) add(own, all share, n int) {
	if s.taken == nil {
		s.taken = map[share]int{}
	}
	for _, key := range []share{own, all} {
		if s.taken[key] += n; s.taken[key] == 0 {
			delete(s.taken, key)
		}
	}
}

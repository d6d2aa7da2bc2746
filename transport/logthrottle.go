package transport

import (
	"sync"
	"time"
)

// An unreachable or rejected peer causes the same error several times a second. Logging it once in each repeatWindow
// keeps the log readable.
const (
	repeatWindow = 10 * time.Second
	// maxRepeats limits the number of distinct log lines that [Repeats] tracks. At the limit, it forgets all of them.
	maxRepeats = 256
)

// Repeats suppresses repeated log lines. It is safe for concurrent use.
type Repeats struct {
	mu   sync.Mutex
	seen map[string]*repeat
}

type repeat struct {
	last time.Time
	held int
}

// Pass reports whether a line with the given key may be logged now. held counts the lines suppressed since the last one.
func (r *Repeats) Pass(key string, now time.Time) (held int, ok bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if s := r.seen[key]; s != nil {
		if now.Sub(s.last) < repeatWindow {
			s.held++
			return 0, false
		}
		held, s.held, s.last = s.held, 0, now
		return held, true
	}
	if r.seen == nil || len(r.seen) >= maxRepeats {
		r.seen = map[string]*repeat{}
	}
	r.seen[key] = &repeat{last: now}
	return 0, true
}

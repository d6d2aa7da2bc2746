package transport

import (
	"sync"
	"time"
)

// Who is out of reach, or not let in, is so several times a second for as long as it lasts. One
// line now and then says as much and leaves the log readable.
const (
	repeatWindow = 10 * time.Second
	// maxRepeats bounds what is remembered; past it, it is emptied.
	maxRepeats = 256
)

// Repeats holds back lines of a log that say the same again. Safe for concurrent use.
type Repeats struct {
	mu   sync.Mutex
	seen map[string]*repeat
}

type repeat struct {
	last time.Time
	held int
}

// Pass reports whether a line of that key may be logged, and how many like it were held back
// since the last one.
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

package limits

import (
	"maps"
	"sync"
	"time"

	"golang.org/x/time/rate"
)

// burstSeconds is how many seconds' worth of requests a token may send at once. A page of the web UI and a command of
// the CLI each make several requests.
const burstSeconds = 10

// Rates limits the request rate of each token. The zero value is ready to use, and it is safe for concurrent use.
type Rates struct {
	mu       sync.Mutex
	limiters map[string]*rate.Limiter
	swept    time.Time
}

// Allow reports whether a token that may send perSecond requests may send one at the given time.
func (r *Rates) Allow(token string, perSecond int, now time.Time) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.sweep(now)
	limiter := r.limiters[token]
	if limiter == nil {
		limiter = rate.NewLimiter(rate.Limit(perSecond), perSecond*burstSeconds)
		r.limiters[token] = limiter
	} else if limiter.Burst() != perSecond*burstSeconds {
		limiter.SetLimitAt(now, rate.Limit(perSecond))
		limiter.SetBurstAt(now, perSecond*burstSeconds)
	}
	return limiter.AllowN(now, 1)
}

// sweep forgets, once a minute, the tokens that have their full allowance again.
func (r *Rates) sweep(now time.Time) {
	if r.limiters == nil {
		r.limiters = map[string]*rate.Limiter{}
	}
	if now.Sub(r.swept) >= time.Minute {
		r.swept = now
		maps.DeleteFunc(r.limiters, func(_ string, l *rate.Limiter) bool { return l.TokensAt(now) >= float64(l.Burst()) })
	}
}

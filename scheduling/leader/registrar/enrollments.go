package registrar

import (
	"maps"
	"sync"
	"time"

	"golang.org/x/time/rate"
)

// Limits on the enrollments with one join token.
const (
	enrollmentBurst      = 5000
	enrollmentsPerSecond = 10
)

// EnrollmentLimiter limits how fast each join token enrolls workers, so that one token cannot fill the list of workers
// at once. The zero value is ready for concurrent use.
type EnrollmentLimiter struct {
	mu      sync.Mutex
	byToken map[string]*rate.Limiter
}

// Allow reports whether the token with the given ID may enroll a worker now, and if so counts the enrollment.
func (l *EnrollmentLimiter) Allow(token string, now time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.byToken == nil {
		l.byToken = map[string]*rate.Limiter{}
	}
	if l.byToken[token] == nil {
		maps.DeleteFunc(l.byToken, func(_ string, idle *rate.Limiter) bool { return idle.TokensAt(now) >= enrollmentBurst })
		l.byToken[token] = rate.NewLimiter(enrollmentsPerSecond, enrollmentBurst)
	}
	return l.byToken[token].AllowN(now, 1)
}

package registrar

import (
	"testing"
	"time"
)

func TestEnrollmentsAreLimitedPerToken(t *testing.T) {
	var limiter EnrollmentLimiter
	for _, step := range []struct {
		token  string
		second int64
		want   int
	}{{"a", 1, enrollmentBurst}, {"b", 1, enrollmentBurst}, {"a", 2, enrollmentsPerSecond}} {
		got := 0
		for range 2 * enrollmentBurst {
			if limiter.Allow(step.token, time.Unix(step.second, 0)) {
				got++
			}
		}
		if got != step.want {
			t.Errorf("%+v: %d enrollments were allowed", step, got)
		}
	}
}

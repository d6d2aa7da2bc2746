package tick

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

func TestSleep(t *testing.T) {
	for name, c := range map[string]struct {
		sleep, timeout, wantElapsed time.Duration
		want                        bool
	}{
		"the duration passes":       {time.Second, time.Hour, time.Second, true},
		"the context ends first":    {time.Hour, time.Second, time.Second, false},
		"zero duration":             {0, time.Hour, 0, true},
		"the context already ended": {0, 0, 0, false},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				ctx, cancel := context.WithTimeout(t.Context(), c.timeout)
				defer cancel()
				start := time.Now()
				if got := Sleep(ctx, c.sleep); got != c.want || time.Since(start) != c.wantElapsed {
					t.Errorf("Sleep returned %t after %s, want %t after %s", got, time.Since(start), c.want, c.wantElapsed)
				}
			})
		})
	}
}

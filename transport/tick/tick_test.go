package tick

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

func TestLoopsWakeTogether(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		first := <-After(time.Second)
		if first.Nanosecond() == 0 {
			t.Error("a tick falls on the whole second")
		}
		for _, period := range []time.Duration{Base, 4 * Base, time.Second} {
			for _, work := range []time.Duration{0, time.Millisecond, period - 1} {
				time.Sleep(work)
				began := time.Now()
				if at := <-After(period); at.Sub(first)%period != 0 || !at.After(began) || at.Sub(began) > period {
					t.Errorf("period %s, from %s: it woke at %s", period, began.Sub(first), at.Sub(first))
				}
			}
		}
		if at := <-Shifted(time.Second, 3); at.Sub(first)%time.Second != 3*Base {
			t.Errorf("shifted by three: it woke at %s", at.Sub(first))
		}
	})
}

func TestWaitEndsWithItsContext(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if Wait(ctx, 24*time.Hour) {
		t.Error("it has waited for the tick")
	}
}

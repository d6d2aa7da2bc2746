package gctuner

import (
	"context"
	"runtime"
	"runtime/debug"
	"testing"
	"testing/synctest"
	"time"
)

func TestGarbagePercent(t *testing.T) {
	const mib = 1 << 20
	for name, c := range map[string]struct {
		live, allocated uint64
		within          time.Duration
		want            int
	}{
		"idle":               {30 * mib, 10 * mib, 2 * time.Minute, gcPercent},
		"idle and small":     {3 * mib, 3 * mib, 30 * time.Second, gcPercent},
		"calm and small":     {8 * mib, 10 * mib, 5 * time.Second, 250},
		"steady and small":   {8 * mib, 16 * mib, 4 * time.Second, 500},
		"busy and tiny":      {mib, 64 * mib, time.Second, 3200},
		"busy":               {40 * mib, 10 * mib, time.Second, 250},
		"very busy":          {64 * mib, 90 * mib, 90 * time.Millisecond, 200},
		"busy with much":     {400 * mib, 280 * mib, 600 * time.Millisecond, gcPercent},
		"near the limit":     {112 * mib, 280 * mib, 600 * time.Millisecond, 85},
		"no time has passed": {32 * mib, mib, 0, 400},
		"nothing live yet":   {0, 0, time.Second, gcPercent},
	} {
		if got := percent(c.live, 0, c.allocated, c.within); got != c.want {
			t.Errorf("%s: %d%%, want %d%%", name, got, c.want)
		}
	}
}

func TestOnlySuddenGrowthReducesTheRoom(t *testing.T) {
	const mib, live = 1 << 20, 160 << 20
	for name, c := range map[string]struct {
		collections uint64
		gap         time.Duration
		want        int
	}{
		"state that grows slowly":         {160, time.Second, 130},
		"a large request":                 {8, 300 * time.Millisecond, gcPercent},
		"a large request after idle time": {1, 2 * time.Minute, gcPercent},
	} {
		var state uint64
		for i := range c.collections {
			state = stateOf((i+1)*live/c.collections, state, c.gap)
		}
		if got := percent(live, state, 200*mib, time.Second); got != c.want {
			t.Errorf("%s: %d%%, want %d%%", name, got, c.want)
		}
	}
}

// TestGarbageIsTended: each collection is noticed, until the agent ends.
func TestGarbageIsTended(t *testing.T) {
	t.Setenv("GOGC", "")
	defer debug.SetGCPercent(debug.SetGCPercent(100))
	release := Start()
	noticed := func() bool { // by the percentage, which only a collection puts back
		debug.SetGCPercent(99)
		deadline := time.Now().Add(5 * time.Second)
		for time.Now().Before(deadline) {
			runtime.GC()
			if now := debug.SetGCPercent(99); now != 99 {
				return true
			}
		}
		return false
	}
	for range 3 {
		if !noticed() {
			t.Fatal("a collection was not noticed")
		}
	}
	release()
}

// TestTrimAtRest: memory goes back after a burst, not during one, and not again and again.
func TestTrimAtRest(t *testing.T) {
	const mib = 1 << 20
	for name, c := range map[string]struct {
		perCheck, spare uint64
		want            int
	}{
		"busy":            {100 * mib, 100 * mib, 0},
		"nothing to gain": {mib / 10, 10 * mib, 0},
		"at rest":         {mib / 10, 100 * mib, 2},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), trimGap+3*trimCheck)
			defer cancel()
			h, trims := heap{live: 200 * mib, held: 200*mib + c.spare}, 0
			trimAtRest(ctx, func() heap { h.allocated += c.perCheck; return h }, func() { trims++ })
			if trims != c.want {
				t.Errorf("%s: trimmed %d times, want %d", name, trims, c.want)
			}
		})
	}
}

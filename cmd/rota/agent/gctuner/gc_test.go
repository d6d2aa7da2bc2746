package gctuner

import (
	"context"
	"math"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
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
		"idle and small":     {3 * mib, 3 * mib, 30 * time.Second, 200},
		"calm and small":     {8 * mib, 10 * mib, 5 * time.Second, 250},
		"steady and small":   {8 * mib, 16 * mib, 4 * time.Second, 500},
		"busy and tiny":      {mib, 64 * mib, time.Second, 3200},
		"busy":               {40 * mib, 10 * mib, time.Second, 250},
		"very busy":          {64 * mib, 90 * mib, 90 * time.Millisecond, 200},
		"busy with much":     {400 * mib, 280 * mib, 600 * time.Millisecond, gcPercent},
		"near the limit":     {112 * mib, 280 * mib, 600 * time.Millisecond, 85},
		"no time has passed": {4 * mib, mib, 0, 250},
		"a short burst":      {2 * mib, 2 * mib, 10 * time.Millisecond, 500},
		"nothing live yet":   {0, 0, time.Second, 200},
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

func TestMemoryLimit(t *testing.T) {
	const mib = 1 << 20
	for name, c := range map[string]struct {
		live, state, overhead uint64
		want                  int64
	}{
		"a new process":           {0, 0, 8 * mib, 248 * mib},
		"a large request":         {170 * mib, 10 * mib, 8 * mib, 265 * mib},
		"many goroutines":         {10 * mib, 10 * mib, 500 * mib, 757 * mib},
		"a large state":           {1000 * mib, 1000 * mib, 50 * mib, 1990 * mib},
		"a state is loaded":       {204 * mib, 10 * mib, 8 * mib, 280 * mib},
		"a large state is loaded": {220 * mib, 10 * mib, 8 * mib, math.MaxInt64},
	} {
		if got := memoryLimit(heap{live: c.live, overhead: c.overhead}, c.state); got != c.want {
			t.Errorf("%s: %d MiB, want %d MiB", name, got/mib, c.want/mib)
		}
	}
}

// TestOutdatedPercentIsBounded applies the percentage for a tiny heap to a heap that has grown.
func TestOutdatedPercentIsBounded(t *testing.T) {
	t.Setenv("GOGC", "")
	defer debug.SetGCPercent(debug.SetGCPercent(100))
	_, release := Start()
	defer release()
	live := make([]byte, 64<<20)
	runtime.GC()
	goal := []metrics.Sample{{Name: "/gc/heap/goal:bytes"}}
	debug.SetGCPercent(3200)
	metrics.Read(goal)
	if got := goal[0].Value.Uint64(); got > 300<<20 {
		t.Errorf("the next collection is due at %d MiB", got>>20)
	}
	runtime.KeepAlive(live)
}

func TestBulkWorkGetsNoExtraRoom(t *testing.T) {
	t.Setenv("GOGC", "")
	defer debug.SetGCPercent(debug.SetGCPercent(100))
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(math.MaxInt64))
	g := &garbage{maxLimit: math.MaxInt64, last: time.Now()}
	defer g.stop()
	debug.SetGCPercent(3200)
	wantLowest := func(when string) {
		t.Helper()
		g.mu.Lock()
		defer g.mu.Unlock()
		if got := debug.SetGCPercent(3200); got != bulkPercent {
			t.Errorf("GOGC is %d %s", got, when)
		}
	}
	g.noteBulkWork()
	wantLowest("at the first step")
	runtime.KeepAlive(make([]byte, 64<<20))
	g.collected()
	wantLowest("after a collection")
}

func TestLimitIsLiftedWhileMuchIsLive(t *testing.T) {
	t.Setenv("GOGC", "")
	defer debug.SetGCPercent(debug.SetGCPercent(100))
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(math.MaxInt64))
	_, release := Start()
	defer release()
	collectUntil := func(lifted bool) {
		t.Helper()
		for deadline := time.Now().Add(30 * time.Second); (debug.SetMemoryLimit(-1) == math.MaxInt64) != lifted; runtime.GC() {
			if time.Now().After(deadline) {
				t.Fatalf("the limit is %d MiB; want it lifted: %t", debug.SetMemoryLimit(-1)>>20, lifted)
			}
		}
	}
	live := make([]byte, 2*busyHeap)
	collectUntil(true)
	runtime.KeepAlive(live)
	collectUntil(false)
}

func TestLimitOfTheUserIsKept(t *testing.T) {
	t.Setenv("GOGC", "")
	defer debug.SetGCPercent(debug.SetGCPercent(100))
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(-1))
	for _, limit := range []int64{100 << 20, 100 << 30} {
		debug.SetMemoryLimit(limit)
		_, release := Start()
		during := debug.SetMemoryLimit(-1)
		release()
		if after := debug.SetMemoryLimit(-1); during > limit || after != limit {
			t.Errorf("the limit was %d, then %d, and finally %d", limit, during, after)
		}
	}
}

// TestGarbageIsTended: each collection is noticed, until the agent ends.
func TestGarbageIsTended(t *testing.T) {
	t.Setenv("GOGC", "")
	defer debug.SetGCPercent(debug.SetGCPercent(100))
	_, release := Start()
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

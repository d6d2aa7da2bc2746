package gctuner

import (
	"context"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// ballastBytes are allocated and never touched, so they take address space and
	// no memory. To the garbage collector they are live: it lets that much garbage
	// gather on top of what it would, instead of running dozens of times a second
	// over the few megabytes of a small cluster, which took a fifth of a busy
	// agent's processor time. A percentage (GOGC) would do the same there and
	// double the memory of an agent with a hundred thousand jobs.
	ballastBytes = 24 << 20
	// gcPercent is less than Go's own 100: with a hundred thousand jobs most of the
	// memory lives as long as they do, and room for as much garbage again is wasted.
	gcPercent = 70
	// busyRoom bounds the garbage for which a busy agent gets room.
	busyRoom = 128 << 20
	// busyGap is how far apart its collections are to be.
	busyGap = 2 * time.Second

	// An agent that has allocated less than quietBytes in a trimCheck is at rest. If it then holds trimBytes more
	// than is live, it gives them back: Go would keep up to the size at which it collects. That costs a collection,
	// and page faults in the next burst, so it is done once in trimGap at most.
	trimCheck  = 10 * time.Second
	quietBytes = 8 << 20
	trimBytes  = 32 << 20
	trimGap    = 5 * time.Minute
)

// garbage keeps the collector of a busy agent from running many times a second:
// after each collection it makes room for what is allocated in two seconds at the
// rate seen, within busyRoom. An agent that is idle again gives the room back with
// its next collection, after two minutes at most.
type garbage struct {
	ballast []byte
	stopped atomic.Bool

	// Of the goroutine that calls collected, one at a time.
	last      time.Time
	allocated uint64
}

// Start begins tuning and returns a function that must be called when the agent ends. If GOGC is set, Start only
// allocates the ballast.
func Start() (release func()) {
	g := &garbage{ballast: make([]byte, ballastBytes)}
	ctx, cancel := context.WithCancel(context.Background())
	var trimming sync.WaitGroup
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(gcPercent)
		g.last = time.Now()
		g.allocated = readHeap().allocated
		g.await()
		trimming.Go(func() { trimAtRest(ctx, readHeap, debug.FreeOSMemory) })
	}
	return func() {
		g.stopped.Store(true)
		cancel()
		trimming.Wait()
		runtime.KeepAlive(g.ballast)
	}
}

// await calls collected after the next collection, which finds that nothing holds
// the object any more.
func (g *garbage) await() {
	runtime.AddCleanup(new([64]byte), (*garbage).collected, g)
}

func (g *garbage) collected() {
	if g.stopped.Load() {
		return
	}
	now, h := time.Now(), readHeap()
	debug.SetGCPercent(percent(h.live, h.allocated-g.allocated, now.Sub(g.last)))
	g.last, g.allocated = now, h.allocated
	g.await()
}

// percent is how much garbage may gather, in percent of what is live, where so
// much was allocated in that time.
func percent(live, allocated uint64, within time.Duration) int {
	room := min(float64(allocated)/max(within.Seconds(), 1e-3)*busyGap.Seconds(), busyRoom)
	return max(gcPercent, int(100*room/float64(max(live, 1<<20))))
}

// trimAtRest calls trim when memory is to go back to the system, until ctx ends.
func trimAtRest(ctx context.Context, read func() heap, trim func()) {
	before := read()
	for pause := trimCheck; ; {
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
		now := read()
		if pause = trimCheck; now.allocated-before.allocated < quietBytes && now.held > now.live+trimBytes {
			trim()
			pause = trimGap
		}
		before = now
	}
}

// heap is in bytes: allocated so far, live at the last collection, and held of the system's memory. The last two
// include the ballast.
type heap struct{ allocated, live, held uint64 }

func readHeap() heap {
	samples := []metrics.Sample{
		{Name: "/gc/heap/allocs:bytes"}, {Name: "/gc/heap/live:bytes"},
		{Name: "/memory/classes/heap/objects:bytes"}, {Name: "/memory/classes/heap/free:bytes"},
	}
	metrics.Read(samples)
	return heap{samples[0].Value.Uint64(), samples[1].Value.Uint64(), samples[2].Value.Uint64() + samples[3].Value.Uint64()}
}

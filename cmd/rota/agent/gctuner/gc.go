package gctuner

import (
	"context"
	"math"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
	"time"
)

const (
	// gcPercent is the smallest GOGC that is set for normal work. It is below Go's default of 100, because with many jobs most of
	// the heap lives as long as they do, and room for as much garbage again would be wasted.
	gcPercent = 70

	// The heap of a small cluster has only a few megabytes, so a fixed percentage would make a busy agent collect
	// dozens of times a second. The agent therefore gets room for the garbage of collectionGap, up to busyRoom. Each
	// collection has to scan the agent's state, so the size of that state is added to busyRoom.
	collectionGap = 10 * time.Second
	busyRoom      = 128 << 20
	// Even an idle agent gets minRoom. Its heap is so small that collections would be 3% of its processor time.
	minRoom = 8 << 20
	// The extra room ends where the heap exceeds the agent's state by busyHeap. Otherwise a large request could exceed
	// the documented memory limit. Live memory counts as state if it has grown by at most stateGrowth bytes a second,
	// and by at most stateStep between two collections.
	busyHeap    = 208 << 20
	stateGrowth = 2 << 20
	stateStep   = 10 << 20

	// GOGC is set some time after a collection, and then stays in force. If a request makes the live heap grow in the
	// meantime, a percentage that was meant for a small heap applies to a large one. A soft memory limit therefore keeps
	// the heap within about requestHeap of what the state needs.
	//
	// State that is loaded in a restart or a restore looks like a request at first. So that the collector does not run
	// continuously, the limit always leaves room for a third of the live heap, and it is lifted while the live heap
	// exceeds the state by more than busyHeap.
	requestHeap = 240 << 20

	// Work that streams gigabytes, such as a backup, allocates quickly but is not urgent. It would take all the room, so
	// GOGC is bulkPercent from its first step until bulkFor after its latest one.
	bulkPercent = 25
	bulkFor     = 10 * time.Second

	// minHeap is the live heap that Go assumes at least when it applies GOGC; see https://go.dev/doc/gc-guide#GOGC.
	minHeap = 4 << 20

	// An agent that has allocated less than quietBytes in a trimCheck is at rest. If its heap then has trimBytes more
	// than it needs, it returns them; Go would keep them for the next burst. Returning them costs a collection, and
	// page faults in that burst, so it happens at most once in trimGap.
	trimCheck  = 10 * time.Second
	quietBytes = 8 << 20
	trimBytes  = 16 << 20
	trimGap    = 5 * time.Minute
)

// garbage sets GOGC and the memory limit after each collection. GOGC follows the rate of allocation since the previous
// collection. An agent that has become idle loses its extra room with its next collection, which Go starts after two
// minutes at most.
type garbage struct {
	// maxLimit is the memory limit that the process started with, from GOMEMLIMIT.
	maxLimit int64

	mu        sync.Mutex
	stopped   bool
	last      time.Time
	allocated uint64
	state     uint64
	bulkAt    time.Time
}

// Start begins tuning. It returns a function to call for each step of bulk work, and one that must be called when the agent
// ends. If GOGC is set, Start does nothing. If GOMEMLIMIT is set, the memory limit never exceeds it.
func Start() (noteBulkWork, release func()) {
	if os.Getenv("GOGC") != "" {
		return func() {}, func() {}
	}
	debug.SetGCPercent(gcPercent)
	h := readHeap()
	g := &garbage{maxLimit: debug.SetMemoryLimit(-1), last: time.Now(), allocated: h.allocated}
	g.setLimit(h)
	g.await()
	ctx, cancel := context.WithCancel(context.Background())
	var trimming sync.WaitGroup
	trimming.Go(func() { trimAtRest(ctx, readHeap, debug.FreeOSMemory) })
	return g.noteBulkWork, func() {
		g.stop()
		cancel()
		trimming.Wait()
	}
}

// await calls collected after the next collection, which finds that nothing holds
// the object any more.
func (g *garbage) await() {
	runtime.AddCleanup(new([64]byte), (*garbage).collected, g)
}

// stop ends the tuning and restores the memory limit, which nothing would adjust any more.
func (g *garbage) stop() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.stopped = true
	debug.SetMemoryLimit(g.maxLimit)
}

func (g *garbage) noteBulkWork() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if !g.stopped && time.Since(g.bulkAt) >= bulkFor {
		debug.SetGCPercent(bulkPercent)
	}
	g.bulkAt = time.Now()
}

func (g *garbage) collected() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.stopped {
		return
	}
	now, h := time.Now(), readHeap()
	g.state = stateOf(h.live, g.state, now.Sub(g.last))
	next := percent(h.live, g.state, h.allocated-g.allocated, now.Sub(g.last))
	if g.last.Sub(g.bulkAt) < bulkFor {
		next = bulkPercent
	}
	debug.SetGCPercent(next)
	g.setLimit(h) // Lifting the limit first would leave the old percentage unbounded.
	g.last, g.allocated = now, h.allocated
	g.await()
}

func (g *garbage) setLimit(h heap) { debug.SetMemoryLimit(min(g.maxLimit, memoryLimit(h, g.state))) }

// memoryLimit returns the memory limit for a heap. state is a part of its live bytes.
func memoryLimit(h heap, state uint64) int64 {
	if h.live-state > busyHeap {
		return math.MaxInt64
	}
	return int64(h.overhead + max(state+state*gcPercent/100+requestHeap, h.live+h.live/3))
}

// stateOf returns how many of the live bytes count as state, given the result for the previous collection and the time
// since then. A long pause allows only stateStep, because a request may have begun at its end.
func stateOf(live, previous uint64, since time.Duration) uint64 {
	return min(live, previous+uint64(min(stateGrowth*since.Seconds(), stateStep)))
}

// percent returns the GOGC for a heap. state is a part of live, and allocated is the amount allocated within a period.
func percent(live, state, allocated uint64, within time.Duration) int {
	// A short burst, such as the start of the agent, is no reason for much room: each new page costs a page fault.
	rate := float64(allocated) / max(within.Seconds(), 1)
	room := min(max(rate*collectionGap.Seconds(), minRoom), busyRoom+float64(state), busyHeap-float64(live-state))
	return max(gcPercent, int(100*room/float64(max(live, minHeap))))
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

// heap describes the memory of the process, in bytes.
type heap struct {
	allocated uint64 // since the process started
	live      uint64 // at the last collection
	held      uint64 // objects, and free pages that have not been returned to the system
	overhead  uint64 // everything else that a memory limit counts, such as stacks and fragmentation
}

// LiveHeap returns the bytes of the heap that were in use at the latest collection.
func LiveHeap() uint64 { return readHeap().live }

func readHeap() heap {
	samples := []metrics.Sample{
		{Name: "/gc/heap/allocs:bytes"}, {Name: "/gc/heap/live:bytes"},
		{Name: "/memory/classes/heap/objects:bytes"}, {Name: "/memory/classes/heap/free:bytes"},
		{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"},
	}
	metrics.Read(samples)
	value := func(i int) uint64 { return samples[i].Value.Uint64() }
	held, used := value(2)+value(3), value(4)-value(5)
	return heap{allocated: value(0), live: value(1), held: held, overhead: used - held}
}

package raftnode

import (
	"errors"
	"fmt"
	"log/slog"
	"runtime"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/hashicorp/raft"
)

// stallTicks is the number of watchdog ticks after which a write counts as hung. The watchdog counts ticks instead of
// elapsed time, so that a pause of the whole process, which adds only one tick, is not mistaken for a hung disk.
const stallTicks = 8

// starvedWeight is how many ticks count as one while the process waits for processors. A write is then slow on any disk,
// but a disk that hangs on a busy machine must still be noticed.
const starvedWeight = 4

// guard monitors Raft's writes to its stores. It times every write, and fails the node if a write fails or hangs. The
// method run is its watchdog goroutine.
type guard struct {
	stall   time.Duration
	logger  *slog.Logger
	onFatal func(error)
	latency writeLatency
	// log verifies before and after each write that the log file is intact. It is nil until the stores have been repaired.
	log *logWatch
	// starting is true while raft.NewRaft runs, on the goroutine that has called Open.
	starting atomic.Bool
	// starved is true if the watchdog had to wait for a processor at its latest tick.
	starved atomic.Bool

	mu       sync.Mutex
	times    writeTimes
	inflight map[*write]struct{}
	watching bool  // the watchdog goroutine is active, or has been signaled to wake up
	err      error // the first fatal error of the node; set once
	installs int   // the number of snapshots stored since the last log entry
	entries  uint64
	bytes    uint64

	wake chan struct{} // wakes the watchdog when a write begins; has capacity 1
	stop chan struct{}
	done chan struct{}
	once sync.Once
}

type write struct {
	start time.Time
	// ticks and starvedTicks count the watchdog's ticks that were on time and late, respectively.
	ticks, starvedTicks int
}

func newGuard(stall time.Duration, logger *slog.Logger, onFatal func(error)) *guard {
	return &guard{
		stall:    stall,
		logger:   logger,
		onFatal:  onFatal,
		inflight: make(map[*write]struct{}),
		wake:     make(chan struct{}, 1),
		stop:     make(chan struct{}),
		done:     make(chan struct{}),
	}
}

// run watches for hung writes until close is called. It sleeps while no write is in progress.
func (g *guard) run() {
	defer close(g.done)
	for {
		select {
		case <-g.stop:
			return
		case <-g.wake:
			g.watch()
		}
	}
}

// watch checks for hung writes at once and then at every tick, until a tick finds no write in progress. A busy node
// therefore wakes the watchdog at most once per tick, instead of once per write.
func (g *guard) watch() {
	period := g.stall / stallTicks
	tick := time.NewTicker(period)
	defer tick.Stop()
	defer g.starved.Store(false)
	for {
		if w := g.oldest(); w != nil {
			g.fail(g.stallError(w))
		}
		select {
		case <-g.stop:
			return
		case due := <-tick.C:
			runtime.Gosched() // a timer skips the queue of runnable goroutines, in which a write waits after each system call
			g.starved.Store(time.Since(due) > period/5)
		}
		if !g.keepWatching() {
			return
		}
	}
}

// stallError describes a write that has hung, and names the likely cause.
func (g *guard) stallError(w *write) error {
	took := time.Since(w.start).Round(time.Millisecond)
	if w.starvedTicks > w.ticks {
		return fmt.Errorf("%w: a write has been running for %s, during which the agent had to wait for processors: "+
			"reduce the load of the machine, or raise the agent's CPU limit", ErrStalled, took)
	}
	return fmt.Errorf("%w: a write has been running for %s, and the limit is %s: check the disk", ErrStalled, took, g.stall)
}

// keepWatching reports whether the watchdog must stay active because a write is in progress. If none is, it marks the
// watchdog as idle, so that the next write wakes it.
func (g *guard) keepWatching() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.watching = len(g.inflight) > 0
	return g.watching
}

// oldest increments the tick count of every write in progress. It returns a write whose count exceeds stallTicks, or nil.
func (g *guard) oldest() *write {
	g.mu.Lock()
	defer g.mu.Unlock()
	var stalled *write
	for w := range g.inflight {
		if g.starved.Load() {
			w.starvedTicks++
		} else {
			w.ticks++
		}
		if w.ticks+w.starvedTicks/starvedWeight > stallTicks {
			stalled = w
		}
	}
	return stalled
}

// close stops the watchdog, and lets the Raft goroutines that were blocked after a fatal error exit (see park).
func (g *guard) close() {
	g.once.Do(func() { close(g.stop) })
}

// do performs one write to the store. After any write has failed, it returns that error without writing.
func (g *guard) do(what string, write func() error) error {
	w, err := g.begin()
	if err != nil {
		return err
	}
	err = g.checked(what, write)
	g.end(w, err != nil)
	if err != nil {
		g.fail(err)
	}
	return err
}

// checked performs a write, and verifies the log file before and after it. The first check detects a truncation, which
// the write could hide by extending the file. The second ensures that the file was not deleted or replaced meanwhile.
func (g *guard) checked(what string, write func() error) error {
	if err := g.log.check(); err != nil {
		return err
	}
	if err := write(); err != nil {
		return writeError(what, err)
	}
	return g.log.check()
}

// doTimed is like do, but also records the duration as a sample of the disk's latency if the write is small and
// the process is not starved.
func (g *guard) doTimed(what string, bytes int, write func() error) error {
	began := time.Now()
	err := g.do(what, write)
	if err == nil && bytes <= maxTimedBytes && !g.starved.Load() {
		g.latency.add(time.Since(began))
	}
	return err
}

func (g *guard) begin() (*write, error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.err != nil {
		return nil, g.err
	}
	w := &write{start: time.Now()}
	g.inflight[w] = struct{}{}
	if !g.watching {
		g.watching = true
		g.wake <- struct{}{} // never blocks, because the watchdog emptied the channel before it went idle
	}
	return w, nil
}

func (g *guard) end(w *write, failed bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	delete(g.inflight, w)
	g.times.add(time.Since(w.start), failed)
}

func writeError(what string, err error) error {
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) {
		return fmt.Errorf("%w: %s: %w: free some disk space, and the agent starts automatically", ErrNoSpace, what, err)
	}
	return fmt.Errorf("%w: %s: %w: the agent must restart, because the contents of the disk are unknown", ErrWriteFailed, what, err)
}

// fail records the first failure and calls onFatal. That call runs in a new goroutine, because it may call Shutdown,
// which waits for the current goroutine.
func (g *guard) fail(err error) {
	g.mu.Lock()
	first := g.err == nil
	if first {
		g.err = err
	}
	g.mu.Unlock()
	if !first {
		return
	}
	g.logger.Error("Raft cannot continue on this node; stopping the agent", "error", err)
	go g.onFatal(err)
}

func (g *guard) failure() error {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.err
}

// park blocks the calling Raft goroutine until the node is shut down, and then terminates that goroutine. Otherwise
// Raft would panic because it cannot store its term or read an entry, and a stack trace would replace the orderly exit
// that OnFatal has begun. While Raft is starting, park returns instead, and Open recovers from the panic.
func (g *guard) park() {
	if g.starting.Load() {
		return
	}
	<-g.stop
	runtime.Goexit()
}

// noteSnapshot counts a stored snapshot, and warns if several arrive without any log entry in between.
func (g *guard) noteSnapshot() {
	g.mu.Lock()
	g.installs++
	n := g.installs
	g.mu.Unlock()
	if n >= 3 {
		g.logger.Warn("this node keeps receiving Raft snapshots without catching up with the log; check the speed of its disk and network", "snapshots", n)
	}
}

// noteEntries counts stored entries, and resets the count of snapshots.
func (g *guard) noteEntries(logs []*raft.Log) {
	bytes := 0
	for _, l := range logs {
		bytes += len(l.Data)
	}
	g.mu.Lock()
	g.installs = 0
	g.entries += uint64(len(logs))
	g.bytes += uint64(bytes) //nolint:gosec // a length is not negative
	g.mu.Unlock()
}

func (g *guard) stats() Stats {
	g.mu.Lock()
	defer g.mu.Unlock()
	s := g.times.stats()
	s.Entries, s.Bytes = g.entries, g.bytes
	return s
}

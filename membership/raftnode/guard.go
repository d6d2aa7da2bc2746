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

// stallTicks is how many looks of the watchdog a write survives. Ticks are
// counted, not time: after the process itself was stopped for a while, one tick
// has passed, so that a thaw is not taken for a hung disk.
const stallTicks = 8

// guard stands between raft and its stores. It times every write, and ends the
// node when one fails or hangs. One goroutine, run, is its watchdog.
type guard struct {
	stall   time.Duration
	logger  *slog.Logger
	onFatal func(error)
	latency writeLatency
	// log is checked around each write. It is nil until the stores have been repaired.
	log *logWatch
	// starting is true while raft.NewRaft runs, on the goroutine that has called Open.
	starting atomic.Bool

	mu       sync.Mutex
	times    writeTimes
	inflight map[*write]struct{}
	watching bool  // the watchdog is awake, or has been woken
	err      error // the first failure; set once
	installs int   // snapshots since the last stored entry
	entries  uint64
	bytes    uint64

	wake chan struct{} // of one
	stop chan struct{}
	done chan struct{}
	once sync.Once
}

type write struct {
	start time.Time
	ticks int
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

// run watches the writes until close. It sleeps while there are none.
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

// watch looks at once and then at every tick, until a tick finds no write under way. A busy node so
// wakes it once in a tick at most, not once for each write.
func (g *guard) watch() {
	tick := time.NewTicker(g.stall / stallTicks)
	defer tick.Stop()
	for {
		if w := g.oldest(); w != nil {
			g.fail(fmt.Errorf("%w: a write has been running for %s, and the limit is %s: check the disk",
				ErrStalled, time.Since(w.start).Round(time.Millisecond), g.stall))
		}
		select {
		case <-g.stop:
			return
		case <-tick.C:
		}
		if !g.keepWatching() {
			return
		}
	}
}

// keepWatching reports whether a write is under way. If none is, the next one wakes the watchdog.
func (g *guard) keepWatching() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.watching = len(g.inflight) > 0
	return g.watching
}

// oldest counts a tick for every write in flight and returns one that has
// outlived them.
func (g *guard) oldest() *write {
	g.mu.Lock()
	defer g.mu.Unlock()
	var stalled *write
	for w := range g.inflight {
		if w.ticks++; w.ticks > stallTicks {
			stalled = w
		}
	}
	return stalled
}

// close ends the watchdog and releases the goroutines of raft that park holds.
func (g *guard) close() {
	g.once.Do(func() { close(g.stop) })
}

// do runs one write of the store. It refuses after a failure.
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

// checked runs a write between two checks of the log. The first sees a truncation, which the write could hide by
// extending the file. The second ensures that the write has reached the file that the next start opens.
func (g *guard) checked(what string, write func() error) error {
	if err := g.log.check(); err != nil {
		return err
	}
	if err := write(); err != nil {
		return writeError(what, err)
	}
	return g.log.check()
}

// doTimed is do for a write of the given size. The duration of a small write is a sample of the disk's latency.
func (g *guard) doTimed(what string, bytes int, write func() error) error {
	began := time.Now()
	err := g.do(what, write)
	if err == nil && bytes <= maxTimedBytes {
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
		g.wake <- struct{}{} // never blocks: the watchdog took the last one before it stopped watching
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

// fail latches the first failure and reports it. The report has a goroutine of
// its own because it may shut the node down, which waits for this one.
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

// park ends the calling goroutine of raft once the node is shut down. Raft
// panics when it cannot store its term and when it cannot read an entry, which
// would replace the orderly end that OnFatal has begun with a stack trace.
// While Raft is starting, park returns instead, and Open recovers from the panic.
func (g *guard) park() {
	if g.starting.Load() {
		return
	}
	<-g.stop
	runtime.Goexit()
}

// noteSnapshot counts a snapshot that was stored; noteEntries forgets them.
func (g *guard) noteSnapshot() {
	g.mu.Lock()
	g.installs++
	n := g.installs
	g.mu.Unlock()
	if n >= 3 {
		g.logger.Warn("this node keeps receiving Raft snapshots without catching up with the log; check the speed of its disk and network", "snapshots", n)
	}
}

// noteEntries counts entries that were stored.
func (g *guard) noteEntries(logs []*raft.Log) {
	bytes := 0
	for _, l := range logs {
		bytes += len(l.Data)
	}
	g.mu.Lock()
	g.installs = 0
	g.entries += uint64(len(logs))
	g.bytes += uint64(bytes) //nolint:gosec // a length
	g.mu.Unlock()
}

func (g *guard) stats() Stats {
	g.mu.Lock()
	defer g.mu.Unlock()
	s := g.times.stats()
	s.Entries, s.Bytes = g.entries, g.bytes
	return s
}

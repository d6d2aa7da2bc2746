package outputcopy

import (
	"context"
	"iter"
	"log/slog"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// gatherFor is how long the sender waits after an attempt has ended, so that attempts share requests.
	gatherFor = time.Second
	// runningEvery is how often the output of running attempts is copied.
	runningEvery = 10 * time.Second
	// maxPause limits the pause after a failed request, which starts at gatherFor and doubles.
	maxPause = 16 * time.Second
	// giveUpAfter is how long copying may fail before a drain stops waiting for it.
	giveUpAfter = 5 * time.Minute
	// maxQueue limits the attempts in memory. Further attempts are found later by a scan of the output directory.
	maxQueue = 20_000
)

// Output is the output of the attempts that ran on this node.
type Output interface {
	// Files returns the files of an attempt, with secrets masked.
	Files(Name) proc.Logs
	// Running reports whether an attempt may still print.
	Running(model.AttemptRef) bool
	// Live returns the attempts that are running.
	Live() []Name
}

// SenderConfig is what a Sender needs.
type SenderConfig struct {
	Output Output
	// Dir is the root of the output directories.
	Dir string
	// StateFile is where the sender records how far it has copied.
	StateFile string
	// Holder has the copies that this server keeps for other nodes. It is nil on a worker.
	Holder *Holder
	// Applied returns the log index of the node's state.
	Applied func() uint64
	// Send delivers a request to a Router.
	Send   func(context.Context, *Request) (Response, error)
	Logger *slog.Logger
}

// Sender copies the output of one node. Its methods may be called concurrently.
type Sender struct {
	cfg  SenderConfig
	wake chan struct{} // there is new work
	rush chan struct{} // someone waits for the work

	// Only Run uses these fields.
	batchBytes int
	copiedUpTo map[Name]int64 // the position of each running attempt when it was last queued
	watermark  watermark
	feed       *feed

	mu      sync.Mutex
	queue   []*transfer
	queued  map[Name]*transfer
	changed chan struct{} // closed and replaced after each step of Run
	// rescan, recheck and handOver request a feed, and feeding is true while there is one.
	rescan, recheck, handOver, feeding bool
	// leaving is true while the node is about to be removed. whyUncopied is the latest reason since then why no server
	// has taken some output.
	leaving     bool
	whyUncopied string
	// tooLargeAt is when a holder last refused output because of its size.
	tooLargeAt   time.Time
	failures     int
	lastError    error
	failingSince time.Time
}

// feed is a long list of transfers that is read as the queue has room.
type feed struct {
	next func() (*transfer, bool)
	stop func()
}

// NewSender returns a Sender that only queues work until Run is called.
func NewSender(cfg SenderConfig) *Sender {
	return &Sender{
		watermark: loadWatermark(cfg.StateFile),
		cfg:       cfg, wake: make(chan struct{}, 1), rush: make(chan struct{}, 1), changed: make(chan struct{}),
		batchBytes: minBatchBytes, queued: map[Name]*transfer{}, rescan: true,
	}
}

// Ended queues the output of an attempt that has ended after running for the given time. It must be called before the
// attempt's result is reported.
func (s *Sender) Ended(name Name, ran time.Duration) {
	if ran > watermarkSlack/2 {
		touch(attemptDir(s.cfg.Dir, name))
	}
	s.add(&transfer{name: name, since: time.Now()})
	tick.Wake(s.wake)
}

func (s *Sender) add(t *transfer) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch old := s.queued[t.name]; {
	case !t.name.valid():
	case old != nil:
		if !t.held && !t.recheck {
			old.again = true
		}
	case len(s.queue) >= maxQueue && !t.held:
		s.rescan = true
	default:
		t.queuedAt = time.Now()
		s.queue, s.queued[t.name] = append(s.queue, t), t
	}
}

// Run copies output until ctx ends. It must not be called before Output knows the running attempts.
func (s *Sender) Run(ctx context.Context) error {
	defer s.closeFeed()
	defer s.saveWatermark(true)
	due := tick.After(runningEvery)
	for ctx.Err() == nil {
		select {
		case <-due:
			due = tick.After(runningEvery)
			s.queueRunning()
			s.saveWatermark(false)
		default:
		}
		s.refill(ctx)
		if batch := s.take(); len(batch) > 0 {
			s.wait(ctx, s.sendBatch(ctx, batch))
		} else if s.announce(); s.idle() {
			select {
			case <-ctx.Done():
			case <-due:
				due = time.After(0) // the next round handles it
				continue
			case <-s.wake:
			}
			s.wait(ctx, gatherFor)
		}
	}
	return nil
}

func (s *Sender) wait(ctx context.Context, pause time.Duration) {
	if pause <= 0 {
		return
	}
	select {
	case <-ctx.Done():
	case <-s.rush:
	case <-time.After(pause):
	}
}

// queueRunning queues the running attempts that have printed since they were last queued.
func (s *Sender) queueRunning() {
	positions := map[Name]int64{}
	for _, name := range s.cfg.Output.Live() {
		files, _ := proc.OpenLogs(attemptDir(s.cfg.Dir, name)).Files() // the final copy reports an error
		for _, f := range files {
			positions[name] += f.Start + f.Size
		}
		if positions[name] != s.copiedUpTo[name] {
			s.add(&transfer{name: name, since: time.Now()})
		}
	}
	s.copiedUpTo = positions
}

// refill moves transfers from the current feed into the queue, and starts the next feed that was requested.
func (s *Sender) refill(ctx context.Context) {
	if s.feed == nil && !s.openFeed(ctx) {
		return
	}
	for s.length() < maxAttempts {
		t, ok := s.feed.next()
		if !ok {
			if ctx.Err() == nil { // an interrupted scan must keep the watermark from advancing
				s.closeFeed()
			}
			return
		}
		s.add(t)
	}
}

func (s *Sender) openFeed(ctx context.Context) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	var transfers iter.Seq[*transfer]
	switch {
	case len(s.queue) >= maxQueue/2:
		return false
	case s.rescan:
		s.rescan, transfers = false, scanOutput(ctx, s.cfg.Dir, s.watermark.At, false)
	case s.recheck:
		s.recheck, transfers = false, scanOutput(ctx, s.cfg.Dir, s.watermark.First, true)
	case s.handOver:
		s.handOver, transfers = false, s.cfg.Holder.transfers(ctx)
	default:
		return false
	}
	s.feed, s.feeding = new(feed), true
	s.feed.next, s.feed.stop = iter.Pull(transfers)
	return true
}

func (s *Sender) closeFeed() {
	if s.feed != nil {
		s.feed.stop()
		s.feed = nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.feeding = false
}

func (s *Sender) length() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.queue)
}

func (s *Sender) idle() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.idleLocked()
}

func (s *Sender) idleLocked() bool {
	return len(s.queued) == 0 && !s.rescan && !s.recheck && !s.handOver && !s.feeding
}

// announce wakes the callers of Flush.
func (s *Sender) announce() {
	s.mu.Lock()
	defer s.mu.Unlock()
	close(s.changed)
	s.changed = make(chan struct{})
}

// Flush returns when all queued output is copied, a request fails, or ctx ends. It reports whether all output is copied.
func (s *Sender) Flush(ctx context.Context) bool {
	for failures := -1; ctx.Err() == nil; {
		s.mu.Lock()
		idle, failed, changed := s.idleLocked(), failures >= 0 && s.failures > failures, s.changed
		first := failures < 0
		failures = s.failures
		s.mu.Unlock()
		if idle || failed {
			return idle
		}
		if first {
			tick.Wake(s.rush)
		}
		select {
		case <-ctx.Done():
		case <-changed:
		}
	}
	return false
}

// SetLeaving says whether this node is about to be removed. If so, it offers all its output again, because a holder may
// have been lost or there may have been none. A server also passes the copies that it holds to other servers. It keeps
// its own files, because the removal may be called off.
func (s *Sender) SetLeaving(leaving bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if leaving && !s.leaving {
		s.recheck, s.handOver, s.whyUncopied = true, s.cfg.Holder != nil, ""
		tick.Wake(s.wake)
	}
	s.leaving = leaving
}

// noteUncopied records the offers of a response that are done although they have no copy. The lock is held.
func (s *Sender) noteUncopied(r *Response) {
	if r.WithoutHolder > 0 {
		s.whyUncopied = "no other server can hold a copy"
	}
	if r.TooLarge > 0 {
		s.whyUncopied, s.tooLargeAt = "it is larger than half of a server's copies_max_size", time.Now()
	}
}

// Status returns the sender's backlog. drained says that the node is being drained and holds no more attempts.
func (s *Sender) Status(drained bool) (status model.OutputCopies) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if status.Waiting = len(s.queued); len(s.queue) > 0 {
		status.Delay = model.Duration(time.Since(s.queue[0].queuedAt))
	}
	if s.lastError != nil && status.Waiting > 0 {
		status.Error = model.ClipWhole(s.lastError.Error(), model.MaxErrorText)
	}
	status.Finished = drained && (s.idleLocked() || status.Error != "" && time.Since(s.failingSince) > giveUpAfter)
	if s.leaving && s.idleLocked() {
		status.Error = s.whyUncopied
	}
	status.TooLarge = time.Since(s.tooLargeAt) < time.Hour
	return status
}

// saveWatermark records up to when all output is known to be copied.
func (s *Sender) saveWatermark(final bool) {
	at := time.Now()
	for name, position := range s.copiedUpTo {
		if position > 0 { // if the machine fails, only a scan finds the rest of a running attempt
			touch(attemptDir(s.cfg.Dir, name))
		}
	}
	s.mu.Lock()
	scanning := s.rescan || s.feeding
	for _, t := range s.queued {
		if !t.held && (!t.recheck || t.again) && t.since.Before(at) {
			at = t.since
		}
	}
	s.mu.Unlock()
	if !scanning {
		s.watermark.advance(at, final)
	}
}

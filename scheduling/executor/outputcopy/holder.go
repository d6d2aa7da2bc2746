package outputcopy

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"golang.org/x/time/rate"

	"github.com/rota-scheduler/rota/fsm/disk/dirtree"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// bucketBits is how many low bits of a run's index are ignored to choose its bucket. A bucket is a directory of
	// copies of about the same age. The holder keeps only a summary of each bucket in memory.
	bucketBits = 10
	// partialMarker is an empty file in a copy that does not have all the output yet. Its modification time is when the
	// holder last heard of the attempt.
	partialMarker = "partial"
	// completePrefix begins the name of an empty file in a complete copy. The name ends with the total size of the files,
	// which shows whether a power loss has shortened them. A copy of at most smallCopy bytes needs no such file, because
	// readers compare it with the replicated end of the output.
	completePrefix = "complete."
	smallCopy      = 4000
	// fetchedMarker is an empty file in a copy that was downloaded from the object store for a reader.
	fetchedMarker = "fetched"
	// downloadDir is the directory for downloads in progress.
	downloadDir = "downloads"
	// block is the number of bytes that each copy counts against the rate limit, in addition to its data.
	block = 4 << 10
	// maxRateWait is how long a request may wait for the rate limit before its data is refused.
	maxRateWait = time.Second
)

// State is how much of an attempt's output a holder has.
type State int

// The states of a copy, from the least to the most useful.
const (
	Missing State = iota
	Partial
	Complete
)

// HolderConfig is what a Holder needs.
type HolderConfig struct {
	// Dir is the root of the copies. It is created when the first copy arrives.
	Dir string
	// MaxAge and MaxBytes, which is allocated space, limit the copies that are kept, and
	// Rate the bytes per second that are accepted.
	MaxAge   time.Duration
	MaxBytes int64
	Rate     int64
	// Exempt reports whether the copies of a run stay regardless of MaxAge. It may be nil.
	Exempt func(model.RunRef) bool
	// Archived is true if an archiver moves the copies to an object store.
	Archived bool
	// ReadDisk measures the file system. It is proc.ReadDisk if nil.
	ReadDisk func(path string) (proc.Disk, error)
	Logger   *slog.Logger
}

// Holder keeps the copies of one server. Its methods may be called concurrently.
type Holder struct {
	cfg       HolderConfig
	limiter   *rate.Limiter
	crowded   chan struct{} // room is needed
	completed chan struct{} // there is a new copy for the archiver
	mounts    dirtree.Reporter
	// askedForRoom is the time of the last call of MakeRoom.
	askedForRoom time.Time

	// turn is a lock that a request can stop waiting for. It guards the files and the fields below.
	turn    chan struct{}
	buckets map[uint64]*bucket
	used    int64
	// keepsFrom is the modification time of the oldest copy that remained when the budget last forced some out.
	keepsFrom time.Time
	// readers counts the readers of each copy. Such a copy is not removed.
	readers map[Name]int
}

// bucket summarizes the copies in one directory.
type bucket struct {
	// bytes is the allocated space. It includes dirBytes, which is that of the directory itself.
	bytes, dirBytes int64
	// oldest is no later than the last modification of any copy.
	oldest time.Time
	// recheck is the earliest time at which a bucket with exempt copies is searched for expired copies again.
	recheck time.Time
}

// NewHolder returns a Holder. The caller must call Run.
func NewHolder(cfg HolderConfig) *Holder {
	if cfg.ReadDisk == nil {
		cfg.ReadDisk = proc.ReadDisk
	}
	return &Holder{
		cfg: cfg, limiter: rate.NewLimiter(rate.Limit(cfg.Rate), maxData+maxAttempts*block),
		crowded: make(chan struct{}, 1), completed: make(chan struct{}, 1), turn: make(chan struct{}, 1),
		buckets: map[uint64]*bucket{}, readers: map[Name]int{},
	}
}

func (h *Holder) lock(ctx context.Context) error {
	select {
	case h.turn <- struct{}{}:
		return nil
	case <-ctx.Done():
		return fmt.Errorf("waiting for the disk of %s: %w", h.cfg.Dir, ctx.Err())
	}
}

func (h *Holder) unlock() { <-h.turn }

func (h *Holder) bucketDir(id uint64) string {
	return filepath.Join(h.cfg.Dir, strconv.FormatUint(id, 10))
}

func (h *Holder) dirOf(n Name) string {
	return filepath.Join(h.bucketDir(n.RunIndex>>bucketBits), n.String())
}

// State returns how much of an attempt's output this holder has.
func (h *Holder) State(n Name) State {
	if !n.valid() {
		return Missing
	}
	c, _ := readCopy(h.dirOf(n))
	return c.state()
}

// Open returns a copy for reading, or Missing. The copy is not removed until the caller has called release, which it must
// do exactly once unless there is an error.
func (h *Holder) Open(ctx context.Context, n Name) (logs proc.Logs, state State, release func(), err error) {
	if err := h.lock(ctx); err != nil {
		return logs, Missing, nil, err
	}
	defer h.unlock()
	h.readers[n]++
	return proc.OpenLogs(h.dirOf(n)), h.State(n), func() {
		h.turn <- struct{}{}
		defer h.unlock()
		if h.readers[n]--; h.readers[n] == 0 {
			delete(h.readers, n)
		}
	}, nil
}

// Receive stores the data of a request, and returns what is still missing. The request must come from a Router.
func (h *Holder) Receive(ctx context.Context, request *Request) (Response, error) {
	if err := request.check(); err != nil {
		return Response{}, err
	}
	cost := 0
	for i := range request.Offers {
		if n := request.Offers[i].carried(); n > 0 {
			cost += n + block
		}
	}
	accept := h.awaitRate(ctx, cost)
	if err := h.lock(ctx); err != nil {
		return Response{}, err
	}
	defer h.unlock()
	if err := h.checkDisk(int64(cost)); err != nil {
		return Response{}, err
	}
	response := Response{Receipts: make([]Receipt, len(request.Offers))}
	for i := range request.Offers {
		if o := &request.Offers[i]; o.size() > h.cfg.MaxBytes/2 { // it would displace too much, or itself
			if response.Receipts[i].Done = true; o.Complete {
				response.TooLarge++
				h.cfg.Logger.Warn("output is not copied because it is larger than half of copies_max_size", "attempt", o.Name.AttemptRef, "bytes", o.size())
			}
			continue
		}
		accept = accept && h.used < h.cfg.MaxBytes
		var err error
		if response.Receipts[i], err = h.receive(&request.Offers[i], accept); err != nil {
			return Response{}, fmt.Errorf("storing a copy of output: %w", err)
		}
	}
	if h.used > h.highWater() {
		tick.Wake(h.crowded)
	}
	if !accept {
		response.Pause = maxRateWait/2 + rand.N(maxRateWait) //nolint:gosec // it only spreads the retries
	}
	return response, nil
}

// awaitRate waits until the rate limit allows so many bytes. It returns false at once if that would take too long.
func (h *Holder) awaitRate(ctx context.Context, bytes int) bool {
	if bytes == 0 {
		return true
	}
	reservation := h.limiter.ReserveN(time.Now(), bytes)
	delay := reservation.Delay()
	if delay > maxRateWait {
		reservation.Cancel()
		return false
	}
	return delay == 0 || tick.Sleep(ctx, delay)
}

// checkDisk refuses bytes that would bring the disk close to its reserve. Copies stop before the node has to remove its
// own output to make room.
func (h *Holder) checkDisk(bytes int64) error {
	if wantedBytes, wantedInodes := h.shortage(bytes); wantedBytes > 0 || wantedInodes > 0 {
		tick.Wake(h.crowded)
		return fmt.Errorf("the disk of %s has no room for copies of output: free some space there", h.cfg.Dir)
	}
	return nil
}

// shortage returns how much must be removed so that the disk has room for so many more bytes.
func (h *Holder) shortage(more int64) (bytes, inodes int64) {
	disk, err := h.cfg.ReadDisk(h.cfg.Dir)
	if err != nil {
		return 0, 0 // a write reports the cause
	}
	reserve, _ := disk.Reserve()
	disk.FreeBytes -= more + reserve/4
	return disk.Wanted()
}

// receive handles one offer. Its data is ignored unless accept is true.
func (h *Holder) receive(o *Offer, accept bool) (Receipt, error) {
	dir := h.dirOf(o.Name)
	c, err := readCopy(dir)
	switch {
	case err != nil:
		return Receipt{}, err
	case o.size() == 0, c.state() == Complete && !o.Complete, len(c.files) > 2*maxFiles:
		return Receipt{Done: true}, nil
	case c.state() == Missing && o.Recheck && h.cfg.Archived:
		return Receipt{Done: true}, nil
	case c.state() == Missing && o.Complete && (o.Recheck && o.modified().Before(h.keepsFrom) || h.expired(o.Name, o.modified(), time.Now())):
		return Receipt{Done: true}, nil // retention would remove it next
	}
	if accept && (c.exists() || o.carried() > 0) {
		before := c.bytes
		err = c.update(o)
		err = errors.Join(err, c.reload())
		h.account(o.Name, c.bytes-before, c.modified())
	}
	have := c.sizes()
	done := o.missing(have) == 0 && (c.state() == Complete || !o.Complete)
	if done && o.Complete {
		tick.Wake(h.completed)
	}
	if done {
		have = nil
	}
	return Receipt{Done: done, Have: have}, err
}

// account adds bytes to the summary of a copy's bucket, and any growth of the bucket's directory.
func (h *Holder) account(n Name, bytes int64, modified time.Time) {
	b := h.buckets[n.RunIndex>>bucketBits]
	if b == nil {
		b = &bucket{oldest: modified}
		h.buckets[n.RunIndex>>bucketBits] = b
	}
	if modified.Before(b.oldest) {
		b.oldest = modified
	}
	if info, err := os.Lstat(h.bucketDir(n.RunIndex >> bucketBits)); err == nil {
		allocated := outputfs.Allocated(info)
		bytes += allocated - b.dirBytes
		b.dirBytes = allocated
	}
	b.bytes += bytes
	h.used += bytes
}

// makeDir creates a directory, and its parents only if they are missing.
func makeDir(dir string) error {
	if err := os.Mkdir(dir, 0o750); err == nil {
		return nil
	}
	return os.MkdirAll(dir, 0o750)
}

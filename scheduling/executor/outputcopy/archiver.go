package outputcopy

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// archiveEvery is how often the archiver looks for work if no copy has been completed, and checks a store that fails.
	archiveEvery = 15 * time.Second
	// abandonedAfter is how long after its last update the partial copy of an attempt that no longer runs is archived.
	abandonedAfter = 2 * time.Minute
	// keepFetched is how long a downloaded copy stays for further requests.
	keepFetched = 10 * time.Minute
	// uploads is how many objects are uploaded at a time, and maxFailures after how many failures in a row a pass ends.
	uploads     = 8
	maxFailures = 2 * uploads
	// A transfer may take storeTimeout, and one more second for each minThroughput bytes.
	storeTimeout  = 20 * time.Second
	minThroughput = 128 << 10
)

// ObjectStore is a bucket of an object store, or a part of one. Its methods may be called concurrently.
type ObjectStore interface {
	// Check returns an error if the store cannot be used.
	Check(ctx context.Context) error
	// Put stores what write produces, and has the store verify it. It may call write several times.
	Put(ctx context.Context, key string, write func(io.Writer) error) error
	// Get returns an object and its size. The error wraps fs.ErrNotExist if there is no such object.
	Get(ctx context.Context, key string) (io.ReadCloser, int64, error)
	// Delete removes the objects for which expired returns true.
	Delete(ctx context.Context, expired func(key string, modified time.Time) bool) error
}

// ArchiverConfig is what an Archiver needs.
type ArchiverConfig struct {
	Holder *Holder
	Store  ObjectStore
	// Running reports whether the cluster counts an attempt as running.
	Running func(model.AttemptRef) bool
	// Leads reports whether this server is the leader, which removes expired objects.
	Leads  func() bool
	Logger *slog.Logger
}

// Archiver moves the finished copies of a holder to an object store, and fetches them for readers. The holder's
// directory is its queue. Its methods may be called concurrently.
type Archiver struct {
	cfg ArchiverConfig
	// suspect has the store checked, because a download has failed.
	suspect chan struct{}

	mu sync.Mutex
	// behindSince is when the oldest pass began that has not been followed by a successful one, or zero.
	behindSince time.Time
	lastError   error
	// fetching has a channel for each download in progress, which is closed at its end.
	fetching map[Name]chan struct{}
}

// NewArchiver returns an Archiver. The caller must call Run.
func NewArchiver(cfg ArchiverConfig) *Archiver {
	return &Archiver{cfg: cfg, suspect: make(chan struct{}, 1), fetching: map[Name]chan struct{}{}}
}

// Status adds the state of the object store to a report.
func (a *Archiver) Status(status *model.OutputCopies) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if !a.behindSince.IsZero() {
		status.StoreDelay = model.Duration(time.Since(a.behindSince))
	}
	if a.lastError != nil {
		status.StoreError = model.ClipWhole(a.lastError.Error(), model.MaxErrorText)
	}
}

// Run works until ctx ends.
func (a *Archiver) Run(ctx context.Context) error {
	var expiring sync.WaitGroup
	defer expiring.Wait()
	expiring.Go(func() { a.expire(ctx) })
	// The store is checked at the start, so that a wrong setting shows before the first upload.
	for check := true; ctx.Err() == nil; {
		a.begin()
		err := a.pass(ctx, check)
		if ctx.Err() != nil {
			break
		}
		a.end(err)
		completed, suspect := a.cfg.Holder.completed, a.suspect
		if check = err != nil; check {
			completed, suspect = nil, nil
		}
		select {
		case <-ctx.Done():
		case <-tick.After(archiveEvery):
		case <-suspect:
			check = true
		case <-completed:
			tick.Sleep(ctx, gatherFor) // each pass lists all copies, so several uploads should share one
		}
	}
	return nil
}

func (a *Archiver) begin() {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.behindSince.IsZero() {
		a.behindSince = time.Now()
	}
}

func (a *Archiver) end(err error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	switch {
	case err != nil && a.lastError == nil:
		a.cfg.Logger.Warn("cannot use the output store; copies stay on this server until it works", "error", err)
	case err == nil && a.lastError != nil:
		a.cfg.Logger.Info("the output store works again")
	}
	if a.lastError = err; err == nil {
		a.behindSince = time.Time{}
	}
}

// pass uploads every finished copy, and returns the first error. It continues after an error, so that one object that
// the store refuses does not block the others, but it ends if the store seems to be down.
func (a *Archiver) pass(ctx context.Context, check bool) error {
	if check {
		call, cancel := context.WithTimeout(ctx, storeTimeout)
		defer cancel()
		if err := a.cfg.Store.Check(call); err != nil {
			return err
		}
	}
	var failures atomic.Int32
	var group errgroup.Group
	group.SetLimit(uploads)
	h := a.cfg.Holder
	for id := range h.bucketIDs(ctx) {
		copies := h.list(ctx, id)
		rand.Shuffle(len(copies), func(i, j int) { copies[i], copies[j] = copies[j], copies[i] })
		for _, c := range copies {
			if failures.Load() >= maxFailures {
				return group.Wait()
			}
			if time.Since(c.fetchedAt) < keepFetched || c.arriving(time.Now()) {
				continue
			}
			group.Go(func() error {
				uploaded, err := a.archive(ctx, c.name)
				if err != nil {
					failures.Add(1)
				} else if uploaded {
					failures.Store(0)
				}
				return err
			})
		}
		if len(copies) == 0 {
			h.withBucket(ctx, id, func([]*storedCopy) {}) // it removes the empty directory
		}
	}
	return group.Wait()
}

// archive uploads a copy if it is finished, and removes it from the holder once the store has it.
func (a *Archiver) archive(ctx context.Context, name Name) (uploaded bool, err error) {
	h := a.cfg.Holder
	c, err := h.snapshot(ctx, name)
	switch {
	case err != nil || c.state() == Missing:
		return false, err
	case !c.fetchedAt.IsZero():
		if time.Since(c.fetchedAt) > keepFetched {
			err = h.removeUnchanged(ctx, c)
		}
		return false, err
	case c.state() == Partial && (time.Since(c.partialAt) < abandonedAfter || a.cfg.Running(name.AttemptRef)):
		return false, nil
	}
	if err := a.upload(ctx, c); err != nil {
		if h.State(name) == Missing {
			return false, nil // retention has removed it during the upload
		}
		return false, err
	}
	return true, h.removeUnchanged(ctx, c)
}

func (a *Archiver) upload(ctx context.Context, c *storedCopy) error {
	ctx, cancel := context.WithTimeout(ctx, transferTimeout(c.size()))
	defer cancel()
	return a.cfg.Store.Put(ctx, objectKey(c.name, c.state()), func(w io.Writer) error { return writeArchive(w, c) })
}

func transferTimeout(bytes int64) time.Duration {
	return storeTimeout + time.Duration(bytes/minThroughput)*time.Second
}

// expire removes the objects that are older than the holder's retention. That lists all objects, so it is done rarely.
func (a *Archiver) expire(ctx context.Context) {
	maxAge := a.cfg.Holder.cfg.MaxAge
	every := min(max(maxAge/7, time.Minute), 24*time.Hour)
	for pause := min(every, 10*time.Minute); tick.Sleep(ctx, pause); {
		if !a.cfg.Leads() {
			continue
		}
		call, cancel := context.WithTimeout(ctx, every)
		err := a.cfg.Store.Delete(call, func(key string, modified time.Time) bool {
			name, ok := parseObjectKey(key)
			return ok && a.cfg.Holder.expired(name, modified, time.Now())
		})
		cancel()
		if err != nil && !errors.Is(ctx.Err(), context.Canceled) {
			a.cfg.Logger.Warn("cannot remove expired output from the output store", "error", fmt.Errorf("%w; retrying in %s", err, every))
		}
		pause = every
	}
}

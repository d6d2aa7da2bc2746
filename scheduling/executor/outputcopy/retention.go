package outputcopy

import (
	"cmp"
	"context"
	"iter"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/disk/dirtree"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
	"github.com/rota-scheduler/rota/transport/tick"
)

// sweepEvery is how often the holder looks for expired copies. That costs nothing unless a bucket has one.
const sweepEvery = time.Minute

// recheckEvery replaces sweepEvery for a bucket that has exempt copies, which may stay for years.
const recheckEvery = 24 * time.Hour

// sweepPause is the least time between two sweeps, because a sweep may find nothing that it can remove.
const sweepPause = 250 * time.Millisecond

// highWater is the use of the budget at which old copies are removed, and lowWater the use to which that reduces it.
func (h *Holder) highWater() int64 { return h.cfg.MaxBytes / 20 * 19 }
func (h *Holder) lowWater() int64  { return h.cfg.MaxBytes / 10 * 9 }

// MakeRoom has old copies removed soon if the disk is short of room. It does not block, and calls must not overlap.
//
// It returns true at the beginning of a shortage if there are copies. The caller should then wait before it removes
// anything else, because both would free the whole amount.
func (h *Holder) MakeRoom() (mayBeEnough bool) {
	tick.Wake(h.crowded)
	isNewShortage := time.Since(h.askedForRoom) > sweepEvery
	h.askedForRoom = time.Now()
	select {
	case h.turn <- struct{}{}:
		defer h.unlock()
		return isNewShortage && h.used > 0
	default: // a copy is being stored, read or removed
		return isNewShortage
	}
}

// Run counts the existing copies, and then removes old ones as needed until ctx ends.
func (h *Holder) Run(ctx context.Context) error {
	_ = h.removeDir(filepath.Join(h.cfg.Dir, downloadDir)) // left by an agent that was killed
	for id := range h.bucketIDs(ctx) {
		h.withBucket(ctx, id, func([]*storedCopy) {})
	}
	for ctx.Err() == nil {
		h.sweep(ctx, time.Now())
		tick.Sleep(ctx, sweepPause)
		select {
		case <-ctx.Done():
		case <-tick.After(sweepEvery):
		case <-h.crowded:
		}
	}
	return nil
}

func (h *Holder) bucketIDs(ctx context.Context) iter.Seq[uint64] {
	return func(yield func(uint64) bool) {
		for entry, err := range outputfs.Entries(ctx, h.cfg.Dir) {
			if err != nil {
				break // retention removes directories at any time
			}
			id, err := strconv.ParseUint(entry.Name(), 10, 64)
			if err == nil && entry.IsDir() && !yield(id) {
				return
			}
		}
	}
}

// list returns the copies of a bucket, the oldest first.
func (h *Holder) list(ctx context.Context, id uint64) (copies []*storedCopy) {
	seen := map[Name]bool{} // a copy may have both a directory and a pack
	for entry, err := range outputfs.Entries(ctx, h.bucketDir(id)) {
		if err != nil {
			break // retention removes directories at any time
		}
		text, isPack := strings.CutSuffix(entry.Name(), outputfs.PackSuffix)
		name, ok := ParseName(text)
		if !ok || name.RunIndex>>bucketBits != id || seen[name] || entry.IsDir() == isPack {
			continue
		}
		seen[name] = true
		c, err := readCopy(h.dirOf(name))
		if err == nil && c.exists() {
			c.name = name
			copies = append(copies, c)
		}
	}
	slices.SortFunc(copies, func(a, b *storedCopy) int { return a.modified().Compare(b.modified()) })
	return copies
}

// withBucket calls change with the copies of a bucket while it holds the lock, and then renews the bucket's summary.
func (h *Holder) withBucket(ctx context.Context, id uint64, change func([]*storedCopy)) {
	if h.lock(ctx) != nil {
		return
	}
	defer h.unlock()
	copies := h.list(ctx, id)
	change(copies)
	if b := h.buckets[id]; b != nil {
		h.used -= b.bytes
		delete(h.buckets, id)
	}
	for _, c := range copies {
		if c.exists() {
			h.account(c.name, c.bytes, c.modified())
		}
	}
	if h.buckets[id] == nil {
		_ = os.Remove(h.bucketDir(id)) // it stays if it has other files
	}
}

// removeDir removes a directory and its pack, without crossing any mount point below the holder's directory.
func (h *Holder) removeDir(dir string) error {
	relative, err := filepath.Rel(h.cfg.Dir, dir)
	if err != nil {
		return err
	}
	return dirtree.RemoveIn(context.Background(), h.cfg.Dir, relative, relative+outputfs.PackSuffix)
}

// remove deletes a copy unless it is being read, and reports whether it has. The lock is held.
func (h *Holder) remove(c *storedCopy) bool {
	if h.readers[c.name] > 0 {
		return false
	}
	if err := h.removeDir(c.dir); err != nil {
		if err := h.mounts.Report(h.cfg.Logger, err); err != nil {
			h.cfg.Logger.Warn("cannot remove an old copy of job output; trying again later", "dir", c.dir, "error", err)
		}
		return false
	}
	h.account(c.name, -c.bytes, c.modified())
	c.hasDir, c.packed = false, false
	return true
}

// sweep removes the expired copies, and then the oldest ones until the budget and the disk have room.
func (h *Holder) sweep(ctx context.Context, now time.Time) {
	if h.lock(ctx) != nil {
		return
	}
	ids := slices.SortedFunc(maps.Keys(h.buckets), func(a, b uint64) int {
		return cmp.Or(h.buckets[a].oldest.Compare(h.buckets[b].oldest), cmp.Compare(a, b))
	})
	oldest, recheck := make([]time.Time, len(ids)), make([]time.Time, len(ids))
	for i, id := range ids {
		oldest[i], recheck[i] = h.buckets[id].oldest, h.buckets[id].recheck
	}
	e := eviction{Holder: h, now: now, expiry: now.Add(-h.cfg.MaxAge)}
	e.bytes, e.inodes = h.shortage(0)
	forBudget := h.used > h.highWater() && h.used-h.lowWater() > e.bytes
	if forBudget {
		e.bytes = h.used - h.lowWater()
	}
	h.unlock()
	// The first pass spares the copies that are much newer than the next bucket, such as that of a job that ran for days.
	for i := 0; i < len(ids) && (e.needsRoom() || !oldest[i].After(e.expiry)); i++ {
		if !e.needsRoom() && now.Before(recheck[i]) {
			continue
		}
		newest := now
		if i+1 < len(ids) {
			newest = oldest[i+1].Add(time.Hour)
		}
		hasExempt := false
		h.withBucket(ctx, ids[i], func(copies []*storedCopy) { hasExempt = e.evict(copies, newest) })
		if hasExempt {
			h.postpone(ctx, ids[i], now.Add(recheckEvery))
		}
	}
	for i := 0; i < len(ids) && e.needsRoom(); i++ {
		h.withBucket(ctx, ids[i], func(copies []*storedCopy) { e.evict(copies, now) })
	}
	if forBudget && h.lock(ctx) == nil {
		defer h.unlock()
		h.keepsFrom = now
		for _, b := range h.buckets {
			if b.oldest.Before(h.keepsFrom) {
				h.keepsFrom = b.oldest
			}
		}
	}
}

// expired reports whether a copy is too old to be kept.
func (h *Holder) expired(n Name, modified, now time.Time) bool {
	if now.Sub(modified) < h.cfg.MaxAge {
		return false
	}
	return h.cfg.Exempt == nil || !h.cfg.Exempt(model.RunRef{ID: n.RunID, CreateIndex: n.RunIndex})
}

// postpone sets the time at which a bucket is next searched for expired copies.
func (h *Holder) postpone(ctx context.Context, id uint64, until time.Time) {
	if h.lock(ctx) != nil {
		return
	}
	defer h.unlock()
	if b := h.buckets[id]; b != nil {
		b.recheck = until
	}
}

// eviction is the state of one sweep.
type eviction struct {
	*Holder
	now, expiry time.Time
	// bytes and inodes are how much must still be removed.
	bytes, inodes int64
}

func (e *eviction) needsRoom() bool { return e.bytes > 0 || e.inodes > 0 }

// evict removes the expired copies of a bucket, and as many as are needed of those that are not newer than a time. It
// spares a copy that is still arriving, because its sender would only start again. It reports whether any copy
// is exempt from its expiry.
func (e *eviction) evict(copies []*storedCopy, newest time.Time) (hasExempt bool) {
	for _, c := range copies {
		expired := e.expired(c.name, c.modified(), e.now)
		hasExempt = hasExempt || !expired && !c.modified().After(e.expiry)
		needed := e.needsRoom() && !c.modified().After(newest)
		if (expired || needed) && !c.arriving(e.now) && e.remove(c) {
			e.bytes, e.inodes = e.bytes-c.bytes, e.inodes-c.inodes
		}
	}
	return hasExempt
}

// transfers yields the copies that exist only here, for a handover.
func (h *Holder) transfers(ctx context.Context) iter.Seq[*transfer] {
	return func(yield func(*transfer) bool) {
		for id := range h.bucketIDs(ctx) {
			for _, c := range h.list(ctx, id) {
				if c.fetchedAt.IsZero() && !yield(&transfer{name: c.name, held: true}) {
					return
				}
			}
		}
	}
}

package archive

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"go.etcd.io/bbolt"

	"github.com/rota-scheduler/rota/fsm/disk/boltfile"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// maintainEvery is the interval of the checks for gaps, damage, erasures and expiry. They read no file unless they find
	// something.
	maintainEvery = 5 * time.Second
	// retryErasureEvery is the pause after a file could not be rewritten.
	retryErasureEvery = time.Minute
	// maxExpireEvery is the pause after the start, and after each file that has exceeded the age limit, before the next
	// such file is removed. A clock that is years ahead therefore does not empty the archive before somebody notices.
	maxExpireEvery = 6 * time.Hour
	// keepRetiredFor is longer than a request reads.
	keepRetiredFor = time.Minute
	// All files are verified after the start, and then again after verifyEvery, with verifyPause before each.
	verifyEvery = 7 * 24 * time.Hour
	verifyPause = 10 * time.Second
	// verifyStep is the number of keys after which a verification gives back the memory of the pages that it has read.
	verifyStep = 8192
	// maxFiles bounds the open files. Only the size limit of a terabyte, or hundreds of gaps, would reach it.
	maxFiles = 1000

	expiryFile = "expired.json"
)

// expiry describes the records that the limits have removed. Their ranges are not gaps.
type expiry struct {
	// Ranges has at most one range for each cluster, which begins with its log.
	Ranges []model.LogRange `json:"ranges"`
	// Until is the latest time of such a record.
	Until model.Time `json:"until"`
}

// with returns the expiry extended to the end of a range.
func (e expiry) with(r model.LogRange, until model.Time) expiry {
	next := expiry{Ranges: []model.LogRange{{Cluster: r.Cluster, Last: r.Last}}, Until: max(e.Until, until)}
	for _, old := range e.Ranges {
		if old.Cluster == r.Cluster {
			next.Ranges[0].Last = max(r.Last, old.Last)
		} else {
			next.Ranges = append(next.Ranges, old)
		}
	}
	return next
}

// loadExpiry returns the saved expiry. Without it, the expired ranges are gaps until another server reports them.
func (a *Archive) loadExpiry() (e expiry) {
	if err := a.loadJSON(expiryFile, &e); err != nil {
		a.cfg.Logger.Warn("cannot read which part of the archive has expired; asking the other servers", "file", filepath.Join(a.cfg.Dir, expiryFile), "error", err)
		return expiry{}
	}
	return e
}

// noteExpired extends the expiry. The caller holds a.writing.
func (a *Archive) noteExpired(r model.LogRange, until model.Time) {
	a.mu.Lock()
	expired := a.expired.with(r, until)
	a.mu.Unlock()
	a.setExpiry(expired)
}

// setExpiry replaces the expiry, and saves it. The caller holds a.writing.
func (a *Archive) setExpiry(expired expiry) {
	a.mu.Lock()
	a.expired = expired
	a.mu.Unlock()
	if err := a.saveJSON(expiryFile, expired); err != nil {
		a.cfg.Logger.Warn("cannot save which part of the archive has expired; it may be reported as a gap after a restart", "dir", a.cfg.Dir, "error", err)
	}
}

// maintain applies the limits and the erasures until ctx ends.
func (a *Archive) maintain(ctx context.Context) {
	var erased uint64
	var retryAt time.Time
	expireEvery, expiredAt := min(maxExpireEvery, a.cfg.MaxAge/20), time.Now()
	checkDirectory := a.watchDirectory()
	for tick.Wait(ctx, maintainEvery) {
		checkDirectory()
		if a.expire(time.Since(expiredAt) >= expireEvery) {
			expiredAt = time.Now()
		}
		a.closeRetired(keepRetiredFor)
		latest := latestErasure(a.cfg.Store.Settings())
		if latest == erased && !a.hasUnerasedFile(latest) || time.Now().Before(retryAt) {
			continue
		}
		err := a.applyErasures(ctx)
		switch {
		case err == nil:
			erased = latest
		case ctx.Err() != nil, errors.Is(err, errFileGone):
			continue
		default:
			retryAt = time.Now().Add(retryErasureEvery)
			err = fmt.Errorf("erased records are hidden, but could not be removed from the files: %w", err)
		}
		a.mu.Lock()
		a.eraseErr = err
		a.mu.Unlock()
	}
}

func latestErasure(settings *model.Settings) uint64 {
	if settings.Archive == nil || len(settings.Archive.Erasures) == 0 {
		return 0
	}
	return settings.Archive.Erasures[len(settings.Archive.Erasures)-1].Index
}

// expire removes the oldest files while they take too much space. With byAge, it also removes the oldest file if that
// exceeds the age limit, and reports whether it has. It leaves the files of unrelated clusters alone, because an admin may
// have copied them here before restoring a backup.
func (a *Archive) expire(byAge bool) (tooOld bool) {
	a.writing.Lock()
	defer a.writing.Unlock()
	v, now := a.cfg.Store.Read(), a.cfg.Now()
	lineage := lineageOf(v)
	segments := a.removeOlderCopies(slices.DeleteFunc(a.current(), func(s segment) bool { return !isOfLineage(&s, lineage) }))
	newest := func(s segment) model.Time { return max(cmp.Or(s.Newest, s.Updated), s.Opened) } // a row can leave memory very late
	slices.SortStableFunc(segments, func(x, y segment) int { return cmp.Compare(newest(x), newest(y)) })
	var size int64
	for i := range segments {
		size += segments[i].size
	}
	for i, s := range segments {
		if i == 0 && byAge && newest(s) < now && v.Outlived(newest(s), now, model.Duration(a.cfg.MaxAge)) {
			tooOld = true
		} else if size <= a.cfg.MaxSize && len(segments)-i <= maxFiles {
			break
		}
		a.noteExpired(s.LogRange, max(s.Newest, s.Opened))
		a.remove(&s)
		size -= s.size
	}
	return tooOld
}

type retiredFile struct {
	*file
	since time.Time
}

// closeRetired closes the files that have been retired for at least the given time.
func (a *Archive) closeRetired(after time.Duration) {
	a.mu.Lock()
	n := 0
	for n < len(a.retired) && time.Since(a.retired[n].since) >= after {
		n++
	}
	due := a.retired[:n]
	a.retired = slices.Clone(a.retired[n:])
	a.mu.Unlock()
	for _, f := range due {
		f.close()
	}
}

// verifyFiles reads all files from time to time, newest first, until ctx ends. Damage is thus found while other servers
// still have the records.
func (a *Archive) verifyFiles(ctx context.Context) {
	for {
		for _, s := range slices.Backward(a.current()) {
			if !tick.Sleep(ctx, verifyPause) {
				return
			}
			a.verify(ctx, s.file)
		}
		if !tick.Sleep(ctx, verifyEvery) {
			return
		}
	}
}

// verify checks the tree of a file, its checksums and its number of keys. It records damage in the file.
func (a *Archive) verify(ctx context.Context, f *file) {
	a.writing.Lock()
	segments := a.current()
	i := slices.IndexFunc(segments, func(s segment) bool { return s.file == f })
	usable := i >= 0 && segments[i].checkUnchanged() == nil && segments[i].checkTree() == nil
	a.writing.Unlock()
	if !usable {
		return
	}
	defer boltfile.ReleaseMapping(segments[i].path)
	_ = f.view(func(tx *bbolt.Tx) error {
		m, err := readMeta(tx)
		keys := -1 // that of the description
		for _, name := range bucketNames {
			err = cmp.Or(err, eachWithPrefix(tx, name, nil, nil, func(_, _ []byte) bool {
				keys++
				if keys%verifyStep != 0 {
					return true
				}
				a.NoteBulkWork()
				boltfile.ReleaseMapping(segments[i].path)
				return ctx.Err() == nil
			}))
		}
		if err == nil && ctx.Err() == nil && keys != m.Keys {
			return fmt.Errorf("%w: it has %d of %d keys", errDamaged, keys, m.Keys)
		}
		return err
	})
}

package archive

import (
	"context"
	"fmt"
	"math"
	"os"
	"slices"

	"github.com/rota-scheduler/rota/fsm/backup"
	"github.com/rota-scheduler/rota/fsm/disk/dirtree"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Restoration holds the records of a backup that the archive lacks, in a temporary directory. They join the archive only
// after the whole backup has been verified. It is for one goroutine.
type Restoration struct {
	// Runs is the number of runs that the archive gains.
	Runs int

	archive     *Archive
	description *backup.Archive
	// staged writes the temporary files. Nothing reads or maintains them.
	staged *Archive
	// published holds the files that have joined the archive.
	published []*file
}

// Restore reads the records of a backup, which must have an archive, to its end. With ownPastOnly, it accepts only a backup
// that has records of this cluster's past, and takes only those. The caller must call Close unless there is an error.
func (a *Archive) Restore(ctx context.Context, from *backup.Reader, ownPastOnly bool) (*Restoration, error) {
	v, d := a.cfg.Store.Read(), from.Archive
	if ownPastOnly && len(common(d.Required, lineageOf(v))) == 0 {
		return nil, fmt.Errorf("%w: the backup is from another cluster, whose runs are not a part of this cluster's past: restore all of it into a new cluster instead", model.ErrInvalid)
	}
	if err := a.checkLimits(d); err != nil {
		return nil, err
	}
	r := &Restoration{archive: a, description: d, staged: &Archive{cfg: a.cfg, codec: a.codec, otherErasures: d.Erasures}}
	err := os.MkdirAll(a.cfg.Dir, 0o700)
	if err == nil {
		r.staged.cfg.Dir, err = os.MkdirTemp(a.cfg.Dir, "restore.*"+tempSuffix)
	}
	if err != nil {
		return nil, fmt.Errorf("storing the archive of the backup: %w", err)
	}
	// The log of this cluster writes its own future, whatever a backup says about it.
	skipped := append(a.contentsAt(v).settled(), model.LogRange{Cluster: v.Settings().Cluster, After: v.Index(), Last: math.MaxUint64})
	lineage := lineageOf(v)
	err = from.EachChunk(func(c *backup.Chunk) error {
		b, err := a.decodeRecords(batch{LogRange: c.Range, at: c.At, partial: c.Partial, continues: c.Continues}, c.Records)
		if err != nil {
			return fmt.Errorf("%w: %w", backup.ErrDamaged, err)
		}
		wanted := subtract([]model.LogRange{b.touched()}, skipped)
		if ownPastOnly {
			wanted = common(wanted, lineage)
		}
		return r.stage(ctx, b, wanted)
	})
	if err != nil {
		r.Close()
		return nil, err
	}
	return r, nil
}

// checkLimits refuses the archive of a server with higher limits, from which this one would delete records.
func (a *Archive) checkLimits(d *backup.Archive) error {
	const consequence = "so its oldest runs would be deleted: raise that setting on every server"
	if d.FileBytes > a.cfg.MaxSize+a.fileLimit() {
		return fmt.Errorf("%w: the archive of the backup needs about %s, but history_max_size is %s, %s",
			model.ErrConflict, input.RoundedSize(d.FileBytes), input.RoundedSize(a.cfg.MaxSize), consequence)
	}
	if own := model.Duration(a.cfg.MaxAge); d.MaxAge > own && d.OldestFile != 0 && a.isTooOld(d.OldestFile) {
		return fmt.Errorf("%w: the archive of the backup has kept runs for %s, but history_max_age is %s, %s", model.ErrConflict, d.MaxAge, own, consequence)
	}
	return nil
}

// stage writes some ranges of a batch to the temporary files.
func (r *Restoration) stage(ctx context.Context, b *batch, wanted []model.LogRange) error {
	for _, part := range subtract(wanted, rangesOf(r.staged.all())) {
		inner := b.within(part)
		if err := r.staged.store(inner); err != nil {
			return fmt.Errorf("%w: the archive of the backup cannot be stored in %s: %w", model.ErrConflict, r.archive.cfg.Dir, err)
		}
		for i := range inner.records {
			if inner.records[i].Run != nil {
				r.Runs++
			}
		}
	}
	return ctx.Err()
}

// IsComplete reports whether the archive, together with the restored records, has the whole past of the backup.
func (r *Restoration) IsComplete() bool {
	a := r.archive
	held := slices.Concat(a.contentsAt(a.cfg.Store.Read()).settled(), rangesOf(a.current()), rangesOf(r.staged.current()), r.description.Expired)
	return len(subtract(r.description.Required, held)) == 0
}

// Publish moves the records into the archive. Those of another cluster are not read until the state names that cluster.
func (r *Restoration) Publish() error {
	a := r.archive
	a.writing.Lock()
	defer a.writing.Unlock()
	for _, s := range r.staged.all() {
		if err := a.publish(&s); err != nil {
			return fmt.Errorf("storing the archive of the backup: %w", err)
		}
		a.replace(nil, &s)
		r.published = append(r.published, s.file)
	}
	a.mu.Lock()
	known := append(rangesOf(a.currentLocked()), a.expired.Ranges...)
	a.mu.Unlock()
	own := a.cfg.Store.Settings().Cluster // its other servers may have what has expired in the backup
	for _, expired := range r.description.Expired {
		if expired.Cluster != own && !covers(known, expired) {
			a.noteExpired(expired, r.description.ExpiredUntil)
		}
	}
	return nil
}

// Withdraw undoes what Publish has done outside the cluster's past. Call it after the state has definitely
// not been restored.
func (r *Restoration) Withdraw() {
	a := r.archive
	a.writing.Lock()
	defer a.writing.Unlock()
	lineage := lineageOf(a.cfg.Store.Read())
	for _, s := range a.all() {
		if slices.Contains(r.published, s.file) && !isOfLineage(&s, lineage) {
			a.remove(&s)
		}
	}
	a.mu.Lock()
	expired := a.expired
	a.mu.Unlock()
	expired.Ranges = slices.DeleteFunc(slices.Clone(expired.Ranges), func(part model.LogRange) bool {
		return slices.Contains(r.description.Expired, part) && !hasCluster(lineage, part.Cluster)
	})
	a.setExpiry(expired)
}

// Close removes the records that were not published.
func (r *Restoration) Close() {
	for _, s := range r.staged.all() {
		if !slices.Contains(r.published, s.file) {
			s.close()
		}
	}
	_ = dirtree.Remove(r.staged.cfg.Dir) // the next start removes it otherwise
}

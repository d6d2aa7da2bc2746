package archive

import (
	"context"
	"errors"
	"os"
	"slices"

	"go.etcd.io/bbolt"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
)

// erasures is an index of the cluster's erasures.
type erasures struct {
	// latest is the index of the newest erasure, or 0.
	latest uint64
	// byJob has those of a namespace under a key without a name.
	byJob map[model.JobKey][]model.Erasure
}

func erasuresOf(settings *model.Settings) *erasures { return indexErasures(listOfErasures(settings)) }

func listOfErasures(settings *model.Settings) []model.Erasure {
	if settings.Archive == nil {
		return nil
	}
	return settings.Archive.Erasures
}

func indexErasures(list []model.Erasure) *erasures {
	x := &erasures{byJob: map[model.JobKey][]model.Erasure{}}
	for _, e := range list {
		x.latest, x.byJob[e.Job] = max(x.latest, e.Index), append(x.byJob[e.Job], e)
	}
	return x
}

// of returns the erasures that include a job.
func (x *erasures) of(job model.JobKey) []model.Erasure {
	if x.latest == 0 || job.Name == "" {
		return nil
	}
	return slices.Concat(x.byJob[job], x.byJob[model.JobKey{Namespace: job.Namespace}])
}

// include reports whether a record is erased.
func (x *erasures) include(e *Entry) bool { return isErased(e, x.of(e.Job)) }

// isErased is like include, given the erasures of the entry's job.
func isErased(e *Entry, ofJob []model.Erasure) bool {
	for i := range ofJob {
		erasure := &ofJob[i]
		if e.typ == runRecord && erasure.ErasesRun(e.RunID, e.modifyIndex) || e.typ == fireRecord && erasure.ErasesFire(e.Times[catalog.Scheduled]) {
			return true
		}
	}
	return false
}

// applyErasures rewrites the files that may have erased records, and removes those that were set aside.
func (a *Archive) applyErasures(ctx context.Context) error {
	v := a.cfg.Store.Read()
	x, lineage := erasuresOf(v.Settings()), lineageOf(v)
	a.writing.Lock() // a write that has begun may not know the latest erasure
	segments := a.current()
	a.writing.Unlock()
	var errs []error
	for _, s := range segments {
		obeyed := max(s.Erased, s.erased)
		if obeyed >= x.latest || !isOfLineage(&s, lineage) {
			continue
		}
		affected, err := mayHaveErased(&s, x, obeyed)
		if err == nil && affected {
			err = a.rewrite(ctx, s, x)
		}
		if err == nil {
			s.erased = x.latest
		}
		errs = append(errs, err)
	}
	for _, path := range a.pathsWith(damagedSuffix) { // they cannot be rewritten
		errs = append(errs, os.Remove(path))
	}
	return errors.Join(errs...)
}

// hasUnerasedFile reports whether a file of the lineage has not been checked against the latest erasure.
func (a *Archive) hasUnerasedFile(latest uint64) bool {
	lineage := lineageOf(a.cfg.Store.Read())
	return slices.ContainsFunc(a.current(), func(s segment) bool { return max(s.Erased, s.erased) < latest && isOfLineage(&s, lineage) })
}

func isOfLineage(s *segment, lineage []model.LogRange) bool { return hasCluster(lineage, s.Cluster) }

func hasCluster(ranges []model.LogRange, cluster string) bool {
	return slices.ContainsFunc(ranges, func(part model.LogRange) bool { return part.Cluster == cluster })
}

// mayHaveErased reports whether a file has a run or a job that an erasure after the index obeyed names.
func mayHaveErased(s *segment, x *erasures, obeyed uint64) (found bool, err error) {
	err = s.view(func(tx *bbolt.Tx) error {
		hasRun := func(id string) bool {
			key, _ := tx.Bucket([]byte(idsBucket)).Cursor().Seek([]byte(id + "\x00"))
			return runIDIn(key) == id
		}
		return eachJob(tx, func(job model.JobKey) {
			found = found || slices.ContainsFunc(x.of(job), func(e model.Erasure) bool {
				return e.Index > obeyed && (e.RunID == "" || hasRun(e.RunID) || slices.ContainsFunc(e.MoreRunIDs, hasRun))
			})
		})
	})
	return found, err
}

// rewrite replaces a file by a copy without the erased records. Deleting them would leave their bytes in free pages.
// The writer is held up only while the last chunk is copied.
func (a *Archive) rewrite(ctx context.Context, old segment, x *erasures) error {
	m := meta{Format: fileFormat, LogRange: model.LogRange{Cluster: old.Cluster, After: old.After, Last: old.After}, Opened: old.Opened, Began: old.Began, Erased: x.latest}
	next, err := a.createFile(m)
	if err != nil {
		return err
	}
	if err := a.copyRecords(ctx, &old, &next, x); err != nil {
		next.discard()
		return err
	}
	a.writing.Lock()
	defer a.writing.Unlock()
	segments := a.current()
	i := slices.IndexFunc(segments, func(s segment) bool { return s.file == old.file })
	if i < 0 {
		next.discard()
		return errFileGone
	}
	err = a.copyRecords(ctx, &segments[i], &next, x)
	if err == nil {
		err = os.Rename(next.path, segments[i].path)
	}
	if err != nil {
		next.discard()
		return err
	}
	next.name, next.path = old.name, segments[i].path
	a.syncDir()
	a.replace(old.file, &next)
	return nil
}

var errFileGone = errors.New("the file has left the archive")

// copyRecords appends the records that a copy lacks.
func (a *Archive) copyRecords(ctx context.Context, from, to *segment, x *erasures) error {
	var resume *Position
	for to.Last < from.Last {
		if err := errors.Join(ctx.Err(), a.checkRoom()); err != nil {
			return err
		}
		b, next, err := a.readBatch(from, model.LogRange{Cluster: from.Cluster, After: to.Last, Last: from.Last}, resume)
		if err == nil {
			err = a.appendTo(to, b, x)
		}
		if err != nil {
			return err
		}
		resume = next
	}
	return nil
}

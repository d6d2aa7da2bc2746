package archive

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/backup"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Snapshot reads the records that belong to the past of one state, for a backup. It holds neither the state nor any file, so
// the archive keeps working. A read fails if its records have left the archive since. It is for one goroutine.
type Snapshot struct {
	archive *Archive
	// contents has no batches. Records that could not be written count as a gap.
	contents *contents
	erasures []model.Erasure
	now      model.Time
}

// Snapshot writes the queue, and returns the records that had left memory in a state.
func (a *Archive) Snapshot(v *fsm.View) *Snapshot {
	a.Sync()
	s := &Snapshot{archive: a, contents: a.contentsAt(v), now: a.cfg.Now(), erasures: listOfErasures(v.Settings())}
	s.contents.batches = nil
	return s
}

// Describe returns the description for a backup that has all chunks of the snapshot.
func (s *Snapshot) Describe() *backup.Archive { return s.describe(rangesOf(s.contents.segments)) }

// describe returns the description for a backup that has some ranges.
func (s *Snapshot) describe(held []model.LogRange) *backup.Archive {
	c := s.contents
	d := &backup.Archive{Erasures: s.erasures, MaxAge: model.Duration(s.archive.cfg.MaxAge)}
	d.Required = slices.DeleteFunc(slices.Clone(c.lineage), func(r model.LogRange) bool { return r.FromBackup })
	for _, g := range c.gaps(s.now) {
		if s.archive.isTooOld(g.until) {
			d.Required = subtract(d.Required, []model.LogRange{g.LogRange})
		} else if !g.FromBackup && !covers(held, g.LogRange) {
			d.GapUntil = max(d.GapUntil, g.until)
		}
	}
	counted := map[*file]bool{}
	for i := range c.segments {
		segment := &c.segments[i]
		if !covers(held, segment.LogRange) {
			d.GapUntil = max(d.GapUntil, segment.Updated)
		}
		if !counted[segment.file] {
			d.FileBytes += segment.size
		}
		counted[segment.file] = true
		d.OldestFile = cmp.Or(d.OldestFile, segment.Newest)
	}
	for _, r := range c.expired.Ranges {
		if overlaps(c.lineage, r) {
			d.Expired, d.ExpiredUntil = append(d.Expired, r), c.expired.Until
		}
	}
	return d
}

// EachChunk calls use for all records of the snapshot, in the order of the log, until it returns an error.
func (s *Snapshot) EachChunk(ctx context.Context, use func(*backup.Chunk) error) error {
	for i := range s.contents.segments {
		if err := s.eachChunkOf(ctx, s.contents.segments[i].LogRange, use); err != nil {
			return err
		}
	}
	return nil
}

// eachChunkOf is like EachChunk for one range. It omits erased records, which a file may still have.
func (s *Snapshot) eachChunkOf(ctx context.Context, r model.LogRange, use func(*backup.Chunk) error) error {
	erasures := indexErasures(s.erasures)
	for request := (Request{Range: r}); !isEmpty(request.Range); {
		if err := ctx.Err(); err != nil {
			return err
		}
		b, resume, err := s.archive.read(request)
		if err != nil {
			return fmt.Errorf("reading the archive: %w", err)
		}
		c := &backup.Chunk{Range: b.LogRange, At: b.at, Partial: b.partial, Continues: request.Resume != nil}
		records := slices.DeleteFunc(b.records, func(record fsm.Record) bool {
			e := entryOf(&record)
			isErased := erasures.include(&e)
			if !isErased {
				c.Counts.Add(countsOf(&e))
			}
			return isErased
		})
		c.Records = s.archive.encodeRecords(records)
		if err := use(c); err != nil {
			return err
		}
		request.Range.After, request.Resume = b.Last, resume
	}
	return nil
}

func countsOf(e *Entry) backup.Counts {
	counts := backup.Counts{Oldest: e.Times[catalog.Ended], Newest: e.Times[catalog.Ended]}
	switch e.typ {
	case runRecord:
		counts.Runs = 1
	case fireRecord:
		counts.Outcomes = 1
	default:
		counts.AuditRows = 1
	}
	return counts
}

package archive

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"

	"github.com/rota-scheduler/rota/fsm/backup"
	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
	"github.com/rota-scheduler/rota/fsm/model"
)

// PartSuffix ends the name of every file that WriteParts creates.
const PartSuffix = ".records"

// WriteParts returns the description for a scheduled backup in dir, whose predecessor had the given parts. It writes only
// the records that those lack, to files in a subdirectory of dir. Each file of the archive has its own part, which is
// replaced only if an erasure has rewritten that file.
//
// The description is valid even if there is an error. It then has a gap.
func (s *Snapshot) WriteParts(ctx context.Context, dir, subdirectory string, previous []backup.Part) (*backup.Archive, error) {
	parts := slices.DeleteFunc(slices.Clone(previous), func(p backup.Part) bool { return !s.needs(&p) })
	var failure error
	for _, segment := range slices.Backward(s.contents.segments) { // if the disk fills up, the newest records matter most
		for _, missing := range subtract([]model.LogRange{segment.LogRange}, rangesOfParts(parts)) {
			i := slices.IndexFunc(parts, func(p backup.Part) bool {
				return hasIndex(segment.LogRange, p.Range.After+1) && p.Range.Cluster == missing.Cluster && p.Range.Last == missing.After && isWholeFile(dir, &p)
			})
			var err error
			if i >= 0 {
				err = s.extendPart(ctx, dir, &parts[i], missing.Last)
			} else {
				parts, err = s.addPart(ctx, dir, subdirectory, parts, missing)
			}
			failure = cmp.Or(failure, err)
		}
	}
	position := func(p backup.Part) int {
		return slices.IndexFunc(s.contents.lineage, func(r model.LogRange) bool { return r.Cluster == p.Range.Cluster })
	}
	slices.SortStableFunc(parts, func(p, q backup.Part) int {
		return cmp.Or(cmp.Compare(position(p), position(q)), cmp.Compare(p.Range.After, q.Range.After))
	})
	description := s.describe(rangesOfParts(parts))
	description.Parts = parts
	return description, failure
}

func rangesOfParts(parts []backup.Part) []model.LogRange {
	ranges := make([]model.LogRange, len(parts))
	for i := range parts {
		ranges[i] = parts[i].Range
	}
	return ranges
}

// needs reports whether a part of an earlier backup belongs in a backup of the snapshot.
func (s *Snapshot) needs(p *backup.Part) bool {
	c := s.contents
	if !covers(c.lineage, p.Range) {
		return false
	}
	for _, g := range c.gaps(s.now) {
		if overlaps([]model.LogRange{g.LogRange}, p.Range) && !s.archive.isTooOld(g.until) {
			return true // it may be the only copy
		}
	}
	isHeld := false
	for i := range c.segments {
		if segment := &c.segments[i]; !isEmpty(intersect(segment.LogRange, p.Range)) {
			if segment.Erased > p.Erased {
				return false
			}
			isHeld = true
		}
	}
	return isHeld
}

// isWholeFile reports whether nothing follows a part in its file. Other bytes may belong to another backup.
func isWholeFile(dir string, p *backup.Part) bool {
	info, err := os.Stat(filepath.Join(dir, p.File))
	return err == nil && info.Size() == p.Size
}

// addPart writes a range to a new file, and appends its part to parts.
func (s *Snapshot) addPart(ctx context.Context, dir, subdirectory string, parts []backup.Part, r model.LogRange) ([]backup.Part, error) {
	parent := filepath.Join(dir, subdirectory)
	if err := os.MkdirAll(parent, 0o700); err != nil {
		return parts, err
	}
	f, err := os.CreateTemp(parent, fmt.Sprintf("%d.*%s", r.After, PartSuffix))
	if err != nil {
		return parts, err
	}
	p := backup.Part{
		File: path.Join(subdirectory, filepath.Base(f.Name())), Range: model.LogRange{Cluster: r.Cluster, After: r.After, Last: r.After},
		Erased: indexErasures(s.erasures).latest,
	}
	err = f.Close()
	if err == nil {
		err = s.extendPart(ctx, dir, &p, r.Last)
	}
	if err == nil {
		err = atomicfile.SyncDir(parent)
	}
	if err != nil {
		return parts, errors.Join(err, os.Remove(f.Name()))
	}
	return append(parts, p), nil
}

// extendPart appends the records up to an index to a part. If that fails, the part stays as it was.
func (s *Snapshot) extendPart(ctx context.Context, dir string, p *backup.Part, last uint64) error {
	f, err := os.OpenFile(filepath.Join(dir, p.File), os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return err
	}
	defer f.Close()
	w := atomicfile.NewPacedWriter(f)
	err = s.eachChunkOf(ctx, model.LogRange{Cluster: p.Range.Cluster, After: p.Range.Last, Last: last}, func(c *backup.Chunk) error {
		return backup.WriteChunk(w, c)
	})
	if err == nil {
		err = f.Sync()
	}
	var size int64
	if err == nil {
		size, err = f.Seek(0, io.SeekEnd)
	}
	if err != nil {
		return errors.Join(err, f.Truncate(p.Size))
	}
	p.Size, p.Range.Last = size, last
	return nil
}

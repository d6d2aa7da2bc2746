package autobackup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/internal/backupfile"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/backup"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/archive"
)

// verifyBytes is about how much of the earlier parts each backup reads. The backups take turns, so that damage is found and
// repaired without reading gigabytes each time.
const verifyBytes = 256 << 20

// writeBackup writes a backup, and the records of the archive that its predecessor lacks. If only those cannot be written,
// it saves the rest as the incomplete backup, and returns the error.
func (b *Writer) writeBackup(ctx context.Context, at time.Time) error {
	fresh, cancel := context.WithTimeout(ctx, backupFresh)
	defer cancel()
	v, header, err := b.state(fresh)
	if err != nil {
		return err
	}
	description, partsErr := b.archive.Snapshot(v).WriteParts(ctx, b.series.Dir, b.series.PartsDir(), b.intactParts(ctx, at))
	if ctx.Err() != nil {
		return ctx.Err()
	}
	name := b.series.Path(at)
	if partsErr != nil {
		name = b.series.IncompletePath()
	}
	_, err = backupfile.Write(name, func(w io.Writer) error {
		out, err := backup.NewWriter(w, fsm.BackupHeader(v, header), description)
		if err == nil {
			err = v.WriteBackup(out, header)
		}
		if err != nil {
			return err
		}
		return out.Close()
	})
	if err != nil {
		return err
	}
	if partsErr != nil {
		return fmt.Errorf("%s lacks archived runs: %w", name, partsErr)
	}
	if err := os.Remove(b.series.IncompletePath()); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// pathsOf returns the paths of the backups of some times, followed by that of the incomplete backup, which may not exist.
func (b *Writer) pathsOf(times []time.Time) (paths []string) {
	for _, at := range times {
		paths = append(paths, b.series.Path(at))
	}
	return append(paths, b.series.IncompletePath())
}

// intactParts returns the parts of the newest readable backup, except those that are found to be missing or damaged.
func (b *Writer) intactParts(ctx context.Context, now time.Time) []backup.Part {
	var parts []backup.Part
	times, _ := b.series.Times(now) // the write reports a directory that cannot be used
	for _, name := range slices.Backward(b.pathsOf(times)) {
		var err error
		parts, err = partsOf(name)
		if err == nil {
			break
		}
	}
	dir, damaged := os.DirFS(b.series.Dir), map[string]error{}
	for i, read := 0, int64(0); i < len(parts) && read < verifyBytes; i++ {
		b.verified++
		p := &parts[b.verified%len(parts)]
		damaged[p.File] = p.EachChunk(dir, func(*backup.Chunk) error {
			b.archive.NoteBulkWork()
			return ctx.Err()
		})
		read += p.Size
	}
	return slices.DeleteFunc(parts, func(p backup.Part) bool {
		err := errors.Join(damaged[p.File], p.CheckSize(dir))
		if err != nil && ctx.Err() == nil {
			b.logger.Warn("an archive file of the backups is missing or damaged; writing its records again", "file", filepath.Join(b.series.Dir, p.File))
		}
		return err != nil
	})
}

// partsOf returns the parts that a backup names.
func partsOf(name string) ([]backup.Part, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	r, err := backup.NewReader(f, backup.Parts{Optional: true})
	switch {
	case err != nil:
		return nil, err
	case r.Archive != nil:
		return r.Archive.Parts, nil
	case r.Header.Version != backup.StateVersion:
		return nil, fmt.Errorf("%s was written by rota %s, so the files that it needs are unknown", name, r.Header.RotaVersion)
	}
	return nil, nil
}

// pruneParts removes the files of parts that no backup of the series names.
func (b *Writer) pruneParts() error {
	dir := filepath.Join(b.series.Dir, b.series.PartsDir())
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	times, err := b.series.AllTimes()
	if err != nil {
		return err
	}
	needed := map[string]bool{}
	for _, name := range b.pathsOf(times) {
		parts, err := partsOf(name)
		if err != nil && !errors.Is(err, model.ErrInvalid) && !errors.Is(err, fs.ErrNotExist) { // a damaged backup needs nothing
			return err
		}
		for _, p := range parts {
			needed[path.Base(p.File)] = true
		}
	}
	for _, entry := range entries {
		if filepath.Ext(entry.Name()) == archive.PartSuffix && !needed[entry.Name()] {
			err = errors.Join(err, os.Remove(filepath.Join(dir, entry.Name())))
		}
	}
	return err
}

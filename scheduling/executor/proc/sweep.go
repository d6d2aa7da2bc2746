package proc

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/transport/dirtree"
)

// SweepOptions say what stored output may stay.
type SweepOptions struct {
	// Root is the folder below which all output directories lie.
	Root string
	// OlderThan is the age, since the last byte, from which output goes; 0
	// means that age does not matter.
	OlderThan time.Duration
	// Exempt is called once with the directories that are too old, if there are any, and returns those that may stay
	// within the limits on size. It may be nil.
	Exempt func(dirs []string) []string
	// MaxBytes is what all output together may take, the oldest going first; 0
	// means that size does not matter.
	MaxBytes int64
	// FreeBytes and FreeInodes are how much is to go in any case, the oldest first: the
	// disk wants room. What is removed is counted, since some file systems show it later.
	FreeBytes, FreeInodes int64
	// Live reports whether an output directory belongs to an attempt that may
	// still write to it; it is asked right before a removal. Nil: none is.
	Live func(dir string) bool
	// Now is the time against which age counts.
	Now time.Time
}

// SweepReport says what a sweep did. Bytes are file sizes.
type SweepReport struct {
	Removed      int   `json:"removed"` // attempts
	RemovedBytes int64 `json:"removed_bytes"`
	KeptBytes    int64 `json:"kept_bytes"`
}

// stored is the output of one attempt.
type stored struct {
	dir   string
	files []string
	bytes int64
	last  time.Time
	// expired is set if the output is too old and not exempt.
	expired bool
}

// Sweep removes output by age, then by size and for want of room, oldest first, and the folders that
// this leaves empty. Any folder that holds segments counts as one attempt's;
// other files are left alone. It holds a line for every attempt in memory, and
// must not run twice at the same time on one root. An error does not stop it:
// it goes on, and returns them joined; only the end of ctx does.
//
// The root may be a mount point. A mount point below it is not entered, and is returned as a [dirtree.MountError].
func Sweep(ctx context.Context, o SweepOptions) (SweepReport, error) {
	all, errs := findStored(ctx, o.Root)
	slices.SortFunc(all, func(a, b stored) int {
		return cmp.Or(a.last.Compare(b.last), cmp.Compare(a.dir, b.dir))
	})
	all = o.expiredFirst(all)
	var rep SweepReport
	for _, s := range all {
		rep.KeptBytes += s.bytes
	}
	inodes := int64(0) // removed, without the folders
	for _, s := range all {
		if err := ctx.Err(); err != nil {
			return rep, errors.Join(append(errs, err)...)
		}
		over := o.MaxBytes > 0 && rep.KeptBytes > o.MaxBytes
		wanted := rep.RemovedBytes < o.FreeBytes || inodes < o.FreeInodes
		if !s.expired && !over && !wanted || o.Live != nil && o.Live(s.dir) {
			continue
		}
		if err := s.remove(ctx, o.Root); err != nil {
			errs = append(errs, err)
			continue
		}
		rep.Removed++
		rep.RemovedBytes += s.bytes
		inodes += int64(len(s.files))
		rep.KeptBytes -= s.bytes
	}
	return rep, errors.Join(errs...)
}

// expiredFirst marks the expired output, and moves it to the front, so that its space counts before any other output is
// removed. all must be sorted by age.
func (o *SweepOptions) expiredFirst(all []stored) []stored {
	var old []string
	for _, s := range all {
		if o.OlderThan > 0 && o.Now.Sub(s.last) >= o.OlderThan {
			old = append(old, s.dir)
		}
	}
	exempt := map[string]bool{}
	if len(old) > 0 && o.Exempt != nil {
		for _, dir := range o.Exempt(old) {
			exempt[dir] = true
		}
	}
	var expired, kept []stored
	for _, s := range all[:len(old)] {
		s.expired = !exempt[s.dir]
		if s.expired {
			expired = append(expired, s)
		} else {
			kept = append(kept, s)
		}
	}
	return slices.Concat(expired, kept, all[len(old):])
}

func findStored(ctx context.Context, root string) (all []stored, errs []error) {
	found := make(map[string]*stored)
	err := filepath.WalkDir(root, func(path string, e fs.DirEntry, err error) error {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil {
			if !errors.Is(err, fs.ErrNotExist) { // else: rotated away meanwhile
				errs = append(errs, fmt.Errorf("sweep: %w", err))
			}
			return nil
		}
		if e.IsDir() && path != root {
			if err := dirtree.CheckNotMounted(path); err != nil {
				if !errors.Is(err, fs.ErrNotExist) {
					errs = append(errs, err)
				}
				return fs.SkipDir
			}
		}
		if _, _, ok := parseSegment(strings.TrimSuffix(e.Name(), marksSuffix)); !ok && e.Name() != exactFile && e.Name() != maskedFile || !e.Type().IsRegular() {
			return nil
		}
		info, err := e.Info()
		if err != nil {
			return nil // rotated away meanwhile
		}
		dir := filepath.Dir(path)
		s := found[dir]
		if s == nil {
			s = &stored{dir: dir}
			found[dir] = s
		}
		s.add(path, info)
		return nil
	})
	if err != nil {
		errs = append(errs, err)
	}
	for _, s := range found {
		all = append(all, *s)
	}
	return all, errs
}

func (s *stored) add(path string, info fs.FileInfo) {
	s.files = append(s.files, path)
	s.bytes += info.Size()
	if info.ModTime().After(s.last) {
		s.last = info.ModTime()
	}
}

// remove deletes the files, and the folders up to the root that are empty then.
func (s *stored) remove(ctx context.Context, root string) error {
	var files []string
	for _, path := range s.files {
		file, err := filepath.Rel(root, path)
		if err != nil {
			return fmt.Errorf("sweep: %w", err)
		}
		files = append(files, file)
	}
	// The removal is not cancelled halfway, because partial output would look complete.
	if err := dirtree.RemoveIn(context.WithoutCancel(ctx), root, files...); err != nil {
		return err
	}
	root = filepath.Clean(root)
	for dir := s.dir; dir != root && len(dir) > len(root); dir = filepath.Dir(dir) {
		if os.Remove(dir) != nil {
			break // not empty: it holds something else
		}
	}
	return nil
}

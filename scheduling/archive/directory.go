package archive

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
	"github.com/rota-scheduler/rota/fsm/disk/dirtree"
)

// This file keeps the open files consistent with the directory, which other programs can change at any time. bbolt does
// not notice that: it would keep writing to a file that was deleted, and would damage one that was overwritten.

var errChanged = fmt.Errorf("%w: another program has deleted, replaced or changed it", errDamaged)

// isUnchanged reports whether two results of Stat describe the same version of the same file. old may be nil.
func isUnchanged(old, now fs.FileInfo) bool {
	return old != nil && os.SameFile(old, now) && old.Size() == now.Size() && old.ModTime().Equal(now.ModTime())
}

// wasChanged reports whether the segment's path no longer leads to the file as this server has left it. The caller holds
// a.writing.
func (s *segment) wasChanged() bool {
	now, err := os.Stat(s.path)
	return isMissing(err) || err == nil && !isUnchanged(s.stat, now)
}

func isMissing(err error) bool {
	return errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR)
}

// checkUnchanged marks the file as damaged if it was changed, and returns its damage. The caller holds a.writing.
func (s *segment) checkUnchanged() error {
	if s.wasChanged() {
		s.damage.CompareAndSwap(nil, new(errChanged))
	}
	return s.guard(func() error { return nil })
}

// noteWritten records the state of the file after this server has written to it, or tried to.
func (s *segment) noteWritten() {
	if now, err := os.Stat(s.path); err == nil {
		s.stat, s.size = now, now.Size()
	}
}

// publish gives a file the name for its current content. The name includes the last index, so that an older copy of the
// file, which someone puts back into the directory, never overwrites the newer records.
func (a *Archive) publish(s *segment) error {
	path := filepath.Join(a.cfg.Dir, fmt.Sprintf("%s.%d%s", s.name, s.Last, fileSuffix))
	isNew := filepath.Ext(s.path) == tempSuffix || filepath.Dir(s.path) != a.cfg.Dir
	if err := os.Rename(s.path, path); err != nil {
		return err
	}
	s.path = path
	if isNew {
		a.syncDir()
	}
	return nil
}

func (a *Archive) syncDir() {
	if !a.cfg.NoSync {
		_ = atomicfile.SyncDir(a.cfg.Dir) // if a name is lost, the file's records are fetched or erased again
	}
}

// nameOf returns the part of a file's name that never changes: a date and a random number.
func nameOf(path string) string {
	parts := strings.Split(filepath.Base(path), ".")
	return strings.Join(parts[:min(2, len(parts)-1)], ".")
}

// removeTemporary removes what an earlier process has left unfinished.
func (a *Archive) removeTemporary() {
	for _, path := range a.pathsWith(tempSuffix) {
		_ = dirtree.Remove(path) // it only takes space
	}
}

// pathsWith returns the paths in the directory that end in a suffix.
func (a *Archive) pathsWith(suffix string) (paths []string) {
	entries, _ := os.ReadDir(a.cfg.Dir) // openNewFiles reports a directory that cannot be read
	for _, entry := range entries {
		if filepath.Ext(entry.Name()) == suffix {
			paths = append(paths, filepath.Join(a.cfg.Dir, entry.Name()))
		}
	}
	return paths
}

// openNewFiles opens the files of the directory that are not in use, if isComplete allows it. It records any error for
// [Archive.Err].
func (a *Archive) openNewFiles(isComplete func(fs.FileInfo) bool) {
	a.writing.Lock()
	defer a.writing.Unlock()
	entries, err := os.ReadDir(a.cfg.Dir)
	if errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	inUse := map[string]bool{}
	for _, s := range a.all() {
		inUse[s.path] = true
	}
	for _, entry := range entries {
		path := filepath.Join(a.cfg.Dir, entry.Name())
		if filepath.Ext(path) != fileSuffix || inUse[path] {
			continue
		}
		if info, statErr := entry.Info(); statErr == nil && isComplete(info) {
			err = errors.Join(err, a.adopt(path))
		}
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.openErr = err
}

// adopt adds a file to the archive, or sets it aside if it is damaged.
func (a *Archive) adopt(path string) error {
	s, err := a.openFile(path)
	switch {
	case errors.Is(err, errDamaged):
		a.moveAside(path, err)
	case err != nil:
		return fmt.Errorf("%s: %w", path, err)
	default:
		a.replace(nil, &s)
	}
	return nil
}

// watchDirectory returns a function that compares the directory with the open files. It opens a file that has appeared
// once that has not changed between two calls, because it may still be being copied.
func (a *Archive) watchDirectory() (check func()) {
	var previous map[string]fs.FileInfo
	return func() {
		a.setAsideDamaged()
		seen := map[string]fs.FileInfo{}
		a.openNewFiles(func(info fs.FileInfo) bool {
			seen[info.Name()] = info
			return isUnchanged(previous[info.Name()], info)
		})
		previous = seen
	}
}

// setAsideDamaged removes the files that are damaged or were changed from the archive, so that their ranges are fetched.
func (a *Archive) setAsideDamaged() {
	a.writing.Lock()
	defer a.writing.Unlock()
	for _, s := range a.all() {
		switch damage := s.damage.Load(); {
		case s.wasChanged():
			a.replace(s.file, nil)
			s.close() // its lock would keep the new content from being opened
			a.cfg.Logger.Warn("another program has deleted or changed a file of the archive; fetching any missing records from another server", "file", s.path)
		case damage != nil:
			a.replace(s.file, nil)
			a.moveAside(s.path, *damage)
		}
	}
}

// maxDamagedFiles bounds the space that files take after they were set aside.
const maxDamagedFiles = 2

func (a *Archive) moveAside(path string, damage error) {
	if earlier := a.pathsWith(damagedSuffix); len(earlier) >= maxDamagedFiles {
		_ = os.Remove(earlier[0]) // it only takes space
	}
	err := os.Rename(path, path+damagedSuffix)
	a.cfg.Logger.Warn("a file of the archive is damaged; setting it aside, and fetching its records from another server", "file", path, "error", errors.Join(damage, err))
}

// removeOlderCopies removes the files of the lineage whose records are all in a later version of the same file. They
// would count against the size limit. The caller holds a.writing.
func (a *Archive) removeOlderCopies(segments []segment) []segment {
	latest := map[string]segment{}
	for _, s := range segments {
		if s.Last >= latest[s.name].Last {
			latest[s.name] = s
		}
	}
	return slices.DeleteFunc(segments, func(s segment) bool {
		later := latest[s.name]
		isCopy := later.file != s.file && later.Cluster == s.Cluster && later.After == s.After
		if isCopy {
			a.remove(&s)
		}
		return isCopy
	})
}

// remove deletes a file of the archive. The caller holds a.writing.
func (a *Archive) remove(s *segment) {
	a.replace(s.file, nil)
	if err := os.Remove(s.path); err != nil {
		a.cfg.Logger.Warn("cannot remove a file of the archive that is no longer needed; remove it by hand", "file", s.path, "error", err)
	}
}

// loadJSON decodes a small file of the directory. It leaves value unchanged if the file does not exist.
func (a *Archive) loadJSON(name string, value any) error {
	data, err := os.ReadFile(filepath.Join(a.cfg.Dir, name))
	if err == nil {
		return json.Unmarshal(data, value)
	}
	if isMissing(err) {
		return nil
	}
	return err
}

// saveJSON replaces a small file of the directory. The caller holds a.writing.
func (a *Archive) saveJSON(name string, value any) error {
	data, err := json.Marshal(value)
	if err == nil {
		err = os.MkdirAll(a.cfg.Dir, 0o700)
	}
	if err != nil {
		return err
	}
	return atomicfile.Write(filepath.Join(a.cfg.Dir, name), data, atomicfile.Options{Perm: 0o600, NoSync: a.cfg.NoSync, SingleWriter: true})
}

package outputfs

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"github.com/rota-scheduler/rota/fsm/disk/dirtree"
)

// usage is the disk usage of a set of files.
type usage struct {
	bytes, inodes int64
	// modified is the latest modification of any regular file among them.
	modified time.Time
}

// Allocated returns the bytes that a file or a directory takes on its file system. A regular file counts at least with
// its length, because some file systems report its blocks only when they have been written.
func Allocated(info fs.FileInfo) int64 {
	var bytes int64
	if stat, ok := info.Sys().(*syscall.Stat_t); ok {
		bytes = stat.Blocks * 512
	}
	if info.Mode().IsRegular() {
		return max(bytes, info.Size())
	}
	return bytes
}

func (u *usage) add(info fs.FileInfo) {
	u.bytes += Allocated(info)
	u.inodes++
	if info.Mode().IsRegular() {
		u.modified = later(u.modified, info.ModTime())
	}
}

// measure returns the disk usage of an attempt's pack and directory. It skips files that it cannot read.
func measure(dir string) (u usage, hasDir bool) {
	if info, err := os.Lstat(dir + PackSuffix); err == nil && info.Mode().IsRegular() {
		u.add(info)
	}
	info, err := os.Lstat(dir)
	if err != nil || !info.IsDir() {
		return u, false
	}
	u.add(info)
	files, _ := ownFiles(dir)
	for _, f := range files {
		u.add(f)
	}
	return u, true
}

// ownFiles lists the files that rota has created in an output directory, which need not exist.
func ownFiles(dir string) (files []fs.FileInfo, err error) {
	all, err := os.ReadDir(dir)
	for _, entry := range all {
		if !entry.Type().IsRegular() || !isOwnFile(entry.Name()) {
			continue
		}
		if info, err := entry.Info(); err == nil { // otherwise it has just been rotated away
			files = append(files, info)
		}
	}
	return files, IgnoreMissing(err)
}

// Remove deletes the output of an attempt in both forms.
func Remove(dir string) error {
	_, err := remove(filepath.Dir(dir), filepath.Base(dir), true)
	return err
}

// removeDir deletes the directory form of an attempt's output.
func removeDir(dir string) error {
	_, err := remove(filepath.Dir(dir), filepath.Base(dir), false)
	return err
}

// remove deletes rota's files in the directory root/name, and then that directory if it is empty. It deletes the pack
// last, so that an incomplete directory never becomes visible. It returns the space that was freed.
func remove(root, name string, withPack bool) (freed usage, err error) {
	dir := filepath.Join(root, name)
	var files []fs.FileInfo
	err = dirtree.CheckNotMounted(dir)
	hasDir := err == nil
	if hasDir {
		files, err = ownFiles(dir)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return usage{}, err
	}
	var paths []string
	for _, f := range files {
		paths = append(paths, filepath.Join(name, f.Name()))
	}
	pack, err := os.Lstat(dir + PackSuffix)
	if withPack && err == nil && pack.Mode().IsRegular() {
		files, paths = append(files, pack), append(paths, name+PackSuffix)
	}
	// The removal cannot be canceled, because partial output would look complete.
	if err := dirtree.RemoveIn(context.Background(), root, paths...); err != nil {
		return usage{}, err
	}
	for _, f := range files {
		freed.add(f)
	}
	if hasDir {
		freed.removeEmptyDir(dir)
	}
	return freed, nil
}

// removeEmptyDir removes a directory if it is empty, adds it to u, and reports whether it has.
func (u *usage) removeEmptyDir(dir string) bool {
	info, err := os.Lstat(dir)
	if err != nil || syscall.Rmdir(dir) != nil {
		return false
	}
	u.add(info)
	return true
}

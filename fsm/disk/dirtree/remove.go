// Package dirtree removes directory trees on Linux without crossing mount points.
//
// A task may leave a file system mounted in a directory that rota later removes, and [os.RemoveAll] would delete the
// data of that file system. This package leaves each mount point and its parent directories in place, removes
// everything else, and returns a [MountError]. It does not read or change the mounted file system, so an unresponsive
// file server does not block it. If it cannot determine whether a directory is a mount point, it does not enter it.
//
// Each step is relative to an open directory, so a mount or a symbolic link that appears during a removal cannot lead
// out of the tree.
package dirtree

import (
	"context"
	"crypto/rand"
	"errors"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/sys/unix"
)

const (
	// maxDepth bounds the directories that a removal keeps open. A deeper directory is moved to the top of its tree.
	maxDepth = 128
	// maxPasses bounds how often a directory is read. Some file systems skip entries while others are being removed.
	maxPasses = 16
	// maxMounts bounds the mount points that one removal reports.
	maxMounts = 1000
	// batchSize is the number of names that are read from a directory at a time.
	batchSize = 1024
)

// Remove removes a file, or a directory with its contents. The parents of the path may be mount points, but the path
// itself is left in place if it is one. See [RemoveIn] for the errors.
func Remove(path string) error {
	path = filepath.Clean(path)
	return RemoveIn(context.Background(), filepath.Dir(path), filepath.Base(path))
}

// RemoveIn removes files and directory trees, which are named by paths relative to base. Base may be a mount point or a
// symbolic link, but none is followed below it. Directories are emptied even if their owner lacks write permission.
//
// RemoveIn removes as much as it can until ctx ends. Its error joins a [MountError] for each mount point with the last
// of any other failures. A path that does not exist is not an error.
func RemoveIn(ctx context.Context, base string, paths ...string) error {
	dir, err := openBase(base)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	defer closeFD(dir)
	r := &remover{path: []string{base}, mounts: map[string]bool{}}
	for _, path := range paths {
		path = filepath.Clean(path)
		if path == "." || !filepath.IsLocal(path) {
			r.failure = &fs.PathError{Op: "remove", Path: path, Err: fs.ErrInvalid}
			continue
		}
		r.removePath(ctx, dir, path)
	}
	var errs []error
	for _, path := range slices.Sorted(maps.Keys(r.mounts)) {
		errs = append(errs, &MountError{Path: path})
	}
	return errors.Join(append(errs, r.failure)...)
}

// remover is the state of one call of RemoveIn. Its methods take directories as file descriptors.
type remover struct {
	// path holds the elements of the current entry's path, for errors.
	path []string
	// top is the top directory of the current tree, and moved lists the deep directories that were moved into it.
	top   int
	moved []string

	mounts  map[string]bool
	failure error
}

func (r *remover) push(name string) { r.path = append(r.path, name) }
func (r *remover) pop()             { r.path = r.path[:len(r.path)-1] }

// record notes the result of the last operation on the current entry, and reports whether the entry is gone.
func (r *remover) record(err error) (gone bool) {
	switch {
	case err == nil || errors.Is(err, unix.ENOENT):
		return true
	case !errors.Is(err, errMountPoint):
		r.failure = &fs.PathError{Op: "remove", Path: filepath.Join(r.path...), Err: err}
	case len(r.mounts) < maxMounts:
		r.mounts[filepath.Join(r.path...)] = true
	}
	return false
}

// removePath descends to the last element of a relative path, and removes it.
func (r *remover) removePath(ctx context.Context, parent int, path string) {
	name, rest, nested := strings.Cut(path, "/")
	if !nested {
		r.removeEntry(ctx, parent, name, 0)
		return
	}
	r.push(name)
	defer r.pop()
	dir, err := openEntry(parent, name, unix.O_DIRECTORY)
	if err != nil {
		r.record(err)
		return
	}
	defer closeFD(dir)
	r.removePath(ctx, dir, rest)
}

// removeEntry removes one entry of a directory, and reports whether it is gone.
func (r *remover) removeEntry(ctx context.Context, parent int, name string, depth int) (gone bool) {
	r.push(name)
	defer r.pop()
	if err := ctx.Err(); err != nil {
		return r.record(err)
	}
	err := unlink(parent, name)
	if err == nil || errors.Is(err, errMountPoint) {
		return r.record(err)
	}
	dir, openErr := openEntry(parent, name, unix.O_DIRECTORY)
	if errors.Is(openErr, unix.ENOTDIR) {
		return r.record(err)
	} else if openErr != nil {
		return r.record(openErr)
	}
	defer closeFD(dir)
	makeAccessible(dir)
	switch depth {
	case 0:
		r.top, r.moved = dir, nil
	case maxDepth:
		moved := "deep-" + rand.Text()
		r.moved = append(r.moved, moved)
		return r.record(unix.Renameat(parent, name, r.top, moved))
	}
	for range maxPasses {
		if !r.removeContents(ctx, dir, depth) {
			return false
		}
		err = unlink(parent, name)
		if !errors.Is(err, unix.ENOTEMPTY) {
			break
		}
	}
	return r.record(err)
}

// removeContents reads a directory once, and reports whether it has removed every entry that it found.
func (r *remover) removeContents(ctx context.Context, dir, depth int) (emptied bool) {
	fd, err := openAt(dir, ".", unix.O_RDONLY)
	if err != nil {
		return r.record(err)
	}
	list := os.NewFile(uintptr(fd), ".")
	defer list.Close()
	emptied = true
	for ctx.Err() == nil {
		names, err := list.Readdirnames(batchSize)
		if depth == 0 && errors.Is(err, io.EOF) && len(r.moved) > 0 {
			names, r.moved = r.moved, nil
		} else if errors.Is(err, io.EOF) {
			return emptied
		} else if err != nil {
			return r.record(err)
		}
		for _, name := range names {
			if !r.removeEntry(ctx, dir, name, depth+1) {
				emptied = false
			}
		}
	}
	return r.record(ctx.Err())
}

// unlink removes a file or an empty directory. The kernel refuses a mount point without accessing its file system.
func unlink(parent int, name string) error {
	err := retryInterrupted(func() error { return unix.Unlinkat(parent, name, 0) })
	if errors.Is(err, unix.EBUSY) && errors.Is(checkEntry(parent, name), errMountPoint) { // NFS also has busy files
		return errMountPoint
	}
	if !errors.Is(err, unix.EISDIR) {
		return err
	}
	err = retryInterrupted(func() error { return unix.Unlinkat(parent, name, unix.AT_REMOVEDIR) })
	if errors.Is(err, unix.EBUSY) {
		return errMountPoint
	}
	return err
}

// makeAccessible lets the owner of a directory empty it. It goes through /proc because fchmod refuses an O_PATH
// descriptor, and because the directory's name may have become a mount point since it was opened.
func makeAccessible(dir int) {
	var stat unix.Stat_t
	if unix.Fstat(dir, &stat) == nil && stat.Mode&0o700 != 0o700 {
		_ = os.Chmod("/proc/self/fd/"+strconv.Itoa(dir), 0o700) // the next step reports a failure
	}
}

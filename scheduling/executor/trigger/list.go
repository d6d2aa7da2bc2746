package trigger

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
)

// Bounds of a folder: the names that are read, and the files among them that are watched.
const (
	maxNames = 1_000_000
	maxFiles = 100_000
)

// stamp is what differs when a file was written, replaced, or moved into its place. Times are nanoseconds. The number
// of the inode is left out: on some file systems it changes with a mount.
type stamp struct{ size, modified, changed int64 }

// asOwner calls a function with the file permissions of the user on whose behalf a path is watched.
type asOwner func(func()) error

// within calls f, and returns early when ctx ends. A call into a file system that hangs cannot be interrupted, so its
// goroutine stays behind until the call returns.
func within[T any](ctx context.Context, f func() (T, error)) (T, error) {
	type answer struct {
		value T
		err   error
	}
	done := make(chan answer, 1)
	go func() {
		value, err := f()
		done <- answer{value, err}
	}()
	select {
	case a := <-done:
		return a.value, a.err
	case <-ctx.Done():
		var none T
		return none, ctx.Err()
	}
}

// listWithin calls list as the path's owner, and returns when ctx ends.
func listWithin(ctx context.Context, watched string, as asOwner) (map[string]stamp, error) {
	return within(ctx, func() (files map[string]stamp, err error) {
		if refused := as(func() { files, err = list(watched) }); refused != nil {
			err = refused
		}
		return files, err
	})
}

// list returns the files that a path stands for: one file, those of a folder, or those that a pattern matches. A
// path that is not there stands for none.
func list(watched string) (map[string]stamp, error) {
	folder, pattern := path.Split(watched)
	if isPattern(pattern) {
		files, err := listFolder(folder, pattern)
		if len(files) > 0 {
			addTarget(files, folder)
		}
		return files, err
	}
	if info, err := os.Stat(watched); err == nil && info.IsDir() {
		files, err := listFolder(watched, "*")
		if err == nil {
			addTarget(files, watched)
		}
		return files, err
	}
	files := map[string]stamp{}
	return files, add(files, watched)
}

func isPattern(name string) bool { return strings.ContainsAny(name, `*?[\`) }

// targetPrefix starts the name of the entry that addTarget adds. No file name contains it.
const targetPrefix = "\x00"

// addTarget adds an entry for the directory that a path leads to through symbolic links. Switching a link is then a
// change even if both directories have the same entries.
func addTarget(files map[string]stamp, dir string) {
	if target, err := filepath.EvalSymlinks(dir); err == nil && target != filepath.Clean(dir) {
		files[targetPrefix+target] = stamp{size: -1}
	}
}

// negation finds the [! of shells, which is [^ to package path.
var negation = regexp.MustCompile(`(^|[^\\])\[!`)

// listFolder leaves out hidden names as a shell does: programs write to those, and rename them when they are done.
func listFolder(folder, pattern string) (map[string]stamp, error) {
	files := map[string]stamp{}
	pattern = negation.ReplaceAllString(pattern, "$1[^")
	dir, err := os.OpenFile(folder, os.O_RDONLY|syscall.O_DIRECTORY, 0)
	if err != nil {
		return files, unlessAbsent(err)
	}
	defer dir.Close()
	const batch = 1024
	for read := 0; read <= maxNames && len(files) <= maxFiles; read += batch {
		names, err := dir.Readdirnames(batch)
		if errors.Is(err, io.EOF) {
			return files, nil
		} else if err != nil {
			return files, unlessAbsent(err)
		}
		for _, name := range names {
			if matches, _ := path.Match(pattern, name); !matches || name[0] == '.' && pattern[0] != '.' { // the pattern was checked
				continue
			}
			if err := add(files, path.Join(folder, name)); err != nil {
				return nil, err
			}
		}
	}
	return nil, fmt.Errorf("%s has more than %d names, or more than %d that match: move old files out of it", folder, maxNames, maxFiles)
}

// add puts in a file if it is there. A link changes when it is replaced, and with what it leads to.
func add(files map[string]stamp, name string) error {
	info, err := os.Lstat(name)
	if err != nil {
		return unlessAbsent(err)
	}
	s := stampOf(info)
	if info.Mode()&fs.ModeSymlink != 0 {
		if target, err := os.Stat(name); err == nil {
			t := stampOf(target)
			s = stamp{t.size, t.modified, max(s.changed, t.changed)}
		}
	}
	files[name] = s
	return nil
}

// stampOf returns the same for every state of a folder: what happens in it is not watched.
func stampOf(info fs.FileInfo) stamp {
	if info.IsDir() {
		return stamp{size: -1}
	}
	return stamp{info.Size(), info.ModTime().UnixNano(), info.Sys().(*syscall.Stat_t).Ctim.Nano()}
}

func unlessAbsent(err error) error {
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) {
		return nil
	}
	return err
}

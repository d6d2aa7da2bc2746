// Package atomicfile replaces files atomically: a reader, or a process that starts after a crash,
// sees either the old content or the new content, never a mixture.
//
// The new content is written to a temporary file in the same directory, which is then renamed.
// By default the file and the directory are synced, so the new content also survives a power
// failure. If the path is a symbolic link, the link itself is replaced.
package atomicfile

import (
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
)

// TempSuffix ends the name of every temporary file. The name starts with a dot and the name of the
// target, so a caller can find the temporary files that a crash left behind.
const TempSuffix = ".tmp"

// maxTempBase limits how much of the target's name a temporary name repeats, so that the
// temporary name stays within the 255 bytes that file systems allow.
const maxTempBase = 230

// ErrNotDurable means that the file was replaced, but that a power failure may undo the change.
var ErrNotDurable = errors.New("the file was written, but its directory could not be synced")

// Options control how a file is written.
type Options struct {
	// Perm holds the permissions of the new file, before the umask.
	Perm fs.FileMode
	// NoSync skips both fsync calls. The new content then survives a crash of the process, but a
	// power failure may leave the old content or an empty file.
	NoSync bool
	// OptionalDirSync ignores a failure to sync the directory, which some network file systems do
	// not support. A power failure may then leave the old content.
	OptionalDirSync bool
	// SingleWriter promises that nothing else writes the path at the same time. The temporary
	// file then has a fixed name, so repeated crashes leave at most one such file behind.
	SingleWriter bool
}

// Write replaces the file at path with data, or creates it.
func Write(path string, data []byte, opts Options) error {
	return WriteFunc(path, opts, func(f *os.File) error {
		_, err := f.Write(data)
		return err
	})
}

// WriteFunc replaces the file at path with the content that fill writes. The file is open for
// reading and writing; fill may change its mode and owner, but must not close it.
//
// Unless the error wraps [ErrNotDurable], a failure leaves the old file unchanged and removes the
// temporary file.
func WriteFunc(path string, opts Options, fill func(*os.File) error) error {
	f, err := createTemp(path, opts)
	if err != nil {
		return err
	}
	if err = fill(f); err == nil && !opts.NoSync {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err == nil {
		err = os.Rename(f.Name(), path)
	}
	if err != nil {
		return errors.Join(err, os.Remove(f.Name()))
	}
	if opts.NoSync {
		return nil
	}
	if err := SyncDir(filepath.Dir(path)); err != nil && !opts.OptionalDirSync {
		return fmt.Errorf("%w: %w", ErrNotDurable, err)
	}
	return nil
}

func createTemp(path string, opts Options) (*os.File, error) {
	dir, base := filepath.Split(path)
	prefix := dir + "." + strings.ToValidUTF8(base[:min(len(base), maxTempBase)], "")
	if opts.SingleWriter {
		return os.OpenFile(prefix+TempSuffix, os.O_RDWR|os.O_CREATE|os.O_TRUNC, opts.Perm)
	}
	// os.CreateTemp cannot be used, because it always creates the file with mode 0600.
	return os.OpenFile(fmt.Sprintf("%s.%016x%s", prefix, rand.Uint64(), TempSuffix), os.O_RDWR|os.O_CREATE|os.O_EXCL, opts.Perm)
}

// Sync makes the contents and the name of a file durable after another program has written it. It does nothing if path
// is not a regular file, or if its file system is read-only or does not support syncing.
func Sync(path string) error {
	info, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) || err == nil && !info.Mode().IsRegular() {
		return nil
	}
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	if err = f.Sync(); err == nil {
		err = SyncDir(filepath.Dir(path))
	}
	if errors.Is(err, syscall.EINVAL) || errors.Is(err, syscall.EROFS) {
		return nil
	}
	return err
}

// SyncDir makes earlier renames in dir durable. It does nothing on Windows, which cannot sync a directory.
func SyncDir(dir string) error {
	if runtime.GOOS == "windows" {
		return nil
	}
	// The final slash makes the call fail unless dir is a directory. Opening a named pipe would block.
	d, err := os.Open(filepath.Clean(dir) + "/")
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}

// Package contexts stores the clusters that a user works with, including their addresses and credentials, in one file.
// Because the file contains tokens, it must not be readable by other users, and errors never quote its contents.
//
// The file is replaced atomically, so after a crash it has either the old or the new contents. Changes are serialized,
// also across processes.
package contexts

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"syscall"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/internal/platform"
	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	maxFile = 1 << 20
	// lockWithin is how long a change waits for another.
	lockWithin = 10 * time.Second
	lockPoll   = 20 * time.Millisecond
)

// ErrUnusable: there is a file of contexts, and it cannot be used as it is.
var ErrUnusable = errors.New("the contexts cannot be used")

// Context is a cluster as one person uses it.
type Context struct {
	// Addr is what --addr takes.
	Addr string `json:"addr"`
	// Namespace is that of the commands which name none; empty: the default one.
	Namespace string `json:"namespace,omitempty"`
	// Token and KeyFile are what the commands show; at most one of them is set.
	Token   string `json:"token,omitempty"`
	KeyFile string `json:"key_file,omitempty"`
	// CAFile holds the certificate authority of a reverse proxy, or of the cluster for "rota login".
	CAFile string `json:"ca_file,omitempty"`
}

// File is what the file holds.
type File struct {
	// Current names the context of the commands which name none; empty: there is none.
	Current  string             `json:"current,omitempty"`
	Contexts map[string]Context `json:"contexts"`
}

// Path returns where this user's file is. It fails for a user without a home.
func Path() (string, error) {
	dir, err := os.UserConfigDir()
	if err != nil {
		return "", fmt.Errorf("cannot find the configuration directory for contexts: %w", err)
	}
	return filepath.Join(dir, "rota", "contexts.json"), nil
}

// Load reads the file at path; none is an empty one. The error wraps [ErrUnusable].
func Load(path string) (File, error) {
	file, err := load(path)
	if err != nil {
		return File{}, fmt.Errorf("%w: %s: %w", ErrUnusable, path, err)
	}
	return file, nil
}

func load(path string) (File, error) {
	f, err := os.OpenFile(path, os.O_RDONLY|syscall.O_NONBLOCK, 0) // a pipe in its place must not hang
	if errors.Is(err, fs.ErrNotExist) {
		return File{}, nil
	}
	if errors.Is(err, fs.ErrPermission) {
		return File{}, errors.New("this user cannot read it: check its owner, or select the cluster with --addr")
	}
	if err != nil {
		return File{}, input.WithoutPath(err)
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return File{}, input.WithoutPath(err)
	}
	if err := checkPrivate(path, info); err != nil {
		return File{}, err
	}
	text, err := io.ReadAll(io.LimitReader(f, maxFile+1))
	if err != nil {
		return File{}, input.WithoutPath(err)
	}
	if len(text) > maxFile {
		return File{}, fmt.Errorf("it has more than %d bytes", maxFile)
	}
	var file File
	if err := input.JSON(text, &file); err != nil {
		return File{}, fmt.Errorf("%w; correct it, or delete it and set the contexts again", err)
	}
	return file, nil
}

// checkPrivate refuses a file that another user could have written or can read.
func checkPrivate(path string, info fs.FileInfo) error {
	if !info.Mode().IsRegular() {
		return errors.New("it is not a regular file")
	}
	if owner, ok := platform.Owner(info); ok && owner != os.Geteuid() {
		return fmt.Errorf("it belongs to the user %d, and you are %d: run the command as that user, or name the cluster with --addr", owner, os.Geteuid())
	}
	// Windows has no mode bits. There, the file inherits the access list of the user's profile.
	if mode := info.Mode().Perm(); mode&0o077 != 0 && runtime.GOOS != "windows" {
		return fmt.Errorf("it holds tokens, and other users can access it (mode %04o): run chmod 600 %s", mode, path)
	}
	return nil
}

// Change has a function change what the file at path holds. If that fails, the file stays as it is.
func Change(ctx context.Context, path string, change func(*File) error) error {
	dir := filepath.Dir(path)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("creating the directory for contexts: %w", err)
	}
	unlock, err := lock(ctx, filepath.Join(dir, "contexts.lock"))
	if err != nil {
		return err
	}
	defer unlock()
	file, err := Load(path)
	if err != nil {
		return err
	}
	if file.Contexts == nil {
		file.Contexts = map[string]Context{}
	}
	if err := change(&file); err != nil {
		return err
	}
	if err := write(path, file); err != nil {
		return fmt.Errorf("writing the contexts, which were not changed: %w", err)
	}
	return nil
}

// lock keeps others from changing the contexts until the returned function is called. The file that it
// locks is another than that of the contexts, since each change puts a new one in place of that.
func lock(ctx context.Context, path string) (unlock func(), err error) {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, fmt.Errorf("locking the contexts: %w", err)
	}
	ctx, cancel := context.WithTimeoutCause(ctx, lockWithin, fmt.Errorf("another process has held %s for %s: stop that process, and try again", path, lockWithin))
	defer cancel()
	for {
		locked, err := platform.TryLock(f)
		if locked {
			return func() { _ = f.Close() }, nil // which unlocks it
		}
		if err != nil {
			return nil, errors.Join(fmt.Errorf("locking the contexts: %s: %w", path, err), f.Close())
		}
		if !tick.Sleep(ctx, lockPoll) {
			return nil, errors.Join(context.Cause(ctx), f.Close())
		}
	}
}

// write puts a new file in place of the one at path. A symbolic link stays one.
func write(path string, file File) error {
	if target, err := filepath.EvalSymlinks(path); err == nil {
		path = target
	}
	var text bytes.Buffer
	enc := json.NewEncoder(&text)
	enc.SetIndent("", "  ")
	enc.SetEscapeHTML(false)
	if err := enc.Encode(file); err != nil {
		return err
	}
	return atomicfile.Write(path, text.Bytes(), atomicfile.Options{Perm: 0o600})
}

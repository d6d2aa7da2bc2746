package raftnode

import (
	"errors"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"github.com/rota-scheduler/rota/fsm/disk/dirtree"
)

// Damage returns why Open would reject the state in dir as corrupt, or "" if it would not. An error means that the
// state could not be examined. The node must not be running.
//
// Opening the state locks and may repair it, which could disturb an agent that is starting, so Damage opens a copy.
func Damage(dir string, owner Owner) (reason string, err error) {
	if found, err := exists(dir); !found {
		return "", err
	}
	scratch, err := os.MkdirTemp("", "rota-raft-")
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, dirtree.Remove(scratch)) }()
	if err := copyForCheck(dir, scratch); err != nil {
		return "", err
	}
	err = openAndClose(scratch, owner)
	if !errors.Is(err, ErrCorrupt) {
		return "", err
	}
	return strings.ReplaceAll(strings.TrimSuffix(err.Error(), ". "+remedy), scratch, dir), nil
}

func openAndClose(dir string, owner Owner) error {
	o, err := openOrCreateOffline(dir, owner, slog.New(slog.DiscardHandler), nil)
	if err != nil {
		return err
	}
	return o.Close()
}

// copyForCheck copies the log and the snapshots from dir to scratch, and skips files that do not exist.
func copyForCheck(dir, scratch string) error {
	names, err := fs.Glob(os.DirFS(dir), snapshotDir+"/*/*")
	if err != nil {
		return err
	}
	for _, name := range append(names, boltName) {
		if err := copyFile(filepath.Join(dir, name), filepath.Join(scratch, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

func copyFile(from, to string) error {
	source, err := os.Open(from)
	if err != nil {
		return err
	}
	defer source.Close()
	if err := os.MkdirAll(filepath.Dir(to), 0o700); err != nil {
		return err
	}
	target, err := os.OpenFile(to, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(target, source)
	return errors.Join(err, target.Close())
}

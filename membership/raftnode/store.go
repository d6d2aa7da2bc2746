package raftnode

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"

	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
	"github.com/rota-scheduler/rota/fsm/disk/boltfile"
	"github.com/rota-scheduler/rota/fsm/disk/dirtree"
)

const (
	boltName    = "raft.db"
	lockName    = "raft.lock"
	snapshotDir = "snapshots"
	// snapshotState is the file with the contents of a snapshot, as raft.FileSnapshotStore names it.
	snapshotState = "state.bin"

	lockTimeout = time.Second
	lockRetry   = 20 * time.Millisecond
)

// openStores opens the files in dir. The first return value closes them.
func openStores(dir string, cfg *Config) (func() error, *Stores, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, nil, fmt.Errorf("raft data directory: %w", err)
	}
	lock, err := lockDir(dir)
	if err != nil {
		return nil, nil, err
	}
	bolt, err := openBoltDir(dir, cfg.Joined)
	if err != nil {
		lock.Close()
		return nil, nil, err
	}
	closeAll := func() error { return errors.Join(bolt.Close(), lock.Close()) }
	if err := removeTemporary(filepath.Join(dir, snapshotDir)); err != nil {
		return nil, nil, errors.Join(err, closeAll())
	}
	snaps, err := raft.NewFileSnapshotStoreWithLogger(dir, retainSnapshots, cmp.Or(cfg.Library, hclog.NewNullLogger()))
	if err != nil {
		return nil, nil, errors.Join(fmt.Errorf("raft snapshots in %s: %w", dir, err), closeAll())
	}
	return closeAll, &Stores{Log: bolt, Stable: bolt, Snapshots: ownedSnapshots{snaps, filepath.Join(dir, snapshotDir), cfg.ID}}, nil
}

// lockDir locks dir against a second agent, before any file is read. The kernel releases the lock when the process exits.
func lockDir(dir string) (*os.File, error) {
	path := filepath.Join(dir, lockName)
	f, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, probeError(dir, err)
	}
	deadline := time.Now().Add(lockTimeout)
	for {
		err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
		if err == nil {
			return f, nil
		}
		if !errors.Is(err, syscall.EWOULDBLOCK) || time.Now().After(deadline) {
			f.Close()
			if errors.Is(err, syscall.EWOULDBLOCK) {
				return nil, lockedError(dir)
			}
			return nil, fmt.Errorf("lock %s: %w", path, err)
		}
		time.Sleep(lockRetry)
	}
}

func lockedError(dir string) error {
	return fmt.Errorf("%w: %s: stop that agent, or give this one another data directory", ErrLocked, dir)
}

func corruptError(path string, err error) error {
	return fmt.Errorf("%w: %s: %w. %s", ErrCorrupt, path, err, remedy)
}

// openBoltDir opens or creates raft.db in dir. A new file is created under a temporary name and then renamed, so an
// empty or truncated raft.db always indicates damage, and never an interrupted first start.
func openBoltDir(dir string, joined bool) (*raftboltdb.BoltStore, error) {
	path := filepath.Join(dir, boltName)
	found, err := Exists(dir, nil, joined)
	if err != nil {
		return nil, err
	}
	if !found {
		if err := createBolt(dir, path); err != nil {
			return nil, fmt.Errorf("raft log: %w", err)
		}
	}
	if err := boltfile.Check(path); err != nil {
		return nil, corruptError(path, err)
	}
	return openBolt(path)
}

func createBolt(dir, path string) error {
	tmp := path + ".new"
	if err := os.Remove(tmp); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	bolt, err := openBolt(tmp)
	if err != nil {
		return err
	}
	if err := bolt.Close(); err != nil {
		return err
	}
	if err := os.Rename(tmp, path); err != nil {
		return err
	}
	return atomicfile.SyncDir(dir)
}

func openBolt(path string) (store *raftboltdb.BoltStore, err error) {
	var file *os.File
	defer func() {
		if p := recover(); p != nil {
			if file != nil {
				file.Close()
			}
			store, err = nil, corruptError(path, fmt.Errorf("%v", p))
		}
	}()
	store, err = raftboltdb.New(raftboltdb.Options{
		Path: path,
		BoltOptions: &bbolt.Options{
			Timeout:        lockTimeout,
			FreelistType:   bbolt.FreelistMapType,
			NoFreelistSync: true,
			OpenFile: func(name string, flag int, mode os.FileMode) (*os.File, error) {
				var err error
				file, err = os.OpenFile(name, flag, mode)
				return file, err
			},
		},
	})
	switch {
	case errors.Is(err, bolterrors.ErrTimeout):
		return nil, lockedError(filepath.Dir(path))
	case errors.Is(err, bolterrors.ErrInvalid), errors.Is(err, bolterrors.ErrChecksum), errors.Is(err, bolterrors.ErrVersionMismatch):
		return nil, corruptError(path, err)
	case err != nil:
		return nil, probeError(filepath.Dir(path), err)
	}
	return store, nil
}

// removeTemporary deletes the directories of interrupted snapshots, which Raft never cleans up.
func removeTemporary(dir string) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("raft snapshots: %w", err)
	}
	for _, e := range entries {
		if strings.HasSuffix(e.Name(), ".tmp") {
			if err := dirtree.Remove(filepath.Join(dir, e.Name())); err != nil {
				return fmt.Errorf("raft snapshots: %w", err)
			}
		}
	}
	return nil
}

// repair checks that the stores belong to owner and contain every entry that the node has acknowledged. It reconciles
// the log with the snapshot from which Raft will start, and returns that snapshot, or nil if there is none.
func repair(log *guardedLog, stable *guardedStable, snaps raft.SnapshotStore, owner Owner) (*raft.SnapshotMeta, error) {
	if err := claim(log, stable, snaps, owner); err != nil {
		return nil, err
	}
	newest, err := newestReadable(snaps)
	if err != nil {
		return nil, err
	}
	var covered uint64
	if newest != nil {
		covered = newest.Index
		if err := startFrom(log, stable, newest); err != nil {
			return nil, err
		}
	}
	for _, key := range []string{"CurrentTerm", "LastVoteTerm", "LastVoteCand"} {
		if _, err := stable.Get([]byte(key)); errors.Is(err, errSum) {
			return nil, err
		}
	}
	needed, err := stable.snapshotIndex()
	if err != nil {
		return nil, err
	}
	return newest, checkEntries(log, covered, needed)
}

// newestReadable returns the newest snapshot whose checksum is right, or nil if there are no snapshots.
func newestReadable(snaps raft.SnapshotStore) (*raft.SnapshotMeta, error) {
	list, err := snaps.List()
	if err != nil {
		return nil, fmt.Errorf("list snapshots: %w", err)
	}
	var damage error
	for _, meta := range list {
		_, source, err := snaps.Open(meta.ID)
		if err == nil {
			return meta, source.Close()
		}
		if damage == nil {
			damage = fmt.Errorf("%s cannot be read: %w", filepath.Join(snapshotDir, meta.ID, snapshotState), err)
		}
	}
	return nil, damage
}

// startFrom records the index of a snapshot, and deletes the log entries that are inconsistent with it.
func startFrom(log *guardedLog, stable *guardedStable, snapshot *raft.SnapshotMeta) error {
	if err := stable.noteSnapshot(snapshot.Index); err != nil {
		return err
	}
	diverged, err := settle(log, log, snapshot.Index, snapshot.Term)
	if err != nil || !diverged {
		return err
	}
	return log.DeleteRange(0, ^uint64(0))
}

// checkEntries checks that every entry after covered is present and intact, at least up to needed.
func checkEntries(log *guardedLog, covered, needed uint64) error {
	first, err := log.FirstIndex()
	if err != nil {
		return err
	}
	last, err := log.LastIndex()
	if err != nil {
		return err
	}
	if first > covered+1 || max(covered, last) < needed {
		return fmt.Errorf("entries %d to %d are missing, because their snapshot in %s/ is lost or damaged", covered+1, max(first, needed+1)-1, snapshotDir)
	}
	var entry raft.Log
	for i := max(first, 1); i <= last; i++ {
		err := log.read(i, &entry)
		if errors.Is(err, raft.ErrLogNotFound) && i <= covered {
			continue
		}
		if err != nil {
			return err
		}
	}
	return nil
}

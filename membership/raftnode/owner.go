package raftnode

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
)

// Keys that this package stores beside Raft's term and vote. Versions before 0.6.0 neither write nor remove them.
const (
	// ownerKey holds the ID of the node whose votes and entries the stores contain.
	ownerKey = "NodeID"
	// snapshotKey holds the index of the newest snapshot. A snapshot replaces entries that the node has acknowledged, so
	// without this record a node could not tell that it has lost one.
	snapshotKey = "SnapshotIndex"
)

// Owner identifies the node that the stored Raft state is expected to belong to.
type Owner struct {
	ID string
	// Joined is true if the node has joined a cluster, whose other servers may rely on its votes and entries.
	Joined bool
}

var errStateLost = errors.New("the log and the vote of this node are missing; if a disk is missing, mount it")

// Exists reports whether dir holds a Raft state, without changing anything. A node without a state must take a new
// identity. If stores is not nil, Exists looks there instead of for the log file.
//
// An operator discards a state by removing dir. If dir exists without a log, and the node has joined a cluster, the
// log may still be recoverable, so the error wraps ErrCorrupt.
func Exists(dir string, stores *Stores, joined bool) (bool, error) {
	found, err := exists(dir)
	if !found {
		return false, err
	}
	path := filepath.Join(dir, boltName)
	if stores == nil {
		found, err = exists(path)
	} else {
		var owner []byte
		owner, err = readValue(stores.Stable, ownerKey)
		found = owner != nil
	}
	if found || err != nil {
		return found, err
	}
	snapshots, err := os.ReadDir(filepath.Join(dir, snapshotDir))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return false, fmt.Errorf("look for the Raft state: %w", err)
	}
	if joined || len(snapshots) > 0 {
		return false, corruptError(path, errStateLost)
	}
	return false, nil
}

// exists reports whether path exists. A dangling symbolic link counts, because its target may be on an unmounted disk.
func exists(path string) (bool, error) {
	_, err := os.Lstat(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return false, fmt.Errorf("look for the Raft state: %w", err)
	}
	return err == nil, nil
}

// claim checks that the stores belong to owner. If they name no owner, being new or from an old version, it records one.
func claim(log *guardedLog, stable *guardedStable, snaps raft.SnapshotStore, owner Owner) error {
	recorded, err := readValue(stable.store, ownerKey)
	if err != nil {
		return err
	}
	if recorded != nil {
		return checkOwner(string(recorded), owner.ID)
	}
	used, err := raft.HasExistingState(log, stable, snaps)
	if err != nil {
		return err
	}
	if owner.Joined && !used {
		return errStateLost
	}
	return stable.record(ownerKey, []byte(owner.ID))
}

func checkOwner(recorded, id string) error {
	if recorded != id {
		return fmt.Errorf("%s belongs to node %s, but the file node-id names %s; if you have the right file, put it back", boltName, recorded, id)
	}
	return nil
}

// readValue returns the checked value of a key, or nil if there is none.
func readValue(store raft.StableStore, key string) ([]byte, error) {
	sealed, err := store.Get([]byte(key))
	if err != nil && err.Error() == raftboltdb.ErrKeyNotFound.Error() { // Raft also recognizes this error by its text
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return openValue([]byte(key), sealed)
}

// record stores one of this package's own keys. If the write fails, it returns the error, whereas Set would block.
func (s *guardedStable) record(key string, value []byte) error {
	return s.guard.do("store "+key, func() error { return s.store.Set([]byte(key), sealValue([]byte(key), value)) })
}

// snapshotIndex returns the highest index that noteSnapshot has recorded, or 0.
func (s *guardedStable) snapshotIndex() (uint64, error) {
	value, err := readValue(s.store, snapshotKey)
	if len(value) != 8 {
		return 0, err
	}
	return binary.BigEndian.Uint64(value), nil
}

// noteSnapshot records that a snapshot is durable. It must precede the deletion of the entries that the snapshot covers.
// Calls must not overlap.
func (s *guardedStable) noteSnapshot(index uint64) error {
	recorded, err := s.snapshotIndex()
	if err != nil || recorded >= index {
		return err
	}
	return s.record(snapshotKey, binary.BigEndian.AppendUint64(nil, index))
}

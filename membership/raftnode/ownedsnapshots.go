package raftnode

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/hashicorp/raft"
)

// snapshotOwner is the file in a snapshot's directory that holds the ID of the node that stored the snapshot. It is
// missing in snapshots from versions before 0.6.0, and may be missing or empty after a crash.
const snapshotOwner = "node-id"

var errForeignSnapshot = errors.New("a snapshot belongs to another node")

// ownedSnapshots is a snapshot store that rejects the snapshots of other nodes. A snapshot from another cluster would
// replace this node's state, and cause its log to be deleted.
type ownedSnapshots struct {
	raft.SnapshotStore
	dir, owner string
}

func (s ownedSnapshots) ownerPath(id string) string { return filepath.Join(s.dir, id, snapshotOwner) }

// List returns an error that wraps errForeignSnapshot if another node has stored one of the snapshots.
func (s ownedSnapshots) List() ([]*raft.SnapshotMeta, error) {
	list, err := s.SnapshotStore.List()
	for _, meta := range list {
		if owner, _ := os.ReadFile(s.ownerPath(meta.ID)); len(owner) > 0 && string(owner) != s.owner {
			return nil, fmt.Errorf("%w: %s is from node %.40s", errForeignSnapshot, filepath.Join(s.dir, meta.ID), owner)
		}
	}
	return list, err
}

func (s ownedSnapshots) Create(version raft.SnapshotVersion, index, term uint64, configuration raft.Configuration, configurationIndex uint64, trans raft.Transport) (raft.SnapshotSink, error) {
	sink, err := s.SnapshotStore.Create(version, index, term, configuration, configurationIndex, trans)
	if err != nil {
		return nil, err
	}
	return ownedSink{sink, s}, nil
}

type ownedSink struct {
	raft.SnapshotSink
	store ownedSnapshots
}

// Close completes the snapshot and records its owner. It fails if the store has already pruned this snapshot in favor
// of newer-looking snapshots from another node. Raft then keeps its log.
func (s ownedSink) Close() error {
	if err := s.SnapshotSink.Close(); err != nil {
		return err
	}
	return os.WriteFile(s.store.ownerPath(s.ID()), []byte(s.store.owner), 0o600)
}

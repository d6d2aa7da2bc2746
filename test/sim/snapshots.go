package sim

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"slices"
	"sync"

	"github.com/hashicorp/raft"
)

// keptSnapshots is the number of snapshots that a server keeps, as in production.
const keptSnapshots = 2

// snapshots is a raft.SnapshotStore in memory. Like the store of files, and unlike raft.InmemSnapshotStore, it lists a
// snapshot only once it is complete. Its methods may be called concurrently.
type snapshots struct {
	mu      sync.Mutex
	created int
	kept    []*snapshot // the newest first
}

// snapshot is one snapshot, and its raft.SnapshotSink.
type snapshot struct {
	bytes.Buffer
	meta  raft.SnapshotMeta
	store *snapshots
	done  bool // it was closed or cancelled
}

// Create implements raft.SnapshotStore.
func (s *snapshots) Create(version raft.SnapshotVersion, index, term uint64, servers raft.Configuration, serversIndex uint64, _ raft.Transport) (raft.SnapshotSink, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.created++
	return &snapshot{store: s, meta: raft.SnapshotMeta{
		Version: version, ID: fmt.Sprintf("%d-%d-%d", term, index, s.created), Index: index, Term: term, Configuration: servers, ConfigurationIndex: serversIndex,
	}}, nil
}

// List implements raft.SnapshotStore.
func (s *snapshots) List() (list []*raft.SnapshotMeta, _ error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, kept := range s.kept {
		list = append(list, new(kept.meta))
	}
	return list, nil
}

// Open implements raft.SnapshotStore.
func (s *snapshots) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, kept := range s.kept {
		if kept.meta.ID == id {
			return new(kept.meta), io.NopCloser(bytes.NewReader(kept.Bytes())), nil
		}
	}
	return nil, nil, fmt.Errorf("there is no snapshot %s", id)
}

// newest returns the description of the newest snapshot, or nil.
func (s *snapshots) newest() *raft.SnapshotMeta {
	if list, _ := s.List(); len(list) > 0 {
		return list[0]
	}
	return nil
}

// ID implements raft.SnapshotSink.
func (s *snapshot) ID() string { return s.meta.ID }

// Cancel implements raft.SnapshotSink.
func (s *snapshot) Cancel() error {
	s.done = true
	return nil
}

// Close implements raft.SnapshotSink. It may be called again.
func (s *snapshot) Close() error {
	if s.done {
		return nil
	}
	s.done, s.meta.Size = true, int64(s.Len())
	s.store.mu.Lock()
	defer s.store.mu.Unlock()
	kept := slices.Insert(s.store.kept, 0, s)
	slices.SortStableFunc(kept, func(a, b *snapshot) int {
		return cmp.Or(cmp.Compare(b.meta.Term, a.meta.Term), cmp.Compare(b.meta.Index, a.meta.Index))
	})
	s.store.kept = kept[:min(len(kept), keptSnapshots)]
	return nil
}

// snapshotDisk writes snapshots through the disk of one agent, which may be slow or hang, and which stores nothing once
// that agent is dead.
type snapshotDisk struct {
	*snapshots
	disk *disk
}

// Create implements raft.SnapshotStore.
func (d snapshotDisk) Create(version raft.SnapshotVersion, index, term uint64, servers raft.Configuration, serversIndex uint64, t raft.Transport) (raft.SnapshotSink, error) {
	sink, err := d.snapshots.Create(version, index, term, servers, serversIndex, t)
	effect := SnapshotTaken
	if termAt(d.disk, d.snapshots, index) != term { // a server takes snapshots only of entries that it has
		effect = SnapshotInstalled
	}
	return diskSink{sink, d.disk, effect}, err
}

type diskSink struct {
	raft.SnapshotSink
	disk   *disk
	effect Effect
}

// Close implements raft.SnapshotSink.
func (s diskSink) Close() error {
	return s.disk.write(func() error {
		host := s.disk.host
		host.cluster.Trace.count(s.effect)
		if s.effect == SnapshotInstalled {
			host.cluster.Trace.Note(host.Name, "installs the snapshot %s", s.ID())
		}
		return s.SnapshotSink.Close()
	})
}

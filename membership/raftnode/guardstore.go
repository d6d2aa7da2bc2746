package raftnode

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"
)

// deleteChunk is the number of entries that DeleteRange deletes per transaction, so that compaction does not block appends.
const deleteChunk = 512

// guardedLog is a raft.LogStore that adds a checksum to each entry when it is stored, and verifies it when it is read.
type guardedLog struct {
	store raft.LogStore
	guard *guard
}

func (s *guardedLog) FirstIndex() (uint64, error) { return s.store.FirstIndex() }
func (s *guardedLog) LastIndex() (uint64, error)  { return s.store.LastIndex() }

func (s *guardedLog) GetLog(index uint64, out *raft.Log) error {
	err := s.read(index, out)
	if err == nil || errors.Is(err, raft.ErrLogNotFound) {
		return err
	}
	s.guard.fail(fmt.Errorf("%w: %w. %s", ErrCorrupt, err, remedy))
	s.guard.park()
	return err
}

// read is like GetLog, but returns an error for a damaged entry without failing the node.
func (s *guardedLog) read(index uint64, out *raft.Log) error {
	if err := s.store.GetLog(index, out); err != nil {
		return err
	}
	return openEntry(out, index)
}

func (s *guardedLog) StoreLog(l *raft.Log) error { return s.StoreLogs([]*raft.Log{l}) }

func (s *guardedLog) StoreLogs(logs []*raft.Log) error {
	sealed, bytes := make([]*raft.Log, len(logs)), 0
	for i, l := range logs {
		sealed[i] = sealEntry(l)
		bytes += len(l.Data)
	}
	err := s.guard.doTimed("append to the log", bytes, func() error { return s.store.StoreLogs(sealed) })
	if err == nil {
		s.guard.noteEntries(logs)
	}
	return err
}

// DeleteRange deletes in chunks, in an order that leaves no gap in the log if the process crashes. It deletes a prefix
// from its start, and a suffix from its end.
func (s *guardedLog) DeleteRange(low, high uint64) error {
	first, err := s.store.FirstIndex()
	if err != nil {
		return err
	}
	last, err := s.store.LastIndex()
	if err != nil {
		return err
	}
	suffix := high >= last
	low, high = max(low, first), min(high, last)
	for low <= high && high != 0 {
		from, to := low, min(high, low+deleteChunk-1)
		if suffix {
			from, to = max(low, high-min(high, deleteChunk-1)), high
		}
		err := s.guard.do("truncate the log", func() error { return s.store.DeleteRange(from, to) })
		if err != nil {
			return err
		}
		if suffix {
			high = from - 1
		} else {
			low = to + 1
		}
	}
	return nil
}

// guardedStable is a raft.StableStore for the term and the vote.
type guardedStable struct {
	store raft.StableStore
	guard *guard
}

func (s *guardedStable) Set(key, value []byte) error {
	err := s.guard.doTimed("store the vote", len(value), func() error { return s.store.Set(key, sealValue(key, value)) })
	if err != nil {
		s.guard.park()
	}
	return err
}

// Get returns the store's "not found" error unwrapped, because Raft recognizes that error by its text.
func (s *guardedStable) Get(key []byte) ([]byte, error) {
	sealed, err := s.store.Get(key)
	if err != nil {
		return nil, err
	}
	return openValue(key, sealed)
}

func (s *guardedStable) SetUint64(key []byte, v uint64) error {
	return s.Set(key, binary.BigEndian.AppendUint64(nil, v))
}

func (s *guardedStable) GetUint64(key []byte) (uint64, error) {
	b, err := s.Get(key)
	if err != nil {
		return 0, err
	}
	if len(b) != 8 {
		return 0, fmt.Errorf("key %q has %d bytes instead of 8", key, len(b))
	}
	return binary.BigEndian.Uint64(b), nil
}

// guardedSnapshots is a raft.SnapshotStore that checks the log against each new snapshot, and deletes stale entries.
type guardedSnapshots struct {
	raft.SnapshotStore
	guard *guard
	log   *guardedLog
	cache raft.LogStore // the cache in front of log; delete through it, so that it stays consistent
	// stable records the index of each snapshot. The mutex noting serializes those writes.
	stable *guardedStable
	noting sync.Mutex
	// failure is the error from writing the latest snapshot, or nil if that succeeded.
	failure atomic.Pointer[error]
}

// noteFailure returns err, and saves it for SnapshotError unless it is nil. The path, which always differs, is not saved.
func (s *guardedSnapshots) noteFailure(err error) error {
	if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
		s.failure.Store(&pathErr.Err)
	} else if err != nil {
		s.failure.Store(new(err))
	}
	return err
}

// SnapshotError returns why the latest snapshot could not be written, or nil. It is safe for concurrent use.
func (n *Node) SnapshotError() error {
	if err := n.snapshots.failure.Load(); err != nil {
		return *err
	}
	return nil
}

func (s *guardedSnapshots) Create(version raft.SnapshotVersion, index, term uint64, configuration raft.Configuration, configurationIndex uint64, trans raft.Transport) (raft.SnapshotSink, error) {
	sink, err := s.SnapshotStore.Create(version, index, term, configuration, configurationIndex, trans)
	if err != nil {
		return nil, s.noteFailure(err)
	}
	return &guardedSink{SnapshotSink: sink, store: s, index: index, term: term}, nil
}

// note records the index of a durable snapshot. It locks, because the node may take one snapshot while it receives another.
func (s *guardedSnapshots) note(index uint64) error {
	s.noting.Lock()
	defer s.noting.Unlock()
	return s.stable.noteSnapshot(index)
}

type guardedSink struct {
	raft.SnapshotSink
	store       *guardedSnapshots
	index, term uint64
}

func (s *guardedSink) Write(p []byte) (int, error) {
	n, err := s.SnapshotSink.Write(p)
	return n, s.store.noteFailure(err)
}

func (s *guardedSink) Close() error {
	if err := s.SnapshotSink.Close(); err != nil {
		return s.store.noteFailure(err)
	}
	s.store.failure.Store(nil)
	s.store.guard.noteSnapshot()
	if err := s.store.note(s.index); err != nil {
		return err
	}
	diverged, err := settle(s.store.log, s.store.cache, s.index, s.term)
	if err == nil && diverged {
		err = fmt.Errorf("%w at entry %d: the agent restarts and drops its log", ErrDivergedLog, s.index)
		s.store.guard.fail(err)
	}
	return err
}

// settle reconciles the log with a durable snapshot that ends at index and term. If the log has that same entry, all
// earlier entries match, and nothing changes. If the log has no entry at index, settle deletes the earlier entries:
// the snapshot covers them, and they may be uncommitted, so they must not be sent to other nodes. If the entry has
// another term, the whole log has diverged. settle only reports that, because a running Raft cannot discard its log.
func settle(log *guardedLog, through raft.LogStore, index, term uint64) (diverged bool, err error) {
	var entry raft.Log
	switch err := log.read(index, &entry); {
	case err == nil:
		return entry.Term != term, nil
	case errors.Is(err, raft.ErrLogNotFound):
		return false, through.DeleteRange(0, index)
	default:
		return false, err
	}
}

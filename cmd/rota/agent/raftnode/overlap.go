package raftnode

import (
	"slices"
	"sync/atomic"

	"github.com/hashicorp/raft"
)

// overlappedLog lets a leader write entries to its own disk while its followers write them to theirs.
//
// Raft does one after the other, so that a commit waits for two disks in a row. The algorithm does not need
// that (Ongaro's thesis, 10.2.1). Here StoreLogs returns before the leader's write has ended, and raft
// sends the entries from the cache. It also counts them as stored, too early. Three rules make that safe:
//
//   - No follower's answer to entries reaches raft before the write has ended: see overlappedTransport.
//     With more than one voter nothing is committed without such an answer.
//   - Only commands overlap. A change of the voters waits for the write before it, and for its own.
//   - A new term is stored only after the write: see overlappedStable. So no other leader is promised an
//     entry that is not on the disk.
//
// A leader that crashes in between lacks an entry that it has sent. That entry was not committed, and the
// node cannot lead in the same term again.
type overlappedLog struct {
	raft.LogStore
	// leadsOthers reports whether this node leads, and is not the only voter.
	leadsOthers func() bool
	// latest is the latest write that has overlapped; nil: none has. Only raft's main loop sets it.
	latest atomic.Pointer[overlappedWrite]
}

type overlappedWrite struct {
	first uint64 // index of its first entry
	done  chan struct{}
	err   error // set before done is closed. The guard has it too, and ends the node
}

// everything is an index behind all entries.
const everything = ^uint64(0)

// await returns when no entry up to index is being written any more, with the error if that has failed.
func (l *overlappedLog) await(index uint64) error {
	w := l.latest.Load()
	if w == nil || index < w.first {
		return nil
	}
	<-w.done
	return w.err
}

func (l *overlappedLog) StoreLog(entry *raft.Log) error { return l.StoreLogs([]*raft.Log{entry}) }

func (l *overlappedLog) StoreLogs(entries []*raft.Log) error {
	if err := l.await(everything); err != nil {
		return err
	}
	if len(entries) == 0 || slices.ContainsFunc(entries, isNoCommand) || !l.leadsOthers() {
		return l.LogStore.StoreLogs(entries)
	}
	w := &overlappedWrite{first: entries[0].Index, done: make(chan struct{})}
	l.latest.Store(w)
	go func() {
		defer close(w.done)
		w.err = l.LogStore.StoreLogs(entries)
	}()
	return nil
}

func isNoCommand(entry *raft.Log) bool { return entry.Type != raft.LogCommand }

func (l *overlappedLog) GetLog(index uint64, out *raft.Log) error {
	if err := l.await(index); err != nil {
		return err
	}
	return l.LogStore.GetLog(index, out)
}

func (l *overlappedLog) LastIndex() (uint64, error) {
	if err := l.await(everything); err != nil {
		return 0, err
	}
	return l.LogStore.LastIndex()
}

func (l *overlappedLog) DeleteRange(low, high uint64) error {
	if err := l.await(high); err != nil {
		return err
	}
	return l.LogStore.DeleteRange(low, high)
}

// leadsOthers reports whether r, which may not have been started yet, leads and needs another voter for a quorum.
func leadsOthers(r *raft.Raft) bool {
	if r == nil || r.State() != raft.Leader {
		return false
	}
	voters := 0
	for _, s := range r.GetConfiguration().Configuration().Servers {
		if s.Suffrage == raft.Voter {
			voters++
		}
	}
	return voters > 1
}

// overlappedStable stores a term or a vote only when the log is on the disk. If that has failed, the guard
// refuses these too.
type overlappedStable struct {
	raft.StableStore
	log *overlappedLog
}

func (s *overlappedStable) SetUint64(key []byte, v uint64) error {
	_ = s.log.await(everything)
	return s.StableStore.SetUint64(key, v)
}

// hold returns the transport for raft, and lets writes overlap from now on. That takes a transport of the
// network; others are as they are. started returns nil until raft runs.
func (l *overlappedLog) hold(t raft.Transport, started func() *raft.Raft) raft.Transport {
	network, ok := t.(*noBackoffTransport)
	l.leadsOthers = func() bool { return ok && leadsOthers(started()) }
	if !ok {
		return t
	}
	return &overlappedTransport{network, l}
}

// overlappedTransport holds a follower's answer back until the leader has stored the same entries.
type overlappedTransport struct {
	*noBackoffTransport
	log *overlappedLog
}

// AppendEntries is part of raft.Transport.
func (t *overlappedTransport) AppendEntries(id raft.ServerID, target raft.ServerAddress, args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	if err := t.noBackoffTransport.AppendEntries(id, target, args, resp); err != nil || len(args.Entries) == 0 {
		return err
	}
	return t.log.await(args.Entries[len(args.Entries)-1].Index)
}

// AppendEntriesPipeline is part of raft.Transport. The answers of a pipeline would not be held back.
func (*overlappedTransport) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

package fsm

import (
	"errors"
	"fmt"
	"io"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/memstore"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Store is one server's replica of the cluster's state. It implements [raft.FSM].
//
// Raft calls Apply, Snapshot and Restore from a single goroutine. The methods that read the state are safe for
// concurrent use, and never wait for a slow log entry.
type Store struct {
	// state is the current database. It is never nil, and a restore replaces it with a new one.
	state atomic.Pointer[state]
	// fatal is called once, when fault is set.
	fatal func(error)
	// fault is the error of the first entry that could not be applied. After fault is set, the store applies no more
	// entries and writes no snapshot. A snapshot would let Raft discard the failed entry, which a newer version of rota
	// may be able to apply. Only Raft's goroutine uses this field.
	fault error
	// checked is the state at the latest CheckState command. Servers compare its hash to detect diverged replicas.
	checked atomic.Pointer[View]
	// appended is the wall-clock time at which the leader appended the latest applied entry to its log.
	appended atomic.Int64
	// advanced holds the channel that is closed when the next entry is applied. It is nil if nobody is waiting.
	advanced atomic.Pointer[chan struct{}]
	// stall is the function that StallApply has set, or nil.
	stall atomic.Pointer[func()]
	// archiver receives the rows that Apply moves to the archive. It may be nil.
	archiver Archiver
	// sealer is nil unless SetSealer has set one.
	sealer *cachingSealer
}

// state holds the database and the data derived from it. Apply changes a state in place, whereas restoring a snapshot
// or a backup builds a new one.
type state struct {
	// mu is held while a reader takes a view, and while Apply commits a small entry. Never hold it for long: heartbeats
	// read the state, and if they are delayed, this node's lease can expire.
	mu sync.Mutex
	// pinned is the view that readers get while a large entry is being committed. It shows the state before that entry,
	// and is nil at all other times. It is guarded by mu.
	pinned *View
	// index is the Raft index of the last applied entry, plus the field base. It never decreases.
	index atomic.Uint64
	// settings caches the cluster's current settings, so that reading them needs no View. It is never nil.
	settings atomic.Pointer[model.Settings]
	// base is added to an entry's Raft index to give the store's index. It is zero unless a backup has been restored.
	// Restored rows contain indexes of the old log, and adding base makes every new index higher than those.
	base uint64
	// ring holds the most recent row changes, for clients that follow events. It is guarded by mu.
	ring changeRing
	// trackers receive every row change. The list is guarded by mu.
	trackers []*Tracker
	// db holds the rows, and cataloger maintains the search indexes over all jobs. Only Apply changes the two.
	db        *memstore.DB
	cataloger *catalog.Writer
	// graphs caches task graphs, and draft collects the writes of the current entry. Only Apply uses them.
	graphs graphs
	draft  *draft
	// fires helps to load the fire rows of a snapshot. Only the goroutine that reads the snapshot uses it.
	fires fireLoader
	// abandoned is closed when a restore has replaced this state.
	abandoned chan struct{}
	// archiver is a copy of Store.archiver. It is nil while this state is being built from a backup.
	archiver Archiver
}

// NewStore returns an empty store.
//
// If a log entry cannot be applied, Apply calls fatal once with the error, and fatal should end the process. Even if
// fatal returns, the store refuses to apply later entries or to write snapshots.
func NewStore(fatal func(error)) *Store {
	s := &Store{fatal: fatal}
	s.state.Store(newState())
	return s
}

func newState() *state {
	st := &state{db: memstore.New(indexCount), cataloger: catalog.NewWriter(), abandoned: make(chan struct{})}
	st.draft, st.ring.more = newDraft(st.db.Draft()), make(chan struct{})
	st.settings.Store(&model.Settings{Format: model.BaseFormat})
	return st
}

// Index returns the index of the last applied entry. Any goroutine may call it.
func (s *Store) Index() uint64 { return s.state.Load().index.Load() }

// Clock returns the clock correction after the last applied entry. It is safe for concurrent use and does not block.
func (s *Store) Clock() model.Clock {
	return s.state.Load().settings.Load().ClockOrZero()
}

// Settings returns the cluster's settings after the last applied entry. Any goroutine may call it; it does not wait.
func (s *Store) Settings() *model.Settings { return s.state.Load().settings.Load() }

// RaftTimings returns the cluster's Raft timings as of the last applied entry. It is safe for concurrent use.
func (s *Store) RaftTimings() model.RaftTimings {
	if settings := s.state.Load().settings.Load(); settings != nil {
		return settings.RaftTimings()
	}
	return model.RaftTimingsFor(0, 0)
}

// Appended returns the time at which the last applied entry was appended to the log, according to the wall clock of the
// leader that appended it. It is zero if this process has applied no entry. It is safe for concurrent use.
func (s *Store) Appended() model.Time { return model.Time(s.appended.Load()) }

// IndexOf converts the index of a Raft entry to the store's index. The two are equal unless a backup has been restored.
func (s *Store) IndexOf(entry uint64) uint64 { return s.state.Load().base + entry }

// Replaced returns a channel that closes when a restore replaces the whole state.
func (s *Store) Replaced() <-chan struct{} { return s.state.Load().abandoned }

// Read returns an immutable view of the current state. The view contains the effects of all entries up to its index,
// and nothing of later entries. If an entry is being applied, Read does not wait, but returns the state before that
// entry. Read is safe for concurrent use.
func (s *Store) Read() *View {
	v := s.state.Load().view()
	v.sealer = s.sealer
	return v
}

// Watch is like Read, but the view records which rows are read through it, so that [View.Wait] can block until one of
// them changes. A restore counts as a change to every row.
func (s *Store) Watch() *View {
	v := s.Read()
	v.watch = v.rows.Watch()
	return v
}

func (st *state) view() *View {
	st.mu.Lock()
	defer st.mu.Unlock()
	return st.viewLocked()
}

// viewLocked returns a view of the state. The caller holds st.mu.
//
// Views are created on demand rather than after every entry. The database is copy-on-write, so after a view is taken,
// the next write must copy the data that it shares with the view.
func (st *state) viewLocked() *View {
	if st.pinned != nil {
		v := *st.pinned
		return &v
	}
	return &View{rows: st.db.Snapshot(), index: st.index.Load(), known: st.settings.Load(), catalog: st.cataloger.Publish()}
}

// change begins the transaction of one command in the entry with the given index.
func (st *state) change(index uint64) *change {
	return &change{View: View{rows: st.db.Draft(), index: index, draft: st.draft, known: st.settings.Load()}, graphs: &st.graphs}
}

// abandon wakes all readers that are waiting on st, after a restore has replaced it.
func (st *state) abandon() {
	close(st.abandoned)
	st.db.Abandon()
}

// smallCommit is the largest number of rows that Apply commits while readers are blocked, which takes about 1 ms. A
// larger commit first saves a view in state.pinned for readers to use. For a small commit, that is not worth the cost.
const smallCommit = 256

// commit writes the draft of the entry with the given index to the database, and makes it visible to readers. It
// returns the rows that the entry has moved to the archive.
func (st *state) commit(index uint64) []Record { return st.commitStalled(index, func() {}) }

// commitStalled implements commit. It calls stall, a hook for tests, before it writes the rows of a large entry.
func (st *state) commitStalled(index uint64, stall func()) []Record {
	settingsChanged := st.draft.written(tableSettings)
	st.mu.Lock()
	defer st.mu.Unlock()
	if st.draft.EntryWrites() > smallCommit {
		st.writePinned(index, stall)
	} else {
		st.draft.commit(st.db, index, func(before, after any) {
			st.cataloger.Update(before, after)
			st.record(index, before, after)
		})
	}
	st.db.Commit()
	if settingsChanged {
		st.readSettings()
	}
	records := st.draft.records
	st.draft.records = nil
	st.archive(st.index.Load(), index, records)
	st.index.Store(index)
	st.ring.announce()
	return records
}

// writePinned writes the draft to the database without blocking readers, who get the previous state meanwhile. The
// caller holds st.mu, and writePinned unlocks it during the write.
func (st *state) writePinned(index uint64, stall func()) {
	st.pinned = st.viewLocked()
	st.mu.Unlock()
	defer func() {
		st.mu.Lock()
		st.pinned = nil
	}()
	stall()
	st.draft.commit(st.db, index, func(before, after any) {
		st.cataloger.Update(before, after)
		st.mu.Lock()
		defer st.mu.Unlock()
		st.record(index, before, after)
	})
}

// readSettings refreshes the cached settings from the database.
func (st *state) readSettings() {
	v := View{rows: st.db.Draft()}
	st.settings.Store(v.Settings())
}

// Result is the result of applying one command. If Err is not nil, the command was refused and has changed nothing.
type Result struct {
	Value any
	Err   error
}

// BatchResult is the result of applying a [Batch]. It has one Result for each command, in the same order.
type BatchResult []Result

// Apply applies one committed log entry. It returns a [Result], or a [BatchResult] if the entry is a [Batch]. Raft
// calls it from a single goroutine.
func (s *Store) Apply(entry *raft.Log) any {
	if entry.Type != raft.LogCommand {
		return nil
	}
	if s.fault != nil {
		return Result{Err: s.fault}
	}
	st := s.state.Load()
	s.appended.Store(int64(model.At(entry.AppendedAt)))
	var answer any
	if e, ok := restoreIn(entry.Data); ok {
		answer = s.restoreBackup(st, entry.Index, e)
	} else {
		answer = s.applyEntry(st, entry)
	}
	s.announceAdvance()
	if s.fault != nil {
		s.fatal(s.fault)
	}
	return answer
}

// applyEntry executes the commands of an entry and commits their writes. The commands run without a lock, because they
// write only to the draft, which readers cannot see.
func (s *Store) applyEntry(st *state, entry *raft.Log) any {
	index := st.base + entry.Index
	answer := s.applyData(st, index, entry.Data)
	s.callStall()
	if s.fault != nil {
		// The draft is not committed, so readers keep seeing the state before this entry.
		return answer
	}
	st.commitStalled(index, s.callStall)
	s.keepMarked(st)
	return answer
}

// StallApply makes Apply call stall after it has run the commands of an entry, and again during the commit of a large
// entry. It is for tests that need a slow Apply. Any goroutine may call it.
func (s *Store) StallApply(stall func()) { s.stall.Store(&stall) }

func (s *Store) callStall() {
	if stall := s.stall.Load(); stall != nil {
		(*stall)()
	}
}

// applyData executes the contents of an entry, which is either a single command or a batch.
func (s *Store) applyData(st *state, index uint64, data []byte) any {
	e, err := openEntry(data)
	if err != nil {
		return s.fail(index, err)
	}
	if e.op != model.OpBatch || e.version > commandVersion {
		return s.applyOne(st, index, data)
	}
	var batch Batch
	if err := model.Unmarshal(e.body, &batch); err != nil {
		return s.fail(index, fmt.Errorf("%w: batch: %w", ErrMalformed, err))
	}
	results := make(BatchResult, len(batch.Commands))
	for i, command := range batch.Commands {
		results[i] = s.applyOne(st, index, command)
	}
	return results
}

// applyOne executes one command. A command that cannot be decoded, or that this program does not know, stops the store:
// skipping it would make this replica differ from the others.
func (s *Store) applyOne(st *state, index uint64, command []byte) Result {
	if s.fault != nil {
		// An earlier command of the same batch has stopped the store.
		return Result{Err: s.fault}
	}
	c := st.change(index)
	if c.entryIsFull() {
		return Result{Err: ErrEntryFull}
	}
	value, err := execute(c, command)
	if errors.Is(err, ErrMalformed) || errors.Is(err, model.ErrUnknownOpcode) || errors.Is(err, model.ErrNewerFormat) {
		return s.fail(index, err)
	}
	return Result{Value: value, Err: err}
}

// execute decodes a command and writes its effects to the draft. If the command is refused, its writes are discarded.
// The writes of earlier commands in the same entry remain.
func execute(c *change, command []byte) (any, error) {
	e, err := openEntry(command)
	if err != nil {
		return nil, err
	}
	d, known := dispatch[e.op]
	if !known || e.version > commandVersion {
		if e.ignorable {
			return nil, nil
		}
		return nil, fmt.Errorf("%w: opcode %d version %d; install the version of rota that wrote it", model.ErrUnknownOpcode, e.op, e.version)
	}
	if err := c.checkStamp(e.stamp); err != nil {
		return nil, err
	}
	c.actor = e.actor
	earlierRecords := len(c.draft.records)
	value, err := d.apply(c, e.body)
	finishHolds(c)
	c.chargeEntry(e.op)
	if err != nil {
		c.draft.Drop()
		c.draft.records = c.draft.records[:earlierRecords]
		return nil, err
	}
	c.draft.Keep()
	return value, nil
}

// Try is a dry run of an encoded command, which must not be a batch. It returns the result that Apply would return now,
// and the index of the state that it used. The store is not changed. Try is safe for concurrent use.
func (s *Store) Try(command []byte) (Result, uint64) {
	v := s.Read()
	value, err := execute(v.trial(new(graphs)), command)
	return Result{Value: value, Err: err}, v.index
}

// trial begins a transaction on top of v that is never committed.
func (v *View) trial(g *graphs) *change {
	return &change{View: View{rows: v.rows, index: v.index + 1, draft: newDraft(v.rows)}, graphs: g}
}

// fail records that the entry with the given index cannot be applied, which stops the store.
func (s *Store) fail(index uint64, err error) Result {
	s.fault = fmt.Errorf("cannot apply log entry %d: %w", index-s.state.Load().base, err)
	return Result{Err: s.fault}
}

// Snapshot returns an immutable snapshot of the current state, which Raft can write to disk while Apply continues.
func (s *Store) Snapshot() (raft.FSMSnapshot, error) {
	if s.fault != nil {
		return nil, s.fault
	}
	st := s.state.Load()
	return &snapshot{st.view(), st.base, s.archiver}, nil
}

// Restore replaces the whole state with the contents of a snapshot, and wakes the readers that are waiting on the old
// state. If the snapshot cannot be read, the old state remains. A newer log format stops the store.
func (s *Store) Restore(r io.ReadCloser) error {
	defer r.Close()
	st := newState()
	if err := readSnapshot(r, st); err != nil {
		return fmt.Errorf("restoring a snapshot: %w", err)
	}
	if err := model.CheckKnownFormat(st.settings.Load().Format, model.Format); err != nil {
		s.fault = err
		s.fatal(err)
		return nil // Raft would retry after an error, or report the snapshot as damaged.
	}
	st.ring.restartAfter(st.index.Load())
	st.archiver = s.archiver
	old := s.state.Swap(st)
	old.abandon()
	s.announceAdvance()
	return nil
}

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

// Store is the replicated state of one node. It is a raft.FSM.
type Store struct {
	state atomic.Pointer[state]
	fatal func(error)
	// fault is the first entry that could not be applied. From then on nothing is
	// applied and no snapshot is made: it would hide the entry for ever. Only
	// raft's goroutine touches it.
	fault error
	// checked is the state at the last entry that had it compared.
	checked atomic.Pointer[View]
	// appended is when a leader took the last entry into its log, by its wall clock.
	appended atomic.Int64
	// advanced is what Advanced has returned since the last entry; nil: nothing.
	advanced atomic.Pointer[chan struct{}]
	// stall is the function that StallApply has set, or nil.
	stall atomic.Pointer[func()]
	// archiver may be nil.
	archiver Archiver
}

// state is one life of the database: a restore replaces it whole.
type state struct {
	// mu is held while a view is taken, and while a small entry is committed. It is never held for long, because
	// heartbeats and the executor read the state: a reader that waited for a slow entry would cost its node the lease.
	mu sync.Mutex
	// pinned is the state before the large entry that is being committed, and nil at other times. mu guards it.
	pinned *View
	// index of the last entry applied.
	index atomic.Uint64
	// settings are those after the last entry, for those who ask often; never nil.
	settings atomic.Pointer[model.Settings]
	// base is how far index is ahead of raft's own: a restored backup takes its indexes
	// with it, and what comes after it must have greater ones. It never changes.
	base uint64
	// ring has the latest changes; mu guards it.
	ring changeRing
	// Only Apply changes db and cataloger, and only while it holds mu or pinned is set.
	db        *memstore.DB
	cataloger *catalog.Writer
	// graphs and draft belong to Apply.
	graphs graphs
	draft  *draft
	// fires belongs to the goroutine that fills the state from a snapshot.
	fires fireLoader
	// abandoned is closed when a restore has replaced this state.
	abandoned chan struct{}
	// archiver is that of the store. It is nil while a restored backup is built.
	archiver Archiver
}

// NewStore returns an empty store. fatal is called, from Apply and at most once,
// with the fault after which this replica cannot go on: it should end the
// process. The store refuses every later entry and snapshot by itself.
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

// Clock returns what was made of cluster time by the last applied entry. Any goroutine may
// call it; it does not wait.
func (s *Store) Clock() model.Clock {
	return s.state.Load().settings.Load().ClockOrZero()
}

// Settings returns the cluster's settings after the last applied entry. Any goroutine may call it; it does not wait.
func (s *Store) Settings() *model.Settings { return s.state.Load().settings.Load() }

// RaftTimings returns the timings that the cluster has agreed on by the last applied entry. Any goroutine may call it;
// it does not wait for an entry that is being applied.
func (s *Store) RaftTimings() model.RaftTimings {
	if settings := s.state.Load().settings.Load(); settings != nil {
		return settings.RaftTimings()
	}
	return model.RaftTimingsFor(0, 0)
}

// Appended returns when a leader took the last entry that this process has applied, by that leader's wall
// clock; unset if there was none. Any goroutine may call it.
func (s *Store) Appended() model.Time { return model.Time(s.appended.Load()) }

// IndexOf returns the index under which the store shows an entry that has this index in
// raft. Both are the same until a backup has been restored.
func (s *Store) IndexOf(entry uint64) uint64 { return s.state.Load().base + entry }

// Replaced returns a channel that closes when a restore replaces the whole state.
func (s *Store) Replaced() <-chan struct{} { return s.state.Load().abandoned }

// Read returns a view of the state as it is now: whole entries, exactly those up
// to the view's index. Any goroutine may call it. It does not wait for a slow
// entry, but returns the state before that entry.
func (s *Store) Read() *View { return s.state.Load().view() }

// Watch returns a view that remembers what is read through it, for [View.Wait].
// A restore counts as a change of everything.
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

// viewLocked makes snapshots only when they are asked for: each has the next entry copy what it changes, and most
// entries have no reader on a follower, or while the log is replayed.
func (st *state) viewLocked() *View {
	if st.pinned != nil {
		v := *st.pinned
		return &v
	}
	return &View{rows: st.db.Snapshot(), index: st.index.Load(), known: st.settings.Load(), catalog: st.cataloger.Publish()}
}

// change returns the state as a command of the entry with that index sees it.
func (st *state) change(index uint64) *change {
	return &change{View: View{rows: st.db.Draft(), index: index, draft: st.draft, known: st.settings.Load()}, graphs: &st.graphs}
}

// abandon wakes the readers of a state that another has replaced.
func (st *state) abandon() {
	close(st.abandoned)
	st.db.Abandon()
}

// smallCommit is the largest number of rows that are committed while readers wait, which takes about a millisecond.
// Larger entries pin a view first. That is not done for every entry, because a view makes the commit copy tree nodes.
const smallCommit = 256

// commit puts the draft of the entry with that index into the database, and shows it to readers. It returns the records
// that it has passed to the archiver, if there is one.
func (st *state) commit(index uint64) []Record { return st.commitStalled(index, func() {}) }

// commitStalled is commit, but calls stall before it writes the rows of a large entry.
func (st *state) commitStalled(index uint64, stall func()) []Record {
	set := st.draft.written(tableSettings)
	st.mu.Lock()
	defer st.mu.Unlock()
	if st.draft.EntryWrites() > smallCommit {
		st.writePinned(index, stall)
	} else {
		st.draft.commit(st.db, index, func(before, after any) {
			st.cataloger.Update(before, after)
			st.ring.record(index, before, after)
		})
	}
	st.db.Commit()
	if set {
		st.readSettings()
	}
	records := st.draft.records
	st.draft.records = nil
	st.archive(st.index.Load(), index, records)
	st.index.Store(index)
	st.ring.announce()
	return records
}

// writePinned writes the draft to the database while readers get the state before it. The caller holds st.mu, which is
// released in the meantime.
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
		st.ring.record(index, before, after)
	})
}

// readSettings has a state know the settings that its database holds by now.
func (st *state) readSettings() {
	v := View{rows: st.db.Draft()}
	st.settings.Store(v.Settings())
}

// Result is what Apply answers for one command.
type Result struct {
	Value any
	Err   error
}

// BatchResult is what Apply answers for a Batch, in the order of its commands.
type BatchResult []Result

// Apply applies one log entry. It is called by raft, from one goroutine.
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

// applyEntry runs the commands of an entry without a lock, since they write only to the draft.
func (s *Store) applyEntry(st *state, entry *raft.Log) any {
	index := st.base + entry.Index
	answer := s.applyData(st, index, entry.Data)
	s.callStall()
	if s.fault != nil {
		return answer // the state stays at the entry before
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

// applyOne applies one command of the log.
func (s *Store) applyOne(st *state, index uint64, command []byte) Result {
	if s.fault != nil {
		return Result{Err: s.fault} // an earlier command of the same batch
	}
	c := st.change(index)
	if c.entryIsFull() {
		return Result{Err: ErrEntryFull}
	}
	value, err := execute(c, command)
	if errors.Is(err, ErrMalformed) || errors.Is(err, model.ErrUnknownOpcode) {
		return s.fail(index, err)
	}
	return Result{Value: value, Err: err}
}

// execute writes to a draft what a command does. A refusal leaves nothing of it there.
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

// Try returns what Apply would answer to a command, which is encoded as an entry of its
// own, and the index of the state that was asked. It writes to a draft that is thrown
// away. Any goroutine may call it.
func (s *Store) Try(command []byte) (Result, uint64) {
	v := s.Read()
	value, err := execute(&change{View: View{rows: v.rows, index: v.index + 1, draft: newDraft(v.rows)}, graphs: new(graphs)}, command)
	return Result{Value: value, Err: err}, v.index
}

func (s *Store) fail(index uint64, err error) Result {
	s.fault = fmt.Errorf("cannot apply log entry %d: %w", index-s.state.Load().base, err)
	return Result{Err: s.fault}
}

// Snapshot returns the state as it is now; raft persists it while Apply goes on.
func (s *Store) Snapshot() (raft.FSMSnapshot, error) {
	if s.fault != nil {
		return nil, s.fault
	}
	st := s.state.Load()
	return &snapshot{st.view(), st.base, s.archiver}, nil
}

// Restore replaces the whole state. Readers of the old one are woken.
func (s *Store) Restore(r io.ReadCloser) error {
	defer r.Close()
	st := newState()
	if err := readSnapshot(r, st); err != nil {
		return fmt.Errorf("restoring a snapshot: %w", err)
	}
	st.ring.restartAfter(st.index.Load())
	st.archiver = s.archiver
	old := s.state.Swap(st)
	old.abandon()
	s.announceAdvance()
	return nil
}

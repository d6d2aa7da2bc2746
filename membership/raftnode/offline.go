package raftnode

import (
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
	"github.com/rota-scheduler/rota/fsm/disk/dirtree"
)

// Offline gives access to the Raft state of a stopped node, and locks its directory until Close. It is not safe for
// concurrent use.
type Offline struct {
	dir    string
	owner  Owner
	stores *Stores
	log    *guardedLog
	stable *guardedStable
	guard  *guard
	close  func() error
	newest *raft.SnapshotMeta // nil if there is no snapshot
}

// Position describes the end of a node's log.
type Position struct {
	// Index and Term identify the last entry. Snapshot is the index of the newest snapshot.
	Index, Term, Snapshot uint64
	// Written is when the leader appended the last command, or zero if that is unknown.
	Written time.Time
	// Servers lists the servers of the latest Raft configuration.
	Servers []raft.Server
}

// offlineStall is how long a disk write may take before it counts as hung, when the state of a stopped node is modified.
const offlineStall = time.Minute

// OpenOffline opens the state in dir and checks it as Open does. Its errors wrap ErrCorrupt,
// ErrLocked or ErrNoSpace where that is the cause, and os.ErrNotExist where there is no state.
func OpenOffline(dir string, owner Owner, logger *slog.Logger, library hclog.Logger) (*Offline, error) {
	if _, err := os.Stat(filepath.Join(dir, boltName)); err != nil {
		return nil, fmt.Errorf("raft log: %w", err)
	}
	return openOrCreateOffline(dir, owner, logger, library)
}

// openOrCreateOffline is like OpenOffline, but creates the state if there is none.
func openOrCreateOffline(dir string, owner Owner, logger *slog.Logger, library hclog.Logger) (*Offline, error) {
	closeStores, stores, err := openStores(dir, &Config{ID: owner.ID, Joined: owner.Joined, Library: library})
	if err != nil {
		return nil, err
	}
	o := &Offline{dir: dir, owner: owner, stores: stores, close: closeStores, guard: newGuard(offlineStall, logger, func(error) {})}
	o.log, o.stable = &guardedLog{store: stores.Log, guard: o.guard}, &guardedStable{store: stores.Stable, guard: o.guard}
	go o.guard.run()
	if err := o.settle(); err != nil {
		return nil, errors.Join(err, o.Close())
	}
	return o, nil
}

// settle checks and repairs the stores, and finds the newest snapshot.
func (o *Offline) settle() (err error) {
	o.newest, err = repair(o.log, o.stable, o.stores.Snapshots, o.owner)
	if err != nil && !errors.Is(err, ErrNoSpace) {
		return corruptError(o.dir, err)
	}
	return err
}

// Replay restores the newest snapshot into machine and applies the rest of the log. That includes entries that may be
// uncommitted, because no quorum remains to tell which were committed.
func (o *Offline) Replay(machine raft.FSM) (Position, error) {
	var p Position
	if o.newest != nil {
		_, source, err := o.stores.Snapshots.Open(o.newest.ID)
		if err != nil {
			return p, corruptError(o.dir, err)
		}
		if err := machine.Restore(source); err != nil {
			return p, fmt.Errorf("snapshot %s in %s: %w", o.newest.ID, o.dir, err)
		}
		p = Position{Index: o.newest.Index, Term: o.newest.Term, Snapshot: o.newest.Index, Servers: o.newest.Configuration.Servers}
	}
	last, err := o.log.LastIndex()
	if err != nil {
		return p, corruptError(o.dir, err)
	}
	for i := p.Index + 1; i <= last; i++ {
		var entry raft.Log
		if err := o.log.read(i, &entry); err != nil {
			return p, corruptError(o.dir, err)
		}
		switch entry.Type {
		case raft.LogCommand:
			machine.Apply(&entry)
			p.Written = entry.AppendedAt
		case raft.LogConfiguration:
			p.Servers = raft.DecodeConfiguration(entry.Data).Servers
		}
		p.Index, p.Term = i, entry.Term
	}
	return p, nil
}

// BeginAnew makes the node the only server of a new cluster. The cluster starts from the state in machine, at the given
// log position. The change takes effect atomically when the new snapshot is renamed into place. An earlier crash leaves
// the old state intact; after a later crash, the next start finishes the cleanup.
func (o *Offline) BeginAnew(machine raft.FSM, at Position, self raft.Server) error {
	term, err := o.stable.GetUint64([]byte("CurrentTerm"))
	if err != nil {
		return corruptError(o.dir, err)
	}
	// With a new term, the snapshot is newer than all others and contradicts the log, so the log is discarded. It is
	// always safe for a node to increase its term.
	term = max(term, at.Term) + 1
	if err := o.stores.Stable.Set([]byte("CurrentTerm"), sealValue([]byte("CurrentTerm"), binary.BigEndian.AppendUint64(nil, term))); err != nil {
		return writeError("store the term", err)
	}
	if err := o.writeSnapshot(machine, at.Index, term, self); err != nil {
		return fmt.Errorf("nothing was changed: %w", writeError("write the new snapshot", err))
	}
	return o.completeAnew()
}

func (o *Offline) writeSnapshot(machine raft.FSM, index, term uint64, self raft.Server) error {
	snapshot, err := machine.Snapshot()
	if err != nil {
		return err
	}
	defer snapshot.Release()
	_, unused := raft.NewInmemTransport(self.Address) // needed only to encode the address
	defer unused.Close()
	sink, err := o.stores.Snapshots.Create(1, index, term, raft.Configuration{Servers: []raft.Server{self}}, 1, unused)
	if err != nil {
		return err
	}
	return snapshot.Persist(sink)
}

// completeAnew deletes the log and the snapshots of the previous cluster.
func (o *Offline) completeAnew() error {
	if err := o.settle(); err != nil {
		return err
	}
	dir := filepath.Join(o.dir, snapshotDir)
	entries, err := os.ReadDir(dir)
	if err != nil {
		return fmt.Errorf("list snapshots: %w", err)
	}
	for _, e := range entries {
		if e.Name() != o.newest.ID {
			if err := dirtree.Remove(filepath.Join(dir, e.Name())); err != nil {
				return fmt.Errorf("remove an old snapshot: %w", err)
			}
		}
	}
	return atomicfile.SyncDir(dir)
}

// Close closes the stores and unlocks the directory.
func (o *Offline) Close() error {
	o.guard.close()
	<-o.guard.done
	return o.close()
}

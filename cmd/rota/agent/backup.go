package agent

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/logformat"
	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/proposer"
	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/security"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi"
)

// Reads that only the leader answers, and only once it has made sure that it leads.
const (
	// pathIndex answers with an index.
	pathIndex = "/v1/internal/index"
	// pathFresh is for clusters of log format 2: their leader may be of a version that has only this.
	pathFresh = "/v1/nodes?consistent&per_page=1"
)

// Bounds of a restore: of its last entry, which every node takes as long for as for a
// snapshot of that size, and of the wait for the leader's loops to begin again.
const (
	restoreTimeout = 10 * time.Minute
	restartTimeout = 10 * time.Second
)

// dropTimeout bounds the command that removes staged pieces.
const dropTimeout = 5 * time.Second

var errRestoring = fmt.Errorf("%w: another restore is under way: wait for its end", model.ErrConflict)

// backups reads the state of the cluster for a backup, and restores one. It implements httpapi.Backups.
type backups struct {
	*cluster
	formats  *logformat.Tracker
	security *security.Manager
	version  string     // of this program
	restores sync.Mutex // held during a restore: one at a time
}

// Backup returns a state to back up. This node reads it, whichever leads: that costs the
// leader, which has fires to decide, next to nothing.
func (b *backups) Backup(ctx context.Context, stale bool) (*fsm.View, model.BackupHeader, error) {
	if !stale {
		index, err := b.freshIndex(ctx)
		if err == nil {
			err = b.WaitApplied(ctx, index)
		}
		if err != nil {
			return nil, model.BackupHeader{}, fmt.Errorf("finding the newest state: %w", err)
		}
	}
	v := b.store.Read()
	// The time comes after the state: what is due later had surely not started in it.
	return v, model.BackupHeader{CreatedAt: b.clock.Now(), Node: b.self.Name, RotaVersion: b.version}, nil
}

// freshIndex returns an index that has every write which was acknowledged before the call.
func (b *backups) freshIndex(ctx context.Context) (uint64, error) {
	if b.IsLeader() {
		return b.ReadIndex(ctx)
	}
	leader, ok := b.Leader()
	if !ok || leader.ID == b.self.ID {
		return 0, transport.ErrNoLeader
	}
	addr := transport.IdentifiedAddr(leader.ID, leader.HTTP)
	if !b.store.Read().Settings().Supports(model.FeatureReadIndexRoute) {
		var list api.List[json.RawMessage]
		err := b.caller.Call(ctx, addr, http.MethodGet, pathFresh, nil, &list)
		return list.Index, err
	}
	var index uint64
	err := b.caller.Call(ctx, addr, http.MethodGet, pathIndex, nil, &index)
	return index, err
}

// Restore replaces the state of the cluster by a backup. The leader tries it first; then
// the backup goes through the log in pieces, and one last entry has each node restore it.
func (b *backups) Restore(ctx context.Context, backup io.Reader, opt model.RestoreOptions) (*model.RestoreResult, uint64, error) {
	if !b.restores.TryLock() {
		return nil, 0, errRestoring
	}
	defer b.restores.Unlock()
	if err := b.formats.MayWrite(model.OpRestoreBackup); err != nil {
		return nil, 0, err
	}
	pieces, err := piecesOf(backup)
	if err != nil {
		return nil, 0, err
	}
	clock := b.store.Clock()
	now := b.clock.Now()
	tried, err := b.store.TryRestore(now, opt, pieces.reader())
	if err != nil {
		return nil, 0, err
	}
	// Whatever goes wrong from here on, nothing of it stays in the nodes' memory.
	defer b.dropStaged(context.WithoutCancel(ctx))
	id := b.self.ID + "/" + now.String()
	if err := b.stage(ctx, id, pieces); err != nil {
		return nil, 0, err
	}
	last := fsm.EncodeBy(httpapi.ActorOf(ctx), model.OpRestoreBackup, fsm.RestoreBackup{
		At: now, ID: id, Pieces: len(pieces), Pin: b.security.OpensPin(&tried.Backup), RestoreOptions: opt,
	})
	fsm.Stamp(last, clock)
	return b.restoreStaged(ctx, last)
}

// pieces are the parts of a backup that fit into entries.
type pieces [][]byte

func piecesOf(r io.Reader) (pieces, error) {
	var all pieces
	for {
		piece := make([]byte, fsm.MaxStagedPiece)
		n, err := io.ReadFull(r, piece)
		if n > 0 {
			all = append(all, piece[:n])
		}
		if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
			return all, nil
		}
		if err != nil {
			return nil, err
		}
	}
}

func (p pieces) reader() io.Reader {
	readers := make([]io.Reader, len(p))
	for i := range p {
		readers[i] = bytes.NewReader(p[i])
	}
	return io.MultiReader(readers...)
}

// stage puts the pieces into the log. Whatever its error, nothing has been restored.
func (b *backups) stage(ctx context.Context, id string, all pieces) error {
	for i, piece := range all {
		_, _, err := b.proposer.Propose(ctx, model.OpStageBackup, fsm.StageBackup{ID: id, Piece: i, Data: piece})
		if errors.Is(err, model.ErrUnknownFate) {
			err = fmt.Errorf("%w: the leader has changed", transport.ErrNoLeader)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// dropStaged removes the pieces of a restore that will not go on.
func (b *backups) dropStaged(ctx context.Context) {
	if !b.store.Read().Staging() {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, dropTimeout)
	defer cancel()
	if _, _, err := b.proposer.Propose(ctx, model.OpStageBackup, fsm.StageBackup{}); err != nil && ctx.Err() == nil {
		b.logger.Warn("what a restore has left in memory stays there until the leader changes or a backup is restored", "error", err)
	}
}

// restoreStaged writes the entry that restores, and returns once the cluster takes writes
// again. A client that goes away does not stop it.
func (b *backups) restoreStaged(ctx context.Context, last []byte) (*model.RestoreResult, uint64, error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), restoreTimeout)
	defer cancel()
	before := b.term.Load()
	applied, err := b.proposer.Apply(ctx, last)
	switch {
	case errors.Is(err, model.ErrUnknownFate):
		return nil, 0, proposer.UnknownFate(err)
	case err != nil:
		return nil, 0, fmt.Errorf("%w: %w", transport.ErrNoLeader, err)
	}
	answer, _ := applied.Response.(fsm.Result)
	result, _ := answer.Value.(*model.RestoreResult)
	if answer.Err != nil || result == nil {
		return nil, 0, answer.Err
	}
	b.logger.Warn("the state of the cluster was restored from a backup", "created_at", result.CreatedAt, "jobs", result.Jobs,
		"runs", result.Runs, "ended_runs", result.Ended, "replaced_jobs", result.Replaced)
	ctx, cancel = context.WithTimeout(ctx, restartTimeout)
	defer cancel()
	for ctx.Err() == nil && b.raft.IsLeader() {
		if term := b.term.Load(); term != nil && term != before {
			break
		}
		select {
		case <-ctx.Done():
		case <-time.After(time.Millisecond):
		}
	}
	return result, applied.Index, nil
}

// errReplaced ends a term's loops, which begin again on the state that a restore has brought.
var errReplaced = fmt.Errorf("the state was restored from a backup: %w", context.Canceled)

// watchRestore returns errReplaced once the state that replaced belongs to is gone.
func watchRestore(ctx context.Context, replaced <-chan struct{}) error {
	select {
	case <-ctx.Done():
		return nil
	case <-replaced:
		return errReplaced
	}
}

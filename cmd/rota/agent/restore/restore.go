package restore

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/raftnode/proposer"
	"github.com/rota-scheduler/rota/scheduling/leader"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/httpapi"
	"github.com/rota-scheduler/rota/transport/tick"
)

// Bounds of a restore: of its last entry, which every node takes as long for as for a
// snapshot of that size, and of the wait for the leader's loops to begin again.
const (
	restoreTimeout = 10 * time.Minute
	restartTimeout = 10 * time.Second
)

// dropTimeout bounds the command that removes staged pieces.
const dropTimeout = 5 * time.Second

var errRestoring = fmt.Errorf("%w: another restore is in progress: wait until it has finished", model.ErrConflict)

// Config holds the dependencies of a Restorer.
type Config struct {
	NodeID   string
	Store    *fsm.Store
	Now      func() model.Time
	Proposer *proposer.Proposer
	// MayWrite refuses a command that some member could not apply.
	MayWrite func(op model.Opcode, command any) error
	// OpensPin returns the backup's certificate pin if this node's key file opens its key, and "" otherwise.
	OpensPin func(backup *model.Security) string
	// IsLeader reports whether Raft considers this node the leader.
	IsLeader func() bool
	// Term returns the running leader loops, or nil. A restore restarts them, which changes the result.
	Term   func() *leader.Leader
	Logger *slog.Logger
}

// Restorer restores backups on the leader.
type Restorer struct {
	cfg      Config
	restores sync.Mutex // held during a restore: one at a time
}

// New returns a Restorer.
func New(cfg Config) *Restorer { return &Restorer{cfg: cfg} }

// Restore replaces the state of the cluster by a backup. The leader tries it first; then
// the backup goes through the log in pieces, and one last entry has each node restore it.
func (b *Restorer) Restore(ctx context.Context, backup io.Reader, opt model.RestoreOptions) (*model.RestoreResult, uint64, error) {
	if !b.restores.TryLock() {
		return nil, 0, errRestoring
	}
	defer b.restores.Unlock()
	if err := b.cfg.MayWrite(model.OpRestoreBackup, nil); err != nil {
		return nil, 0, err
	}
	pieces, err := piecesOf(backup)
	if err != nil {
		return nil, 0, err
	}
	clock := b.cfg.Store.Clock()
	now := b.cfg.Now()
	tried, err := b.cfg.Store.TryRestore(now, opt, pieces.reader())
	if err != nil {
		return nil, 0, err
	}
	// Whatever goes wrong from here on, nothing of it stays in the nodes' memory.
	defer b.DropStaged(context.WithoutCancel(ctx))
	id := b.cfg.NodeID + "/" + now.String()
	if err := b.stage(ctx, id, pieces); err != nil {
		return nil, 0, err
	}
	last := fsm.EncodeBy(httpapi.ActorOf(ctx), model.OpRestoreBackup, fsm.RestoreBackup{
		At: now, ID: id, Pieces: len(pieces), Pin: b.cfg.OpensPin(&tried.Backup), RestoreOptions: opt,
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
func (b *Restorer) stage(ctx context.Context, id string, all pieces) error {
	for i, piece := range all {
		_, _, err := b.cfg.Proposer.Propose(ctx, model.OpStageBackup, fsm.StageBackup{ID: id, Piece: i, Data: piece})
		if errors.Is(err, model.ErrUnknownFate) {
			err = fmt.Errorf("%w: the leader has changed", transport.ErrNoLeader)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// DropStaged removes the pieces of a restore that will not go on.
func (b *Restorer) DropStaged(ctx context.Context) {
	if !b.cfg.Store.Read().Staging() {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, dropTimeout)
	defer cancel()
	if _, _, err := b.cfg.Proposer.Propose(ctx, model.OpStageBackup, fsm.StageBackup{}); err != nil && ctx.Err() == nil {
		b.cfg.Logger.Warn("cannot discard the data of an unfinished restore; it stays in memory until the leader changes or a backup is restored", "error", err)
	}
}

// restoreStaged writes the entry that restores, and returns once the cluster takes writes
// again. A client that goes away does not stop it.
func (b *Restorer) restoreStaged(ctx context.Context, last []byte) (*model.RestoreResult, uint64, error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), restoreTimeout)
	defer cancel()
	before := b.cfg.Term()
	applied, err := b.cfg.Proposer.Apply(ctx, last)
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
	b.cfg.Logger.Warn("the state of the cluster was restored from a backup", "created_at", result.CreatedAt, "jobs", result.Jobs,
		"runs", result.Runs, "ended_runs", result.Ended, "replaced_jobs", result.Replaced)
	ctx, cancel = context.WithTimeout(ctx, restartTimeout)
	defer cancel()
	for ctx.Err() == nil && b.cfg.IsLeader() {
		if term := b.cfg.Term(); term != nil && term != before {
			break
		}
		tick.Sleep(ctx, time.Millisecond)
	}
	return result, applied.Index, nil
}

// errReplaced ends a term's loops, which begin again on the state that a restore has brought.
var errReplaced = fmt.Errorf("the state was restored from a backup: %w", context.Canceled)

// Watch returns errReplaced once the state that replaced belongs to is gone.
func Watch(ctx context.Context, replaced <-chan struct{}) error {
	select {
	case <-ctx.Done():
		return nil
	case <-replaced:
		return errReplaced
	}
}

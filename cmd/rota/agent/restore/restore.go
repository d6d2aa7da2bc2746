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
	"github.com/rota-scheduler/rota/fsm/backup"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/raftnode/proposer"
	"github.com/rota-scheduler/rota/scheduling/archive"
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
	Archive  *archive.Archive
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

// Restore replaces the state of the cluster with a backup. The leader first tries the state, and then stores the archived
// records. Only then does the state go through the log in pieces, and one last entry makes each server restore it.
func (b *Restorer) Restore(ctx context.Context, r io.Reader, opt model.RestoreOptions) (*model.RestoreResult, uint64, error) {
	if !b.restores.TryLock() {
		return nil, 0, errRestoring
	}
	defer b.restores.Unlock()
	if err := b.cfg.MayWrite(model.OpRestoreBackup, nil); err != nil {
		return nil, 0, err
	}
	from, err := backup.NewReader(r, backup.Parts{Optional: opt.Partial || opt.NoHistory})
	if err != nil {
		return nil, 0, err
	}
	if opt.ArchiveOnly {
		return b.restoreArchiveOnly(ctx, from, opt)
	}
	pieces, err := piecesOf(from)
	if err != nil {
		return nil, 0, err
	}
	tried, err := b.cfg.Store.TryRestore(b.cfg.Now(), opt, pieces.reader())
	if err != nil {
		return nil, 0, err
	}
	pin := b.cfg.OpensPin(&tried.Backup)
	opt.RevokeTokens, err = revokesTokens(b.cfg.Store.Settings(), opt, tried, pin)
	if err != nil {
		return nil, 0, err
	}
	withdraw, err := b.restoreArchive(ctx, from, opt, tried)
	if err != nil {
		return nil, 0, err
	}
	hasArchive := from.Archive != nil && !opt.NoHistory && !tried.ArchiveIncomplete
	result, index, err := b.restoreState(ctx, pieces, fsm.RestoreBackup{Pin: pin, HasArchive: hasArchive, RestoreOptions: opt})
	if err != nil {
		if !errors.Is(err, model.ErrUnknownFate) {
			withdraw()
		}
		return nil, 0, err
	}
	result.ArchivedRuns, result.ArchiveIncomplete = tried.ArchivedRuns, tried.ArchiveIncomplete
	return result, index, nil
}

// restoreState writes the pieces of a state to the log, followed by the command, which it completes.
func (b *Restorer) restoreState(ctx context.Context, all pieces, cmd fsm.RestoreBackup) (*model.RestoreResult, uint64, error) {
	clock := b.cfg.Store.Clock()
	cmd.At, cmd.Pieces = b.cfg.Now(), len(all)
	cmd.ID = b.cfg.NodeID + "/" + cmd.At.String()
	defer b.DropStaged(context.WithoutCancel(ctx)) // after a failure, the pieces must not stay in the servers' memory
	if err := b.stage(ctx, cmd.ID, all); err != nil {
		return nil, 0, err
	}
	last := fsm.EncodeBy(httpapi.ActorOf(ctx), model.OpRestoreBackup, cmd)
	fsm.Stamp(last, clock)
	return b.restoreStaged(ctx, last)
}

// pieces are the parts of a backup that fit into entries.
type pieces [][]byte

func piecesOf(r io.Reader) (pieces, error) {
	var all pieces
	for len(all) <= fsm.MaxStateBytes/fsm.MaxStagedPiece {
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
	return nil, fmt.Errorf("%w: the compressed state of the backup exceeds %s", model.ErrTooLarge, input.RoundedSize(fsm.MaxStateBytes))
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

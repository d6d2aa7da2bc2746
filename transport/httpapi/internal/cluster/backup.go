package cluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// BackupMedia is the content type of a backup.
const BackupMedia = "application/octet-stream"

// Backups is what the node does for backups. Its methods are called from any number of
// goroutines.
type Backups interface {
	// Backup chooses a state that has every write that was acknowledged before the call, or this node's own state if stale
	// is true. It returns the state's index, and a function that writes its backup once. An error wraps
	// transport.ErrNoLeader or the error of ctx.
	Backup(ctx context.Context, stale bool) (index uint64, write func(context.Context, io.Writer) error, err error)
	// Restore is called on the leader. It returns what was done and the index from which on a
	// replica shows it. An error wraps a refusal of fsm, or one of transport's about the
	// leader.
	Restore(ctx context.Context, backup io.Reader, opt model.RestoreOptions) (*model.RestoreResult, uint64, error)
}

// errOldState: what the node shows may lie far back, and nobody would see it in the backup.
var errOldState = respond.NewError(http.StatusServiceUnavailable, api.CodeNoLeader,
	"this node has had no contact with a leader since it started, so it cannot tell which entries of its log are committed: "+
		"ask a node that has been up for longer; "+respond.AdviceNoMajority+": that works with what is on its disk")

// GetBackup serves GET /v1/backup: a stream that its checksum ends.
func (a *API) GetBackup(w http.ResponseWriter, r *http.Request) error {
	if a.Backups == nil {
		return respond.NoSuchPath(w, r)
	}
	stale, err := decode.FlagOf(r.URL.Query(), "stale")
	if err != nil {
		return err
	}
	release, err := a.Limits.Backups.Take()
	if err != nil {
		return err
	}
	defer release()
	if stale && a.Replayed(r.Context()) != nil {
		return errOldState
	}
	ctx, cancel := context.WithTimeout(r.Context(), a.Limits.Propose)
	defer cancel()
	index, write, err := a.Backups.Backup(ctx, stale)
	if errors.Is(err, transport.ErrNoLeader) {
		return fmt.Errorf("%w: %w", respond.ErrNoSave, err)
	}
	if err != nil {
		return err
	}
	respond.SetIndex(w, index)
	w.Header().Set("Content-Type", BackupMedia)
	w.Header().Set("Cache-Control", "no-store")
	if r.Method == http.MethodHead {
		return nil
	}
	if err := limits.Hold(r.Context(), func() error { return write(r.Context(), w) }); err != nil {
		a.Logger.Warn("a backup could not be sent to its end; save it again", "error", err)
		pipeline.Cut(r)
	}
	return nil
}

// Restore serves POST /v1/backup/restore, on the leader.
func (a *API) Restore(w http.ResponseWriter, r *http.Request) error {
	if a.Backups == nil {
		return respond.NoSuchPath(w, r)
	}
	var opt model.RestoreOptions
	flags := map[string]*bool{
		"force": &opt.Force, "no_history": &opt.NoHistory, "catch_up": &opt.CatchUp, "partial": &opt.Partial, "archive_only": &opt.ArchiveOnly,
		"keep_tokens": &opt.KeepTokens, "revoke_tokens": &opt.RevokeTokens,
	}
	for name, flag := range flags {
		var err error
		if *flag, err = decode.FlagOf(r.URL.Query(), name); err != nil {
			return err
		}
	}
	if opt.KeepTokens && opt.RevokeTokens {
		return respond.BadRequest("use only one of keep_tokens and revoke_tokens")
	}
	result, index, err := a.Backups.Restore(r.Context(), r.Body, opt)
	if err != nil {
		return err // clients say what they were doing
	}
	return respond.JSONAt(w, http.StatusOK, index, result)
}

package cluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// BackupMedia is the content type of a backup.
const BackupMedia = "application/octet-stream"

// Backups is what the node does for backups. Its methods are called from any number of
// goroutines.
type Backups interface {
	// Backup returns a state that shows every write that was acknowledged before the call,
	// and what to say of it. If stale it is what this node has, whatever the others do. An
	// error wraps transport.ErrNoLeader or ctx's.
	Backup(ctx context.Context, stale bool) (*fsm.View, model.BackupHeader, error)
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
	v, header, err := a.Backups.Backup(ctx, stale)
	if errors.Is(err, transport.ErrNoLeader) {
		return fmt.Errorf("%w: %w", respond.ErrNoSave, err)
	}
	if err != nil {
		return err
	}
	respond.SetIndex(w, v.Index())
	w.Header().Set("Content-Type", BackupMedia)
	w.Header().Set("Cache-Control", "no-store")
	if r.Method == http.MethodHead {
		return nil
	}
	if err := v.WriteBackup(w, header); err != nil {
		a.Logger.Debug("the download of a backup was interrupted", "error", err)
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
	for name, flag := range map[string]*bool{"force": &opt.Force, "no_history": &opt.NoHistory, "catch_up": &opt.CatchUp} {
		var err error
		if *flag, err = decode.FlagOf(r.URL.Query(), name); err != nil {
			return err
		}
	}
	result, index, err := a.Backups.Restore(r.Context(), r.Body, opt)
	if err != nil {
		return err // clients say what they were doing
	}
	return respond.JSONAt(w, http.StatusOK, index, result)
}

package httpapi

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
)

// backupMedia is the content type of a backup.
const backupMedia = "application/octet-stream"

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
var errOldState = &answerError{http.StatusServiceUnavailable, api.ErrorBody{
	Code: api.CodeNoLeader, Message: "this node has heard from no leader since it was started, and without one it cannot tell which of its log counts: " +
		"ask a node that has been up for longer; " + adviceNoMajority + ": that works with what is on its disk",
}}

// getBackup serves GET /v1/backup: a stream that its checksum ends.
func (a *API) getBackup(w http.ResponseWriter, r *http.Request) error {
	if a.cfg.Backups == nil {
		return noSuchPath(w, r)
	}
	stale, err := flagOf(r.URL.Query(), "stale")
	if err != nil {
		return err
	}
	release, err := a.limits.backups.take()
	if err != nil {
		return err
	}
	defer release()
	if stale && a.replayed(r.Context()) != nil {
		return errOldState
	}
	ctx, cancel := context.WithTimeout(r.Context(), a.limits.propose)
	defer cancel()
	v, header, err := a.cfg.Backups.Backup(ctx, stale)
	if errors.Is(err, transport.ErrNoLeader) {
		return fmt.Errorf("%w: %w", errNoSave, err)
	}
	if err != nil {
		return err
	}
	setIndex(w, v.Index())
	w.Header().Set("Content-Type", backupMedia)
	w.Header().Set("Cache-Control", "no-store")
	if r.Method == http.MethodHead {
		return nil
	}
	if err := v.WriteBackup(w, header); err != nil {
		a.cfg.Logger.Debug("a backup was not taken to its end", "error", err)
		cut(r)
	}
	return nil
}

// restore serves POST /v1/backup/restore, on the leader.
func (a *API) restore(w http.ResponseWriter, r *http.Request) error {
	if a.cfg.Backups == nil {
		return noSuchPath(w, r)
	}
	var opt model.RestoreOptions
	for name, flag := range map[string]*bool{"force": &opt.Force, "no_history": &opt.NoHistory, "catch_up": &opt.CatchUp} {
		var err error
		if *flag, err = flagOf(r.URL.Query(), name); err != nil {
			return err
		}
	}
	result, index, err := a.cfg.Backups.Restore(r.Context(), r.Body, opt)
	if err != nil {
		return err // clients say what they were doing
	}
	setIndex(w, index)
	return writeJSON(w, http.StatusOK, result)
}

// steadyReader gives a client so long for each piece of a large body, and no limit to the whole.
type steadyReader struct {
	io.ReadCloser
	ctl   *http.ResponseController
	limit time.Duration
}

func (s *steadyReader) Read(p []byte) (int, error) {
	_ = s.ctl.SetReadDeadline(time.Now().Add(s.limit)) // a recorder has none
	n, err := s.ReadCloser.Read(p)
	if err != nil {
		_ = s.ctl.SetReadDeadline(time.Time{})
		if err != io.EOF { //nolint:errorlint // as io.Reader demands it
			err = bodyError(err)
		}
	}
	return n, err
}

// bounded refuses bodies that are too large for their path.
func (a *API) bounded(h http.Handler) http.Handler {
	small := http.MaxBytesHandler(h, maxBody)
	large := http.MaxBytesHandler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		steady := *r // also where another node gets the body
		steady.Body = &steadyReader{r.Body, http.NewResponseController(w), a.limits.stall}
		h.ServeHTTP(w, &steady)
	}), fsm.MaxBackupBytes)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == api.RestorePath {
			large.ServeHTTP(w, r)
			return
		}
		small.ServeHTTP(w, r)
	})
}

package api

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Paths of the backup routes.
const (
	BackupPath  = "/v1/backup"
	RestorePath = BackupPath + "/restore"
)

// restoreTimeout bounds a restore, including the upload of an archive of many gigabytes.
const restoreTimeout = 12 * time.Hour

// Backup returns the state and the archive of the cluster as a stream, which the caller must close. Use fsm.VerifyBackup to check
// that the backup is complete. If stale is true, the agent returns its own replica, which works without a leader.
func (c *Client) Backup(ctx context.Context, stale bool) (io.ReadCloser, error) {
	resp, err := c.send(ctx, request{method: http.MethodGet, path: BackupPath, query: queryOf("stale", ifTrue(stale)), unresumable: true})
	if err != nil {
		return nil, err
	}
	return resp.Body, nil
}

// Restore replaces the state of the cluster with a backup. It fails with CodeConflict if the cluster has jobs or opt
// lacks a choice about tokens, and with CodeInvalid if the backup is unusable. In these cases, nothing is changed.
func (c *Client) Restore(ctx context.Context, backup io.Reader, opt model.RestoreOptions) (model.RestoreResult, error) {
	if opt.RevokeTokens {
		if err := c.checkRevokesTokens(ctx); err != nil {
			return model.RestoreResult{}, fmt.Errorf("restoring with revoked tokens: %w", err)
		}
	}
	r := request{method: http.MethodPost, path: RestorePath, stream: backup, wait: restoreTimeout}
	r.header = http.Header{"Content-Type": {"application/octet-stream"}}
	r.query = queryOf("force", ifTrue(opt.Force), "no_history", ifTrue(opt.NoHistory), "catch_up", ifTrue(opt.CatchUp),
		"partial", ifTrue(opt.Partial), "archive_only", ifTrue(opt.ArchiveOnly), "keep_tokens", ifTrue(opt.KeepTokens), "revoke_tokens", ifTrue(opt.RevokeTokens))
	result, err := write[model.RestoreResult](ctx, c, r)
	if err != nil {
		return result, fmt.Errorf("restoring: %w", err)
	}
	return result, nil
}

// checkRevokesTokens returns an error while the leader may run the previous release, which would ignore revoke_tokens.
func (c *Client) checkRevokesTokens(ctx context.Context) error {
	settings, err := c.Settings(ctx, Read{})
	if err != nil {
		return err
	}
	return settings.CheckFeature(model.FeatureRestoreRevokesTokens)
}

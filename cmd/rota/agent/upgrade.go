package agent

import (
	"cmp"
	"context"
	"path/filepath"

	"github.com/rota-scheduler/rota/cmd/rota/agent/logformat"
	"github.com/rota-scheduler/rota/membership"
)

// followHold keeps the log format that this node announces by gossip in step with its hold.
func (a *Agent) followHold(ctx context.Context) error {
	return a.hold.Run(ctx, a.gossip.Self().FormatVersion, func(format int) error {
		return a.gossip.UpdateMeta(ctx, func(announced *membership.Attributes) { announced.FormatVersion = format })
	})
}

// upgradeBackupDir returns the directory for the backup that precedes a new log format.
func (a *Agent) upgradeBackupDir() string {
	if a.seams.Stores != nil {
		return "" // a simulation has no disk
	}
	return filepath.Join(cmp.Or(a.cfg.Backup.Dir, a.cfg.DataDir), logformat.BackupDir)
}

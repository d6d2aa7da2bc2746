// Package operations implements the commands that operate a running cluster: its nodes, settings, clock, upgrades and
// backups.
package operations

import (
	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
)

// Commands returns the top-level commands of this group.
func Commands(a *app.App) []*cobra.Command {
	return []*cobra.Command{
		nodesCommand(a), nodeCommand(a), leaderCommand(a), settingsCommand(a), autoscaleCommand(a), clockCommand(a),
		upgradeCommand(a), backupCommand(a),
	}
}

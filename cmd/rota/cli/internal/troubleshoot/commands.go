// Package troubleshoot implements the commands that explain what the cluster has done, is doing and will do. They change
// nothing.
package troubleshoot

import (
	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
)

// Commands returns the top-level commands of this group.
func Commands(a *app.App) []*cobra.Command {
	return []*cobra.Command{
		whyCommand(a), healthCommand(a), topCommand(a), nextCommand(a), readyCommand(a), firesCommand(a),
		accountCommand(a), trendCommand(a), eventsCommand(a), monitorCommand(a),
	}
}

// Package jobs implements the commands that show and change stored jobs and their versions.
package jobs

import (
	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
)

// Commands returns the top-level commands of this group.
func Commands(a *app.App) []*cobra.Command {
	return []*cobra.Command{
		jobsCommand(a), jobCommand(a), pauseCommand(a), resumeCommand(a), deleteCommand(a), historyCommand(a),
		diffCommand(a), rollbackCommand(a),
	}
}

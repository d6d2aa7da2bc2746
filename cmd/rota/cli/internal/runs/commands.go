// Package runs implements the commands that start, show, follow and change runs. Commands that wait for a run or its
// output reconnect when an agent fails, and continue where they stopped.
package runs

import (
	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
)

// Commands returns the top-level commands of this group.
func Commands(a *app.App) []*cobra.Command {
	return []*cobra.Command{
		runCommand(a), statusCommand(a), logsCommand(a), runsCommand(a), shardsCommand(a), cancelCommand(a),
		retryCommand(a), updateCommand(a), approveCommand(a), rejectCommand(a), backfillCommand(a), healCommand(a), dismissCommand(a),
		eraseCommand(a),
	}
}

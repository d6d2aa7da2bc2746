// Package alerts implements the commands that manage receivers, notifications and silences.
package alerts

import (
	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
)

// Commands returns the top-level commands of this group.
func Commands(a *app.App) []*cobra.Command {
	return []*cobra.Command{receiversCommand(a), notifyCommand(a), notificationsCommand(a), silenceCommand(a)}
}

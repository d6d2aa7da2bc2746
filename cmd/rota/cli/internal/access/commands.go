// Package access implements the commands that manage contexts, sessions and tokens, and show the audit trail.
package access

import (
	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
)

// Commands returns the top-level commands of this group.
func Commands(a *app.App) []*cobra.Command {
	return []*cobra.Command{
		contextCommand(a), loginCommand(a), logoutCommand(a), whoamiCommand(a), tokenCommand(a), keyCommand(a),
		auditCommand(a),
	}
}

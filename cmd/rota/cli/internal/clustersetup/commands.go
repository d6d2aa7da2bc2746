// Package clustersetup implements the commands that create and secure a cluster. "rota init" and "rota agent" link the
// server, so the main package adds them.
package clustersetup

import (
	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
)

// Commands returns the top-level commands of this group, except for [DevCommand].
func Commands(a *app.App) []*cobra.Command {
	return []*cobra.Command{keygenCommand(a), secureCommand(a)}
}

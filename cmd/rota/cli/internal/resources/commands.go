// Package resources implements the commands that manage the objects that jobs share, such as secrets, calendars and
// pools.
package resources

import (
	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
)

// Commands returns the top-level commands of this group.
func Commands(a *app.App) []*cobra.Command {
	return []*cobra.Command{
		secretCommand(a), calendarsCommand(a), executorsCommand(a), poolsCommand(a), quotasCommand(a),
		a.WithWatch(defaultsCommand(a)),
	}
}

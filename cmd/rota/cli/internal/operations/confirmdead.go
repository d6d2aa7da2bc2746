package operations

import (
	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/transport/api"
)

func confirmDeadCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:   "confirm-dead NODE",
		Short: "Confirm that a lost node is off, so that its work restarts immediately",
		Long: `Confirm that the machine of a lost node is powered off or no longer exists. Check this yourself
before you run the command.

Work that was running on a lost node normally restarts elsewhere only when it is certain to have
stopped. By default that takes about as long as the work had been running, from 40 seconds to just
over 10 minutes. This command restarts the work immediately. If the machine is in fact still
running, the work runs twice.

The command is refused while any node can reach the lost node.`,
		Example: `  rota node confirm-dead n3`,
		Args:    cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			node, err := client.ConfirmDead(cmd.Context(), args[0], api.ConfirmDead{By: app.LocalUser()})
			if err != nil {
				return err
			}
			return a.Say(cmd, node, "Node %s is confirmed dead; its work restarts on other nodes.", node.Name)
		}),
	}
}

package cli

import (
	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/transport/api"
)

func (a *app) confirmDeadCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "confirm-dead NODE",
		Short: "Confirm that a lost node's machine is off, so that its work starts elsewhere at once",
		Long: `Confirm that you have looked, and the machine of a lost node is off: its power is cut, or
it is gone.

Work that ran on a node when contact was lost starts elsewhere only once it has surely
ended there: after 40.5 s, or later if its task has a longer stop_after. With this
command it starts at once. If the machine runs after all, its work runs twice.

Refused while any node is in touch with it.`,
		Example: `  rota node confirm-dead n3`,
		Args:    cobra.ExactArgs(1),
		RunE: a.withClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			node, err := client.ConfirmDead(cmd.Context(), args[0], api.ConfirmDead{By: whoami()})
			if err != nil {
				return err
			}
			return a.say(cmd, node, "Node %s is dead; what it held is done elsewhere.", node.Name)
		}),
	}
}

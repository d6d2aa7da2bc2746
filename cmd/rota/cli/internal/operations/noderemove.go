package operations

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/transport/api"
)

func nodeRemoveCommand(a *app.App) *cobra.Command {
	var force bool
	cmd := &cobra.Command{
		Use:   "remove NODE",
		Short: "Remove a permanently lost server, or revoke a worker's access",
		Long: `Remove a node whose machine is permanently gone. The node loses its vote within seconds and is
listed as left. Work that may still be running on it restarts elsewhere once its supervisor is
certain to have stopped it, by default from 40 seconds to just over 10 minutes after the last
contact. If the machine is off, "rota node confirm-dead NODE" skips the wait. A task with
on_node_loss = "wait" does not restart elsewhere until you run that command.

A server that is still reachable cannot be removed. Run "rota node drain NODE --wait", then run
"systemctl disable --now rota" on its machine, and then remove it. A server also cannot be
removed if the remaining live voters would not be a majority. Removing a node twice has no
further effect. If the server's agent starts again with its disk, it rejoins automatically.

A worker is removed immediately, even if it is reachable: it loses its access, and its
supervisor stops its jobs. To let the jobs finish, drain it first. With a valid join token, the
worker can enroll again: immediately if its data directory is empty, and otherwise after the
cluster has forgotten it. If you no longer trust the machine, also revoke the token.`,
		Example: `  rota node remove n3`,
		Args:    cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			node, err := client.RemoveNode(cmd.Context(), args[0], api.RemoveNode{By: app.LocalUser(), Force: force})
			if err != nil {
				return err
			}
			if !node.Worker {
				fmt.Fprintln(cmd.ErrOrStderr(), `Unless you have done so, run "systemctl disable --now rota" on the machine: a removed server rejoins when its agent starts.`)
			}
			if node.Voter {
				return a.Say(cmd, node, "Node %s is marked as left. It still counts as a voter: rota nodes shows when it has lost its vote.", node.Name)
			}
			if held := node.Running + node.Armed; held > 0 {
				return a.Say(cmd, node, "Node %s is removed; its %d attempts restart elsewhere once they are certain to have stopped. "+
					"Attempts with on_node_loss = \"wait\" keep waiting. If the machine is off, restart them immediately with: rota node confirm-dead %s", node.Name, held, node.Name)
			}
			return a.Say(cmd, node, "Node %s is removed.", node.Name)
		}),
	}
	cmd.Flags().BoolVar(&force, "force", false, "remove a server even if it may hold the only copy of some archived runs")
	return cmd
}

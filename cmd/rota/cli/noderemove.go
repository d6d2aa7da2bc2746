package cli

import (
	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/transport/api"
)

func (a *app) nodeRemoveCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "remove NODE",
		Short: "Remove a server that is gone for good, or revoke a worker's access",
		Long: `Take a node out of the cluster whose machine is gone for good: it loses its vote within
seconds and is listed as left. What it may still run is started elsewhere once its own
supervisor must have ended it: 40.5 s after its last contact, or later if the task has a
longer stop_after. If the machine is off, "rota node confirm-dead NODE" spares the wait.
A task with on_node_loss = "wait" is not started elsewhere until you run that command.

A server that is in contact is refused: empty it with "rota node drain NODE --wait", stop
its agent, then remove it. So is one without which the live voters would be no majority.
To remove a node twice changes nothing. If its machine comes back with its disk, it
joins again by itself.

A worker is removed at once, even if it is in contact: it loses its access, and its supervisor
stops its jobs. To let them finish, drain it first. With a valid join token it can enroll again:
at once with an empty data directory, and otherwise after the cluster has forgotten it. So also
revoke the token if you no longer trust the machine.`,
		Example: `  rota node remove n3`,
		Args:    cobra.ExactArgs(1),
		RunE: a.withClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			node, err := client.RemoveNode(cmd.Context(), args[0], api.RemoveNode{By: whoami()})
			if err != nil {
				return err
			}
			if node.Voter {
				return a.say(cmd, node, "Node %s is marked as left. It still counts as a voter: rota nodes shows when that is over.", node.Name)
			}
			if held := node.Running + node.Armed; held > 0 {
				return a.say(cmd, node, "Node %s is removed; %d attempts that it held are started elsewhere once they must have ended there. "+
					"Those with on_node_loss = \"wait\" keep waiting. If the machine is off, have them start at once: rota node confirm-dead %s", node.Name, held, node.Name)
			}
			return a.say(cmd, node, "Node %s is removed.", node.Name)
		}),
	}
}

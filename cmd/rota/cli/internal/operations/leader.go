package operations

import (
	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/transport/api"
)

func leaderCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "leader",
		Short:   "Show the leader, or transfer leadership",
		Example: `  rota leader`,
		Args:    cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			leader, err := client.Leader(cmd.Context())
			if err != nil {
				return err
			}
			return a.ShowTable(cmd, leader, func() *render.Table {
				t := &render.Table{Columns: []render.Column{{Title: "LEADER", Name: true}, {Title: "HTTP"}, {Title: "ID"}}}
				t.Add(render.Text(leader.Name), render.Text(leader.HTTP), render.Text(leader.ID))
				return t
			})
		}),
	}
	cmd.AddCommand(&cobra.Command{
		Use:   "transfer",
		Short: "Transfer leadership to another voter",
		Long: `Transfer leadership to another voter. If a preferred region is set ("rota settings
leader-region"), a ready voter in that region is chosen. If leadership has to leave that region
instead, it does not return automatically for one hour.`,
		Example: `  rota leader transfer`,
		Args:    cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			leader, err := client.TransferLeader(cmd.Context())
			if err != nil {
				return err
			}
			return a.Say(cmd, leader, "Node %s is now the leader.", leader.Name)
		}),
	})
	return cmd
}

package resources

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func poolsCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "pools",
		Short: "List pools and their usage",
		Long: `List the pools, with the usage and the limit of each pool and the number of jobs that refer to
it.`,
		Example: `  rota pools`,
		Args:    cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			return app.Listing[model.Pool]{Table: poolsTable, Empty: "There are no pools.", Fetch: app.Pages(cmd.Context(), client.Pools, api.Read{})}.Show(a, cmd)
		}),
	}
	cmd.AddCommand(deletePoolCommand(a))
	return a.WithWatch(cmd)
}

func poolsTable(pools []model.Pool, _ time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "POOL", Name: true}, {Title: "USED", Right: true}, {Title: "LIMIT", Right: true}, {Title: "JOBS", Right: true},
	}}
	for i := range pools {
		p := &pools[i]
		t.Add(render.Text(p.Name), render.Text(fmt.Sprint(p.Used)), render.Text(fmt.Sprint(p.Limit)), render.Text(fmt.Sprint(p.Jobs)))
	}
	return t
}

// deletedPool is the JSON of a pool's deletion.
type deletedPool struct {
	Pool    string `json:"pool"`
	Deleted bool   `json:"deleted"`
}

func deletePoolCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:     "delete POOL",
		Short:   "Delete a pool that no job uses",
		Long:    `Delete a pool. The command is refused if a job refers to the pool or if the pool is in use.`,
		Example: `  rota pools delete database`,
		Args:    cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			if err := client.DeletePool(cmd.Context(), args[0]); err != nil {
				return err
			}
			return a.Say(cmd, deletedPool{args[0], true}, "Deleted pool %s.", args[0])
		}),
	}
}

package operations

import (
	"cmp"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/transport/api"
)

func nodeLabelCommand(a *app.App) *cobra.Command {
	change := api.NodeLabels{Set: map[string]string{}}
	return &cobra.Command{
		Use:   "label NODE KEY=VALUE|KEY-...",
		Short: "Set or remove labels of a worker",
		Long: `Set or remove labels of a worker. KEY=VALUE sets a label, and KEY- removes it. Other labels are kept.

The change applies to the work that is placed from now on, and lasts until the worker enrolls
again. A server gets its labels from its own settings instead.`,
		Example: `  rota node label web7 role=web canary-`,
		Args:    cobra.MinimumNArgs(2),
		PreRunE: func(cmd *cobra.Command, args []string) error {
			for _, arg := range args[1:] {
				if key, value, isPair := strings.Cut(arg, "="); isPair {
					change.Set[key] = value
				} else if key, isRemoval := strings.CutSuffix(arg, "-"); isRemoval {
					change.Remove = append(change.Remove, key)
				} else {
					return app.Usagef(cmd, "%q: use KEY=VALUE to set a label, or KEY- to remove it", arg)
				}
			}
			return nil
		},
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			node, err := client.SetNodeLabels(cmd.Context(), args[0], change)
			if err != nil {
				return err
			}
			return a.Say(cmd, node, "The labels of node %s are now: %s", render.Clean(node.Name), cmp.Or(render.Clean(describe.Pairs(node.Labels)), "none"))
		}),
	}
}

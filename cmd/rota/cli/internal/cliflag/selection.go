package cliflag

import (
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/transport/api"
)

// Selection adds the flags that select jobs. The returned function combines them with the optional argument JOB.
func Selection(a *app.App, cmd *cobra.Command) func(args []string) api.Selection {
	var s api.Selection
	cmd.Flags().StringArrayVarP(&s.Labels, "label", "l", nil, "only jobs with this label: `KEY=VALUE`, or KEY; may be repeated")
	cmd.Flags().StringVar(&s.Text, "match", "", "only jobs whose name contains each of these `WORDS`; a word with a slash also matches the namespace")
	return func(args []string) api.Selection {
		s.Namespace = a.Namespace
		if len(args) > 0 {
			s.Job = args[0]
		}
		return s
	}
}

// AnyBesides reports whether one of the command's own flags is given, other than these, -A and --watch.
func AnyBesides(cmd *cobra.Command, names ...string) (has bool) {
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) { has = has || f.Changed && !app.IsListFlag(f) && !slices.Contains(names, f.Name) })
	return has
}

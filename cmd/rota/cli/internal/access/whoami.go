package access

import (
	"cmp"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func whoamiCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:     "whoami",
		Short:   "Show your identity and rights in the cluster",
		Example: "  rota whoami\n  rota whoami --context prod -o json",
		Args:    cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			id, err := client.WhoAmI(cmd.Context())
			if err != nil {
				return err
			}
			return a.ShowTable(cmd, id, func() *render.Table { return identityTable(a, id) })
		}),
	}
}

func identityTable(a *app.App, id api.Identity) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "NAME", Name: true}, {Title: "CREDENTIAL"}, {Title: "ROLE"}, {Title: "NAMESPACES", Flexible: true}, {Title: "AS", Flexible: true}, {Title: "EXPIRES"},
	}}
	role := roleOf(&model.Token{Role: id.Role, Job: id.Job, Jobs: id.Jobs, Groups: id.Groups, Isolated: id.Isolated, Rate: id.Rate})
	if id.Job != nil {
		id.Namespaces = []string{id.Job.Namespace}
	}
	if id.Role == model.RoleRunner {
		id.Namespaces = (&model.Token{Role: id.Role, Jobs: id.Jobs}).ReadScope()
	}
	t.Add(render.Text(id.Name), render.Text(strings.ReplaceAll(id.Kind, "_", " ")), render.Text(role),
		render.Text(cmp.Or(strings.Join(id.Namespaces, ","), api.AllNamespaces)), render.Text(strings.Join(id.Users, ",")), render.Text(expiryText(a, id.ExpiresAt)))
	return t
}

func expiryText(a *app.App, t model.Time) string {
	return cmp.Or(a.FormatTime(t), "never")
}

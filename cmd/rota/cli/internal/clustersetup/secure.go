package clustersetup

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

func secureCommand(a *app.App) *cobra.Command {
	var yes bool
	cmd := &cobra.Command{
		Use:   "secure",
		Short: "Require TLS and authentication in an open cluster",
		Long: `Show the remaining steps to secure an open cluster, and list the clients that still call it
without a token. Nothing changes without --yes.

With --yes, all nodes switch to TLS, and every request requires a token or the key file. Running
jobs are not affected. This cannot be undone.`,
		Example: `  rota secure
  rota secure --yes`,
		Args: cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			s, err := client.Security(cmd.Context())
			if err == nil && yes && !s.Secured {
				s, err = client.Secure(cmd.Context(), api.SecureCluster{By: app.LocalUser()})
			}
			if err != nil {
				return err
			}
			return a.Show(cmd, s, func(w *app.Output) { writeSecurity(a, w, &s) })
		}),
	}
	cmd.Flags().BoolVar(&yes, "yes", false, "secure the cluster")
	return cmd
}

func writeSecurity(a *app.App, w *app.Output, s *api.Security) {
	nodes := &render.Table{Columns: []render.Column{{Title: "NODE", Name: true}, {Title: "STATUS"}, {Title: "KEY"}}}
	for _, n := range s.Nodes {
		nodes.Add(render.Text(n.Name), render.State(n.Status), render.Text(cmp.Or(n.Key, "-")))
	}
	w.Table(nodes)
	if len(s.Callers) > 0 {
		fmt.Fprint(w, "\nThese clients call without a token, and will be refused:\n\n")
		w.Table(callersTable(a, s.Callers))
	}
	if len(s.Unheard) > 0 {
		fmt.Fprintf(w, "\nThe clients of these nodes are unknown, because the nodes did not respond: %s.\n", strings.Join(s.Unheard, ", "))
	}
	fmt.Fprint(w, "\n"+nextStep(s))
}

func callersTable(a *app.App, callers []api.Caller) *render.Table {
	t := &render.Table{Columns: []render.Column{{Title: "NODE", Name: true}, {Title: "ADDRESS"}, {Title: "CALLS"}, {Title: "LAST"}, {Title: "PROGRAM", Flexible: true}}}
	for _, c := range callers {
		t.Add(render.Text(c.Node), render.Text(c.Address), render.Text(fmt.Sprint(c.Count)), render.TimeCell(model.At(c.Last), a.Now()), render.Text(c.Program))
	}
	return t
}

// nextStep says what to do on the way to a secured cluster.
func nextStep(s *api.Security) string {
	var without []string
	keys := map[string]bool{}
	for _, n := range s.Nodes {
		if n.Key == "" {
			without = append(without, n.Name)
		}
		keys[n.Key] = true
	}
	slices.Sort(without)
	switch {
	case s.Secured && len(keys) > 1:
		return "The cluster is secured, and the key files differ: before you move or delete a line, wait until all nodes show the same keys.\n"
	case s.Secured:
		return "The cluster is secured.\n"
	case len(without) == len(s.Nodes):
		return `The cluster is open: anyone who reaches its ports can run programs on its machines.
To secure it:
  1. on one machine: rota keygen
  2. copy ` + clusterkey.DefaultPath + ` to all other machines, preserving its permissions
  3. in the settings of each agent, remove key_file = "none", and make sure that job_user is set
  4. reload each agent (systemctl reload rota), in any order: clients are not affected yet
  5. rota secure
`
	case len(without) > 0:
		return "No key file on " + strings.Join(without, ", ") + ": copy " + clusterkey.DefaultPath + ` there, remove key_file = "none" from their settings, reload the agents, and run this again.` + "\n"
	case len(keys) > 1:
		return "The nodes use different keys: copy one node's key file to all other nodes, reload the agents, and run this again.\n"
	}
	made := ""
	if s.Tokens > 0 {
		made = fmt.Sprintf("There are %d tokens: review them with \"rota token list\", because anyone could create a token while the cluster was open.\n", s.Tokens)
	}
	return `All nodes have the key. Create tokens for users and programs with "rota token create", then secure
the cluster with "rota secure --yes". This cannot be undone.
` + made
}

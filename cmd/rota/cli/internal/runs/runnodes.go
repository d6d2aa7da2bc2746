package runs

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// nodeFlags are the flags of rota run that choose its nodes.
type nodeFlags struct {
	names, labels []string
	dryRun        bool
}

func (n *nodeFlags) add(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.StringArrayVar(&n.names, "node", nil, "run only on the node with this `NAME`; may be repeated, or list names with commas")
	flags.StringArrayVar(&n.labels, "node-label", nil, "run only on nodes with this label, as `KEY=VALUE`; may be repeated, and all must match")
	flags.BoolVar(&n.dryRun, "dry-run", false, "list the nodes that the run would use, and start nothing")
}

// selection returns the chosen nodes, or nil if no flag was given. An empty value is an error, because it is probably an unset
// variable, and must not stand for all nodes.
func (n *nodeFlags) selection() (*model.NodeSelection, error) {
	if len(n.names)+len(n.labels) == 0 {
		return nil, nil
	}
	selection := &model.NodeSelection{Labels: map[string]string{}}
	for _, list := range n.names {
		for field := range strings.SplitSeq(list, ",") {
			name := strings.TrimSpace(field)
			if name == "" {
				return nil, fmt.Errorf("--node has an empty name")
			}
			selection.Names = append(selection.Names, name)
		}
	}
	for _, pair := range n.labels {
		key, value, _ := strings.Cut(pair, "=")
		if _, twice := selection.Labels[key]; twice {
			return nil, fmt.Errorf("--node-label %s is given twice, but a node has only one value for a label: name the nodes with --node instead", key)
		}
		if key == "" || value == "" {
			return nil, fmt.Errorf("--node-label %q: must have the form KEY=VALUE", pair)
		}
		selection.Labels[key] = value
	}
	return selection, nil
}

// showRunNodes prints the result of --dry-run.
func showRunNodes(a *app.App, cmd *cobra.Command, nodes api.RunNodes) error {
	t := &render.Table{Columns: []render.Column{{Title: "NODE", Name: true}, {Title: "STATUS"}, {Title: "LABELS", Flexible: true}}}
	for _, n := range nodes.Items {
		t.Add(render.Text(n.Name), render.Text(string(n.Status)), render.Text(describe.Pairs(n.Labels)))
	}
	return a.Show(cmd, nodes, func(out *app.Output) {
		out.Table(t)
		fmt.Fprintf(cmd.ErrOrStderr(), "The run could use %s. Nothing was started.\n", render.Count(len(nodes.Items), "node"))
		noteElsewhere(cmd, nodes.Elsewhere)
	})
}

func noteElsewhere(cmd *cobra.Command, steps []string) {
	if len(steps) > 0 {
		fmt.Fprintf(cmd.ErrOrStderr(), "These tasks use other nodes, because no selected node can run them: %s.\n", render.Clean(describe.Few(steps)))
	}
}

// selectionText describes the nodes to which a run is limited, or returns "".
func selectionText(s *model.RunSelection) string {
	if s == nil {
		return ""
	}
	if len(s.Elsewhere) > 0 {
		return s.String() + ", except for " + describe.Few(s.Elsewhere)
	}
	return s.String()
}

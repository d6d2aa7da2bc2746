package operations

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func nodesCommand(a *app.App) *cobra.Command {
	var rtt bool
	var options nodesOptions
	cmd := &cobra.Command{
		Use:   "nodes [NODE]",
		Short: "List nodes with their health and load, or show one node",
		Long: `List the nodes with their status, role and load. CONTACT is the age of the last heartbeat, and
LOAD is the weight that running work has reserved. CPU, MEMORY and DISK are measured on the
machine; DISK refers to the data directory.

-o wide adds the labels, the address, the ID, the running jobs, and in LIMITS the task limits that
the node can enforce. It also has columns that otherwise appear only if they matter: SET BY if a
node is out of service, GOSSIP if a server is not alive, CLOCK if a clock is 100 ms or more from
cluster time, and PLACE, VERSION and KEY if the nodes differ in them.

If there are more than 20 workers, the table has only the servers. It is followed by the totals
of the workers in each region, and by the workers that need attention. --all, any filter and -o
json list every node that matches.

With NODE, the command shows the node's running attempts and quarantined tasks. For a faulty
node, it also shows the reason, the evidence and the latest probe.`,
		Example: "  rota nodes --role worker --region eu --label gpu=yes\n  rota nodes --status suspect,down\n  rota nodes --summary",
		Args:    cobra.MaximumNArgs(1),
		PreRunE: func(cmd *cobra.Command, args []string) error {
			if rtt && len(args) > 0 {
				return app.Usagef(cmd, "--rtt shows all nodes, so it cannot be combined with NODE")
			}
			if (rtt || len(args) > 0) && (options.all || options.summary || !options.filter.IsZero()) {
				return app.Usagef(cmd, "--all, --summary and filters apply to the list of nodes: they cannot be used with NODE or --rtt")
			}
			return cliflag.CheckChoice(cmd, "role", []string{api.NodeRoleServer, api.NodeRoleWorker})
		},
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			if len(args) > 0 {
				return showNode(a, cmd, client, args[0])
			}
			if rtt {
				return showRTT(a, cmd, client)
			}
			if options.summary {
				return showNodeSummary(a, cmd, client, options.filter)
			}
			return listNodes(a, cmd, client, &options)
		}),
	}
	cmd.Flags().BoolVar(&rtt, "rtt", false, "show the round-trip times between nodes and between regions instead")
	options.addTo(cmd)
	return a.WithWatch(cmd)
}

// nodeListCommand returns "rota node list".
func nodeListCommand(a *app.App) *cobra.Command {
	cmd := nodesCommand(a)
	cmd.Use, cmd.Aliases, cmd.Args = "list", []string{"ls"}, cobra.NoArgs
	cmd.Short, cmd.Long, cmd.Example = `Same as "rota nodes"`, "", "  rota node list --role worker"
	return cmd
}

func nodesTable(nodes []api.Node, now time.Time) *render.Table {
	none := func(matters func(*api.Node) bool) bool {
		return !slices.ContainsFunc(nodes, func(n api.Node) bool { return matters(&n) })
	}
	same := func(text func(*api.Node) string) bool {
		return none(func(n *api.Node) bool { return text(n) != text(&nodes[0]) })
	}
	t := &render.Table{Columns: []render.Column{
		{Title: "NODE", Name: true}, {Title: "STATUS"},
		{Title: "SET BY", Flexible: true, Optional: 10, Wide: none(func(n *api.Node) bool { return n.SetStatus != model.NodeReady && setBy(n, now) != "" })},
		{Title: "ROLE"}, {Title: "GOSSIP", Wide: none(gossipMatters)}, {Title: "CONTACT", Right: true, Optional: 13}, {Title: "LOAD", Right: true},
		{Title: "CPU", Right: true, Optional: 9}, {Title: "MEMORY", Right: true, Optional: 8}, {Title: "DISK", Right: true},
		{Title: "CLOCK", Right: true, Optional: 11, Wide: none(func(n *api.Node) bool { return clockCell(n.Measured).Text != "" })},
		{Title: "RUNNING", Right: true, Optional: 12}, {Title: "ARMED", Right: true, Wide: true}, {Title: "JOBS", Wide: true},
		{Title: "PLACE", Flexible: true, Optional: 7, Wide: same(placeOf)}, {Title: "LIMITS", Wide: true}, {Title: "HTTP", Wide: true},
		{Title: "VERSION", Flexible: true, Optional: 4, Wide: same(func(n *api.Node) string { return n.Version })}, {Title: "LABELS", Wide: true}, {Title: "ID", Wide: true},
	}}
	keyed := slices.IndexFunc(nodes, func(n api.Node) bool { return n.Key != "" })
	if keyed >= 0 {
		t.Columns = append(t.Columns, render.Column{Title: "KEY", Optional: 1, Wide: none(func(n *api.Node) bool { return n.Key != "" && n.Key != nodes[keyed].Key })})
	}
	for i := range nodes {
		n := &nodes[i]
		row := []render.Cell{render.Text(n.Name), {Text: nodeStatus(n, now), Style: render.NodeStyle(n.Status)}, render.Text(setBy(n, now)),
			render.Text(describe.NodeRole(n)), gossipCell(n), render.Text(lastContact(n, now)), render.Text(describe.NodeLoad(n)),
			render.Text(describe.CPU(n.Measured)), render.Text(describe.Memory(n.Measured)), diskCell(n.Measured), clockCell(n.Measured), render.Text(fmt.Sprint(n.Running)), render.Text(fmt.Sprint(n.Armed)),
			render.Text(strings.Join(n.Jobs, ",")), render.Text(placeOf(n)), render.Text(n.Limits), render.Text(n.HTTPAddr), render.Text(n.Version),
			render.Text(describe.Pairs(n.Labels)), render.Text(n.ID)}
		if keyed >= 0 {
			row = append(row, render.Text(cmp.Or(n.Key, "-")))
		}
		t.Add(row...)
	}
	return t
}

func placeOf(n *api.Node) string { return strings.Trim(n.Region+"/"+n.Zone, "/") }

// gossipMatters reports whether gossip says more of a node than that it is alive.
func gossipMatters(n *api.Node) bool {
	return len(n.Namesakes) > 0 || !n.Worker && n.Gossip != "" && n.Gossip != string(model.GossipAlive)
}

// gossipCell is what gossip says of a node, and who else has its name.
func gossipCell(n *api.Node) render.Cell {
	if len(n.Namesakes) == 0 {
		return render.Text(n.Gossip)
	}
	return render.Cell{Text: n.Gossip + ", NAME ALSO OF " + strings.Join(n.Namesakes, ", "), Style: render.Bad}
}

// clockCell is how far the node's clock is from cluster time, if that matters.
func clockCell(l *api.NodeLoad) render.Cell {
	if l == nil {
		return render.Text("")
	}
	cell := render.Text(clockOffset(l.ClockOffset))
	if max(l.ClockOffset, -l.ClockOffset) > model.ClocksAgree {
		cell.Style = render.Bad
	}
	return cell
}

// inodesMatter is the part in use from which inodes are shown, if they are scarcer than bytes.
const inodesMatter = 0.75

// diskCell is how full the disk of the data dir is, and what that has led to.
func diskCell(l *api.NodeLoad) render.Cell {
	if l == nil || l.DiskTotal == 0 {
		return render.Text("")
	}
	used, of := 1-float64(l.DiskAvailable)/float64(l.DiskTotal), ""
	if l.InodesTotal > 0 {
		if inodes := 1 - float64(l.InodesAvailable)/float64(l.InodesTotal); inodes > max(used, inodesMatter) {
			used, of = inodes, " of inodes"
		}
	}
	cell := render.Text(fmt.Sprintf("%.0f%%%s", 100*used, of))
	switch {
	case l.OutputCut:
		cell.Text, cell.Style = cell.Text+", OUTPUT NOT STORED", render.Bad
	case l.DiskNearlyFull:
		cell.Text, cell.Style = cell.Text+", NEARLY FULL", render.Bad
	}
	return cell
}

// nodeStatus is what a node is right now, then what was said of it if that is
// another thing, how long its work may still go on, and whether its backup is missing.
func nodeStatus(n *api.Node, now time.Time) string {
	text := string(n.Status)
	if n.SetStatus != "" && n.SetStatus != n.Status && n.SetStatus != model.NodeReady {
		text += " (" + string(n.SetStatus) + ")"
	}
	if left := n.EvictAt.Time().Sub(now); n.EvictAt != 0 && left > 0 && n.Running > 0 {
		text += ", " + render.Span(left) + " left"
	}
	if n.StartsFail() && n.SetStatus != model.NodeFaulty {
		text += ", STARTS FAIL"
	}
	if n.Quarantined > 0 {
		text += fmt.Sprintf(", %d QUARANTINED", n.Quarantined)
	}
	if len(n.Measured.Errors()) > 0 {
		text += ", HAS ERRORS"
	}
	if n.Measured != nil && n.Measured.BackupError != "" {
		text += ", NO BACKUP"
	}
	if n.Measured != nil && n.Measured.FormatHold != 0 {
		text += fmt.Sprintf(", HOLDS FORMAT %d", n.Measured.FormatHold)
	}
	if n.Measured != nil && n.Measured.StateDiffers {
		text += ", STATE DIFFERS"
	}
	return text
}

// setBy says who set the status, and how long ago.
func setBy(n *api.Node, now time.Time) string {
	if n.StatusSetBy == "" || n.SetStatus == model.NodeReady && n.Status != model.NodeReady { // it is out of reach, which was not set
		return ""
	}
	return n.StatusSetBy + " " + agoText(n.StatusSetAt, now)
}

// lastContact is how long ago the leader had the node's latest heartbeat; "" if it has had none.
func lastContact(n *api.Node, now time.Time) string {
	if n.LastContact == 0 {
		return ""
	}
	return agoText(n.LastContact, now)
}

func agoText(t model.Time, now time.Time) string {
	return render.Span(max(now.Sub(t.Time()), 0).Truncate(time.Second)) + " ago"
}

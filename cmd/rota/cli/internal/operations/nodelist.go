package operations

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/transport/api"
)

// nodesOptions are the flags that select what `rota nodes` lists.
type nodesOptions struct {
	filter       api.NodeFilter
	all, summary bool
}

func (o *nodesOptions) addTo(cmd *cobra.Command) {
	f := cmd.Flags()
	f.BoolVar(&o.all, "all", false, "list every node, even if there are many workers")
	f.BoolVar(&o.summary, "summary", false, "show the totals of the workers by region, label and version instead")
	f.StringVar(&o.filter.Role, "role", "", "only nodes with this `ROLE`: server or worker")
	f.StringVar(&o.filter.Region, "region", "", "only nodes in this `REGION`")
	f.StringArrayVar(&o.filter.Labels, "label", nil, "only nodes with this label, as `KEY=VALUE` or KEY; may be repeated")
	f.StringSliceVar(&o.filter.Statuses, "status", nil, "only nodes with this `STATUS`, such as ready or down; separate several with commas")
	f.StringSliceVar(&o.filter.Health, "health", nil, "only nodes with this `HEALTH`: ok, suspect or down; separate several with commas")
	f.StringVar(&o.filter.Text, "search", "", "only nodes whose name contains every word of `TEXT`")
	f.BoolVar(&o.filter.Attention, "attention", false, "only nodes that are unreachable, cannot start work, or have quarantined tasks, a nearly full disk or a wrong clock")
}

// errManyWorkers stops a listing that would be too long to read.
var errManyWorkers = errors.New("too many workers to list")

func listNodes(a *app.App, cmd *cobra.Command, client *api.Client, o *nodesOptions) error {
	var all []api.Node
	workers, brief, empty := 0, !o.all && o.filter.IsZero() && !a.JSON(), ""
	if !o.filter.IsZero() {
		empty = "No node matches."
	}
	table := func(nodes []api.Node, _ time.Time) *render.Table {
		return nodesTable(nodes, clusterTime(cmd.Context(), a, client))
	}
	err := app.Listing[api.Node]{Table: table, Empty: empty, Fetch: func(page api.Page) (api.List[api.Node], error) {
		list, err := client.FindNodes(cmd.Context(), o.filter, page, api.Read{})
		all = append(all, list.Items...)
		for i := range list.Items {
			if list.Items[i].Worker {
				workers++
			}
		}
		if brief && workers > api.MaxListedWorkers {
			return list, errManyWorkers
		}
		return list, err
	}}.Show(a, cmd)
	if errors.Is(err, errManyWorkers) {
		all, err = showFleet(a, cmd, client)
	}
	warnOfTime(cmd.ErrOrStderr(), all)
	warnOfFaults(cmd.ErrOrStderr(), all)
	return err
}

// clusterTime returns the time against which the times of nodes are measured. It can be far from the local clock, for
// example after "rota clock set". If the server does not report it, the local clock is the best estimate.
func clusterTime(ctx context.Context, a *app.App, client *api.Client) time.Time {
	if clock, err := client.Clock(ctx); err == nil && clock.Time != 0 {
		return clock.Time.Time()
	}
	return a.Now()
}

// showFleet shows the servers, the totals of the workers, and the first workers that need attention. It returns the
// nodes that it has listed.
func showFleet(a *app.App, cmd *cobra.Command, client *api.Client) ([]api.Node, error) {
	ctx := cmd.Context()
	servers, err := app.FindNodes(ctx, client, api.NodeFilter{Role: api.NodeRoleServer}, 0)
	if err != nil {
		return nil, err
	}
	summary, err := client.NodeSummary(ctx, api.NodeFilter{})
	if err != nil {
		return nil, err
	}
	troubled, err := app.FindNodes(ctx, client, api.NodeFilter{Role: api.NodeRoleWorker, Attention: true}, api.MaxListedWorkers)
	if err != nil {
		return nil, err
	}
	return slices.Concat(servers.Items, troubled.Items), a.Show(cmd, summary, func(w *app.Output) {
		now := clusterTime(ctx, a, client)
		lines := append(nodesTable(servers.Items, now).Lines(w.Screen), "", describe.NodeTotals("Workers", &summary.Workers))
		lines = append(lines, groupLines("REGION", summary.Regions, w.Screen)...)
		if len(troubled.Items) > 0 {
			lines = append(append(lines, ""), troubledTable(troubled.Items, now).Lines(w.Screen)...)
		}
		if troubled.NextPageToken != "" {
			lines = append(lines, "More workers need attention: rota nodes --attention")
		}
		lines = append(lines, "", "List every node with --all, filter with --region, --label, --status or --search, or see totals by label with --summary.")
		w.Lines(lines)
	})
}

func troubledTable(workers []api.Node, now time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "NEEDS ATTENTION", Name: true}, {Title: "STATUS"}, {Title: "CONTACT", Right: true}, {Title: "DISK", Right: true},
		{Title: "CLOCK", Right: true}, {Title: "RUNNING", Right: true}, {Title: "PLACE", Flexible: true},
	}}
	for i := range workers {
		n := &workers[i]
		t.Add(render.Text(n.Name), render.Cell{Text: nodeStatus(n, now), Style: render.NodeStyle(n.Status)}, render.Text(lastContact(n, now)),
			diskCell(n.Measured), clockCell(n.Measured), render.Text(strconv.Itoa(n.Running)), render.Text(placeOf(n)))
	}
	return t
}

func showNodeSummary(a *app.App, cmd *cobra.Command, client *api.Client, filter api.NodeFilter) error {
	s, err := client.NodeSummary(cmd.Context(), filter)
	if err != nil {
		return err
	}
	return a.Show(cmd, s, func(w *app.Output) {
		lines := slices.Concat([]string{describe.NodeTotals("Servers", &s.Servers), describe.NodeTotals("Workers", &s.Workers)},
			groupLines("REGION", s.Regions, w.Screen), groupLines("LABEL", s.Labels, w.Screen), groupLines("VERSION", s.Versions, w.Screen))
		if s.Truncated {
			lines = append(lines, "", fmt.Sprintf("Each table has only the %d largest groups. Use a filter to see others.", api.MaxNodeGroups))
		}
		w.Lines(lines)
	})
}

// groupLines returns an empty line and a table of groups of workers, or nothing if there are no groups.
func groupLines(title string, groups []api.NodeTotals, screen render.Screen) []string {
	if len(groups) == 0 {
		return nil
	}
	t := &render.Table{Columns: []render.Column{{Title: title, Flexible: true}}}
	for _, title := range []string{"WORKERS", "READY", "UNREACHABLE", "FAULTY", "OUT OF USE", "RUNNING", "LOAD"} {
		t.Columns = append(t.Columns, render.Column{Title: title, Right: true})
	}
	for _, g := range groups {
		row := []render.Cell{render.Text(cmp.Or(g.Name, "(none)"))}
		for _, count := range []int{g.Nodes, g.Ready, g.Unreachable, g.Faulty, g.OutOfUse, g.Running} {
			row = append(row, render.Text(strconv.Itoa(count)))
		}
		t.Add(append(row, render.Text(fmt.Sprintf("%d/%d", g.Load, g.Capacity)))...)
	}
	return append([]string{""}, t.Lines(screen)...)
}

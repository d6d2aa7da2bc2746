package operations

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func showNode(a *app.App, cmd *cobra.Command, client *api.Client, name string) error {
	d, err := client.NodeDetails(cmd.Context(), name)
	if err != nil {
		return err
	}
	return a.Show(cmd, d, func(w *app.Output) {
		now := d.Time.Time().In(a.Zone())
		line := w.Facts("%-13s %s\n")
		for _, f := range slices.Concat(nodeFacts(&d.Node, now), errorFacts(&d.Node, now), faultFacts(&d.Node, now)) {
			line(f.name, f.text)
		}
		var lines []string
		if f := d.Node.Fault; f != nil {
			lines = append(append(lines, ""), proofTable(f, now).Lines(w.Screen)...)
		}
		if len(d.Quarantined) > 0 {
			lines = append(append(lines, ""), quarantinedTable(d.Quarantined, now).Lines(w.Screen)...)
		}
		if len(d.Attempts) > 0 {
			lines = append(append(lines, ""), describe.RunningShards(&api.Top{Time: d.Time, Running: d.Attempts}).Lines(w.Screen)...)
		}
		if more := d.Node.Running - len(d.Attempts); more > 0 && len(d.Attempts) == 0 {
			lines = append(lines, "", fmt.Sprintf("Running attempts of other namespaces: %d", more))
		} else if more > 0 {
			lines = append(lines, fmt.Sprintf("and %d more", more))
		}
		w.Lines(lines)
	})
}

// nodeFact is a line of a node's details. One without a text is left out.
type nodeFact struct{ name, text string }

func nodeFacts(n *api.Node, now time.Time) []nodeFact {
	status := nodeStatus(n, now)
	if by := setBy(n, now); by != "" {
		status += ", set by " + by
	}
	identity := []nodeFact{{"Node", n.Name + ", " + describe.NodeRole(n) + ", at " + n.HTTPAddr}}
	if e := n.Enrollment; e != nil {
		labels := strings.TrimPrefix((&model.WorkerPlace{Labels: n.Labels}).String(), "labels=")
		identity = []nodeFact{{"Node", n.Name + ", worker"}, {"Join token", e.Token}, {"Namespaces", strings.Join(e.Namespaces, ", ")}, {"Labels", labels}}
	}
	return append(identity, []nodeFact{
		{"Status", status},
		{"Silenced", describe.Silence(n.Silence, now)},
		{"Last contact", lastContact(n, now)},
		{"Place", strings.Trim(n.Region+"/"+n.Zone, "/")},
		{"Reserved", reserved(n)},
		{"CPU", describe.CPU(n.Measured)},
		{"Memory", describe.Memory(n.Measured)},
		{"Disk", diskCell(n.Measured).Text},
		{"Time zones", timeZonesOf(n.Measured)},
		{"Limits", n.Limits},
		{"Version", n.Version},
	}...)
}

// reserved describes the work that a node holds. A server may still hold work from before it was set to run no jobs.
func reserved(n *api.Node) string {
	held := fmt.Sprintf("%d running, %d armed", n.Running, n.Armed)
	switch {
	case !n.NoJobs:
		return fmt.Sprintf("weight %d of %d; %s", n.Load, n.Capacity, held)
	case n.Running+n.Armed > 0:
		return "the server accepts no jobs (--no-jobs); " + held
	}
	return "the server accepts no jobs (--no-jobs)"
}

// errorFacts describes the crashes, the certificates and the lasting errors of a node.
func errorFacts(n *api.Node, now time.Time) []nodeFact {
	var facts []nodeFact
	if len(n.Crashes) > 0 {
		facts = append(facts, nodeFact{"Last crash", fmt.Sprintf(`%s; see "rota events --node %s"`, render.TimeWithAge(n.Crashes[len(n.Crashes)-1], now), n.Name)})
	}
	for _, c := range n.Measured.Expiries() {
		state := "valid until " + render.TimeWithAge(c.Until, now)
		if err := c.Check(model.At(now)); err != nil {
			state = err.Error()
		}
		facts = append(facts, nodeFact{"Certificate", c.Subject + ": " + state})
	}
	for _, e := range n.Measured.Errors() {
		text := e.Message()
		if e.Job != "" {
			text = fmt.Sprintf("job %s: %s", model.JobKey{Namespace: e.Namespace, Name: e.Job}, text)
		}
		if e.More > 0 {
			text += fmt.Sprintf(" (and %d more of this kind)", e.More)
		}
		facts = append(facts, nodeFact{"Error", text}, nodeFact{"  Since", render.TimeWithAge(e.Since, now)}, nodeFact{"  Fix", e.Fix})
	}
	return facts
}

func faultFacts(n *api.Node, now time.Time) []nodeFact {
	f := n.Fault
	if f == nil {
		return nil
	}
	probe := "not reported yet"
	if p := n.Probed(n.Measured); p != nil && p.Error == "" {
		probe = "passed " + render.TimeWithAge(p.At, now)
	} else if p != nil {
		probe = "failed " + render.TimeWithAge(p.At, now) + ": " + p.Error
	}
	back := "automatically once a probe passes"
	if left := f.NotBefore.Time().Sub(now); f.NotBefore != 0 && left >= time.Second {
		back += ", in " + render.Span(left.Truncate(time.Second)) + " at the earliest"
	}
	if n.SetStatus.Drains() {
		back = "with rota node ready " + n.Name
	} else {
		back += "; or with rota node ready " + n.Name
	}
	return []nodeFact{{"Starts fail", "first " + render.TimeWithAge(f.Since, now) + ": " + f.Reason}, {"Probe", probe}, {"Back in use", back}}
}

func proofTable(f *model.NodeFault, now time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "START"}, {Title: "NODE", Name: true}, {Title: "WHEN", Optional: 1}, {Title: "JOB", Name: true}, {Title: "ATTEMPT"}, {Title: "ERROR", Flexible: true},
	}}
	add := func(outcome render.Cell, starts []model.StartRecord) {
		for i := range starts {
			s := &starts[i]
			t.Add(outcome, render.Text(s.Node), render.TimeCell(s.At, now), render.Text(s.JobKey().String()), render.TextWithRunIDs(s.String()), render.Text(s.Error))
		}
	}
	add(render.Cell{Text: "failed", Style: render.Bad}, f.Failed)
	add(render.Cell{Text: "worked", Style: render.Good}, f.Worked)
	return t
}

func quarantinedTable(tasks []api.QuarantinedTask, now time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{{Title: "QUARANTINED", Name: true}, {Title: "TASK", Name: true}, {Title: "LEFT", Right: true}, {Title: "REASON", Flexible: true}}}
	for _, q := range tasks {
		left := render.Span(max(q.Until.Time().Sub(now), 0).Truncate(time.Second))
		t.Add(render.Text(model.JobKey{Namespace: q.Namespace, Name: q.Job}.String()), render.Text(q.Task), render.Text(left), render.Text(q.Reason))
	}
	return t
}

// warnOfFaults names, apart from the table, the nodes on which starts fail, and why.
func warnOfFaults(w io.Writer, nodes []api.Node) {
	for i := range nodes {
		if n := &nodes[i]; n.StartsFail() {
			fmt.Fprintln(w, render.Clean(fmt.Sprintf("Starts fail on node %s: %s. See rota nodes %s", n.Name, n.Fault.Reason, n.Name)))
		}
	}
}

func timeZonesOf(l *api.NodeLoad) string {
	if l == nil {
		return ""
	}
	return l.TimeZones
}

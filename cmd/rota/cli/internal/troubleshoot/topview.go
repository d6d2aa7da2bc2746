package troubleshoot

import (
	"fmt"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/transport/api"
)

// topSection is a table of rota top: its header and the first of total rows.
type topSection struct {
	lines []string
	total int
}

// topLines returns the picture of rota top. It fits a screen that has a height.
func topLines(top *api.Top, warning string, screen render.Screen, zone *time.Location) []string {
	line := func(text string, style render.Style) string {
		if text = render.Clean(text); screen.Terminal() {
			text = render.Cut(text, screen.Width)
		}
		return render.Paint(text, style, screen.Color)
	}
	lines := []string{line(topTitle(top, zone), render.Bold)}
	if warning != "" {
		lines = append(lines, line(warning, render.Bad))
	}
	nodes := len(top.Nodes)
	if top.Workers != nil {
		lines = append(lines, line(describe.NodeTotals("Workers", top.Workers), render.Dim))
		nodes += max(top.Workers.Nodes-api.MaxListedWorkers, 0)
	}
	sections := []topSection{{topNodes(top).Lines(screen), nodes}}
	if top.RunningTotal > 0 {
		sections = append(sections, topSection{describe.RunningShards(top).Lines(screen), top.RunningTotal})
	}
	if top.WaitingTotal > 0 {
		sections = append(sections, topSection{topWaiting(top).Lines(screen), top.WaitingTotal})
	}
	heights := shareRows(sections, screen.Height-len(lines)-2*len(sections)) // each has a blank line and a header
	for i, s := range sections {
		rows := len(s.lines) - 1
		if screen.Height > 0 && heights[i] < s.total {
			rows = min(rows, max(heights[i]-1, 0))
		}
		lines = append(append(lines, ""), s.lines[:1+rows]...)
		if rows < s.total {
			lines = append(lines, line(fmt.Sprintf("and %d more", s.total-rows), render.Dim))
		}
	}
	if screen.Height > 0 {
		return lines[:min(len(lines), screen.Height)]
	}
	return lines
}

// shareRows deals rows out to the sections in turn, as long as they have a use for them.
func shareRows(sections []topSection, rows int) []int {
	heights := make([]int, len(sections))
	for round := range max(rows, 0) {
		for i, s := range sections {
			if rows > 0 && round < min(s.total, len(s.lines)) {
				heights[i]++
				rows--
			}
		}
	}
	return heights
}

func topTitle(top *api.Top, zone *time.Location) string {
	atLeast := ""
	if top.Truncated {
		atLeast = "at least "
	}
	return fmt.Sprintf("%s  %d running, %s%d waiting", render.Time(top.Time, zone), top.RunningTotal, atLeast, top.WaitingTotal)
}

func topNodes(top *api.Top) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "NODE", Name: true}, {Title: "STATUS"}, {Title: "ROLE"}, {Title: "LOAD", Right: true, Min: 7}, {Title: "USED"},
		{Title: "RUNNING", Right: true}, {Title: "CPU", Right: true}, {Title: "MEMORY", Right: true},
	}}
	for i := range top.Nodes {
		n := &top.Nodes[i]
		load, bar := render.Text(describe.NodeLoad(n)), loadBar(n.Load, max(n.Capacity, 1))
		if n.NoJobs {
			bar = render.Text("")
		}
		t.Add(render.Text(n.Name), render.Cell{Text: string(n.Status), Style: render.NodeStyle(n.Status)}, render.Text(describe.NodeRole(n)), load, bar,
			render.Text(fmt.Sprint(n.Running)), render.Text(describe.CPU(n.Measured)), render.Text(describe.Memory(n.Measured)))
	}
	return t
}

// loadBar rounds up, so that any load shows.
func loadBar(load, capacity int) render.Cell {
	const width = 10
	filled := min(max((load*width+capacity-1)/capacity, 0), width)
	return render.Cell{Text: "[" + strings.Repeat("#", filled) + strings.Repeat(".", width-filled) + "]", Style: render.Busy}
}

func topWaiting(top *api.Top) *render.Table {
	t := &render.Table{Columns: []render.Column{{Title: "WAITING", Right: true}, {Title: "JOB", Name: true}, {Title: "TASK", Name: true}, {Title: "REASON", Flexible: true}}}
	for i := range top.Waiting {
		s := &top.Waiting[i]
		t.Add(append(describe.ShardCells(s, top.Time.Time()), render.Cell{Text: s.Waiting, Style: render.Warn})...)
	}
	return t
}

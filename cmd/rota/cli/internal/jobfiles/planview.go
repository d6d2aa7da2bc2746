package jobfiles

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/api/jobdiff"
)

// planEntry is the part of a plan that concerns one object.
type planEntry struct {
	action, title string
	details       []jobdiff.DetailLine
}

// signs mark the action of an entry, and name its result.
var signs = map[string]struct {
	sign, result string
	style        render.Style
}{
	api.PlanCreate: {"+", "created", render.Good}, api.PlanUpdate: {"~", "updated", render.Busy}, api.PlanDelete: {"-", "deleted", render.Bad}, api.PlanNone: {"=", "unchanged", render.Dim},
}

func actionOf(created, changed bool) string {
	switch {
	case created:
		return api.PlanCreate
	case changed:
		return api.PlanUpdate
	}
	return api.PlanNone
}

// entries returns the plan in the order in which it is printed, with times in the given zone. If zone is nil, each
// time is in the zone of its schedule, in which it can be compared with the cron expression.
func (p *plan) entries(zone *time.Location) (all []planEntry) {
	for _, pool := range p.Pools {
		all = append(all, planEntry{action: actionOf(pool.Created, pool.Changed), title: fmt.Sprintf("pool %s: limit %d", pool.Name, pool.Limit)})
	}
	for _, r := range p.Declared {
		all = append(all, planEntry{action: actionOf(r.Created, r.Changed), title: r.String()})
	}
	for _, r := range p.Receivers {
		title := receiverTitle(&r) + " (" + r.Kind + ")"
		if len(r.Attributes) > 0 {
			title += ": changes " + strings.Join(r.Attributes, ", ")
		}
		all = append(all, planEntry{action: actionOf(r.Created, r.Changed), title: title})
	}
	for i := range p.Jobs {
		all = append(all, jobEntry(&p.Jobs[i], zone))
	}
	for _, d := range p.DeletedDeclarations {
		all = append(all, planEntry{action: api.PlanDelete, title: d.String()})
	}
	return all
}

func jobEntry(j *api.PlannedJob, zone *time.Location) planEntry {
	e := planEntry{action: j.Action, title: j.Job.String()}
	if j.Paused {
		e.title += " (paused: its times are skipped until it is resumed)"
	} else if j.Shadow {
		e.title += " (shadow mode: its times are skipped until it is released)"
	}
	for _, c := range j.Changes {
		e.details = append(e.details, jobdiff.Details(c)...)
	}
	if j.WaitingRuns > 0 {
		e.details = append(e.details, jobdiff.DetailLine{Text: waitingRunsLine(j.WaitingRuns)})
	}
	label, next := "next", j.Next
	if j.TimeChange != nil {
		for _, line := range timeLines(j.TimeChange, zone) {
			e.details = append(e.details, jobdiff.DetailLine{Text: line})
		}
		label, next = "    then", slices.DeleteFunc(slices.Clone(next), func(t time.Time) bool { return model.At(t) <= j.TimeChange.NewNext })
	}
	for _, t := range next {
		e.details = append(e.details, jobdiff.DetailLine{Text: label + " " + render.Time(model.At(t), cmp.Or(zone, t.Location()))})
		label = strings.Repeat(" ", len(label))
	}
	return e
}

func waitingRunsLine(n int) string {
	return "the change also applies to " + render.Count(n, "waiting run")
}

// timeLines describes a change of a job's times in the given zone or, if that is nil, in the zone of the job.
func timeLines(change *model.TimeChange, zone *time.Location) []string {
	own, _ := cron.LoadZone(change.Timezone) // nil if this machine lacks it
	format := func(t model.Time) string { return cmp.Or(render.Time(t, cmp.Or(zone, own, time.UTC)), "none") }
	lines := []string{"last run " + format(change.LastRun), "old next " + format(change.OldNext)}
	if change.Missed != 0 {
		lines = append(lines, "missed "+format(change.Missed)+` (it has passed; "rota heal" runs it)`)
	}
	return append(lines, "new next "+format(change.NewNext))
}

// dropUnchanged removes the objects that stay as they are, and the next times of jobs whose schedules do.
func (p *plan) dropUnchanged() {
	before := len(p.Jobs) + len(p.Pools) + len(p.Receivers) + len(p.Declared)
	p.Jobs = slices.DeleteFunc(p.Jobs, func(j api.PlannedJob) bool { return j.Action == api.PlanNone })
	p.Pools = slices.DeleteFunc(p.Pools, func(r model.PoolResult) bool { return !r.Changed })
	p.Receivers = slices.DeleteFunc(p.Receivers, func(r model.ReceiverResult) bool { return !r.Changed })
	p.Declared = slices.DeleteFunc(p.Declared, func(r model.DeclaredResult) bool { return !r.Changed })
	p.Omitted = before - len(p.Jobs) - len(p.Pools) - len(p.Receivers) - len(p.Declared)
	movesTimes := func(c api.SpecChange) bool { return strings.HasPrefix(c.Path, "schedule[") }
	for i := range p.Jobs {
		if j := &p.Jobs[i]; j.Action == api.PlanUpdate && j.TimeChange == nil && !slices.ContainsFunc(j.Changes, movesTimes) {
			j.Next = nil
		}
	}
}

// summary counts the entries by their actions.
func (p *plan) summary(entries []planEntry) string {
	counts := map[string]int{api.PlanNone: p.Omitted}
	for _, e := range entries {
		counts[e.action]++
	}
	return fmt.Sprintf("%d to create, %d to change, %d to delete, %d unchanged.", counts[api.PlanCreate], counts[api.PlanUpdate], counts[api.PlanDelete], counts[api.PlanNone])
}

// writeText prints the plan for a terminal.
func (p *plan) writeText(w *app.Output, entries []planEntry) {
	w.WriteString("Cluster: " + render.Clean(p.cluster) + "\n")
	for _, e := range entries {
		w.WriteString(render.Paint(signs[e.action].sign+" "+render.Clean(e.title), signs[e.action].style, w.Screen.Color) + "\n")
		describe.WriteDiff(&w.Builder, w.Screen, e.details)
	}
	w.WriteString(p.summary(entries) + "\n")
}

// maxMarkdown keeps the plan below the 65,536 characters that GitHub accepts in a comment.
const maxMarkdown = 60_000

// writeMarkdown prints the plan for a pull request. All text from the files and the cluster is inside one fenced code
// block, so it cannot become markup, a link or a mention. Each line of the block begins with a character of our own,
// and a fence can be indented by at most three spaces, so no text can close the block.
func (p *plan) writeMarkdown(w *app.Output, entries []planEntry) {
	lines := []string{"# cluster: " + render.Clean(p.cluster)}
	for _, warning := range p.Warnings {
		lines = append(lines, "# warning: "+render.Clean(warning))
	}
	for _, note := range p.Notes {
		lines = append(lines, "# note: "+render.Clean(note))
	}
	for _, e := range entries {
		sign := strings.Replace(signs[e.action].sign, "~", "!", 1) // "!" is the sign of a change in the syntax of diffs
		lines = append(lines, sign+" "+render.Clean(e.title))
		for _, line := range e.details {
			if line.Sign == "" {
				lines = append(lines, "    "+describe.CleanKeepingTabs(line.Text))
			} else {
				lines = append(lines, line.Sign+"     "+describe.CleanKeepingTabs(line.Text))
			}
		}
	}
	var block strings.Builder
	for len(lines) > 0 && block.Len() < maxMarkdown {
		line := lines[0]
		if len(line) > maxMarkdownLine {
			line = model.ClipWhole(line, maxMarkdownLine) + " [the rest of this line is not shown]"
		}
		block.WriteString(line + "\n")
		lines = lines[1:]
	}
	text := "### rota plan\n\n" + p.summary(entries) + "\n\n```diff\n" + block.String() + "```\n"
	if len(lines) > 0 {
		text += fmt.Sprintf("\n**%d more lines are not shown.** Run `rota plan` without `--markdown` to see all changes.\n", len(lines))
	}
	w.WriteString(text)
}

// maxMarkdownLine bounds one line, in bytes, so that it cannot use up the whole comment.
const maxMarkdownLine = 2000

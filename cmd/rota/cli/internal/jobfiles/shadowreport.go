package jobfiles

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/shadow"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
)

// shownTimes is how many times of one kind of difference a person is shown.
const shownTimes = 5

// compared writes a comparison for a person.
type compared struct {
	*shadow.Comparison
	zone *time.Location
}

func (r compared) write(w *app.Output) {
	lines := append(r.sources(), "")
	lines = append(lines, r.jobTable().Lines(w.Screen)...)
	verdicts := map[string]int{}
	for i := range r.Jobs {
		verdicts[r.Jobs[i].Verdict]++
		lines = append(lines, r.differences(&r.Jobs[i])...)
	}
	if len(r.Others) > 0 {
		lines = append(lines, "", strings.Replace(r.scheduler(), "cron", "Cron", 1)+" also ran:")
		lines = append(lines, r.otherTable().Lines(w.Screen)...)
	}
	lines = append(lines, "", fmt.Sprintf("Agree: %d. Differ: %d. Not compared: %d. Other commands: %d.",
		verdicts[shadow.Agrees], verdicts[shadow.Differs], verdicts[shadow.NotCompared], len(r.Others)))
	w.Lines(lines)
}

// scheduler names the scheduler whose logs were read.
func (r compared) scheduler() string {
	if len(r.Machines) == 1 && r.Machines[0].Name == shadow.XXLJob {
		return shadow.XXLJob
	}
	return "cron"
}

func (r compared) stamp(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return render.Time(model.At(t), r.zone)
}

func (r compared) sources() (lines []string) {
	for _, m := range r.Machines {
		lines = append(lines, fmt.Sprintf("Log of %s: %s to %s, lines: %d.", render.Clean(m.Name), r.stamp(m.From), r.stamp(m.To), m.Lines))
	}
	if len(r.Machines) == 0 {
		lines = append(lines, "The logs are empty.")
	}
	if r.Timezone != "" {
		zone := strings.Replace(r.Timezone, "Local", "this machine's zone", 1)
		lines = append(lines, "Times without a zone were read in "+zone+"; use --timezone to choose another zone.")
	}
	if r.Unreadable > 0 {
		lines = append(lines, fmt.Sprintf("Lines in an unknown format that were ignored: %d.", r.Unreadable))
	}
	return lines
}

func (r compared) jobTable() *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "JOB", Name: true}, {Title: "RESULT"}, {Title: "BOTH", Right: true}, {Title: "ONLY ROTA", Right: true},
		{Title: "ONLY " + strings.ToUpper(r.scheduler()), Right: true}, {Title: "COMPARED", Whole: true},
	}}
	count := func(n int) render.Cell { return render.Text(strconv.Itoa(n)) }
	for i := range r.Jobs {
		j := &r.Jobs[i]
		var notes []string
		if !j.From.IsZero() {
			notes = append(notes, r.stamp(j.From)+" to "+r.stamp(j.To))
		}
		if j.Why != "" {
			notes = append(notes, j.Why)
		}
		if j.Paused {
			notes = append(notes, "it is paused")
		}
		t.Add(render.Text(j.Job.String()), render.Text(strings.ReplaceAll(j.Verdict, "_", " ")),
			count(len(j.Both)), count(len(j.OnlyRota)), count(len(j.OnlyCron)), render.Text(strings.Join(notes, "; ")))
	}
	return t
}

func (r compared) differences(j *shadow.Result) []string {
	if j.Verdict != shadow.Differs {
		return nil
	}
	lines := []string{"", render.Clean(fmt.Sprintf("%s (%s on %s): %s", j.Job, cmp.Or(j.User, "any user"), cmp.Or(j.Node, "any machine"), j.Command))}
	if j.Node == shadow.XXLJob {
		lines[1] = render.Clean(fmt.Sprintf("%s (%s in %s)", j.Job, j.Command, j.Node))
	}
	list := func(title string, times []time.Time) {
		for _, t := range times[max(len(times)-shownTimes, 0):] {
			lines = append(lines, "  "+title+"  "+r.stamp(t))
		}
		if len(times) > shownTimes {
			lines = append(lines, fmt.Sprintf("  %s  and %d earlier times; -o json lists all of them", title, len(times)-shownTimes))
		}
	}
	list("only rota", j.OnlyRota)
	list("only "+r.scheduler(), j.OnlyCron)
	return lines
}

func (r compared) otherTable() *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "MACHINE", Name: true}, {Title: "USER"}, {Title: "TIMES", Right: true}, {Title: "LAST"}, {Title: "JOB", Name: true}, {Title: "COMMAND", Whole: true},
	}}
	for _, o := range r.Others {
		job := "none"
		if o.RealJob != "" {
			job = o.RealJob + " runs it too"
		}
		t.Add(render.Text(o.Machine), render.Text(o.User), render.Text(strconv.Itoa(len(o.Times))),
			render.Text(r.stamp(o.Times[len(o.Times)-1])), render.Text(job), render.Text(o.Command))
	}
	return t
}

package sim

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// adviceRounds is the number of rounds of advice that must be enough.
const adviceRounds = 3

// TestAdviceDoesAllWorkOnce lets a week of jobs suffer random faults, and then runs the commands that the alerts and "rota why"
// recommend. The processes and the messages must then show that all work was done exactly once.
//
//rota:suite long
func TestAdviceDoesAllWorkOnce(t *testing.T) {
	forEachSeed(t, 2, func(t *testing.T, seed uint64) {
		synctest.Test(t, func(t *testing.T) {
			w := newWeek(t, seed)
			w.suffer()
			j := &judge{week: w, unsafe: w.followAdvice()}
			j.deeds = w.deeds()
			j.checkScheduledJobs()
			j.checkFollowers()
			j.checkLoad()
			j.checkRecoveries()
			if t.Failed() {
				for _, d := range j.deeds {
					w.story = append(w.story, fmt.Sprintf("%s process of %s: %s %s on %s, %s, %v", d.Begin.UTC().Format(time.RFC3339), d.Ref.RunID, d.Job, d.part, d.Node, d.Outcome, d.Argv[1:]))
				}
				for _, m := range w.chat.Messages() {
					w.story = append(w.story, m.At.UTC().Format(time.RFC3339)+" chat: "+m.Text)
				}
				slices.SortStableFunc(w.story, func(a, b string) int { return strings.Compare(a[:20], b[:20]) })
				t.Log("the week:\n" + strings.Join(w.story, "\n"))
			}
		})
	})
}

// adviceCommand matches a recommended command that starts work, with its argument and its flags.
var adviceCommand = regexp.MustCompile(`rota ((?:heal|retry|backfill|run)\b(?: \w[\w/-]*)?(?: --(?:from|to|since|time|reason|param|task|from-task|node) [\w:+=/-]+| --[a-z-]+)*)`)

// notAdvice matches a line that was cut off, which its message repeats in full, and the choices for an unsafe time, which rota
// leaves to a person. It also matches the recorded cause of a failure that another run has repaired, and a command of which
// rota says that it would be refused.
var notAdvice = regexp.MustCompile(`(?m)^.*…$|Decide what may run again.*|The command "[^"]*" would be refused.*|^Cause: .*\nIt has been repeated .* already succeeded\.$`)

func commandsIn(text string) (commands []string) {
	for _, match := range adviceCommand.FindAllStringSubmatch(notAdvice.ReplaceAllString(text, ""), -1) {
		commands = append(commands, strings.TrimRight(match[1], ":"))
	}
	return commands
}

// followAdvice runs the recommended commands until there are none. It returns the times that they have left out as unsafe.
func (w *week) followAdvice() (unsafe map[string]bool) {
	unsafe, read := map[string]bool{}, 0
	for round := 1; ; round++ {
		w.Run(3 * weekStep)
		texts := w.chat.Texts()
		commands := commandsIn(strings.Join(texts[read:], "\n"))
		read = len(texts)
		var forWaiter []string
		for _, job := range weekJobList {
			why, _ := w.rota("why", job.name)
			commands = append(commands, commandsIn(why)...)
			if job.name == "audit" {
				forWaiter = commandsIn(why)
			}
			for _, match := range leftOutInWhy.FindAllStringSubmatch(why, -1) {
				w.noteUnsafe(unsafe, job.name, match[1])
			}
		}
		var started []string
		for i, command := range commands {
			if slices.Index(commands, command) == i && w.follow(command, unsafe) {
				started = append(started, command)
			}
		}
		if len(started) == 0 {
			return unsafe
		}
		if round > adviceRounds {
			// audit cannot succeed for a day of billing that awaits a person's decision. The judge checks its other days.
			if hasUnsafeTime(unsafe, "billing") {
				started = slices.DeleteFunc(started, func(command string) bool {
					return slices.Contains(forWaiter, command) || strings.HasPrefix(command, "heal audit ")
				})
			}
			if len(started) > 0 {
				w.t.Errorf("after %d rounds, rota still recommends %q", adviceRounds, started)
			}
			return unsafe
		}
	}
}

// These patterns match the times that heal and "rota why" report as unsafe to resume.
var (
	leftOutTime  = regexp.MustCompile(`(?m)^  (\w+) for (\d{4}-\S+Z): `)
	leftOutInWhy = regexp.MustCompile(`A heal leaves out (\S+Z), because`)
)

func (w *week) noteUnsafe(unsafe map[string]bool, job, text string) {
	at, _ := time.Parse(time.RFC3339, text)
	unsafe[job+" "+w.dayOf(at)] = true
}

func hasUnsafeTime(unsafe map[string]bool, job string) bool {
	for key := range unsafe {
		if strings.HasPrefix(key, job+" ") {
			return true
		}
	}
	return false
}

// follow runs a command, and confirms it if it only shows a preview. It returns false if the command has nothing to offer but
// times that are unsafe to resume.
func (w *week) follow(command string, unsafe map[string]bool) bool {
	args := append(strings.Fields(command), "--tz", "UTC")
	out, code := w.rota(args...)
	if code == 2 {
		w.t.Errorf("the recommended command %q is not valid: %s", command, out)
	}
	leftOut := leftOutTime.FindAllStringSubmatch(out, -1)
	for _, match := range leftOut {
		w.noteUnsafe(unsafe, match[1], match[2])
	}
	isPreview := strings.Contains(out, "add --yes")
	if isPreview {
		w.rota(append(args, "--yes")...)
	}
	if code == 0 && (isPreview || !strings.Contains(out, "Would queue")) {
		w.Run(weekStep / 2)
	}
	return isPreview || len(leftOut) == 0
}

func (w *week) dayOf(at time.Time) string { return at.In(w.zone).Format(time.DateOnly) }

// judge checks the processes of a week.
type judge struct {
	*week
	deeds []deed
	// unsafe has the job and the day of each time that rota has left out.
	unsafe map[string]bool
}

// successes returns the successful processes of a part of a job for a day.
func (j *judge) successes(job, part, day string) (found []deed) {
	for _, d := range j.deeds {
		if d.Job == job && d.part == part && j.dayOf(d.time) == day && d.Outcome == model.AttemptSucceeded {
			found = append(found, d)
		}
	}
	return found
}

// mayBeLost reports whether the node of a process was killed before it could report the result.
func (j *judge) mayBeLost(d deed) bool {
	return slices.ContainsFunc(j.kills[d.Node], func(at time.Time) bool { return !at.Before(d.End) && at.Sub(d.End) < 5*time.Second })
}

// wantOnce requires that each part of a job has succeeded once for a day. If the day was not needed, no part at all may have run.
func (j *judge) wantOnce(job weekJob, day string, isNeeded bool) {
	for _, part := range job.parts {
		isNeeded = isNeeded || len(j.successes(job.name, part, day)) > 0
	}
	for _, part := range job.parts {
		all := j.successes(job.name, part, day)
		if len(slices.DeleteFunc(slices.Clone(all), j.mayBeLost)) > 1 || len(all) == 0 && isNeeded && !j.unsafe[job.name+" "+day] {
			j.t.Errorf("%s of job %s has succeeded %d times for %s", part, job.name, len(all), day)
		}
	}
}

// isNeeded reports whether a scheduled time was neither paused nor skipped by the job itself.
func (j *judge) isNeeded(job string, at time.Time) bool {
	isPaused := func(p interval) bool { return at.After(p.from) && at.Before(p.to) }
	skips := func(d deed) bool { return d.Job == job && d.time.Equal(at) && j.skips[d.Ref] }
	return !slices.ContainsFunc(j.pauses[job], isPaused) && !slices.ContainsFunc(j.deeds, skips)
}

func (j *judge) checkScheduledJobs() {
	for _, job := range weekJobList {
		for _, at := range j.timesOf(job, j.ended) {
			switch day := j.dayOf(at); job.name {
			case "load":
			case "audit":
				j.wantOnce(job, day, j.isNeeded(job.name, at) && len(j.successes("billing", "report", day)) > 0)
				j.wantAfter(job, day, "billing", "report")
			default:
				j.wantOnce(job, day, j.isNeeded(job.name, at))
			}
		}
	}
}

// wantAfter requires that a job has begun its work for a day only after a task of another job had succeeded for that day.
func (j *judge) wantAfter(job weekJob, day, upstream, task string) {
	before := j.successes(upstream, task, day)
	for _, d := range j.deeds {
		if d.Job == job.name && j.dayOf(d.time) == day && (len(before) == 0 || d.Begin.Before(before[0].End)) {
			j.t.Errorf("job %s ran for %s before job %s had succeeded for that day", job.name, day, upstream)
		}
	}
}

func (j *judge) checkFollowers() {
	ship, join := weekJobList[5], weekJobList[6]
	for at := j.began; at.Before(j.ended); at = at.AddDate(0, 0, 1) {
		day := j.dayOf(at)
		hasOrders := len(j.successes("orders", "export", day)) > 0
		j.wantOnce(ship, day, hasOrders)
		j.wantOnce(join, day, hasOrders && len(j.successes("customers", "export", day)) > 0)
		j.wantAfter(ship, day, "orders", "export")
		j.wantAfter(join, day, "orders", "export")
		j.wantAfter(join, day, "customers", "export")
	}
	for _, d := range j.deeds {
		if seen := d.time.Format(time.DateOnly); seen != j.dayOf(d.time) {
			j.t.Errorf("job %s saw the date %s in its run for %s", d.Job, seen, j.dayOf(d.time))
			return
		}
	}
}

// checkLoad requires that the windows of the incremental load have no gap, that no time was loaded twice, and that no load
// began from nothing after one had succeeded.
func (j *judge) checkLoad() {
	var windows []interval
	var loads []deed
	for _, d := range j.deeds {
		if d.part != "load" {
			continue
		}
		text, _ := d.told("since")
		since, _ := time.Parse(time.RFC3339, text)
		if slices.ContainsFunc(loads, func(earlier deed) bool { return since.IsZero() && earlier.time.After(d.time) }) {
			j.t.Errorf("the load for %s has loaded all data again", d.time)
		}
		if d.Outcome != model.AttemptSucceeded {
			continue
		}
		if slices.ContainsFunc(loads, func(earlier deed) bool { return earlier.time.Equal(d.time) }) {
			j.t.Errorf("the load for %s has succeeded twice", d.time)
		}
		windows = append(windows, interval{since, d.time})
		if !j.mayBeLost(d) {
			loads = append(loads, d)
		}
	}
	slices.SortFunc(windows, func(a, b interval) int { return a.from.Compare(b.from) })
	var reached time.Time
	for _, window := range windows {
		if window.from.After(reached) {
			j.t.Errorf("the load has a gap from %s to %s", reached, window.from)
		}
		if window.to.After(reached) {
			reached = window.to
		}
	}
	for _, at := range j.timesOf(weekJobList[1], j.ended) {
		if at.After(reached) && j.isNeeded("load", at) {
			j.t.Errorf("the load has reached only %s, and not %s", reached, at)
		}
	}
}

// checkRecoveries requires that each task that has failed since a job's previous recovery has succeeded, for the same or a
// later time, before the next one is announced. A failure of another run in the same second counts for the next recovery,
// because it may have been reported later.
func (j *judge) checkRecoveries() {
	previous := map[string]time.Time{}
	for _, message := range j.hook.Messages() {
		var e model.Event
		if err := json.Unmarshal(message.Body, &e); err != nil {
			j.t.Fatal(err)
		}
		var m hookMessage
		_ = json.Unmarshal(message.Body, &m) // it is valid
		if !slices.Contains(m.Resolves, struct{ Event string }{model.EventFailure}) {
			continue
		}
		at := e.OccurredAt.Time().Add(time.Second)
		for _, failed := range j.deeds {
			if failed.Job != e.Job || failed.Outcome != model.AttemptFailed || j.skips[failed.Ref] || failed.End.After(at) || failed.End.Before(previous[e.Job]) {
				continue
			}
			if failed.Ref.RunID != e.RunID && failed.End.After(e.OccurredAt.Time().Add(-time.Second)) {
				continue
			}
			repairs := func(d deed) bool {
				return d.Job == e.Job && d.part == failed.part && d.Outcome == model.AttemptSucceeded && !d.time.Before(failed.time) && d.End.Before(at)
			}
			if !e.Closed && !j.mayBeLost(failed) && !slices.ContainsFunc(j.deeds, repairs) {
				j.t.Errorf("job %s was called recovered at %s, but %s had failed for %s and not succeeded since", e.Job, at.UTC(), failed.part, failed.time)
			}
		}
		previous[e.Job] = e.OccurredAt.Time().Add(-time.Second)
	}
}

package sim

import (
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// This file compares what rota claims with what the processes have done.

// flowTime is a time of a flow, in UTC.
type flowTime struct {
	flow *flow
	at   time.Time
}

// undone returns the times that rota reports as not done.
func (in *incident) undone() map[flowTime]bool {
	out, _ := in.commandLine("", "heal", "--undone", "--from", in.began.Format(time.RFC3339), "-o", "json")
	var preview api.Backfilled
	if err := json.NewDecoder(strings.NewReader(out)).Decode(&preview); err != nil {
		in.failf(nil, "%v: %s", err, out)
	}
	undone := map[flowTime]bool{}
	for _, u := range preview.Times {
		undone[flowTime{in.flowOf(u.Name), u.Time.Time().UTC()}] = true
	}
	return undone
}

// judgeExecution requires that a success has used the data of its time and no fixed bug, and has repeated nothing that must happen once.
func (in *incident) judgeExecution(d *execution, earlier []*execution) {
	if d.bug != nil && !d.bug.fixedAt.IsZero() && startOfRun(d, earlier).After(d.bug.fixedAt) {
		in.failf(d.flow, "the run for %s has started with %s, which had been fixed at %s", clock(d.time), d.bug.name, clock(d.bug.fixedAt))
	}
	if d.outcome == executionSucceeded && d.misread != "" {
		in.failf(d.flow, "task %s for %s has succeeded with %s", d.part(), clock(d.time), d.misread)
	}
	for _, e := range earlier {
		// A restore also restores the last successes.
		if e.step != d.step || e.item != d.item || !d.step.effect.isOnce() || d.step.effect.isLoad() && e.forgotten {
			continue
		}
		for _, at := range []time.Time{e.time, d.time} {
			if e.covers(at) && d.covers(at) {
				in.failf(d.flow, "task %s has had its effect for %s twice", d.part(), clock(at))
			}
		}
	}
}

// startOfRun returns when the run of an execution has started. A called run and its caller count as one.
func startOfRun(d *execution, earlier []*execution) time.Time {
	for _, e := range earlier {
		if e.run == d.run || e.flow == d.flow && e.job != d.job && e.time.Equal(d.time) {
			return e.began
		}
	}
	return d.began
}

// judgeTimes requires that each due time which rota does not report as undone is complete. It returns the incomplete ones.
func (in *incident) judgeTimes() (open []flowTime) {
	undone := in.undone()
	for _, f := range in.flows {
		for _, at := range in.pastTimes() {
			task := in.lacking(f, at)
			switch {
			case task == "":
			case undone[flowTime{f, at}]:
				open = append(open, flowTime{f, at})
			case in.isDue(f, at, undone):
				in.failf(f, "rota counts %s as done, but task %s has not had its effect", clock(at), task)
			}
		}
	}
	return open
}

// isDue reports whether a flow should have done the work of a time by now.
func (in *incident) isDue(f *flow, at time.Time, undone map[flowTime]bool) bool {
	switch up := f.upstream; {
	case len(in.executionsFor(f, at)) > 0:
		return true
	case up == nil:
		return !in.excused[flowTime{f, at}]
	default:
		return !in.paused[f] && in.isDue(up, at, undone) && !undone[flowTime{up, at}] && up.has(func(s *step) bool { return s.hasWorkAt(at) })
	}
}

// judgeRecoveries requires that a recovery comes after a success of each task that had failed, for the same or a later time.
// Unless the message names undone work, each of these tasks must have had its effect for the time at which it failed.
func (in *incident) judgeRecoveries() {
	previous := map[string]time.Time{}
	for _, message := range in.hook.Messages() {
		var e struct {
			hookMessage
			At     model.Time `json:"occurred_at"`
			Closed bool
			Undone any
		}
		if err := json.Unmarshal(message.Body, &e); err != nil {
			in.t.Fatal(err)
		}
		if !slices.Contains(e.Resolves, struct{ Event string }{model.EventFailure}) || e.Group.Params != nil {
			continue
		}
		at := e.At.Time()
		for _, failed := range in.executions {
			isResolved := failed.job == e.Job && failed.began.Before(at) && failed.began.After(previous[e.Job])
			if e.Closed || !isResolved || failed.outcome != executionFailed || failed.dry || failed.forgotten {
				continue
			}
			// The times of a called job belong to its caller, whose alert names them.
			needsEffect := e.Undone == nil && !failed.step.isCalled
			repairs := func(d *execution) bool {
				isLater := d.outcome == executionSucceeded && !d.dry && d.time.After(failed.time)
				return d.step == failed.step && d.item == failed.item && d.began.Before(message.At) && (d.covers(failed.time) || isLater && !needsEffect)
			}
			if !slices.ContainsFunc(in.executions, repairs) {
				in.failf(failed.flow, "job %s was called recovered at %s, but task %s has not had its effect for %s: %s",
					e.Job, clock(at), failed.part(), clock(failed.time), message.Body)
			}
		}
		previous[e.Job] = at
	}
}

package sim

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// This file simulates what the processes of generated jobs read and write. It knows nothing of rota's state.

// executionTakes is the duration of each process. Its effect happens when it starts.
const executionTakes = 250 * time.Millisecond

// Outcomes of an execution.
const (
	executionSucceeded = "ok"
	executionFailed    = "FAILED"
	executionSkipped   = "skipped"
)

// execution records what one process has done.
type execution struct {
	flow  *flow
	step  *step
	item  string
	job   string
	run   string
	began time.Time
	// time is run.time, and since is the start of a load's period.
	time, since time.Time
	// dry is set in a side run, which writes results but has no effects.
	dry bool
	// setting is the mistake in the run's params, and bug the mistake that affects this step. Both may be nil.
	setting, bug *bug
	outcome      string
	// place is where the result goes. bad is set if its readers fail.
	place string
	bad   bool
	// misread describes an input that was not the one for the execution's time.
	misread string
	// rebuilds is set in a side run that writes a result again.
	rebuilds bool
	// forgotten is set if the execution took place between a backup and its restore.
	forgotten bool
}

// covers reports whether the execution has had the effect of its step for a time.
func (d *execution) covers(at time.Time) bool {
	switch {
	case d.outcome != executionSucceeded || d.dry:
		return false
	case d.step.effect.isLoad():
		return at.After(d.since) && !at.After(d.time)
	case d.flow.has(func(s *step) bool { return s.effect == syncs }):
		return !at.After(d.time)
	}
	return at.Equal(d.time)
}

func (d *execution) part() string {
	if d.item == "" {
		return d.step.name
	}
	return d.step.name + "/" + d.item
}

// world holds the files and the effects of the flows.
type world struct {
	seed  uint64
	flows []*flow

	// mu orders the processes. The test uses the other fields only while all other goroutines are blocked.
	mu         sync.Mutex
	executions []*execution
	// places has the execution whose result each place holds.
	places map[string]*execution
	bugs   map[string]*bug
	// repaired ends the random failures.
	repaired bool
	// restoredAt is zero until a backup has been restored.
	restoredAt time.Time
}

func newWorld(seed uint64, flows []*flow) *world {
	return &world{seed: seed, flows: flows, places: map[string]*execution{}, bugs: map[string]*bug{}}
}

// flowOf returns the flow to which a job belongs.
func (w *world) flowOf(job string) *flow {
	return w.flows[slices.IndexFunc(w.flows, func(f *flow) bool { return job == f.name || job == f.calledJob() })]
}

// perform is the [Workload].
func (w *world) perform(req proc.StartRequest) Outcome {
	w.mu.Lock()
	defer w.mu.Unlock()
	d, workspace := w.executionOf(req), variable(req, "ROTA_WORKSPACE")
	d.place = placeOf(d, d.step, workspace)
	dice := w.diceFor(d)
	switch readable := w.read(d, workspace); {
	case d.step.effect == unmounts:
		d.outcome = executionSucceeded
		for _, s := range d.step.needs {
			if s.result == mount {
				delete(w.places, placeOf(d, s, workspace))
			}
		}
	case !d.step.hasWorkAt(d.time), d.step.effect == claims && !d.dry && w.hasEffect(d.step, "", d.time):
		d.outcome = executionSkipped
	case !readable, d.bug != nil && chance(dice, 50), !w.repaired && chance(dice, 15):
		d.outcome = executionFailed
		delete(w.places, d.place)
	default:
		d.outcome, d.bad = executionSucceeded, d.bug != nil || d.step.truncates && !w.repaired && chance(dice, 30)
		w.places[d.place] = d
	}
	w.executions = append(w.executions, d)
	return Outcome{After: executionTakes, ExitCode: map[string]int{executionFailed: 1, executionSkipped: skipExit}[d.outcome]}
}

func (w *world) executionOf(req proc.StartRequest) *execution {
	arg := func(name string) string {
		value, _ := Start{Argv: req.Argv}.told(name)
		return value
	}
	ref, _ := fsm.ParseAttemptRef(req.ID)
	d := &execution{job: variable(req, "ROTA_JOB"), run: ref.RunID, item: arg("item"), began: time.Now(), dry: arg("dry") == "true", setting: w.bugs[arg("setting")]}
	d.flow = w.flowOf(d.job)
	d.step = d.flow.steps[slices.IndexFunc(d.flow.steps, func(s *step) bool { return s.name == ref.Task })]
	d.time, _ = time.Parse(time.RFC3339, arg("time"))
	d.since, _ = time.Parse(time.RFC3339, arg("since")) // it is empty for the first load
	if b := cmp.Or(w.bugs[arg("code")], d.setting); b != nil && b.step == d.step {
		d.bug = b
	}
	return d
}

// diceFor returns random numbers that depend only on the seed, the work, and the number of its earlier attempts.
func (w *world) diceFor(d *execution) *rand.Rand {
	attempts := 0
	for _, earlier := range w.executionsFor(d.flow, d.time) {
		if earlier.part() == d.part() {
			attempts++
		}
	}
	hash := fnv.New64a()
	fmt.Fprintln(hash, d.job, d.part(), d.time.Unix(), attempts)
	return rand.New(rand.NewPCG(w.seed, hash.Sum64()))
}

// placeOf returns where the result of a step is, as seen by an execution of the same run.
func placeOf(d *execution, s *step, workspace string) string {
	switch name := d.flow.name + "/" + s.name; {
	case s.result.isShared():
		return name
	case s.result == inWorkspace:
		return workspace + "/" + name
	default:
		return name + "/" + d.time.Format(time.RFC3339)
	}
}

// inputsOf returns the steps whose results a step reads for a time.
func inputsOf(s *step, at time.Time) []*step {
	return slices.DeleteFunc(slices.Clone(s.needs), func(n *step) bool { return n.result == noResult || !n.hasWorkAt(at) || s.effect == unmounts })
}

// read reports whether an execution can read its inputs. It sets misread if a readable input has the wrong data.
func (w *world) read(d *execution, workspace string) bool {
	if up := d.flow.upstream; up != nil && !d.dry && w.lacking(up, d.time) != "" {
		d.misread = fmt.Sprintf("the data of job %s without its task %s", up.name, w.lacking(up, d.time))
	}
	for _, n := range inputsOf(d.step, d.time) {
		switch writer := w.places[placeOf(d, n, workspace)]; {
		case writer == nil && n.result == mount:
			d.misread = "an empty mount"
		case writer == nil || !writer.isReadable():
			return false
		case !writer.time.Equal(d.time):
			d.misread = fmt.Sprintf("the file that task %s wrote for %s", n.name, clock(writer.time))
		}
	}
	return true
}

// isReadable reports whether the result of an execution is complete, and has not expired.
func (d *execution) isReadable() bool {
	return !d.bad && (d.step.result != token || time.Since(d.began) < jobPeriod/2)
}

// executionsFor returns the executions of a flow for a time, in their order.
func (w *world) executionsFor(f *flow, at time.Time) []*execution {
	return slices.DeleteFunc(slices.Clone(w.executions), func(d *execution) bool { return d.flow != f || !d.time.Equal(at) })
}

func (w *world) hasEffect(s *step, item string, at time.Time) bool {
	return slices.ContainsFunc(w.executions, func(d *execution) bool { return d.step == s && d.item == item && d.covers(at) })
}

func (w *world) isComplete(s *step, at time.Time) bool {
	return !s.hasWorkAt(at) || !slices.ContainsFunc(s.items, func(item string) bool { return !w.hasEffect(s, item, at) })
}

// lacking returns the first step of a flow that has not had its effect for a time, or "".
func (w *world) lacking(f *flow, at time.Time) string {
	for _, s := range f.steps {
		if !w.isComplete(s, at) {
			return s.name
		}
	}
	return ""
}

func clock(at time.Time) string { return at.UTC().Format("15:04") }

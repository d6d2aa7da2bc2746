package sim

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

// This file generates the jobs of TestAdviceDoesAllWorkOnce, together with all that their author knows about them.

const (
	// jobPeriod is the interval of all schedules.
	jobPeriod = 5 * time.Minute
	skipExit  = 99
	// callTask is the name of the task that calls another job.
	callTask = "call"
)

// effect describes the work of a step.
type effect string

const (
	// upserts may be repeated.
	upserts effect = "upserts"
	// charges must happen only once for a time.
	charges effect = "charges"
	// syncs also does the work of all earlier times.
	syncs effect = "syncs"
	// merges and appends load the period since a last success. appends must load each period only once.
	merges  effect = "merges"
	appends effect = "appends"
	// checks exits with the skip code at the step's idle minute.
	checks effect = "checks"
	// claims exits with the skip code if it has already succeeded for the time.
	claims effect = "claims"
	// unmounts is a cleanup that removes all mounts of the job.
	unmounts effect = "unmounts"
)

func (e effect) isOnce() bool { return e == charges || e == appends }
func (e effect) isLoad() bool { return e == merges || e == appends }
func (e effect) isGate() bool { return e == checks || e == claims }

// medium says how a step passes its result to the steps that depend on it.
type medium string

const (
	noResult medium = ""
	// datedFile has the time in its name.
	datedFile   medium = "a dated file"
	inWorkspace medium = "the workspace"
	// fixedPath and mount are the same for all runs. A reader cannot tell whose data they hold.
	fixedPath medium = "a fixed path"
	mount     medium = "a mount"
	// token expires after half a period.
	token medium = "a token"
)

func (m medium) isShared() bool { return m == fixedPath || m == mount }

// step is a task that starts processes.
type step struct {
	name   string
	needs  []*step
	effect effect
	result medium
	// items has the items of the shards, or one empty string.
	items     []string
	sensitive bool
	// truncates is set if the step sometimes succeeds with a result on which its readers fail.
	truncates bool
	// idleMinutes has the minutes of the times at which a condition or an exit code skips the step.
	idleMinutes []string
	// continues is set if the step also runs after a skipped one.
	continues bool
	// isCalled is set if the step belongs to the called job.
	isCalled bool
	// since is the reference from which a load begins.
	since string
}

// task returns the task of the main job that runs the step.
func (s *step) task() string {
	if s.isCalled {
		return callTask
	}
	return s.name
}

// follows reports whether the step depends on another one, directly or not.
func (s *step) follows(other *step) bool {
	return slices.ContainsFunc(s.needs, func(n *step) bool { return n == other || n.follows(other) })
}

// hasWorkAt reports whether the step has anything to do for a time.
func (s *step) hasWorkAt(at time.Time) bool {
	return !slices.Contains(s.idleMinutes, at.Format("04")) && (s.continues || !slices.ContainsFunc(s.needs, func(n *step) bool { return !n.hasWorkAt(at) }))
}

// flow is a job, together with the job that it calls.
type flow struct {
	name string
	// steps are in the order of their dependencies.
	steps []*step
	// upstream is the flow that this one follows. Without one, it has a schedule.
	upstream *flow
	makeUp   string
	// forgets is set if few runs stay in memory.
	forgets bool
	// bug is the mistake in the current version, or nil.
	bug *bug
}

// bug makes a step fail, or succeed with a bad result.
type bug struct {
	name string
	step *step
	// inDefault is set if the mistake is in the default of a param, and not in the task.
	inDefault bool
	// fixedAt is zero while the cluster has it.
	fixedAt time.Time
}

func (f *flow) has(match func(*step) bool) bool { return slices.ContainsFunc(f.steps, match) }

func (f *flow) calledJob() string { return f.name + "-sub" }

func chance(rng *rand.Rand, percent int) bool { return rng.IntN(100) < percent }

// generateFlows returns three scheduled flows, and a follower of the first.
func generateFlows(rng *rand.Rand) []*flow {
	first := generateFlow(rng, "alpha", nil)
	return []*flow{first, generateFlow(rng, "beta", nil), generateFlow(rng, "gamma", nil), generateFlow(rng, "delta", first)}
}

func generateFlow(rng *rand.Rand, name string, upstream *flow) *flow {
	f := &flow{name: name, upstream: upstream, forgets: chance(rng, 25)}
	effects := oneOf(rng, []effect{syncs}, []effect{upserts}, []effect{upserts, merges}, []effect{upserts, upserts, charges},
		[]effect{upserts, upserts, charges}, []effect{upserts, charges, merges, appends})
	if upstream != nil && upstream.makeUp != "" && upstream.makeUp != "keep" {
		// A job that may be repeated starts its follower again.
		effects = slices.DeleteFunc(effects, effect.isOnce)
	}
	media := oneOf(rng, []medium{datedFile, noResult}, []medium{inWorkspace}, []medium{fixedPath, datedFile}, []medium{fixedPath},
		[]medium{mount, datedFile}, []medium{token, datedFile})
	if chance(rng, 30) {
		f.addGate(rng, effects[0] == syncs)
	}
	count, calledFrom := 1+rng.IntN(4), -2
	if chance(rng, 30) {
		calledFrom = rng.IntN(count)
	}
	for i := range count {
		s := &step{name: fmt.Sprint("t", i+1), effect: oneOf(rng, effects...), items: []string{""}, isCalled: i == calledFrom || i == calledFrom+1}
		f.connect(rng, s)
		f.equip(rng, s, media, i == count-1)
		f.steps = append(f.steps, s)
	}
	if f.has(func(s *step) bool { return s.result == mount }) {
		f.steps = append(f.steps, &step{name: "cleanup", effect: unmounts, items: []string{""}, needs: slices.Clone(f.steps), continues: true})
	}
	for _, s := range f.steps {
		// In a workspace, a later failure keeps the last success from advancing, so the next run loads the period again. A follower
		// loads a period again when its upstream job succeeds late.
		if s.effect == appends && (f.hasWorkspace() || upstream != nil) {
			s.effect = merges
		}
	}
	f.makeUp = oneOf(rng, f.trueMakeUps()...)
	return f
}

// someMinutes returns the minutes of every third scheduled time.
func someMinutes(rng *rand.Rand) (minutes []string) {
	period := int(jobPeriod.Minutes())
	for minute := rng.IntN(3) * period; minute < 60; minute += 3 * period {
		minutes = append(minutes, fmt.Sprintf("%02d", minute))
	}
	return minutes
}

// addGate adds a first step with a skip code.
func (f *flow) addGate(rng *rand.Rand, isSync bool) {
	gate := &step{name: "gate", effect: checks, items: []string{""}, idleMinutes: someMinutes(rng)}
	if !isSync && chance(rng, 60) {
		gate.effect, gate.idleMinutes, gate.result, gate.sensitive = claims, nil, datedFile, chance(rng, 50)
	}
	f.steps = append(f.steps, gate)
}

// connect chooses the dependencies of a new step.
func (f *flow) connect(rng *rand.Rand, s *step) {
	if len(f.steps) == 0 {
		return
	}
	last := f.steps[len(f.steps)-1]
	if s.isCalled && last.isCalled {
		s.needs = []*step{last}
		return
	}
	// A step that depends on the call depends on the last step of the called job.
	earlier := slices.DeleteFunc(slices.Clone(f.steps), func(e *step) bool {
		return e.isCalled && f.has(func(later *step) bool { return later.isCalled && later.follows(e) })
	})
	switch other := oneOf(rng, earlier...); rng.IntN(10) {
	case 0:
		if f.steps[0].effect.isGate() {
			s.needs = f.steps[:1:1]
		}
	case 1, 2:
		s.needs = []*step{other}
	case 3, 4:
		s.needs = slices.Compact([]*step{other, last})
	default:
		s.needs = []*step{last}
	}
}

// equip gives a new step its shards, its result and its condition.
func (f *flow) equip(rng *rand.Rand, s *step, media []medium, isLast bool) {
	switch {
	case s.effect == appends:
		s.since = "run.task_last_success"
	case s.effect == merges:
		s.since, s.result = oneOf(rng, "run.task_last_success", "run.last_success"), oneOf(rng, media...)
	case chance(rng, 25) || isLast && chance(rng, 25):
		s.items = []string{"a", "b"}
	case !isLast:
		s.result = oneOf(rng, media...)
		s.truncates = s.result != noResult && chance(rng, 20)
	}
	s.sensitive = s.result == token
	if s.effect != syncs && !s.isCalled {
		if chance(rng, 15) {
			s.idleMinutes = someMinutes(rng)
		}
		s.continues = len(s.needs) > 0 && chance(rng, 15)
	}
}

func (f *flow) hasWorkspace() bool {
	return f.has(func(s *step) bool { return s.result == inWorkspace })
}

// trueMakeUps returns the values of make_up that are true of the flow.
func (f *flow) trueMakeUps() []string {
	values := []string{""}
	if !f.has(func(s *step) bool { return s.result.isShared() || s.truncates || s.effect == appends }) {
		values = append(values, "keep")
	}
	if !f.has(func(s *step) bool { return s.effect.isOnce() || s.effect == claims }) {
		values = append(values, "again")
	}
	if f.has(func(s *step) bool { return s.effect == syncs }) {
		values = append(values, "next_run", "next_run")
	}
	return values
}

// file returns the job file of the current version.
func (f *flow) file() string {
	var main, called []string
	for _, s := range f.steps {
		if s.isCalled && called == nil {
			main = append(main, block(`task "`+callTask+`"`, append(order(s, false), `driver = "job"`, fmt.Sprintf("job = %q", f.calledJob()),
				"params = { dry_run = params.dry_run, setting = params.setting }")...))
		}
		if s.isCalled {
			called = append(called, f.taskOf(s))
		} else {
			main = append(main, f.taskOf(s))
		}
	}
	setting, head := "good", []string{`schedule { cron = "*/5 * * * *" }`}
	if f.bug != nil && f.bug.inDefault {
		setting = f.bug.name
	}
	if f.upstream != nil {
		head = []string{fmt.Sprintf("after = [%q]", f.upstream.name)}
	}
	if f.makeUp != "" {
		head = append(head, fmt.Sprintf("make_up = %q", f.makeUp))
	}
	if f.forgets {
		head = append(head, "history { runs = 3 }")
	}
	common := []string{`param "dry_run" { default = "false" }`, fmt.Sprintf(`param "setting" { default = %q }`, setting)}
	if f.hasWorkspace() && f.has(func(s *step) bool { return !s.isCalled }) {
		head = append(head, "workspace = true")
	}
	text := block(fmt.Sprintf("job %q", f.name), slices.Concat(head, common, main)...)
	if called != nil {
		text += block(fmt.Sprintf("job %q", f.calledJob()), slices.Concat([]string{fmt.Sprint("workspace = ", f.hasWorkspace())}, common, called)...)
	}
	return text
}

func (f *flow) taskOf(s *step) string {
	lines, args := order(s, s.isCalled), `"time=${run.time}", "dry=${params.dry_run}", "setting=${params.setting}"`
	if f.bug != nil && f.bug.step == s && !f.bug.inDefault {
		args += `, "code=` + f.bug.name + `"`
	}
	if s.since != "" {
		args += `, "since=${` + s.since + `}"`
	}
	if len(s.items) > 1 {
		args += `, "item=${shard.item}"`
		lines = append(lines, "shards { items = "+quotedList(s.items)+" }")
	}
	if s.effect.isGate() {
		lines = append(lines, fmt.Sprintf("exit_codes { skip = [%d] }", skipExit))
	} else if s.idleMinutes != nil {
		lines = append(lines, "when = !contains("+quotedList(s.idleMinutes)+`, formatdate("mm", run.time))`)
	}
	if s.sensitive {
		lines = append(lines, "sensitive = true")
	}
	return block(fmt.Sprintf("task %q", s.name), append(lines, `command = "/bin/work"`, "args = ["+args+"]")...)
}

// order returns the attributes that place a step in the main job, or in the called one.
func order(s *step, inCalledJob bool) []string {
	var names []string
	for _, n := range s.needs {
		if !inCalledJob {
			names = append(names, n.task())
		} else if n.isCalled {
			names = append(names, n.name)
		}
	}
	if names == nil {
		return nil
	}
	dependsOn := "depends_on = " + quotedList(slices.Compact(names))
	switch {
	case s.effect == unmounts:
		return []string{dependsOn, `run_if = "all_done"`, "run_if_stopped = true", `timeout = "1m"`}
	case s.continues:
		return []string{dependsOn, `run_if = "success_or_skipped"`}
	}
	return []string{dependsOn, `run_if = "all_success"`}
}

func block(header string, lines ...string) string {
	return header + " {\n" + strings.Join(lines, "\n") + "\n}\n"
}

func quotedList(values []string) string { return `["` + strings.Join(values, `", "`) + `"]` }

// String describes the flow with one line for each step.
func (f *flow) String() string {
	text := fmt.Sprintf("job %s, make_up %q", f.name, f.makeUp)
	if f.upstream != nil {
		text += ", after " + f.upstream.name
	}
	if f.forgets {
		text += ", short history"
	}
	for _, s := range f.steps {
		text += fmt.Sprintf("\n  %s %s", s.name, s.effect)
		add := func(applies bool, format string, args ...any) {
			if applies {
				text += fmt.Sprintf(format, args...)
			}
		}
		add(s.since != "", " since %s", s.since)
		for _, n := range s.needs {
			add(true, ", after %s", n.name)
		}
		add(s.continues, " even if skipped")
		add(s.result != noResult, ", writes %s", s.result)
		add(s.truncates, ", may truncate it")
		add(s.sensitive, ", sensitive")
		add(len(s.items) > 1, ", sharded")
		add(s.idleMinutes != nil, ", idle at the minutes %s", s.idleMinutes)
		add(s.isCalled, ", in job %s", f.calledJob())
	}
	return text
}

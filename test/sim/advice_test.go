package sim

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/notifier/send/sendtest"
)

const (
	// adviceRounds is the number of rounds of advice that must be enough.
	adviceRounds = 3
	// troubledPeriods is the number of periods with failures.
	troubledPeriods = 8
	// actsAfter is when the operator begins to act in each period. Delayed runs are due before that.
	actsAfter = 40 * time.Second
	// maxStory bounds the lines that a failure prints, and maxStoryLine their length.
	maxStory     = 60
	maxStoryLine = 300
)

// TestAdviceDoesAllWorkOnce lets generated jobs suffer an incident, and then runs the commands that rota advises. What the
// processes have written must show that rota calls only complete work done, and that nothing has happened twice.
//
//rota:suite system
//rota:norace
func TestAdviceDoesAllWorkOnce(t *testing.T) {
	var mu sync.Mutex
	questions, answers, impossible := map[string]map[int]int{}, map[string]int{}, 0
	t.Cleanup(func() {
		for _, makeUp := range slices.Sorted(maps.Keys(questions)) {
			t.Logf("jobs with make_up %q, by their number of questions: %v", makeUp, questions[makeUp])
		}
		t.Logf("answers that were given: %v", answers)
		t.Logf("times that no truthful answer could finish: %d", impossible)
	})
	runSeeds(t, number(t, "ROTA_SIM_SEEDS", sized(14, 100)), func(t *testing.T, seed uint64) {
		synctest.Test(t, func(t *testing.T) {
			in := newIncident(t, seed)
			in.suffer()
			left := in.recover()
			mu.Lock()
			defer mu.Unlock()
			impossible += left
			for kind, count := range in.answered {
				answers[kind] += count
			}
			for f, asked := range in.asked {
				if questions[f.makeUp] == nil {
					questions[f.makeUp] = map[int]int{}
				}
				questions[f.makeUp][len(asked)]++
			}
		})
	})
}

// incident is a cluster that runs generated flows, and what has been done to it.
type incident struct {
	*Cluster
	*world
	rng   *rand.Rand
	hook  *sendtest.Service
	began time.Time

	paused map[*flow]bool
	// excused has the scheduled times that fell into a pause.
	excused map[flowTime]bool
	// reminders has the commands with which the operator will ask about such times.
	reminders []string
	// backup is the path of the backup, and backedUp the number of executions before it.
	backup   string
	backedUp int

	// asked has the distinct sets of times about which the operator was asked.
	asked map[*flow]map[string]bool
	// answered counts the answers of each kind.
	answered map[string]int
	// hopeless has the times for which this round has found no truthful answer.
	hopeless map[flowTime]bool
	// alertsRead and judged count the messages that the operator has read, and the executions that were judged.
	alertsRead, judged int
	story              []storyLine
}

// storyLine is an event of one flow, or of all if that is nil.
type storyLine struct {
	flow *flow
	text string
}

func newIncident(t *testing.T, seed uint64) *incident {
	rng := rand.New(rand.NewPCG(seed, 2))
	in := &incident{
		world: newWorld(seed, generateFlows(rng)), rng: rng, backup: filepath.Join(t.TempDir(), "backup"),
		paused: map[*flow]bool{}, excused: map[flowTime]bool{}, asked: map[*flow]map[string]bool{}, answered: map[string]int{},
	}
	in.Cluster = NewCluster(t, Options{Nodes: 1, Stretch: 15, Work: in.perform})
	in.Wait("the format", time.Hour, func() bool { return in.settings().Format == model.Format })
	in.hook = in.addReceivers(model.ReceiverSpec{Name: "hook", Kind: model.ReceiverWebhook})[0]
	in.Run(time.Until(time.Now().Truncate(jobPeriod).Add(jobPeriod + actsAfter)))
	in.began = time.Now().UTC()
	for _, f := range in.flows {
		in.asked[f] = map[string]bool{}
		in.apply(f)
	}
	return in
}

// suffer lets some periods pass with random failures and changes. Nearly half of the incidents include a restore.
func (in *incident) suffer() {
	backupAt := in.rng.IntN(15)
	restoreAt := backupAt + 1 + in.rng.IntN(2)
	for period := range troubledPeriods {
		in.nextPeriod()
		if period == backupAt && restoreAt < troubledPeriods {
			in.must("backup", "save", in.backup)
			in.backedUp = len(in.executions)
		}
		if period == restoreAt {
			in.restore()
		}
		// An answer for a paused job would take effect when it may no longer be true.
		if chance(in.rng, 30) && !slices.Contains(slices.Collect(maps.Values(in.paused)), true) {
			in.attend()
		}
		for _, f := range in.flows {
			in.disturb(f)
		}
		if chance(in.rng, 5) {
			in.switchOff(1 + in.rng.IntN(5))
		}
	}
}

// disturb may do one thing to a flow. A bug or a pause is likely to end soon.
func (in *incident) disturb(f *flow) {
	switch n := in.rng.IntN(100); {
	case f.bug != nil && !in.paused[f] && n < 30:
		in.setPaused(f, true)
	case (f.bug != nil || in.paused[f]) && n < 70:
		in.repair(f)
	case f.bug != nil || in.paused[f]:
		if n < 85 {
			in.startSideRun(f)
		}
	case n < 12:
		in.introduceBug(f)
	case n < 18:
		in.setPaused(f, true)
	case n < 28:
		in.startSideRun(f)
	case n < 40 && f.upstream == nil:
		// rota must refuse this if it would repeat an effect.
		_, code := in.rota("run", f.name, "--time", oneOf(in.rng, in.pastTimes()...).Format(time.RFC3339))
		in.notef(f, "exit code %d", code)
		in.settle()
	}
}

// startSideRun starts a dry run now, or delays it until the next period.
func (in *incident) startSideRun(f *flow) {
	args := []string{"run", f.name, "--param", "dry_run=true"}
	if chance(in.rng, 50) {
		args = append(args, "--at", time.Now().Truncate(jobPeriod).Add(jobPeriod+actsAfter/2).UTC().Format(time.RFC3339))
	}
	in.must(args...)
	in.settle()
}

func (in *incident) introduceBug(f *flow) {
	s := oneOf(in.rng, slices.DeleteFunc(slices.Clone(f.steps), func(s *step) bool { return s.effect == unmounts })...)
	// Last successes belong to a set of params, so another default would start all loads from the beginning.
	inDefault := chance(in.rng, 30) && !f.has(func(s *step) bool { return s.effect.isLoad() })
	f.bug = &bug{name: fmt.Sprint("bug", len(in.bugs)+1), step: s, inDefault: inDefault}
	in.bugs[f.bug.name] = f.bug
	in.notef(f, "a new version has %s in task %s (in a default: %t)", f.bug.name, s.name, inDefault)
	in.apply(f)
}

// repair fixes the bug of a flow, and then resumes it.
func (in *incident) repair(f *flow) {
	if b := f.bug; b != nil {
		f.bug = nil
		in.notef(f, "a new version fixes %s", b.name)
		in.apply(f)
		b.fixedAt = time.Now()
		in.settle()
	}
	if in.paused[f] {
		in.setPaused(f, false)
	}
}

func (in *incident) apply(f *flow) {
	if out, code := in.commandLine(f.file(), "apply", "-"); code != 0 {
		in.failf(f, "the job was refused: %s", out)
	}
}

func (in *incident) setPaused(f *flow, paused bool) {
	in.paused[f] = paused
	in.must(map[bool]string{true: "pause", false: "resume"}[paused], f.name)
	in.settle()
}

// restore restores the backup, and repeats the changes that were made since.
func (in *incident) restore() {
	in.must("backup", "restore", in.backup, "--force")
	for _, d := range in.executions[in.backedUp:] {
		d.forgotten = true
	}
	in.restoredAt = time.Now()
	maps.DeleteFunc(in.places, func(_ string, d *execution) bool { return d.step.result == inWorkspace })
	for _, b := range in.bugs {
		b.fixedAt = time.Time{}
	}
	in.settle()
	for _, f := range in.flows {
		in.apply(f)
		in.setPaused(f, in.paused[f])
	}
	for _, b := range in.bugs {
		if !slices.ContainsFunc(in.flows, func(f *flow) bool { return f.bug == b }) {
			b.fixedAt = time.Now()
		}
	}
	in.readAlerts() // they are about runs that may no longer exist
}

// recover ends all causes of failures, and follows the advice. It returns the number of times that cannot be finished.
func (in *incident) recover() int {
	in.repaired = true
	in.notef(nil, "the failures end")
	for _, f := range in.flows {
		in.repair(f)
	}
	if chance(in.rng, 50) {
		in.nextPeriod()
	}
	for round := 1; in.attend(); round++ {
		if round > adviceRounds {
			in.failf(in.executions[len(in.executions)-1].flow, "after %d rounds, the advice still starts work", adviceRounds)
		}
		in.judgeTimes()
		in.notef(nil, "round %d has ended", round)
	}
	in.nextPeriod()
	in.judgeRecoveries()
	open := in.judgeTimes()
	for _, o := range open {
		if in.canBeFinished(o.flow, o.at) {
			in.failf(o.flow, "no advice has finished %s, although the job allows that", clock(o.at))
		}
	}
	return len(open)
}

// nextPeriod lets the next scheduled time pass, and judges the result.
func (in *incident) nextPeriod() {
	in.passDueTime()
	in.settle()
	in.judgeTimes()
}

// switchOff stops the cluster for some periods.
func (in *incident) switchOff(periods int) {
	in.notef(nil, "the cluster is off for %d periods", periods)
	in.Nodes()[0].Kill()
	for range periods {
		in.passDueTime()
	}
	in.Nodes()[0].Start()
	in.Run(jobPeriod / 2)
	in.settle()
}

func (in *incident) passDueTime() {
	due := time.Now().UTC().Truncate(jobPeriod).Add(jobPeriod)
	for _, f := range in.flows {
		if in.paused[f] && f.upstream == nil {
			in.excused[flowTime{f, due}] = true
			if chance(in.rng, 50) {
				in.reminders = append(in.reminders, "why "+f.name+" --at "+due.Format(time.RFC3339))
			}
		}
	}
	in.Run(time.Until(due.Add(actsAfter)))
}

// settle waits until no more processes start, and then records and judges the new ones.
func (in *incident) settle() {
	for count := -1; count != len(in.executions); {
		count = len(in.executions)
		in.Run(3 * executionTakes)
	}
	fresh := in.executions[in.judged:]
	for _, f := range in.flows {
		in.noteExecutions(f, fresh)
	}
	for ; in.judged < len(in.executions); in.judged++ {
		in.judgeExecution(in.executions[in.judged], in.executions[:in.judged])
	}
}

// pastTimes returns the scheduled times so far.
func (in *incident) pastTimes() (times []time.Time) {
	for at := in.began.Truncate(jobPeriod).Add(jobPeriod); at.Before(time.Now()); at = at.Add(jobPeriod) {
		times = append(times, at)
	}
	return times
}

// rota runs a command, and adds it to the story.
func (in *incident) rota(args ...string) (string, int) {
	in.notef(in.flowIn(args), "$ rota %s", strings.Join(args, " "))
	return in.commandLine("", args...)
}

func (in *incident) must(args ...string) {
	if out, code := in.rota(args...); code != 0 {
		in.failf(in.flowIn(args), "the command has exited with %d: %s", code, out)
	}
}

func (in *incident) notef(f *flow, format string, args ...any) {
	in.story = append(in.story, storyLine{f, clock(time.Now()) + " " + model.Clip(fmt.Sprintf(format, args...), maxStoryLine)})
}

// noteExecutions adds one line to the story for each run of a flow.
func (in *incident) noteExecutions(f *flow, executions []*execution) {
	var previous *execution
	for _, d := range executions {
		if d.flow != f {
			continue
		}
		if previous == nil || !previous.time.Equal(d.time) {
			in.story = append(in.story, storyLine{f, fmt.Sprintf("%s   %s for %s%s:", clock(d.began), f.name, clock(d.time), map[bool]string{true: " (dry)"}[d.dry])})
		}
		text := " " + d.part() + "=" + d.outcome
		if d.step.effect.isLoad() {
			text += "(since " + clock(d.since) + ")"
		}
		if d.bug != nil || d.bad {
			text += "(" + cmp.Or(d.bug, &bug{name: "truncated"}).name + ")"
		}
		in.story[len(in.story)-1].text += text
		previous = d
	}
}

// failf ends the test with the end of the story of a flow and its upstream flow, or of all flows if f is nil.
func (in *incident) failf(f *flow, format string, args ...any) {
	in.t.Helper()
	isConcerned := func(other *flow) bool { return f == nil || other == nil || other == f || other == f.upstream }
	var jobs, lines []string
	for _, other := range in.flows {
		if isConcerned(other) {
			jobs = append(jobs, other.String())
		}
	}
	for _, line := range in.story {
		if isConcerned(line.flow) {
			lines = append(lines, line.text)
		}
	}
	lines = lines[max(len(lines)-maxStory, 0):]
	in.t.Fatalf("%s\n%s", model.Clip(fmt.Sprintf(format, args...), 2000), strings.Join(append(jobs, lines...), "\n"))
}

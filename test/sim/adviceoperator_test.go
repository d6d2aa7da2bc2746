package sim

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
)

// This file has the operator, who runs the commands that rota prints, and answers its questions truthfully.

// maxFollowUps bounds a chain of commands, each of which the previous one has printed.
const maxFollowUps = 5

var (
	// advisedCommand matches a command that starts work, with its argument and its flags.
	advisedCommand = regexp.MustCompile(`rota ((?:heal|retry|backfill|run)\b(?: \w[\w/-]*)?(?: --(?:from|to|since|time|reason|param|task|from-task|mark-done) [\w:+=/-]+| --[a-z-]+)+|retry \w{26})`)
	// notAdvice matches commands that rota mentions but does not recommend.
	notAdvice = regexp.MustCompile(`The command "[^"]*" would be refused.*|To settle only this time: .*`)
	// printedQuestion matches a question, with its run and job or only its job, its doubts, and its answers.
	printedQuestion = regexp.MustCompile(`(?:Run (\w+) of job|Job) (?:\w+/)?(\S+) needs your decision.*\n((?: +- .*\n)+)((?:\d\. .*\n +rota .*\n)*)`)
	printedAnswer   = regexp.MustCompile(`(?m)^ +rota (.*)`)
)

// question is a question as the operator reads it.
type question struct {
	flow *flow
	// run is empty if the question is about times.
	run string
	// commands has the arguments for each answer.
	commands [][]string
}

// attend follows one round of advice, and reports whether that has started any process.
func (in *incident) attend() bool {
	in.hopeless = map[flowTime]bool{}
	var sources []string
	for _, f := range in.flows {
		sources = append(sources, "why "+f.name)
	}
	sources = slices.Insert(sources, oneOf(in.rng, 0, len(sources)), "heal --undone --from "+in.began.Format(time.RFC3339))
	if alerts := in.readAlerts(); chance(in.rng, 50) {
		sources = append(alerts, sources...)
	}
	sources, in.reminders = append(sources, in.reminders...), nil
	started := 0
	for _, command := range sources {
		if time.Since(time.Now().Truncate(jobPeriod)) > jobPeriod/2 { // an answer must take effect before the next run
			in.nextPeriod()
		}
		if id, ok := strings.CutPrefix(command, "retry "); ok && in.freshest().Read().Run(id) == nil {
			continue // the run has left memory since its alert
		}
		before := len(in.executions)
		in.follow(strings.Fields(command), 0)
		started += len(in.executions) - before
	}
	return started > 0
}

// readAlerts returns the command of the latest new alert of each job.
func (in *incident) readAlerts() (commands []string) {
	latest, messages := map[string]string{}, in.hook.Messages()
	for _, message := range messages[in.alertsRead:] {
		var m hookMessage
		if err := json.Unmarshal(message.Body, &m); err != nil {
			in.t.Fatal(err)
		}
		latest[m.Job] = m.Fix
	}
	in.alertsRead = len(messages)
	for _, f := range in.flows {
		for _, job := range []string{f.name, f.calledJob()} {
			if command, ok := strings.CutPrefix(latest[job], "rota "); ok {
				commands = append(commands, command)
			}
		}
	}
	return commands
}

// follow runs an advised command, and then does what its output says.
func (in *incident) follow(args []string, depth int) {
	f := in.flowIn(args)
	if depth > maxFollowUps {
		in.failf(f, "the advice goes in circles")
	}
	out, code := in.rota(args...)
	questions := printedQuestion.FindAllStringSubmatch(out, -1)
	if code != 0 && questions == nil {
		in.failf(f, "the advised command %q has exited with %d:\n%s", strings.Join(args, " "), code, out)
	}
	if args[0] != "why" {
		in.settle()
	}
	answered := false
	for _, match := range questions {
		q := question{flow: in.flowOf(match[2]), run: match[1]}
		for _, line := range printedAnswer.FindAllStringSubmatch(match[4], -1) {
			q.commands = append(q.commands, strings.Fields(line[1]))
		}
		in.notef(q.flow, "asked: %s", strings.Join(strings.Fields(match[3]), " "))
		answered = in.decide(q, depth) || answered
	}
	rest := notAdvice.ReplaceAllString(printedQuestion.ReplaceAllString(out, ""), "")
	switch advice := advisedCommand.FindStringSubmatch(rest); {
	case strings.Contains(out, "add --yes"):
		in.confirm(args)
	case answered:
	case slices.Contains(args, "--dry-run"):
		in.follow(slices.DeleteFunc(args, func(arg string) bool { return arg == "--dry-run" }), depth+1)
	case args[0] == "why" && advice != nil:
		in.follow(strings.Fields(advice[1]), depth+1)
	}
}

// confirm starts the times of a preview. Any question has been dealt with, or waits for the next round.
func (in *incident) confirm(preview []string) {
	if out, code := in.rota(append(preview, "--yes")...); code != 0 && !printedQuestion.MatchString(out) {
		in.failf(in.flowIn(preview), "the confirmation has exited with %d:\n%s", code, out)
	}
	in.settle()
}

// decide gives a truthful answer to a question, and reports whether there is one. If the times need different answers, it
// selects them one by one.
func (in *incident) decide(q question, depth int) bool {
	if len(q.commands) == 0 {
		in.failf(q.flow, "a question has no answers")
	}
	times := in.timesOf(q.flow, q.commands[0])
	if len(times) == 0 { // an earlier answer has done the work
		return true
	}
	in.asked[q.flow][fmt.Sprint(times)] = true
	for _, args := range in.candidates(q, times) {
		rebuild, command := splitRebuild(args)
		// The world has no files that pass between jobs, and the operator follows only one side run, which must not fail.
		if rebuild != nil && (rebuild[1] != q.flow.name || !in.repaired || slices.Contains(command, "&&")) {
			continue
		}
		if slices.Equal(in.timesOf(q.flow, command), times) && in.isTruthful(q.flow, times, answerIn(args)) {
			in.rebuild(rebuild)
			in.answered[answerIn(args).kind()]++
			in.follow(command, depth+1)
			return true
		}
	}
	if len(times) == 1 {
		in.notef(q.flow, "no answer is truthful for %s", clock(times[0]))
		in.hopeless[flowTime{q.flow, times[0]}] = true
		return false
	}
	selection := []string{"heal", q.flow.name, "--undone"}
	if reasons := valuesOf(q.commands[0], "--reason"); reasons != nil {
		selection = []string{"heal", q.flow.name, "--reason", strings.Join(reasons, ",")}
	}
	for _, at := range times {
		if in.hopeless[flowTime{q.flow, at}] {
			continue
		}
		in.follow(append(slices.Clip(selection), "--from", at.Format(time.RFC3339), "--to", at.Add(time.Second).Format(time.RFC3339)), depth+1)
	}
	return true
}

// candidates returns the offered commands. If results are lost, it adds a command that repeats only their tasks.
func (in *incident) candidates(q question, times []time.Time) [][]string {
	i := slices.IndexFunc(q.commands, func(args []string) bool { return slices.Contains([]string{"keep", "from"}, answerIn(args).kind()) })
	lost := in.leastRepetition(q.flow, times).from
	isExcluded := func(at time.Time) bool { return in.needsNewRun(q.flow, at, answer{from: lost}) }
	if i < 0 || lost == nil || slices.ContainsFunc(times, isExcluded) {
		return q.commands
	}
	var own []string
	for j, arg := range q.commands[i] {
		if arg != "--keep" && arg != "--from-task" && (j == 0 || q.commands[i][j-1] != "--from-task") {
			own = append(own, arg)
		}
	}
	for _, task := range slices.Compact(slices.Sorted(slices.Values(lost))) {
		own = append(own, "--from-task", task)
	}
	return append(q.commands, own)
}

// splitRebuild separates the side run of an answer, if it has one, from the command that follows.
func splitRebuild(args []string) (rebuild, command []string) {
	if i := slices.Index(args, "&&"); i >= 0 {
		return args[:i], args[i+2:]
	}
	return nil, args
}

// rebuild runs the side run of an answer. args may be nil.
func (in *incident) rebuild(args []string) {
	if args == nil {
		return
	}
	before := len(in.executions)
	in.must(args...)
	for _, d := range in.executions[before:] {
		d.rebuilds = true
	}
}

// timesOf returns the times to which an answer applies.
func (in *incident) timesOf(f *flow, args []string) []time.Time {
	_, args = splitRebuild(args)
	if args[0] == "retry" {
		return []time.Time{in.timeOfRun(args[1])}
	}
	from, _ := time.Parse(time.RFC3339, valuesOf(args, "--from")[0])
	to, _ := time.Parse(time.RFC3339, valuesOf(args, "--to")[0])
	undone := in.undone()
	return slices.DeleteFunc(in.pastTimes(), func(at time.Time) bool {
		isSelected := undone[flowTime{f, at}]
		if !slices.Contains(args, "--undone") {
			isSelected = in.excused[flowTime{f, at}] && len(in.executionsFor(f, at)) == 0
		}
		return !isSelected || at.Before(from) || !at.Before(to)
	})
}

func (in *incident) timeOfRun(id string) time.Time {
	return in.freshest().Read().Run(id).RunTime().Time().UTC().Truncate(time.Second)
}

// flowIn returns the flow whose job or run a command names, or nil.
func (in *incident) flowIn(args []string) *flow {
	for _, f := range in.flows {
		if slices.Contains(args, f.name) || slices.ContainsFunc(in.executions, func(d *execution) bool { return d.flow == f && slices.Contains(args, d.run) }) {
			return f
		}
	}
	return nil
}

func answerIn(args []string) answer {
	again := slices.Contains(args, "--again") || slices.Contains(args, "--latest")
	if args[0] == "heal" && slices.Contains(args, "--mark-done") {
		return answer{done: true}
	}
	return answer{again: again, from: valuesOf(args, "--from-task"), marked: valuesOf(args, "--mark-done"), rebuilt: valuesOf(args, "--task")}
}

// kind names an answer in the test's statistics.
func (a answer) kind() string {
	switch {
	case a.again:
		return "again"
	case a.done:
		return "done"
	case a.rebuilt != nil:
		return "rebuild"
	case a.marked != nil:
		return "mark"
	case a.from != nil:
		return "from"
	}
	return "keep"
}

func valuesOf(args []string, flag string) (values []string) {
	for i, arg := range args[1:] {
		if args[i] == flag {
			values = append(values, arg)
		}
	}
	return values
}

package redo

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// maxTried bounds the plans with which a question tries each of its answers, and the called runs whose params a plan tries.
const maxTried = 20

// questioner writes the question for the plans of one job.
type questioner struct {
	p *Planner
	// plans have doubts. selected also has the other plans that an answer would apply to.
	plans, selected []*Plan
	q               *model.Question
	// command returns the command that gives an answer with the given flags. againFlag is the flag for a new run.
	command   func(flags ...string) string
	againFlag string
	// doneCommand returns the command that marks the selected times of a range as done.
	doneCommand func(model.Range) string
	// updates is set if a retry of a single run continues with the job's current version.
	updates bool
}

// AskAboutRun returns the question for the doubts and the notes of a plan from [Planner.Run], or nil if it has neither.
func (p *Planner) AskAboutRun(plan *Plan) *model.Question {
	if len(plan.Doubts)+len(plan.Notes) == 0 {
		return nil
	}
	asked := *plan
	asked.Doubts = slices.Concat(plan.Doubts, plan.Notes)
	retry := cmp.Or(plan.Resume, &fsm.RetryRunWithOptions{})
	a := questioner{p: p, plans: []*Plan{&asked}, selected: []*Plan{&asked}, againFlag: "--latest", updates: retry.Version != 0}
	a.command = func(flags ...string) string {
		if flags[0] == "--latest" {
			return retryCommand(plan.run.ID, false, flags)
		}
		return retryCommand(plan.run.ID, a.updates, append(markFlags(retry.MarkDone, retry.MarkUnstarted), flags...))
	}
	a.doneCommand = func(span model.Range) string {
		return input.ShellWords("rota", "heal", plan.Job.String(), "--undone", "--from", span.From.Seconds(), "--to", span.To.Seconds(), "--mark-done", "--yes")
	}
	return a.ask(p.text("Run %s of job %s needs your decision:", plan.run.ID, plan.Job))
}

// AskAboutTimes returns the question for the times of a job that a request has selected, or nil if none has doubts. The plans must
// be in the order of their times. command returns the command that selects the times of a range, with further flags.
func (p *Planner) AskAboutTimes(selected []*Plan, command func(span model.Range, flags ...string) string) *model.Question {
	plans := slices.DeleteFunc(slices.Clone(selected), func(plan *Plan) bool { return len(plan.Doubts) == 0 })
	if len(plans) == 0 {
		return nil
	}
	span := spanOf(selected) // one answer applies to all of them
	a := questioner{
		p: p, plans: plans, selected: selected, againFlag: "--again", updates: true,
		command:     func(flags ...string) string { return command(*span, flags...) },
		doneCommand: func(span model.Range) string { return command(span, "--mark-done") },
	}
	text := p.text("Job %s needs your decision for %d times:", plans[0].Job, len(plans))
	if len(plans) == 1 {
		text = p.text("Job %s needs your decision for 1 time:", plans[0].Job)
	}
	q := a.ask(text)
	q.Range = span
	mayDiffer := func(plan *Plan) bool {
		return plan.failedTask() != plans[0].failedTask() || plan.Has(model.DoubtUnknown)
	}
	if len(plans) > 1 && slices.ContainsFunc(plans, mayDiffer) {
		q.Advice = append(q.Advice, p.text("These times may need different answers. To answer for some of them, narrow --from and --to."))
	}
	return q
}

// spanOf returns the range from the time of the first plan to that of the last.
func spanOf(plans []*Plan) *model.Range {
	first, last := plans[0].time.Due.Time, plans[len(plans)-1].time.Due.Time
	return &model.Range{From: first.WholeSeconds(), To: last.WholeSeconds().Add(model.Duration(time.Second))}
}

// failedTask returns the task in which the plan's run has failed, or "" if none is known.
func (plan *Plan) failedTask() string {
	if plan.run == nil || plan.run.Failure == nil {
		return ""
	}
	return plan.run.Failure.Task
}

func (a *questioner) ask(text string) *model.Question {
	a.q = &model.Question{JobKey: a.plans[0].Job, Text: text, Choices: []model.Choice{}}
	for _, plan := range a.plans {
		for _, d := range plan.Doubts {
			// A doubt that no repeated task removes has other answers than the rest of its kind.
			if !slices.ContainsFunc(a.q.Doubts, func(known model.Doubt) bool { return known.Kind == d.Kind && (known.Tasks == nil) == (d.Tasks == nil) }) {
				a.q.Doubts = append(a.q.Doubts, d)
			}
		}
	}
	offers := []func(){a.offerKeep, a.offerFromTask, a.offerAgain, a.offerRebuild, a.offerRetry, a.offerDone}
	if a.has(model.DoubtFailedAgain) {
		offers = []func(){a.offerFromTask, a.offerAgain, a.offerKeep, a.offerRetry, a.offerDone}
	}
	for _, offer := range offers {
		offer()
	}
	for i, c := range a.q.Choices {
		if c.MakeUp != "" {
			a.q.Advice = append(a.q.Advice, a.p.text("To always give answer %d, add make_up = %q to the job.", i+1, c.MakeUp))
		}
	}
	return a.q
}

// has reports whether the question has a doubt of one of the given kinds.
func (a *questioner) has(kinds ...string) bool {
	return slices.ContainsFunc(a.q.Doubts, func(d model.Doubt) bool { return slices.Contains(kinds, d.Kind) })
}

// works reports whether an answer lets any of the work start. It tries the newest plans, whose runs are the last to leave memory.
func (a *questioner) works(answer model.Answer, again bool) bool {
	return slices.ContainsFunc(a.plans[max(len(a.plans)-maxTried, 0):], func(plan *Plan) bool {
		answered := plan.with(answer, again)
		return answered != nil && len(answered.Doubts) == 0
	})
}

// storable returns a value of make_up if it would answer all doubts, and the job does not have it yet. Otherwise it returns "".
func (a *questioner) storable(makeUp string) string {
	for _, d := range a.q.Doubts {
		if !answeredBy(makeUp)(d) || a.p.View.LatestVersion(a.q.JobKey).Spec().MakeUp == makeUp {
			return ""
		}
	}
	return makeUp
}

func (a *questioner) hasWork() bool {
	return slices.ContainsFunc(a.plans, func(plan *Plan) bool { return plan.hasWork || plan.run != nil && a.p.View.HasDoneWork(plan.run) })
}

func isAboutDefault(d model.Doubt) bool { return d.Kind == model.DoubtOutdated && d.Tasks == nil }

func isAboutResult(d model.Doubt) bool { return d.Kind == model.DoubtOutdated && d.Tasks != nil }

func (a *questioner) offerKeep() {
	if !a.works(model.Answer{Keep: true}, false) {
		return
	}
	p := a.p
	var risks []string
	if slices.ContainsFunc(a.q.Doubts, isAboutDefault) {
		risks = append(risks, p.text("the run needs the current default"))
	}
	if a.has(model.DoubtOtherRun, model.DoubtCleanup, model.DoubtFailedAgain) || slices.ContainsFunc(a.q.Doubts, isAboutResult) {
		risks = append(risks, p.text("the rest needs a result that is gone or outdated, such as a file at a fixed path"))
	}
	if a.has(model.DoubtUpstream) {
		risks = append(risks, p.text("it reads a result that the other job has replaced, such as a file at a fixed path"))
	}
	if a.has(model.DoubtParamGone) {
		risks = append(risks, p.text("the work must not be done without that param"))
	}
	if a.has(model.DoubtLoaded) {
		risks = append(risks, p.text("a period must not be loaded twice"))
	}
	if a.has(model.DoubtRepeats, model.DoubtUnknown) {
		risks = append(risks, p.text("work that may be done already must not happen twice"))
	}
	if a.has(model.DoubtSkipped) {
		risks = append(risks, p.text("the reason for the skip still holds"))
	}
	text := p.text("Run the work anyway. This is wrong if %s.", strings.Join(risks, p.text(", or if ")))
	if a.hasWork() {
		text = p.text("Keep what has succeeded, and run only the rest. This is wrong if %s.", strings.Join(risks, p.text(", or if ")))
	}
	a.add(model.Choice{Answer: model.ChoiceKeep, Text: text, Command: a.command("--keep"), MakeUp: a.storable(model.MakeUpKeep)})
}

func (a *questioner) offerFromTask() {
	named := map[string]bool{}
	for _, plan := range a.plans {
		for _, d := range plan.Doubts {
			for _, name := range d.Tasks {
				named[name] = true
			}
		}
	}
	tasks := firstTasks(a.p.View.LatestVersion(a.q.JobKey).Spec(), named)
	if len(tasks) == 0 || len(tasks) > model.MaxFromTasks || !a.works(model.Answer{FromTasks: tasks}, false) {
		return
	}
	a.add(model.Choice{
		Answer: model.ChoiceFromTask, Tasks: tasks, Command: a.command(flagForEach("--from-task", tasks)...),
		Text: a.p.text("Repeat task %s and the tasks after it. This is wrong if their work must not happen twice. If the result of an earlier task is gone too, name that task.",
			model.Few(tasks, maxNamedTasks)),
	})
}

// firstTasks returns those of the named tasks that no other one precedes. Repeating them repeats all the others.
func firstTasks(spec *model.JobSpec, named map[string]bool) (first []string) {
	repeated := map[string]bool{}
	for _, t := range model.InOrder(spec) {
		repeated[t.Name] = slices.ContainsFunc(t.DependsOn, func(name string) bool { return repeated[name] })
		if named[t.Name] && !repeated[t.Name] {
			first, repeated[t.Name] = append(first, t.Name), true
		}
	}
	return first
}

func (a *questioner) offerAgain() {
	needsAgain := a.has(model.DoubtFullLoad, model.DoubtNoResume, model.DoubtOutdated)
	if a.has(model.DoubtParamGone) { // a new run would lack it too, which this answer does not say
		return
	}
	if !a.hasWork() && !needsAgain || !a.works(model.Answer{}, true) { // without any work, keeping does the same
		return
	}
	text := a.p.text("Run everything again. This is wrong if work that has succeeded must not happen twice, such as a payment or an email.")
	if a.has(model.DoubtFullLoad) {
		text = a.p.text("Run everything again, and load all data. This is wrong if data must not be loaded twice, or other work must not happen twice.")
	}
	a.add(model.Choice{Answer: model.ChoiceAgain, Text: text, Command: a.command(a.againFlag), MakeUp: a.storable(model.MakeUpAgain)})
}

// offerRetry offers the first retry of a single run that settles a doubt.
func (a *questioner) offerRetry() {
	for _, plan := range a.plans[:min(len(a.plans), maxTried)] {
		if choice := a.p.RetryFor(plan); choice != nil {
			a.add(*choice)
			return
		}
	}
}

// offerDone offers to mark times as done if a restore hides their outcome, or if a later run may have done their work. It names
// the first consecutive ones, so that the command marks no other time.
func (a *questioner) offerDone() {
	p, choice := a.p, model.Choice{Answer: model.ChoiceDone}
	spec := p.View.LatestVersion(a.q.JobKey).Spec()
	isUnknown := func(plan *Plan) bool { return plan.time != nil && plan.Has(model.DoubtUnknown) }
	mayBeCovered := func(plan *Plan) bool {
		t := plan.time
		return t != nil && !plan.Has(model.DoubtParams) && fsm.NextRunWouldCover(p.View, t.Job, t.Due.Time, t.Row, t.Requested.Counted())
	}
	var plans []*Plan
	unless := p.text("all of that work has been done")
	if a.has(model.DoubtUnknown) {
		plans = firstSequence(a.selected, isUnknown)
	} else if a.has(model.DoubtOtherRun, model.DoubtLoaded, model.DoubtUpstream) && spec.MakeUp == "" {
		plans, unless = firstSequence(a.selected, mayBeCovered), p.text("a later run has done all of that work, as a sync does")
		if !p.View.IsAwaited(spec) {
			choice.MakeUp = model.MakeUpNextRun
		}
	}
	plans = firstSequence(plans, func(plan *Plan) bool { return p.whyNotMarked(*plan.time) == "" })
	if len(plans) == 0 || !p.View.Settings().Supports(model.FeaturePlannedRedo) {
		return
	}
	choice.Range = spanOf(plans)
	choice.Command = a.doneCommand(*choice.Range)
	choice.Text = p.text("Mark %s as done, and run nothing. This is wrong unless %s.", choice.Range.From.Seconds(), unless)
	if len(plans) > 1 {
		last := plans[len(plans)-1].time.Due.Time
		choice.Text = p.text("Mark the %d times from %s to %s as done, and run nothing. This is wrong unless %s.", len(plans), choice.Range.From.Seconds(), last.Seconds(), unless)
	}
	if fsm.StartsOtherJobs(p.View, spec) {
		choice.Text += p.text(" It starts no other job. A further heal lists the times that followers lack.")
	}
	a.add(choice)
}

// firstSequence returns the first consecutive plans that match.
func firstSequence(plans []*Plan, matches func(*Plan) bool) []*Plan {
	start := slices.IndexFunc(plans, matches)
	if start < 0 {
		return nil
	}
	plans = plans[start:]
	if end := slices.IndexFunc(plans, func(plan *Plan) bool { return !matches(plan) }); end >= 0 {
		return plans[:end]
	}
	return plans
}

func (a *questioner) add(c model.Choice) {
	startsWork := c.Answer != model.ChoiceDone
	if startsWork && a.has(model.DoubtUnknown) && fsm.StartsOtherJobs(a.p.View, a.p.View.LatestVersion(a.q.JobKey).Spec()) {
		c.Text += a.p.text(" It also starts the jobs that follow this one, which may have done their work too.")
	}
	if (c.Answer == model.ChoiceFromTask || c.Answer == model.ChoiceAgain) && a.has(model.DoubtUpstream) {
		c.Text += a.p.text(" It is also wrong if the other job has replaced a result that this one reads.")
	}
	a.q.Choices = append(a.q.Choices, c)
}

// RetryFor returns the retry with which a person can settle the doubts of a plan in another way than by an answer, or nil.
// That is a retry that keeps the run's params, or one that marks tasks as done.
func (p *Planner) RetryFor(plan *Plan) *model.Choice {
	run, marks := plan.run, plan.mayBeDone
	if run == nil || len(marks) == 0 && !plan.Has(model.DoubtParams) || len(marks) > model.MaxFromTasks {
		return nil
	}
	update := p.View.Job(plan.Job).Version != run.Version
	retry, err := p.Run(run, Retry{Update: update, MarkDone: marks})
	if err != nil {
		return nil
	}
	if len(marks) == 0 {
		return &model.Choice{Answer: model.ChoiceRetry, RunID: run.ID, Command: retryCommand(run.ID, update, nil), Text: p.text("Retry run %s, which keeps its params.", run.ID)}
	}
	if _, err := p.View.PlanRetry(retry.Resume); err != nil { // it also checks the steps of called runs
		return nil
	}
	flags, listed := flagForEach("--mark-done", marks), model.Few(marks, maxNamedTasks)
	if len(retry.Doubts) > 0 || plan.Has(model.DoubtUnknown) { // a gap in the history concerns this retry too
		flags = append(flags, "--keep")
	}
	text := p.text("Count task %s of run %s as done, and run only the rest. This is wrong unless that work has been done, and the rest needs none of its files.", listed, run.ID)
	if run.Failure.Is(model.CauseSkipped) {
		text = p.text("Accept that run %s has skipped task %s and the tasks after it. This is wrong if their work is still needed.", run.ID, listed)
	}
	return &model.Choice{Answer: model.ChoiceMarkDone, Tasks: marks, RunID: run.ID, Text: text, Command: retryCommand(run.ID, update, flags)}
}

func retryCommand(run string, update bool, flags []string) string {
	words := []string{"rota", "retry", run}
	if update {
		words = append(words, "--update")
	}
	return input.ShellWords(append(words, flags...)...)
}

func markFlags(tasks []string, unstarted bool) []string {
	flags := flagForEach("--mark-done", tasks)
	if unstarted {
		flags = append(flags, "--mark-unstarted")
	}
	return flags
}

func flagForEach(flag string, values []string) (words []string) {
	for _, value := range values {
		words = append(words, flag, value)
	}
	return words
}

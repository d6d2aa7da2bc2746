package report

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/undone"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	// undoneFor is how long an explanation mentions an undone time after the job has recovered.
	undoneFor = 7 * model.Day
	// maxGroupLines bounds the groups that an explanation names.
	maxGroupLines = 2
)

// troubledGroups names the groups of a job that are failing or have missed a time, because the latest run may belong to
// another group. It reports whether there are any.
func (e *explanation) troubledGroups() bool {
	troubles := slices.DeleteFunc(slices.Clone(e.job.Stats.Troubles()), func(t *model.Trouble) bool { return t.Group.ID == "" })
	slices.SortStableFunc(troubles, func(a, b *model.Trouble) int {
		return cmp.Compare(max(b.FailedFor, b.MissedAt), max(a.FailedFor, a.MissedAt))
	})
	for _, t := range troubles[:min(len(troubles), maxGroupLines)] {
		e.troubledGroup(t)
	}
	if len(troubles) > maxGroupLines {
		e.line("Further sets of params that are failing or have missed a time: %d", len(troubles)-maxGroupLines)
	}
	if len(troubles) > 0 {
		e.detail("To list the open failures, or to stop reporting one: rota dismiss %s", e.argument())
	}
	return len(troubles) > 0
}

func (e *explanation) troubledGroup(t *model.Trouble) {
	run := e.state.Run(t.RunID)
	switch {
	case t.Group.ID == model.OtherGroups:
		e.line("It has failed with more than %d sets of params, and further ones are not followed separately", model.MaxTroubledGroups)
	case t.FailedInRow == 0:
		e.line("With %s, it has missed %s, and no such run has succeeded since", t.Group, t.MissedAt.Seconds())
	case run == nil || run.Failure == nil || run.ID == e.answer.RunID:
		e.line("With %s, it has been failing since %s", t.Group, t.FailingSince.Seconds())
	default:
		e.lineWithCause(e.text("With %s, it has been failing since %s, last in run %s", t.Group, t.FailingSince.Seconds(), run.ID), run.Failure)
		if run.FireTime() == 0 {
			e.suggestRetry(run)
		}
	}
}

// repeatsWork matches a suggestion that already makes up the explained time.
var repeatsWork = lazyregexp.New(`rota\s(heal|retry|backfill)\s`)

// undoneTimes names the recent scheduled times whose work is not done, and the command that makes them up.
func (e *explanation) undoneTimes() {
	from := model.Earliest(e.state.Now.Add(-undoneFor), e.answer.ScheduledAt)
	for _, t := range e.job.Stats.Troubles() {
		from = model.Earliest(from, t.UndoneFrom)
	}
	q := catalog.FireQuery{Jobs: selectorOf(e.job.Key), Range: model.Range{From: from, To: e.state.Now + 1}, Class: model.Class.IsMishap}
	past := e.state.withPastTimes(q, undone.MaxRows)
	lacksUntil := e.state.firesRemovedUntil(e.job, &q)
	if past.truncated {
		lacksUntil = e.state.Now
	}
	u := undone.OfJob(past.state.View, e.job.Key, from, e.state.Now, lacksUntil)
	isExplained := u.Count() == 1 && u.From == e.answer.ScheduledAt
	if u != nil && (!isExplained || e.question == nil && !repeatsWork().MatchString(e.suggestion)) {
		e.notDone(u)
	}
}

// suggestForTime names the command that makes up a time whose latest run has failed or was cancelled, or explains why a
// person must decide about it. It reports whether the time is such a time.
func (e *explanation) suggestForTime(at model.Time) bool {
	if at == 0 || e.job.Row == nil {
		return false
	}
	plan, err := e.state.ToMakeUp(MakeUpRequest{Jobs: selectorOf(e.job.Key), Range: model.Range{From: at, To: at + 1}})
	if err != nil || len(plan.Listed) == 0 || plan.Listed[0].State == model.UndoneMissed {
		return false
	}
	if len(plan.Questions) > 0 {
		e.ask(plan.Questions[0])
	} else {
		e.suggestMakeUp(healCommand(e.argument(), at))
	}
	return true
}

// cancelledTime names the command that repeats a time, if its latest run was cancelled.
func (e *explanation) cancelledTime(at model.Time) {
	if at != 0 && e.job.Row != nil && fsm.UndoneAs(e.state.View, e.state.Fire(e.job.Key, at), e.state.Backfill(e.job.Key, at)) == model.UndoneCancelled {
		e.line("The work for %s is not done", at.Seconds())
		e.suggestForTime(at)
	}
}

// ask adds the question about some times of the job. It takes the place of a question about a run for one of them, so that a
// person is asked only once.
func (e *explanation) ask(q *model.Question) {
	if run := e.askedAbout; e.question == nil || run != nil && !run.Side && q.Range.Has(run.FireTime()) || e.question.Range != nil && e.question.JobKey == q.JobKey {
		e.question, e.askedAbout = q, nil
	} else {
		e.suggestMakeUp((&model.Undone{From: q.Range.From}).Command(e.argument()))
	}
}

// notDone adds the times of u, with the command that makes them up, or the question that must be answered first.
func (e *explanation) notDone(u *model.Undone) {
	how := strings.Join(u.Describe(e.text), e.text(", "))
	switch {
	case u.Partial:
		e.line("Not done: at least %d scheduled times from %s to %s (%s)", u.Count(), u.From.Seconds(), u.Until.Seconds(), how)
	case u.Count() == 1:
		e.line("Not done: the scheduled time %s (%s)", u.From.Seconds(), how)
	default:
		e.line("Not done: %d scheduled times from %s to %s (%s)", u.Count(), u.From.Seconds(), u.Until.Seconds(), how)
	}
	if !u.NeedsRequest() {
		return
	}
	plan := &MakeUps{}
	if u.Count() <= api.MaxUndoneTimes && !u.Partial {
		plan, _ = e.state.ToMakeUp(MakeUpRequest{Jobs: selectorOf(e.job.Key), Range: model.Range{From: u.From, To: u.Until + 1}})
	}
	if plan != nil {
		e.failedWaits(plan.Listed)
	}
	if plan != nil && len(plan.Questions) > 0 {
		e.ask(plan.Questions[0])
	} else {
		e.suggestMakeUp(u.Command(e.argument()))
	}
}

// failedWaits adds the causes of the undone times that have failed in a wait for another job. Each cause names the job
// that must be repaired before a heal can succeed.
func (e *explanation) failedWaits(times []api.UndoneTime) {
	const maxWaits = 20
	if !slices.ContainsFunc(e.job.Version.Spec().Tasks, func(t model.Task) bool { return t.DriverKind().WaitsFor == model.WaitRun }) {
		return
	}
	for _, u := range times[:min(len(times), maxWaits)] {
		cause := u.Cause
		if cause == nil { // the latest run has left memory
			cause = cmp.Or(e.state.WithPastTime(e.job.Key, u.Time).Fire(e.job.Key, u.Time), &model.Fire{}).Failure
		}
		if cause == nil || u.RunID == e.answer.RunID || u.LeftOut != "" {
			continue
		}
		if t := e.job.Version.Task(cause.Task); t != nil && t.DriverKind().WaitsFor == model.WaitRun && !e.state.isWaitRepaired(t, u.RunID) {
			e.lineWithCause(e.text("Before %s can be made up", u.Time.Seconds()), cause)
		}
	}
}

// suggestMakeUp names a command that makes up work. If the explanation already has a next step, it comes before that.
func (e *explanation) suggestMakeUp(command string) {
	if e.suggestion == "" {
		e.suggest("To make up the work: %s", command)
	} else {
		e.answer.Lines = append(e.answer.Lines, e.text("To make up the work: %s", command))
	}
}

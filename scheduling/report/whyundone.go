package report

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/undone"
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
	run := e.Run(t.RunID)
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
	from := model.Earliest(e.Now.Add(-undoneFor), e.answer.ScheduledAt)
	for _, t := range e.job.Stats.Troubles() {
		from = model.Earliest(from, t.UndoneFrom)
	}
	u := undone.OfJob(e.View, e.job.Key, from, e.Now)
	isExplained := u.Count() == 1 && u.From == e.answer.ScheduledAt
	if !isExplained || !repeatsWork().MatchString(e.suggestion) {
		e.notDone(u)
	}
}

// cancelledTime names the command that repeats a time, if its latest run was cancelled.
func (e *explanation) cancelledTime(at model.Time) {
	if at != 0 && e.job.Row != nil && fsm.UndoneAs(e.View, e.Fire(e.job.Key, at), e.Backfill(e.job.Key, at)) == model.UndoneCancelled {
		u := &model.Undone{From: at}
		e.line("The work for %s is not done", at.Seconds())
		e.suggestMakeUp(u.Command(e.argument()) + " --to " + at.Add(model.Duration(time.Second)).Seconds())
	}
}

// notDone adds the times of u, which may be nil.
func (e *explanation) notDone(u *model.Undone) {
	if u == nil {
		return
	}
	how := strings.Join(u.Describe(e.text), e.text(", "))
	switch {
	case u.Partial:
		e.line("Not done: at least %d scheduled times from %s to %s (%s)", u.Count(), u.From.Seconds(), u.Until.Seconds(), how)
	case u.Count() == 1:
		e.line("Not done: the scheduled time %s (%s)", u.From.Seconds(), how)
	default:
		e.line("Not done: %d scheduled times from %s to %s (%s)", u.Count(), u.From.Seconds(), u.Until.Seconds(), how)
	}
	if u.NeedsRequest() {
		e.suggestMakeUp(u.Command(e.argument()))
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

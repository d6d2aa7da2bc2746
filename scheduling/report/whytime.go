package report

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
	"github.com/rota-scheduler/rota/transport/api"
)

// WhyAt explains what a job did at a time, which is written as for input.Time: in the zone that the job names, or
// else a date in UTC and a time of day in the asker's zone. The error wraps model.ErrInvalid.
func (s *State) WhyAt(j *catalog.Job, text string, asker *time.Location) (api.Why, error) {
	e := s.explanationOf(j, asker)
	now := s.Now.Time().In(cmp.Or(e.zone, asker))
	if _, isLocal := input.WallTime(text, now, input.Past); isLocal && input.HasDate(text) {
		now = now.In(cmp.Or(e.zone, time.UTC))
	}
	at, err := input.Time(text, now, input.Past)
	if err != nil {
		return api.Why{}, fmt.Errorf("%w: at: %w", model.ErrInvalid, err)
	}
	e.leaderless()
	if wall, ok := input.WallTime(text, now, input.Past); ok && !input.SameClock(at, time.UTC).Equal(wall) {
		e.line("There was no %s in %s: daylight saving time moved the clocks forward to %s", wall.Format("2006-01-02 15:04"), at.Location(), at.Format("15:04"))
	}
	e.explainTime(e.around(at), at.Location())
	e.cancelledTime(e.answer.ScheduledAt)
	return e.finish(), nil
}

// around returns the times that a person means by one: its minute or second, and what jitter makes of it.
func (e *explanation) around(at time.Time) model.Range {
	exact := time.Second
	if at.Second() == 0 && at.Nanosecond() == 0 {
		exact = time.Minute
	}
	from := max(model.At(at), 1)
	return model.Range{From: from, To: from.Add(max(model.Duration(exact), jitterOf(e.job.Version)+1))}
}

func (e *explanation) explainTime(r model.Range, zone *time.Location) {
	e.loadFiresAround(r)
	e.state = e.state.withPastTimes(catalog.FireQuery{Jobs: selectorOf(e.job.Key), Range: r}, maxTimes).state
	for f := range e.state.rows(e.job.Key, r) {
		if times, _ := e.state.timesOf(f, r, 1); len(times) > 0 || e.state.ScheduleOf(f) == nil {
			at := append(times, r.From)[0]
			e.explainFire(cmp.Or(e.state.Fire(e.job.Key, at), f), at)
			return
		}
	}
	if run := e.runIn(r); run != nil {
		e.explainRun(run)
		return
	}
	b := fsm.First(e.state.Backfills(e.job.Key, r.From))
	requested := b != nil && r.Has(b.Time)
	if requested {
		e.suggestForTime(b.Time) // only the first suggestion is shown
	}
	e.explainNoRow(r, zone)
	if requested {
		e.madeUp(b)
	}
	for _, f := range []*model.Fire{fsm.First(e.state.FiresBack(e.job.Key, r.From)), fsm.First(e.state.FiresFrom(e.job.Key, r.From))} {
		if f != nil {
			e.detail("Due at %s: %s.", e.when(f.ScheduledAt), e.word(e.state.stateOf(f)))
		}
	}
}

// runIn returns the job's newest run for a time in a range, or nil.
func (e *explanation) runIn(r model.Range) *model.Run {
	for run := range e.state.RunsBack(e.job.Key) {
		if r.Has(run.FireTime()) || run.FireTime() == 0 && r.Has(run.CreatedAt) {
			return run
		}
	}
	return e.archivedRunIn(r)
}

// explainFire explains one of the times of a row.
func (e *explanation) explainFire(f *model.Fire, at model.Time) {
	e.state = e.state.WithRun(f.RunID)
	if run := e.state.Run(f.RunID); run != nil {
		e.explainRun(run)
		return
	}
	e.answer.ScheduledAt = cmp.Or(e.answer.ScheduledAt, at)
	if f.Outcome == model.OutcomeRan {
		e.answer.RunID = f.RunID
		e.verdict(e.state.stateOf(f), "%s for %s: run %s, which is no longer kept", e.pastOf(e.state.stateOf(f)), e.when(at), f.RunID)
		e.because(f.Failure)
		e.lateStart(f.DueAt(), f.StartedAt, f.Cause, nil)
		if b := e.state.Backfill(e.job.Key, at); b != nil {
			e.madeUp(b)
		} else {
			e.suggestForTime(at)
		}
		return
	}
	if f.MayHaveRun() {
		e.verdict(f.Outcome, "may have run for %s: a restore has skipped that time", e.when(at))
	} else {
		e.verdict(f.Outcome, "did not run for %s: skipped (%s)", e.when(at), e.word(f.Reason))
	}
	e.because(f.Cause)
	e.blocker(f.Cause)
	if f.Cause != nil && blamesCluster(f.Cause) {
		e.addTroubles(e.troubles(at, at, nil), nil)
	}
	e.ruleOfSkip(f)
	from, until, count := e.skippedWith(f)
	if count > 1 {
		e.detail("All %d scheduled times from %s to %s were skipped.", count, from.Seconds(), until.Seconds())
	}
	if b := e.state.Backfill(e.job.Key, at); b != nil {
		e.madeUp(b)
	} else if heal := f.HealCommand(e.argument(), at, at); heal != "" && e.job.Row != nil && at <= e.state.Now {
		if count > 1 && count <= model.MaxBackfills { // a dry run, because the skips may be intended, or another cluster may have run them
			e.detail("To see which of them can still be run: %s --dry-run", f.HealCommand(e.argument(), from, until))
		}
		e.suggestHeal(f, at, heal, count)
	}
}

// suggestHeal names the command that runs one of count skipped times.
func (e *explanation) suggestHeal(f *model.Fire, at model.Time, command string, count int) {
	plan, err := e.state.ToHeal(MakeUpRequest{Jobs: selectorOf(e.job.Key), Range: model.Range{From: at, To: at + 1}}, []string{f.Reason})
	switch {
	case err == nil && len(plan.Questions) > 0:
		e.ask(plan.Questions[0])
	case err == nil && len(plan.Jobs) > 0 && plan.Jobs[0].Covered > 0:
		e.line("A later run has done its work")
	case count <= 1:
		e.suggest("To run it now: %s", command)
	default:
		e.suggest("To run only this time now: %s", command)
	}
}

// maxAdjacent limits the rows that skippedWith reads in each direction.
const maxAdjacent = 1000

// skippedWith returns the first and the last time, and the number of times, of a skipped row together with the
// adjacent rows that were skipped for the same reason. It leaves out adjacent rows that are not due yet.
func (e *explanation) skippedWith(f *model.Fire) (from, until model.Time, count int) {
	from, until, count = f.ScheduledAt, f.Last(), f.Times()
	counted := func(row *model.Fire) bool { return row.Until == 0 || row.Count > 0 || e.state.ScheduleOf(row) != nil }
	if !counted(f) {
		return from, until, count
	}
	count = e.state.ownTimes(f, model.Range{})
	for _, rows := range []iter.Seq[*model.Fire]{e.state.FiresBack(e.job.Key, f.ScheduledAt-1), e.state.FiresFrom(e.job.Key, f.ScheduledAt+1)} {
		read := 0
		for row := range rows {
			same := row.Outcome == f.Outcome && row.Reason == f.Reason && row.Healable() == f.Healable()
			if read++; !same || !counted(row) || row.ScheduledAt > e.state.Now || read > maxAdjacent {
				break
			}
			from, until, count = min(from, row.ScheduledAt), max(until, row.Last()), count+e.state.ownTimes(row, model.Range{})
		}
	}
	return from, until, count
}

// ruleOfSkip adds what in the job file has turned the cause into a skip.
func (e *explanation) ruleOfSkip(f *model.Fire) {
	switch s := e.state.ScheduleOf(f); {
	case s == nil:
	case f.Cause == nil:
		e.detail("The cause was not recorded, because some nodes were running an older version of rota.")
	case f.Reason == model.ReasonOverlap:
		e.detail("The schedule has overlap = %q.", e.state.Version(e.job.Key, f.Version).Spec().OverlapOf(s))
	case f.Reason == model.ReasonMissed && s.StartDeadline > 0:
		e.detail("The schedule has start_deadline = %q.", s.StartDeadline.String())
	case f.Cause.Is(model.CauseNoLeader) || f.Cause.Is(model.CauseBehind) || f.Cause.Is(model.CauseClockSet):
		e.detail("The schedule has misfire = %q.", cmp.Or(s.Misfire, model.MisfireLast))
	}
}

func (e *explanation) madeUp(b *model.Backfill) {
	how := e.text("run %s, %s", b.RunID, cmp.Or(e.word(string(b.Result)), e.text("which has not ended")))
	switch {
	case b.Queued:
		how = e.text("it is queued")
	case b.RunID == "":
		how = e.text("it was still queued in the backup from which the cluster was restored, and may have run since")
	}
	if b.Trigger == model.TriggerHeal || b.Trigger == model.TriggerBackfill {
		e.line("A %s was requested%s at %s: %s", e.word(b.Trigger), e.by(b.By), b.RequestedAt.Seconds(), how)
	} else {
		e.line("Another run for this time was started%s at %s: %s", e.by(b.By), b.RequestedAt.Seconds(), how)
	}
	if b.Queued {
		e.blockedBackfills()
	}
	e.suggestForTime(b.Time)
}

// blockedBackfills reports why the queued times of the job cannot start, if that is so.
func (e *explanation) blockedBackfills() {
	if why := e.state.WhyQueueIsBlocked(e.job.Key); why != "" {
		e.line("The backfill queue is blocked, because %s", why)
	}
}

// explainNoRow explains times that have no row in the ledger. zone is the one in which they were asked for.
func (e *explanation) explainNoRow(r model.Range, zone *time.Location) {
	tenures := e.state.tenures(e.job)
	i := slices.IndexFunc(tenures, func(t tenure) bool { return t.Has(r.From) })
	if i < 0 {
		e.explainNoVersion(r.From, tenures)
		return
	}
	due := timetable(tenures[i].version).First(within(r, tenures[i].Range)).Time
	for j := i + 1; due == 0 && j < len(tenures) && tenures[j].From < r.To; j++ { // the job was updated within the range
		due = timetable(tenures[j].version).First(within(r, tenures[j].Range)).Time
		if due != 0 {
			i = j
		}
	}
	if t := timetable(tenures[i].version).First(r).Time; due == 0 && t > r.From { // the job was changed or deleted before t
		e.explainNoRow(model.Range{From: t, To: t + 1}, zone)
		return
	}
	e.answer.ScheduledAt = due
	switch cur := fsm.First(e.state.Cursors(e.job.Key)); {
	case due == 0:
		e.explainNotDue(tenures, i, r, zone)
	case due > e.state.Now:
		e.explainComing(timetable(tenures[i].version).At(due))
	case cur != nil && cur.Next != 0 && cur.Next <= due:
		e.verdict(stateDue, "was due at %s, but no leader has processed that time yet", e.when(due))
	default:
		e.notKept(due)
	}
}

// explainNotDue explains a range in which the version of tenures[then] has no scheduled time. A run that something else
// has started in that range may have been removed, and a job without a schedule has no other runs.
func (e *explanation) explainNotDue(tenures []tenure, then int, r model.Range, zone *time.Location) {
	missing := e.state.MissingRuns(catalog.RunQuery{Jobs: selectorOf(e.job.Key), Range: r, Triggers: unscheduled})
	if missing != nil && len(tenures[then].version.Spec().Schedules) == 0 {
		e.verdict(stateUnknown, "has no stored run for %s", e.when(r.From))
	} else {
		e.verdict(stateNotDue, "is not due at %s", e.when(r.From))
		e.because(e.causeNotDue(tenures, then, r, zone))
	}
	e.mayLackRuns(missing)
}

// mayLackRuns adds that runs without a scheduled time may be missing from the explanation, unless missing is nil.
func (e *explanation) mayLackRuns(missing *api.Incomplete) {
	if missing != nil {
		e.answer.Incomplete = missing
		e.line("Runs that no schedule started may be missing from the history before %s", missing.CompleteFrom.Seconds())
	}
}

// explainComing predicts the outcome of a future time.
func (e *explanation) explainComing(due cronspec.Due) {
	reason := due.Skip()
	if e.job.Row != nil {
		job := *e.job.Row
		job.Paused = query.StillPausedAt(e.state.View, &job, due.Time)
		reason = e.state.ReasonToSkip(&job, due.Time, reason)
	}
	if reason == "" {
		e.verdict(stateDue, "is due at %s, in %s", e.when(due.Time), translation.Lasted(e.state.Now, due.Time))
		e.suggest("To check whether it will run: rota next %s --from %s", e.argument(), due.Time.Seconds())
		return
	}
	e.verdict(stateDue, "is due at %s, and will be skipped", e.when(due.Time))
	switch reason {
	case model.ReasonPaused:
		e.because(e.state.PauseCause(e.job.Row))
	case model.ReasonShadow:
		e.because(e.causef(model.CauseShadow, "it was applied with --shadow at %s", e.job.Row.CreatedAt.Seconds()))
	case model.ReasonCalendar:
		e.because(e.causef(model.CauseCalendar, "its schedule (%s) excludes that day", schedulesOf(e.job.Version.Spec())))
	case model.ReasonBlackout:
		e.because(due.Block.Cause(due.Time, reason))
	default:
		e.next()
	}
}

func (e *explanation) notKept(at model.Time) {
	e.verdict(stateUnknown, "has no stored outcome for %s", e.when(at))
	e.answer.Incomplete = e.state.missingItems(selectorOf(e.job.Key), model.Range{From: at, To: at + 1})
	if e.answer.Incomplete == nil && e.state.archived() != nil { // the job's versions of that time are gone
		e.line("No outcome or run was recorded for that time, so the job was probably not due")
		return
	}
	if sums := e.job.Sums(); sums.Covers(at) {
		e.line("Only daily totals are kept up to %s. To see them: rota account %s", sums.Until.Seconds(), e.argument())
	}
	if e.state.archived() == nil {
		e.suggest(`To keep outcomes for longer: history { outcomes = "400d" }`)
	}
}

// explainNoVersion explains a time for which no version of the job is known.
func (e *explanation) explainNoVersion(at model.Time, tenures []tenure) {
	next := slices.IndexFunc(tenures, func(t tenure) bool { return t.From > at })
	switch {
	case e.job.Deleted != nil && at > e.job.Deleted.DeletedAt:
		e.deleted(&e.job.Deleted.Job)
	case e.job.Row != nil && e.job.Row.DeletedAt != 0 && at > e.job.Row.DeletedAt:
		e.deleted(e.job.Row)
	case e.mayHaveBeenDiscarded(at):
		e.verdict(stateUnknown, "has no stored outcome for %s", e.when(at))
		e.answer.Incomplete = e.state.missingItems(selectorOf(e.job.Key), model.Range{From: at, To: at + 1})
		e.line("A backup without this job was restored at %s, so it may have existed and run before that", e.state.losses().RestoredAt.Seconds())
	case next > 0 && tenures[next-1].version.DeletedAt != 0, next == 0 && tenures[0].version.Version == 1:
		e.verdict(stateNotDue, "did not exist at %s", e.when(at))
		e.because(e.applied(tenures[next].version, ""))
		e.suggest("To run it for earlier times: rota backfill %s --from %s (it leaves out times that the schedule excludes)", e.argument(), at.Seconds())
	default:
		e.notKept(at)
	}
}

// mayHaveBeenDiscarded reports whether the job was applied after a restore that has discarded the given time.
func (e *explanation) mayHaveBeenDiscarded(at model.Time) bool {
	restored := e.state.restoredAt(e.job, model.Range{From: at, To: at + 1})
	return restored != 0 && createdAt(e.job) >= restored
}

// causeNotDue returns why the version of tenures[then] has no time in a range where a person expects one.
func (e *explanation) causeNotDue(tenures []tenure, then int, r model.Range, zone *time.Location) *model.Cause {
	v := tenures[then].version
	schedules := schedulesOf(v.Spec())
	if timetable(v, runInGap).First(r).Time != 0 {
		return e.causef(causeDSTGap, `daylight saving time skipped the time of its schedule (%s), which has dst_gap = "skip"`, schedules)
	}
	if timetable(v, unmoved).First(r).Time != 0 {
		return e.causef(model.CauseCalendar, "its schedule (%s) moves that day's runs to another day", schedules)
	}
	for i := len(tenures) - 2; i >= 0; i-- {
		old, next := tenures[i].version, tenures[i+1].version
		if t := timetable(old).First(r).Time; t != 0 && t >= tenures[i+1].From && timetable(next).At(t).Time == 0 {
			return e.scheduleChanged(old, next)
		}
	}
	own := cmp.Or(e.zone, time.UTC)
	for _, meant := range []*time.Location{zone, e.asker} {
		there := input.SameClock(r.From.Time().In(meant), own)
		if timetable(v).First(model.Range{From: model.At(there), To: model.At(there) + r.To - r.From}).Time != 0 {
			e.suggest("To use another time zone, set timezone in the schedule.")
			return e.causef(causeZone, "its schedule (%s) uses the time zone %s, where %s corresponds to %s", schedules, own, there.Format("15:04"), there.In(meant).Format(e.locale.Format("15:04 at -07:00")))
		}
	}
	for i := then + 1; i < len(tenures); i++ {
		if later := tenures[i].version; timetable(later).First(r).Time != 0 {
			e.suggest("To see the changes: rota diff %s %d %d", e.argument(), v.Version, later.Version)
			return e.causef(causeSchedule, "its schedule (%s) did not include that time; version %d does, but was applied later, at %s",
				schedules, later.Version, later.CreatedAt.Seconds())
		}
	}
	return e.causef(causeSchedule, "its schedule (%s) does not include that time", schedules)
}

// scheduleChanged returns the cause that one version replaced the schedules of another.
func (e *explanation) scheduleChanged(old, next *model.JobVersion) *model.Cause {
	e.suggest("To see the changes: rota diff %s %d %d", e.argument(), old.Version, next.Version)
	from, to := schedulesOf(old.Spec()), schedulesOf(next.Spec())
	if from == to { // the descriptions omit some attributes
		return e.applied(next, "")
	}
	return e.applied(next, e.text("; the schedule changed from %s to %s", from, to))
}

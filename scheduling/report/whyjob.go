package report

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
	"github.com/rota-scheduler/rota/scheduling/report/internal/scan"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
	"github.com/rota-scheduler/rota/transport/api"
)

// WhyJob explains how a job stands: what keeps it from running, or else its latest time or run.
func (s *State) WhyJob(j *catalog.Job, asker *time.Location) api.Why {
	e := s.withLastRecord(j).explanationOf(j, asker)
	e.leaderless()
	e.explainJob()
	e.problems()
	e.refusedCalls()
	e.blockedBackfills()
	e.delayedRuns()
	e.receivers(s.Now.Add(-model.Day))
	if j.Row != nil && !j.Row.Paused && !j.Row.Deleting {
		if j.Stats != nil {
			e.causeLine(e.text("Stalled"), j.Stats.Stall)
		}
		if !e.troubledGroups() {
			e.stillFailing(j.Stats)
			e.troubleBefore()
		}
		e.undoneTimes()
		e.next()
		e.watched()
	}
	return e.finish()
}

// withLastRecord returns a state that has a job's latest outcome or run, if only the archive has any. That is so for a
// job that was deleted and restored.
func (s *State) withLastRecord(j *catalog.Job) *State {
	if len(s.latest(j, 1)) > 0 {
		return s
	}
	archived := s.withLatest(j, 1)
	for _, last := range archived.latest(j, 1) {
		return s.WithRun(archived.show(last).RunID).withLatest(j, 1) // withLatest alone omits the run's attempts
	}
	return s
}

// stillFailing explains why a job counts as failing although the run that is explained has succeeded.
func (e *explanation) stillFailing(stats *model.JobStats) {
	if stats == nil || stats.FailedInRow == 0 || stats.FailedFor == 0 || e.answer.State != string(model.RunSucceeded) {
		return
	}
	t := stats.TroubleOf(model.ParamGroup{})
	if len(t.Tasks) > 0 {
		e.line("The job still counts as failing: task %s has not succeeded in a run for %s or later", t.Tasks[0].Name, t.Tasks[0].For.Seconds())
	} else {
		e.line("The job still counts as failing: no run for %s or later has succeeded since the last failure", stats.FailedFor.Seconds())
	}
	if run := e.state.Run(t.RunID); run != nil && run.FireTime() == 0 && e.needsRetry(run) {
		e.suggestRetry(run)
	}
}

func (e *explanation) explainJob() {
	switch job := e.job.Row; {
	case job == nil:
		e.deleted(&e.job.Deleted.Job)
	case job.Deleting:
		e.deleted(job)
	case job.Paused:
		e.paused(job)
	case job.Shadow:
		e.verdict(stateShadow, "is in shadow mode: its scheduled times are recorded, but no runs start")
		e.because(e.causef(model.CauseShadow, "it was applied with --shadow at %s", job.CreatedAt.Seconds()))
		e.suggest("To start running it: rota shadow release %s", e.argument())
	default:
		e.explainLive()
	}
}

func (e *explanation) deleted(job *model.Job) {
	e.verdict(stateDeleted, "no longer runs")
	e.because(e.describeCause(model.Cause{Kind: causeDeleted, By: job.DeletedBy, From: job.DeletedAt},
		"it was deleted%s at %s", e.by(job.DeletedBy), job.DeletedAt.Seconds()))
	if r := fsm.First(e.state.ActiveRuns(job.Key())); r != nil {
		e.causeLine(e.text("The deletion is waiting for run %s", r.ID), e.heldUp(r))
	} else if e.job.Version != nil && !job.AdHoc {
		e.suggest("To restore the job: rota rollback %s", e.argument())
	}
}

func (e *explanation) paused(job *model.Job) {
	e.verdict(statePaused, "is paused: its scheduled times are skipped")
	e.because(e.state.PauseCause(job))
	e.pauseTerms(job)
	held := 0
	for r := range e.state.ActiveRuns(job.Key()) {
		if e.state.WaitsForResume(r) {
			held++
		}
	}
	for s := range e.state.FollowingWaits() {
		if s.Namespace == job.Namespace && s.Wait.Job == job.Name && e.state.CallWaitsForResume(s) {
			held++
		}
	}
	if held > 0 {
		e.line("Runs that are waiting for the resume: %d", held)
	}
	if p := e.state.BindingPause(job.Key()); p != nil {
		if p.ID == job.PauseID {
			e.line("The pause is binding: the job cannot be resumed, run or retried")
		} else {
			e.line("A binding pause was also set%s at %s, with %s: the job cannot be resumed, run or retried", e.by(p.By), p.At.Seconds(), p.PauseScope)
		}
		e.suggestUnbinding(true)
		return
	}
	for _, p := range e.state.Settings().Pauses {
		if p.ID == job.PauseID {
			e.suggest("To end the bulk pause: rota resume %s. To resume only this job: rota resume %s", p.PauseScope, e.argument())
		}
	}
	e.suggest("To resume it: rota resume %s", e.argument())
}

// pauseTerms adds the reason for a job's pause, and the time at which it ends.
func (e *explanation) pauseTerms(job *model.Job) {
	pause, resumes := e.state.CurrentPause(job), query.ResumesAt(e.state.View, job)
	if pause.Reason != "" {
		e.line("Reason for the pause: %s", pause.Reason)
	}
	if pause.Until != resumes {
		e.line("This pause ends at %s, but a bulk pause keeps the job paused after that", pause.Until.Seconds())
	}
	if resumes != 0 {
		e.line("The job is resumed automatically at %s", resumes.Seconds())
	}
}

// suggestUnbinding names the commands that end the job's binding pauses. If needsResume is true, it adds the command
// that resumes a job which stays paused after them.
func (e *explanation) suggestUnbinding(needsResume bool) {
	if commands, staysPaused := e.state.Unbinding(e.job.Row); needsResume && staysPaused {
		e.suggest("An admin can end the binding pause: %s. The job then stays paused. To resume it: rota resume %s", commands, e.argument())
	} else {
		e.suggest("An admin can end the pause: %s", commands)
	}
}

// explainLive explains a job that is neither paused nor deleted.
func (e *explanation) explainLive() {
	for r := range e.state.ActiveRuns(e.job.Key) {
		if r.Overdue(e.state.Now) {
			e.explainRun(r)
			return
		}
	}
	latest, since := e.state.latest(e.job, 1), model.Time(0)
	if len(latest) > 0 {
		since = latest[0].due
	}
	e.passedBy(since)
	e.upstream(since)
	switch {
	case len(latest) > 0 && latest[0].run != nil:
		e.explainRun(latest[0].run)
	case len(latest) > 0:
		e.explainFire(e.lastTimeOf(latest[0].fire))
	case fsm.First(e.state.DelayedRuns(e.job.Key)) != nil:
		e.explainRun(fsm.First(e.state.DelayedRuns(e.job.Key)))
	case e.answer.State == "":
		e.verdict(stateNotDue, "has no runs in its history")
		missing := e.state.MissingRuns(catalog.RunQuery{Jobs: selectorOf(e.job.Key), Triggers: unscheduled})
		e.because(e.causeOfRest(missing))
		e.mayLackRuns(missing)
	}
	restored := e.state.restoredAt(e.job, model.Range{From: since})
	if since != 0 && restored != 0 {
		e.answer.Incomplete = missingUntil(restored, since, api.IncompleteRestored)
		e.line("A backup was restored at %s, so later runs may be missing from the history", restored.Seconds())
	}
	if sums := e.job.Sums(); since != 0 && sums != nil && sums.Until > since { // a run can outlive later skipped times
		e.line("It was due again later, last at %s, but only daily totals are kept of those times", sums.Until.Seconds())
	}
}

// lastTimeOf returns the job's newest row and its last time. If that row is a range, and the range of another schedule
// has a later time that is already due, it returns that range and time instead.
func (e *explanation) lastTimeOf(newest *model.Fire) (f *model.Fire, at model.Time) {
	f, at = newest, max(newest.ScheduledAt, e.state.timetableOfRow(newest).Last(model.Range{From: newest.ScheduledAt, To: newest.Last() + 1}))
	if newest.Until == 0 || at >= e.state.Now {
		return f, at
	}
	for row := range e.state.rows(e.job.Key, model.Range{From: at + 1, To: e.state.Now + 1}) {
		if last := e.state.timetableOfRow(row).Last(model.Range{From: row.ScheduledAt, To: min(row.Last(), e.state.Now) + 1}); last > at {
			f, at = row, last
		}
	}
	return f, at
}

// passedBy explains a time since the latest outcome at which a person would have expected another.
func (e *explanation) passedBy(since model.Time) {
	v := e.job.Version
	r := model.Range{From: max(since, v.CreatedAt, e.state.Now.Add(-v.History().KeepOutcomesFor())) + 1, To: e.state.Now.Add(-decidedWithin)}
	expected := timetable(v, runInGap, cronspec.Unbounded).Last(r)
	if before := e.state.Version(e.job.Key, v.Version-1); before != nil && since < v.CreatedAt {
		expected = cmp.Or(expected, timetable(before).Last(r))
	}
	if at := (model.Range{From: expected, To: expected + 1}); expected != 0 && fsm.First(e.state.rows(e.job.Key, at)) == nil {
		e.explainNoRow(at, time.UTC)
	}
}

// causeOfRest returns why nothing has started the job. missing describes the runs that it may have had.
func (e *explanation) causeOfRest(missing *api.Incomplete) *model.Cause {
	spec := e.job.Version.Spec()
	if len(spec.Schedules) == 0 {
		e.suggest("To start it: rota run %s", e.argument())
		names := spec.TriggerNames()
		if len(names) > 0 && missing == nil {
			return e.causef(causeSchedule, "it has no schedule, and no trigger (%s) has started it", strings.Join(names, "; "))
		}
		return e.causef(causeSchedule, "it has no schedule")
	}
	since := e.job.Row.UpdatedAt
	if sums := e.job.Sums(); sums != nil {
		since = max(since, sums.Until)
	}
	return e.causef(causeSchedule, "its schedule (%s) has not been due since %s", schedulesOf(spec), since.Seconds())
}

// upstream explains which jobs of the after list have not succeeded since the job's latest run. It is a detail
// unless it has never run, or one of them is in trouble.
func (e *explanation) upstream(since model.Time) {
	spec := e.job.Version.Spec()
	unmet, day := e.state.Awaited(spec)
	var chain *explanation
	for _, name := range unmet[:min(len(unmet), maxChain)] {
		switch j := e.state.Catalog().Job(model.JobKey{Namespace: e.job.Key.Namespace, Name: name}); {
		case e.depth >= maxChain || chain != nil && chain.troubled():
		case model.IsForeign(name):
			chain = e.aboutShared(name)
		case j != nil:
			chain = e.about(j)
			chain.explainJob()
		}
	}
	names := model.DescribeAfter(unmet, spec.AfterWhen, day)
	switch {
	case len(unmet) == 0:
	case len(spec.Schedules) > 0:
		e.line("Its schedule does not wait for %s, whose next success starts an additional run", names)
	case since != 0 && chain != nil && !chain.troubled():
		e.detail("It runs again after the next successful run of %s.", names)
	default:
		e.answer.Cause = cmp.Or(e.answer.Cause, e.causef(causeUpstream, "it starts after a successful run of %s", names))
		e.verdict(stateWaiting, "is waiting for a successful run of %s", names)
		if chain != nil {
			e.include(chain, "")
			e.suggestion, e.question = cmp.Or(e.suggestion, chain.suggestion), cmp.Or(e.question, chain.question)
		} else if e.depth < maxChain {
			e.line("There is no job %s", unmet[0])
		}
	}
}

func (e *explanation) troubled() bool {
	return e.answer.State != string(model.RunSucceeded) && e.answer.Cause != nil
}

// troubleBefore adds the latest thing that went wrong before what is explained, if that is well itself.
func (e *explanation) troubleBefore() {
	if e.troubled() {
		return
	}
	for _, it := range e.state.latest(e.job, scan.LookBack) {
		c := e.state.describe(it)
		if !slices.Contains([]string{model.OutcomeSkipped, string(model.RunFailed), string(model.RunCancelled)}, c.State) ||
			c.Cause == nil || it.fire != nil && model.SkipKindOf(it.fire.Reason).Routine() {
			continue
		}
		if it.run != nil {
			c.Due = it.run.Recency()
		}
		// The cause of a time that has been made up may recommend a command that is no longer needed.
		isMadeUp := c.Count == 1 && fsm.LatestRun(e.state.Fire(e.job.Key, c.Due), e.state.Backfill(e.job.Key, c.Due)).Result == model.RunSucceeded
		if !isMadeUp && (it.fire == nil || it.fire.Healed < it.fire.Times()) {
			e.lineWithCause(e.text("Most recent problem: %s for %s", e.word(c.State), c.Due.Seconds()), c.Cause)
			return
		}
	}
}

// next adds when the job is due next.
func (e *explanation) next() {
	next, afterSpent := e.state.NextRun(e.job.Row, e.job.Version)
	if afterSpent {
		e.detail("Its next times were spent while cluster time was ahead; to let them run, see rota clock release.")
	}
	switch spec := e.job.Version.Spec(); {
	case next > e.state.Now:
		e.detail("Next due at %s, in %s.", e.when(next), translation.Lasted(e.state.Now, next))
	case next == 0 && len(spec.Schedules) > 0:
		e.detail("Its schedule (%s) will not be due again.", schedulesOf(spec))
	}
}

// maxNamedNodes bounds the nodes that one sentence names.
const maxNamedNodes = 50

// someNodes joins the names of nodes, and counts those beyond maxNamedNodes.
func (e *explanation) someNodes(names []string) string {
	if more := len(names) - maxNamedNodes; more > 0 {
		return e.text("%s and %d more", strings.Join(names[:maxNamedNodes], ", "), more)
	}
	return strings.Join(names, ", ")
}

// watched adds which nodes watch the job's boot and path triggers, and where an event waits.
func (e *explanation) watched() {
	w := e.state.Watch(e.job.Key)
	if w == nil {
		return
	}
	for _, t := range w.Rules.Triggers {
		if e.triggerFails(t) {
			continue
		}
		var nodes, lost, due []string
		for _, m := range w.Marks {
			n := e.state.Node(m.Node)
			if m.Trigger != t.String() || n != nil && (n.Removed() || !n.Accepts(w.Namespace)) {
				continue
			}
			switch {
			case n != nil && (n.Revoked != nil || n.Gone()):
				lost = append(lost, n.Name)
			case m.Seen == model.SeenNothing:
				nodes = append(nodes, e.state.NodeName(m.Node)+e.text(" (no matching file)"))
			case m.Seen != "":
				nodes = append(nodes, e.state.NodeName(m.Node))
			}
			if m.Due {
				due = append(due, e.state.NodeName(m.Node))
			}
		}
		slices.Sort(nodes)
		if len(lost) > 0 {
			e.line("Trigger %s cannot start runs from unreachable nodes: %s", t, e.someNodes(lost))
		}
		if len(nodes) > 0 {
			e.detail("Trigger %s is watched on %s.", t, e.someNodes(nodes))
		} else if len(lost) == 0 {
			e.line("No node has reported on trigger %s: either its delay has not passed, no node matches the job's region and constraints, or watching failed (see the logs of the nodes)", t)
		}
		if len(due) > 0 {
			e.line("An event of this trigger on %s is waiting until the job can start another run", e.someNodes(due))
		}
	}
}

// schedulesOf puts the schedules of a job into a few words.
func schedulesOf(spec *model.JobSpec) string {
	texts := make([]string, min(len(spec.Schedules), model.MaxCauseItems))
	for i := range texts {
		s := &spec.Schedules[i]
		if texts[i] = s.Describe(); s.Cron != "" && s.Timezone == "" {
			texts[i] = strings.Replace(texts[i], s.Cron, s.Cron+" UTC", 1)
		}
		if s.Jitter != 0 {
			texts[i] += ", jitter " + s.Jitter.String()
		}
		if s.NotBefore != 0 {
			texts[i] += ", not_before " + s.NotBefore.Seconds()
		}
		if s.NotAfter != 0 {
			texts[i] += ", not_after " + s.NotAfter.Seconds()
		}
	}
	return cmp.Or(strings.Join(texts, "; "), "none")
}

package report

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
	"github.com/rota-scheduler/rota/scheduling/report/internal/waits"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/transport/api"
)

// Kinds of causes that are found when somebody asks, and are not in the log.
const (
	causeUpstream = "upstream"
	causeDSTGap   = "dst_gap"
	causeZone     = "zone"
	causeSchedule = "schedule"
	causeSlow     = "slow"
	causeRetry    = "retry"
	causeWaiting  = waits.CauseWaiting
	causeReceiver = "receiver"
	causeDeleted  = "deleted"
)

// States of an explanation, besides those of runs and the outcomes of fires.
const (
	stateDue     = "due"
	stateNotDue  = "not_due"
	stateUnknown = "unknown"
	stateWaiting = "waiting"
	stateShadow  = "shadow"
	statePaused  = "paused"
	stateDeleted = "deleted"
)

// WhyStates returns the states of an explanation that are neither the state of a run nor the outcome of a fire.
func WhyStates() []string {
	return []string{stateDue, stateNotDue, stateUnknown, stateWaiting, stateShadow, statePaused, stateDeleted}
}

const (
	maxLines = 10
	// maxChain bounds how far causes are followed to other jobs and runs.
	maxChain = 3
)

// explanation is an answer that is being written. Its lines are what happened and why; details and the suggestion
// come behind all of them.
type explanation struct {
	state  *State
	answer api.Why
	job    *catalog.Job
	// zone is the one that the job names, or nil; asker is that of who asks.
	zone, asker   *time.Location
	details       []string
	outputDetails []int // the indexes of the details that quote output
	// placementDetails holds the indexes of the details that explain the choice of a node.
	placementDetails []int
	suggestion       string
	// question follows the suggestion. askedAbout is the run that it is about, or nil if it is about times.
	question   *model.Question
	askedAbout *model.Run
	depth      int
	// locale translates the messages. localized holds the causes whose texts are in that language; every link of a chain
	// shares it.
	locale    translation.Locale
	localized map[*model.Cause]bool
}

func (s *State) explanationOf(j *catalog.Job, asker *time.Location) *explanation {
	return &explanation{
		state: s, answer: api.Why{Job: j.Key}, job: j, zone: s.ZoneOf(j), asker: asker,
		locale: translation.LocaleOf(s.Language), localized: map[*model.Cause]bool{},
	}
}

func (e *explanation) text(format string, args ...any) string { return e.locale.Text(format, args...) }

func (e *explanation) word(english string) string { return e.locale.Word(english) }

// ZoneOf returns the zone that a job names: the first zone of its schedules that this machine knows, or else its own
// or inherited timezone. It is nil if there is none, or the job is nil.
func (s *State) ZoneOf(j *catalog.Job) *time.Location {
	if j == nil || j.Version == nil {
		return nil
	}
	for _, block := range j.Version.Outline().Schedules.Decode() {
		if zone, err := cron.LoadZone(block.Timezone); err == nil && block.Timezone != "" {
			return zone
		}
	}
	if name := s.ZoneOfJob(j.Version); name != "" {
		zone, _ := cron.LoadZone(name) // nil if this machine does not know it
		return zone
	}
	return nil
}

// about returns an explanation of another link of the chain.
func (e *explanation) about(j *catalog.Job) *explanation {
	next := e.state.explanationOf(j, e.asker)
	next.depth, next.localized = e.depth+1, e.localized
	return next
}

func (e *explanation) line(format string, args ...any) {
	e.answer.Lines = append(e.answer.Lines, e.text(format, args...)+e.text("."))
}

func (e *explanation) detail(format string, args ...any) {
	e.details = append(e.details, e.text(format, args...))
}

// quoteOutput adds a detail that ends with the output of a task.
func (e *explanation) quoteOutput(line string) {
	e.outputDetails = append(e.outputDetails, len(e.details))
	e.details = append(e.details, line)
}

// verdict adds what happened. The first gives the answer its state.
func (e *explanation) verdict(state, format string, args ...any) {
	e.answer.State = cmp.Or(e.answer.State, state)
	e.line("%s %s", e.job.Key, e.text(format, args...))
}

// because adds a cause, if there is one. The first is that of the answer.
func (e *explanation) because(cause *model.Cause) { e.causeLine(e.text("Cause"), cause) }

func (e *explanation) causeLine(label string, cause *model.Cause) {
	if cause != nil {
		e.answer.Cause = cmp.Or(e.answer.Cause, cause)
		e.lineWithCause(label, cause)
	}
}

// lineWithCause adds a line that consists of a translated label and the text of a cause. A cause that exists only in
// English is also listed separately, so that the client can describe it from its fields.
func (e *explanation) lineWithCause(label string, cause *model.Cause) {
	if e.locale != nil && !e.localized[cause] {
		e.answer.Untranslated = append(e.answer.Untranslated, api.LineCause{Line: len(e.answer.Lines), Label: label, Cause: *cause})
	}
	e.line("%s: %s", label, cause.Text)
}

// include appends the lines of another link of the chain, each with the given prefix.
func (e *explanation) include(chain *explanation, prefix string) {
	for _, c := range chain.answer.Untranslated {
		c.Line += len(e.answer.Lines)
		e.answer.Untranslated = append(e.answer.Untranslated, c)
	}
	for _, line := range chain.answer.Lines {
		e.answer.Lines = append(e.answer.Lines, prefix+line)
	}
}

// causef returns a cause whose text is in the language of the explanation.
func (e *explanation) causef(kind, format string, args ...any) *model.Cause {
	return e.describeCause(model.Cause{Kind: kind}, format, args...)
}

// describeCause is like causef for a cause that has more fields than its kind.
func (e *explanation) describeCause(cause model.Cause, format string, args ...any) *model.Cause {
	cause.Text = e.text(format, args...)
	e.localized[&cause] = true
	return &cause
}

// by names the user who made a change. It returns "" if the user is unknown.
func (e *explanation) by(user string) string {
	if user == "" {
		return ""
	}
	return e.text(" by %s", user)
}

// suggest sets what to do, unless an earlier cause has.
func (e *explanation) suggest(format string, args ...any) {
	e.suggestion = cmp.Or(e.suggestion, e.text(format, args...))
}

// argument returns how commands name the job.
func (e *explanation) argument() string { return translation.ArgumentOf(e.job.Key) }

// when writes a time in UTC, as causes have it, and what other clocks showed.
func (e *explanation) when(t model.Time) string {
	const form = "15:04"
	var others []string
	shown := t.Time().Format(form)
	if e.zone != nil && t.Time().In(e.zone).Format(form) != shown {
		shown = t.Time().In(e.zone).Format(form)
		others = append(others, shown+" "+e.zone.String())
	}
	if own := t.Time().In(e.asker).Format(form); own != shown && own != t.Time().Format(form) {
		others = append(others, e.text("%s your time", own))
	}
	if len(others) == 0 {
		return t.Seconds()
	}
	return t.Seconds() + " (" + strings.Join(others, ", ") + ")"
}

// finish puts the lines together.
func (e *explanation) finish() api.Why {
	lines := slices.Concat(e.answer.Lines, e.details)
	kept := min(len(lines), maxLines)
	if e.suggestion != "" {
		kept = min(kept, maxLines-1)
	}
	keptLines := func(details []int) (indexes []int) {
		for _, i := range details {
			if line := len(e.answer.Lines) + i; line < kept {
				indexes = append(indexes, line)
			}
		}
		return indexes
	}
	e.answer.OutputLines, e.answer.PlacementLines = keptLines(e.outputDetails), keptLines(e.placementDetails)
	e.answer.Lines = lines[:kept]
	if e.suggestion != "" {
		e.answer.Lines = append(e.answer.Lines, e.suggestion)
	}
	if e.question != nil {
		e.answer.Lines = append(e.answer.Lines, e.question.Lines()...)
	}
	e.answer.Untranslated = slices.DeleteFunc(e.answer.Untranslated, func(c api.LineCause) bool { return c.Line >= kept })
	return e.answer
}

// leaderless begins with that there is no leader, if so.
func (e *explanation) leaderless() {
	if since := e.state.NoLeaderSince; since != 0 {
		e.causeLine(e.text(`No runs can start, and running tasks are killed after their stop_after unless they have on_node_loss = "wait"`),
			e.describeCause(model.Cause{Kind: model.CauseNoLeader, From: since}, "this node has had no leader since %s (%s)", since.Seconds(), translation.Lasted(since, e.state.Now)))
		e.suggest("To see which nodes are unreachable: rota health")
	}
}

// receivers adds the job's latest notification that could not be delivered, if it is of that time or later.
func (e *explanation) receivers(since model.Time) {
	var last *model.Notification
	for n := range e.state.Notifications(0) {
		if n.JobKey() == e.job.Key && n.LastError != "" && (n.Status == model.NotificationPending || n.OccurredAt >= since) {
			last = n
		}
	}
	if last != nil {
		e.causeLine(e.text("Notification failed"), e.causef(causeReceiver, "%s %s did not receive the event %q (%s): %s", last.Kind, last.To, last.Name, e.word(string(last.Status)), last.LastError))
		e.suggest("To list all notifications: rota notifications %s", e.argument())
	}
}

// applied returns a version as the cause of what is different since.
func (e *explanation) applied(v *model.JobVersion, rest string) *model.Cause {
	return e.describeCause(model.Cause{Kind: model.CauseChanged, By: v.By.String(), From: v.CreatedAt},
		"version %d was applied%s at %s%s", v.Version, e.by(v.By.String()), v.CreatedAt.Seconds(), rest)
}

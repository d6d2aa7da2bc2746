package fsm

import (
	"cmp"
	"fmt"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// A silence acts where notifications are queued: a problem that it covers is not queued. The alert of such a problem is
// still recorded, with the ID of the silence, so that the problem can be reported if it outlasts the silence.

// maxSilenceID limits the ID of a silence, in bytes.
const maxSilenceID = 64

// PutSilence creates a silence and returns it. It replaces an active silence with the same scope. If a silence with this
// ID exists, even an ended one, the command changes nothing and returns that silence.
type PutSilence struct {
	At model.Time `codec:"at"`
	ID string     `codec:"id"`
	// Scope must have its labels sorted.
	Scope  model.SilenceScope `codec:"s"`
	For    model.Duration     `codec:"f"`
	Reason string             `codec:"r,omitempty"`
}

// ExpireSilence ends a silence early and returns it. It does not change a silence that has already ended.
type ExpireSilence struct {
	At model.Time `codec:"at"`
	ID string     `codec:"id"`
}

// AdvanceSilence does the work that is due for a silence: it withdraws queued notifications, ends the silence, reports
// the alerts that outlasted it, and finally removes it. The leader proposes it while [View.SilenceDueAt] has passed.
type AdvanceSilence struct {
	At model.Time `codec:"at"`
	ID string     `codec:"id"`
}

func applyPutSilence(c *change, cmd *PutSilence) (any, error) {
	if existing := c.Silence(cmd.ID); existing != nil {
		return existing, nil
	}
	if err := c.checkSilence(cmd); err != nil {
		return nil, err
	}
	if err := makeRoomForSilence(c, cmd); err != nil {
		return nil, err
	}
	c.putSilence(&model.Silence{
		ID: cmd.ID, SilenceScope: cmd.Scope, Reason: cmd.Reason, By: c.actor.String(), CreatedAt: cmd.At, EndsAt: cmd.At.Add(cmd.For),
	})
	withdrawQueued(c, c.Silence(cmd.ID))
	return c.Silence(cmd.ID), nil
}

func (v *View) checkSilence(cmd *PutSilence) error {
	if err := cmd.Scope.Validate(); err != nil {
		return err
	}
	job := model.JobKey{Namespace: cmd.Scope.Namespace, Name: cmd.Scope.Job}
	switch {
	case cmd.ID == "" || len(cmd.ID) > maxSilenceID:
		return fmt.Errorf("%w: the ID of a silence must have 1 to %d bytes", model.ErrInvalid, maxSilenceID)
	case cmd.For <= 0 || cmd.For > model.MaxSilenceDuration:
		return model.Reason("silence_duration").Errorf(
			"%w: a silence cannot last %s: choose a duration such as 2h, up to %d days", model.ErrInvalid, silenceLength(cmd.For), int64(model.MaxSilenceDuration/model.Day))
	case len(cmd.Reason) > model.MaxSilenceReason:
		return model.Reason("reason_too_long").Errorf("%w: the reason has %d bytes: shorten it to %d", model.ErrInvalid, len(cmd.Reason), model.MaxSilenceReason)
	case job.Name != "" && v.Job(job) == nil:
		return model.Reason("no_job").Errorf(`job %s: %w: "rota jobs" lists the jobs`, job, model.ErrNotFound)
	case cmd.Scope.Node != "" && v.NodeByName(cmd.Scope.Node) == nil:
		return model.Reason("no_node").Errorf(`node %.128s: %w: "rota nodes" lists the nodes`, cmd.Scope.Node, model.ErrNotFound)
	}
	return nil
}

// silenceLength formats whole days as they are typed, such as 31d.
func silenceLength(d model.Duration) string {
	if d > 0 && d%model.Day == 0 {
		return fmt.Sprintf("%dd", d/model.Day)
	}
	return d.String()
}

// makeRoomForSilence ends the silence that a new one replaces, and enforces the limits.
func makeRoomForSilence(c *change, cmd *PutSilence) error {
	const advice = `end one with "rota silence expire", or cover several jobs with one label`
	var replaced, oldest *model.Silence
	var total, active, byLabel int
	for s := range c.Silences() {
		switch total++; {
		case s.Ended:
			if (oldest == nil || s.EndsAt < oldest.EndsAt) && !c.holdsAlerts(s) {
				oldest = s
			}
		case s.Equal(cmd.Scope):
			replaced = s
		case s.Namespace == cmd.Scope.Namespace:
			active++
			byLabel += min(len(s.Labels), 1)
		}
	}
	c.chargeReads(total)
	switch {
	case len(cmd.Scope.Labels) > 0 && byLabel >= model.MaxLabelSilences:
		return model.Reason("too_many_silences").Errorf("%w: the namespace already has %d active silences by label, which is the limit: %s", model.ErrConflict, byLabel, advice)
	case active >= model.MaxNamespaceSilences:
		return model.Reason("too_many_silences").Errorf("%w: %d such silences are already active, which is the limit: %s", model.ErrConflict, active, advice)
	case total >= model.MaxSilences && oldest == nil:
		return model.Reason("too_many_silences").Errorf("%w: the cluster already has %d silences, which is the limit: %s", model.ErrConflict, total, advice)
	case total >= model.MaxSilences:
		c.remove(tableSilences, oldest)
	}
	if replaced != nil {
		endSilence(c, replaced, cmd.At)
	}
	return nil
}

func applyExpireSilence(c *change, cmd *ExpireSilence) (any, error) {
	s := c.Silence(cmd.ID)
	if s == nil {
		return nil, NoSilence(cmd.ID)
	}
	if !s.Ended {
		endSilence(c, s, cmd.At)
	}
	return c.Silence(cmd.ID), nil
}

// NoSilence returns the error for an unknown silence. It wraps model.ErrNotFound.
func NoSilence(id string) error {
	return model.Reason("no_silence").Errorf(`silence %.64s: %w: "rota silence list" shows the silences`, id, model.ErrNotFound)
}

func applyAdvanceSilence(c *change, cmd *AdvanceSilence) (any, error) {
	s := c.Silence(cmd.ID)
	if s == nil || c.SilenceDueAt(s) > cmd.At {
		return nil, model.ErrStale
	}
	if s.ActiveAt(cmd.At) {
		withdrawQueued(c, s)
		return nil, nil
	}
	if !s.Ended {
		endSilence(c, s, cmd.At)
	}
	for a := range c.alertsHeldBy(s) {
		if remind(c, a, cmd.At); c.mustYield() {
			return nil, nil
		}
	}
	if s = c.Silence(cmd.ID); s.EndsAt.Add(model.KeepEndedSilences) <= cmd.At {
		c.remove(tableSilences, s)
	}
	return nil, nil
}

func endSilence(c *change, old *model.Silence, at model.Time) {
	s := *old
	s.Ended, s.Withdrawing, s.EndsAt = true, false, min(s.EndsAt, at)
	c.putSilence(&s)
}

// withdrawQueued removes the waiting notifications that a new silence covers, as far as the budget allows. It does not
// charge for reading the bounded queues, so that each call makes progress.
func withdrawQueued(c *change, old *model.Silence) {
	s := *old
	s.Withdrawing = false
	withdrawn := 0
	for _, n := range c.pendingNotifications() {
		if !isSilenceable(n.Kind, &n.Event) || !c.covers(&s, &n.Event) {
			continue
		}
		if withdrawn > 0 && c.mustYield() {
			s.Withdrawing = true
			break
		}
		withdrawn++
		c.remove(tableNotifications, n)
		leaveQueue(c, n, func(stats *NotifyStats) { stats.Withdrawn++ })
		if n.Receiver != "" && isRunWarning(n.Kind, &n.Event) {
			holdWarning(c, n.Receiver, &n.Event, s.ID)
		} else if n.Receiver != "" {
			holdWithdrawn(c, n, s.ID)
		}
	}
	s.Suppressed += withdrawn
	c.putSilence(&s)
}

// holdWithdrawn lets a silence hold the alert of a withdrawn notification. If that was the first notification, the
// receiver does not know the problem and must not get its recovery. The exception is a service that keeps an incident
// open until it is resolved: the message may already be on its way, and resolving an unknown incident is harmless.
func holdWithdrawn(c *change, n *model.Notification, silence string) {
	kind := model.ReceiverKindOf(n.Kind)
	unknown := n.Announces && (!kind.Incidents || kind.RepeatEvery > 0)
	if a := get[model.Alert](&c.View, tableAlerts, alertKey(&model.Alert{Event: n.Event, Receiver: n.Receiver})); a != nil {
		held := *a
		held.HeldBy, held.Unsent = silence, a.Unsent+n.Repeats+1
		if unknown {
			held.Unannounced, held.Incident = true, ""
		}
		c.put(tableAlerts, &held)
	}
	if unknown && !kind.Incidents {
		withdrawRecovery(c, n)
	}
}

// withdrawRecovery removes a problem that was never sent from its queued recovery, if there is one.
func withdrawRecovery(c *change, problem *model.Notification) {
	isProblem := func(r model.Resolved) bool { return r.Event == problem.Name && r.Since == problem.Since }
	for old := range scan[model.Notification](&c.View, tableNotifications, byLane, laneKey(problem)) {
		c.chargeReads(1)
		// A merged recovery may also stand for a problem that was sent.
		if old.Seq < problem.Seq || old.Repeats > 0 || !sameProblem(&old.Event, &problem.Event) || !slices.ContainsFunc(old.Resolves, isProblem) {
			continue
		}
		n := *old
		if n.Resolves = slices.DeleteFunc(slices.Clone(n.Resolves), isProblem); len(n.Resolves) > 0 {
			c.putNotification(&n)
		} else {
			c.remove(tableNotifications, old)
			leaveQueue(c, old, func(stats *NotifyStats) { stats.Withdrawn++ })
		}
		return
	}
}

// isSilenceable reports whether a silence may hold back an event for a kind of receiver or notify block. Only problems
// are held back. A block that starts a job is part of the work, and a service that mirrors the state of a job would raise
// its own alarm if the pings stopped.
func isSilenceable(kind string, e *model.Event) bool {
	return model.IsProblem(e.Name) && kind != model.NotifyJob && !model.ReceiverKindOf(kind).Latest
}

// covers reports whether an event is in the scope of a silence.
func (v *View) covers(s *model.Silence, e *model.Event) bool {
	switch {
	case e.Job == "":
		return s.Node != "" && s.Node == e.Condition().Node()
	case len(s.Labels) == 0:
		return s.Namespace == e.Namespace && s.Job == e.Job
	}
	job := v.Job(e.JobKey())
	return job != nil && s.CoversJob(v.Version(job.Key(), job.Version))
}

// suppress returns the silence that holds back an event at the given time, and counts the event in it. It returns nil if
// the event is to be sent.
func suppress(c *change, kind string, e *model.Event, at model.Time) *model.Silence {
	if !isSilenceable(kind, e) {
		return nil
	}
	var found *model.Silence
	if e.Job != "" {
		found = c.SilenceOfJob(e.JobKey(), at)
	} else if node := e.Condition().Node(); node != "" {
		found = c.SilenceOfNode(node, at)
	}
	if found != nil {
		s := *found
		s.Suppressed++
		c.putSilence(&s)
	}
	return found
}

// shiftSilences keeps the remaining duration of each silence when cluster time is set.
func shiftSilences(c *change, by model.Duration) {
	for _, old := range slices.Collect(c.Silences()) {
		s := *old
		shift(by, &s.CreatedAt, &s.EndsAt)
		c.putSilence(&s)
	}
}

func (c *change) putSilence(s *model.Silence) {
	s.ModifyIndex = c.index
	c.put(tableSilences, s)
}

// Silence returns the silence with an ID, or nil.
func (v *View) Silence(id string) *model.Silence {
	return get[model.Silence](v, tableSilences, rowkey.Text(id))
}

// Silences yields the active and the recently ended silences, ordered by ID.
func (v *View) Silences() iter.Seq[*model.Silence] {
	return scan[model.Silence](v, tableSilences, indexID, nil)
}

// SilenceOfJob returns the silence that covers a job at the given time, or nil. Of several it returns the last to end.
func (v *View) SilenceOfJob(key model.JobKey, at model.Time) (found *model.Silence) {
	event := &model.Event{Namespace: key.Namespace, Job: key.Name}
	for _, scope := range []model.SilenceScope{{Namespace: key.Namespace, Job: key.Name}, {Namespace: key.Namespace}, {Namespace: model.AllNamespaces}} {
		for s := range scan[model.Silence](v, tableSilences, byScope, scopeKey(scope)) {
			if s.ActiveAt(at) && (found == nil || s.EndsAt > found.EndsAt) && v.covers(s, event) {
				found = s
			}
		}
	}
	return found
}

// SilenceOfNode returns the silence that covers the node with a name at the given time, or nil.
func (v *View) SilenceOfNode(name string, at model.Time) *model.Silence {
	if s := First(scan[model.Silence](v, tableSilences, byScope, scopeKey(model.SilenceScope{Node: name}))); s != nil && s.ActiveAt(at) {
		return s
	}
	return nil
}

// SilenceDueAt returns the time from which a silence needs an AdvanceSilence. It is unset if the work is already due.
func (v *View) SilenceDueAt(s *model.Silence) model.Time {
	switch {
	case s.Withdrawing, s.Ended && v.holdsAlerts(s):
		return 0
	case s.Ended:
		return s.EndsAt.Add(model.KeepEndedSilences)
	}
	return s.EndsAt
}

func (v *View) alertsHeldBy(s *model.Silence) iter.Seq[*model.Alert] {
	return scan[model.Alert](v, tableAlerts, bySilence, rowkey.Text(s.ID))
}

func (v *View) holdsAlerts(s *model.Silence) bool { return First(v.alertsHeldBy(s)) != nil }

// scopeKey is the same for all silences by label of one namespace.
func scopeKey(s model.SilenceScope) []byte {
	return rowkey.AppendText(rowkey.Texts(s.Namespace, s.Job, 0), s.Node)
}

// activeSilenceKey is the key of the index byScope.
func activeSilenceKey(s *model.Silence) []byte {
	if s.Ended {
		return nil
	}
	return rowkey.AppendText(scopeKey(s.SilenceScope), s.ID)
}

// heldAlertKey is the key of the index bySilence.
func heldAlertKey(a *model.Alert) []byte {
	if a.HeldBy == "" {
		return nil
	}
	return append(rowkey.Text(a.HeldBy), alertKey(a)...)
}

func (v *View) scopeOfSilence(id string) model.SilenceScope {
	return cmp.Or(v.Silence(id), &model.Silence{}).SilenceScope
}

// subjectOfSilence is subjectOf for silences.
func subjectOfSilence(v *View, command any) string {
	switch cmd := command.(type) {
	case *PutSilence:
		subject := fmt.Sprintf("%s: silence %s for %s", cmd.Scope, cmd.ID, silenceLength(cmd.For))
		if cmd.Reason != "" {
			subject += ": " + cmd.Reason
		}
		return subject
	case *ExpireSilence:
		return fmt.Sprintf("%s: silence %s", v.scopeOfSilence(cmd.ID), cmd.ID)
	}
	return subjectOfAccess(command)
}

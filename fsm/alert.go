package fsm

import (
	"cmp"
	"iter"
	"slices"
	"strconv"
	"time"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// MaxOpenAlerts bounds the alerts of one receiver. It gets the events of further problems, but not their ends.
const MaxOpenAlerts = 10_000

// subscribers returns the receivers that get an event of a job, and the job's current spec, by which they do.
func (v *View) subscribers(key model.JobKey, event string) (receivers []*model.Receiver, spec *model.JobSpec) {
	if v.notifyStats().Receivers == 0 {
		return nil, nil
	}
	if job := v.Job(key); job != nil && job.AdHoc { // the person who has started the command sees its result
		return nil, nil
	}
	for r := range v.ReceiversCovering(key.Namespace) {
		if spec == nil {
			if spec = v.currentSpec(key); spec == nil {
				return nil, nil
			}
		}
		if r.Spec.Gets(spec, event) {
			receivers = append(receivers, r)
		}
	}
	return receivers, spec
}

// currentSpec returns the spec of a job, or nil if it is gone.
func (v *View) currentSpec(key model.JobKey) *model.JobSpec {
	if job := v.Job(key); job != nil {
		return v.Version(key, job.Version).Spec()
	}
	return nil
}

// subscribed reports whether a receiver gets an event of a job.
func (v *View) subscribed(key model.JobKey, event string) bool {
	receivers, _ := v.subscribers(key, event)
	return len(receivers) > 0
}

// notifyReceivers queues an event of a job for each receiver that gets it.
func notifyReceivers(c *change, e *model.Event) {
	receivers, spec := c.subscribers(e.JobKey(), e.Name)
	for _, r := range receivers {
		if e.Name == model.EventFailure && e.FailedInRow < r.Spec.FailuresFor(spec) {
			continue
		}
		if e.Name == model.EventSuccess && model.ReceiverKindOf(r.Spec.Kind).Latest && c.hidesProblem(r, e) {
			continue
		}
		isLoss := e.Name == model.EventLost && !model.IsResult(e.Outcome) // with a result, it warns that work may have run twice
		if isLoss && c.getsRarerRepeats(&r.Spec) && c.knowsNodeIsLost(r, e.Node) {
			continue // that alert has announced the loss of the node's work, whose attempts end one by one
		}
		stall := e.Name == model.EventSlow && e.RunID == ""
		if e.Name == model.EventFailure || e.Name == model.EventMissed || stall || model.IsProblem(e.Name) && model.ReceiverKindOf(r.Spec.Kind).Incidents {
			raiseAlert(c, &r.Spec, e)
		} else if silence := suppress(c, r.Spec.Kind, e, e.OccurredAt); silence == nil {
			queueFor(c, r.Spec.Key(), &model.Notification{Event: *e})
		} else if isRunWarning(r.Spec.Kind, e) {
			holdWarning(c, r.Spec.Key().NameIn(e.Namespace), e, silence.ID)
		}
	}
}

// knowsNodeIsLost reports whether a receiver has been sent an alert, which is still open, about the loss of a node or of
// its group of workers.
func (v *View) knowsNodeIsLost(r *model.Receiver, name string) bool {
	subjects := []string{name}
	if node := v.NodeByName(name); node != nil && node.Worker {
		subjects = append(subjects, model.WorkersSubject+node.Region, model.AllWorkersSubject)
	}
	return slices.ContainsFunc(subjects, func(subject string) bool {
		a := v.ConditionAlert(r.Spec.Key(), &model.Condition{Event: model.EventNodeLost, Subject: subject})
		return a != nil && !a.Unannounced
	})
}

// hidesProblem reports whether the success of an older run would make a service that keeps only the latest state of
// a job show the job as healthy.
func (v *View) hidesProblem(r *model.Receiver, success *model.Event) bool {
	if !v.supports(model.FeatureNewerSuccess) {
		return false
	}
	open := scan[model.Alert](v, tableAlerts, indexID, rowkey.AppendText(rowkey.Job(success.JobKey()), r.Spec.Key().NameIn(success.Namespace)))
	return First(open) != nil || v.isStale(v.Run(success.RunID))
}

// raiseAlert opens or renews the alert of an event, and queues the event unless a silence or the receiver's repeat
// interval holds it back.
func raiseAlert(c *change, r *model.ReceiverSpec, e *model.Event) {
	a := &model.Alert{Event: *e, Receiver: r.Key().NameIn(e.Namespace), Since: e.OccurredAt, For: c.recencyOfProblem(e), Unannounced: true}
	a.Tail = nil
	old := get[model.Alert](&c.View, tableAlerts, alertKey(a))
	if old != nil {
		a.Since, a.Incident, a.For = old.Since, old.Incident, max(a.For, old.For)
		a.Unannounced, a.Unsent, a.NotifiedAt = old.Unannounced, old.Unsent, old.NotifiedAt
	}
	send := false
	switch silence := suppress(c, r.Kind, e, e.OccurredAt); {
	case silence != nil:
		a.HeldBy, a.Unsent = silence.ID, a.Unsent+1
	case !a.Unannounced && old.HeldBy == "" && c.isTooSoon(r, old, e):
		a.Unsent++
	default:
		send = true
	}
	announce, repeats := send && a.Unannounced, a.Unsent
	if send {
		a.Unannounced, a.Unsent, a.NotifiedAt = false, 0, 0
		if r.RepeatInterval > 0 || c.getsRarerRepeats(r) {
			a.NotifiedAt = e.OccurredAt
		}
	}
	stored := old != nil
	if announce || !stored {
		c.changeReceiver(r.Key(), func(r *model.Receiver) {
			if announce {
				a.Incident = chooseIncident(c, r, a, e.OccurredAt)
			}
			if !stored && r.Open < MaxOpenAlerts {
				r.Open, stored = r.Open+1, true
			}
		})
	}
	if stored {
		c.put(tableAlerts, a)
	}
	if send {
		announces := announce && c.supports(model.FeatureSilences)
		queueFor(c, r.Key(), &model.Notification{Event: *e, Since: a.Since, Incident: a.Incident, Repeats: repeats, Announces: announces})
	}
}

// maxRepeatPause is the longest time for which a receiver without a repeat interval is spared the repeats of an alert.
const maxRepeatPause = model.Duration(4 * time.Hour)

func (v *View) getsRarerRepeats(r *model.ReceiverSpec) bool {
	return model.ReceiverKindOf(r.Kind).ForPeople && v.supports(model.FeatureRarerRepeats)
}

// isTooSoon reports whether an event repeats an alert too soon after its last notification. Without a repeat interval,
// people get the next one when the alert is twice as old. A time that is missed for a new reason is not a repeat.
func (v *View) isTooSoon(r *model.ReceiverSpec, a *model.Alert, e *model.Event) bool {
	if r.RepeatInterval > 0 {
		return e.OccurredAt < a.LastNotified().Add(r.RepeatInterval)
	}
	isRepeat := e.Name != model.EventMissed || e.Reason == a.Reason
	pause := min(model.Duration(a.LastNotified()-a.Since), maxRepeatPause)
	return v.getsRarerRepeats(r) && isRepeat && pause > 0 && e.OccurredAt < a.LastNotified().Add(pause)
}

// chooseIncident returns the incident of an alert that is first reported at the given time: its own, or that of the burst that it comes in. It counts
// the alert in r.
func chooseIncident(c *change, r *model.Receiver, a *model.Alert, at model.Time) string {
	if !model.ReceiverKindOf(r.Spec.Kind).Incidents {
		return ""
	}
	if a.IsCondition() {
		return a.Condition().Incident() // the leader has already grouped the conditions
	}
	if at >= r.Burst.Since.Add(max(r.Spec.Window(), model.BurstFor)) && r.Open < MaxOpenAlerts {
		r.Burst = model.Burst{Since: at}
	}
	if r.Burst.Alerts++; r.Burst.Alerts <= model.BurstIncidents && r.Open < MaxOpenAlerts {
		job := a.Job
		if a.Namespace != r.Spec.Namespace {
			job = a.Namespace + ":" + job // a slash would be ambiguous with the one before a group
		}
		if a.Group != nil {
			return model.IncidentOf(a.Name, job+"/"+a.Group.ID)
		}
		return model.IncidentOf(a.Name, job)
	}
	if r.Burst.Incident == "" {
		r.Burst.Incident = model.IncidentOf("burst", strconv.FormatUint(c.notifyStats().Seq+1, 10))
	}
	return r.Burst.Incident
}

// closeAlert removes an alert, and returns what to report as resolved: nothing if the alert was never reported. Its incident
// ends with the last alert that has it.
func closeAlert(c *change, a *model.Alert) []model.Resolved {
	c.remove(tableAlerts, a)
	c.changeReceiver(a.ReceiverKey(), func(r *model.Receiver) { r.Open-- })
	if a.Unannounced {
		return nil
	}
	resolved := model.Resolved{Event: a.Name, Since: a.Since}
	if a.Incident != "" && First(scan[model.Alert](&c.View, tableAlerts, byIncident, incidentKey(a))) == nil {
		resolved.Incident = a.Incident
	}
	return []model.Resolved{resolved}
}

// recoverJob closes the alerts without a group that a successful run resolves. No success resolves the alert about an
// upstream job that is still missing.
func recoverJob(c *change, r *model.Run, at model.Time) {
	if c.notifyStats().Receivers == 0 {
		return
	}
	key, stats := r.JobKey(), cmp.Or(c.Stats(r.JobKey()), &model.JobStats{})
	t, rec := &model.Trouble{FailedInRow: stats.FailedInRow}, recovery{left: &model.Trouble{}}
	if c.supports(model.FeatureTroubles) {
		t = new(stats.TroubleOf(model.ParamGroup{}))
		rec = c.recoveryBy(stats, t, r)
	} else if c.isStale(r) {
		return
	}
	resolveAlerts(c, key, "", func(a *model.Alert) bool {
		switch {
		case r.IsPartial() && a.Name != model.EventFailure: // for example, the run itself was slow
			return a.RunID == r.ID
		case rec.left == nil:
			return false
		}
		orphaned := a.Reason == model.CauseNoUpstream && c.Job(key) != nil && c.missingUpstream(key, 0) != nil
		ofTrouble := a.Name == model.EventFailure && t.FailedInRow > 0 && c.supports(model.FeatureDoneRule)
		return (ofTrouble || a.For <= r.Recency()) && !orphaned && rec.ends(a)
	}, describeRecovery(r, t, rec.doubt, at))
}

// resolveAlerts closes the chosen alerts of one group of a job, and queues the event recovered for their receivers. A
// service that keeps incidents always gets it. Others do if they get that event of this job, unless the alerts are
// closed because the job is deleted.
func resolveAlerts(c *change, key model.JobKey, group string, chosen func(*model.Alert) bool, describe func(e *model.Event)) {
	if c.notifyStats().Receivers == 0 {
		return
	}
	alerts := slices.Collect(scan[model.Alert](&c.View, tableAlerts, byGroup, groupKey(key, group)))
	alerts = slices.DeleteFunc(alerts, func(a *model.Alert) bool { return !chosen(a) })
	var resolved []model.Resolved
	for i, a := range alerts { // those of one receiver stand together
		resolved = append(resolved, closeAlert(c, a)...)
		if len(resolved) == 0 || i+1 < len(alerts) && alerts[i+1].Receiver == a.Receiver {
			continue
		}
		n := &model.Notification{Event: model.Event{Name: model.EventRecovered, Resolves: resolved}}
		describe(&n.Event)
		r, job := c.Receiver(a.ReceiverKey()), c.Job(key)
		deleted := job == nil || job.Deleting && n.Closed
		if model.ReceiverKindOf(r.Spec.Kind).Incidents || !deleted && r.Spec.Gets(c.currentSpec(key), model.EventRecovered) {
			queueFor(c, a.ReceiverKey(), n)
		}
		resolved = nil
	}
}

// NoteConditions records the problems that have lasted and opens their alerts, and does the reverse for problems that
// have ended. Repeating it changes nothing.
type NoteConditions struct {
	At      model.Time        `codec:"at"`
	Raised  []model.Condition `codec:"r,omitempty"`
	Cleared []model.Condition `codec:"c,omitempty"`
}

func applyNoteConditions(c *change, cmd *NoteConditions) (any, error) {
	if !c.supports(model.FeatureBacklog) {
		noteConditions(c, cmd.Cleared, cmd.Raised, cmd.At)
		return nil, nil
	}
	// One condition at a time, so that the leader can leave the finished conditions out when it proposes the rest.
	for i := 0; i < len(cmd.Cleared) && !c.mustYield(); i++ {
		noteConditions(c, cmd.Cleared[i:i+1], nil, cmd.At)
	}
	for i := 0; i < len(cmd.Raised) && !c.mustYield(); i++ {
		noteConditions(c, nil, cmd.Raised[i:i+1], cmd.At)
	}
	return nil, nil
}

func noteConditions(c *change, cleared, raised []model.Condition, at model.Time) {
	for i := range cleared {
		endProblem(c, cleared[i].Key(), at)
	}
	for i := range raised {
		recordProblem(c, &raised[i], at)
	}
	for r := range c.Receivers() {
		key := r.Spec.Key()
		for i := range cleared {
			clearCondition(c, &r.Spec, &cleared[i], at)
		}
		for i := range raised {
			if cond := &raised[i]; c.Unannounced(c.Receiver(key), cond) {
				raiseAlert(c, &r.Spec, new(ConditionEvent(namespaceOfAlert(key, cond), c.conditionFor(key.Namespace, cond), at)))
			}
		}
		c.chargeReads(readsPerWrite)
	}
}

// clearCondition closes a receiver's alert of a condition. A lost node may have opened the incident of no leader
// and forgotten it in a restart: that ends with the last lost node.
func clearCondition(c *change, r *model.ReceiverSpec, cond *model.Condition, at model.Time) {
	a := c.ConditionAlert(r.Key(), cond)
	if a == nil {
		return
	}
	resolved, kind := closeAlert(c, a), model.ReceiverKindOf(r.Kind)
	isLost := func(a *model.Alert) bool { return a.Name == model.EventNodeLost }
	if kind.Incidents && kind.RepeatEvery == 0 && isLost(a) && !slices.ContainsFunc(slices.Collect(c.ConditionAlerts(r.Key())), isLost) {
		resolved = append(resolved, noLeaderOver(a.Since))
	}
	ended, wanted := *cond, slices.Contains(r.On, model.EventRecovered)
	ended.Job, ended.Problem = a.Job, a.Problem // the recovery must name the same job and node as the alert
	if spec := c.currentSpec(a.JobKey()); spec != nil {
		wanted = r.Gets(spec, model.EventRecovered)
	}
	if len(resolved) > 0 && (kind.Incidents || wanted) {
		queueFor(c, r.Key(), &model.Notification{Event: ConditionEvent(a.Namespace, &ended, at, resolved...)})
	}
}

func noLeaderOver(since model.Time) model.Resolved {
	return model.Resolved{Event: model.EventNoLeader, Since: since, Incident: model.IncidentOf(model.EventNoLeader, "")}
}

// Unannounced reports whether a condition that is raised would open an alert of a receiver.
func (v *View) Unannounced(r *model.Receiver, cond *model.Condition) bool {
	return v.watches(&r.Spec, cond) && r.Open < MaxOpenAlerts && v.ConditionAlert(r.Spec.Key(), cond) == nil
}

// watches reports whether a receiver gets a condition. If the condition names a job, that job's receiver blocks apply.
func (v *View) watches(r *model.ReceiverSpec, cond *model.Condition) bool {
	if cond.Job == "" || cond.Namespace != r.Namespace {
		return r.Watches(cond)
	}
	key := model.JobKey{Namespace: cond.Namespace, Name: cond.Job}
	if job := v.Job(key); job == nil || !v.Version(key, job.Version).Mentions(r.Name) {
		return r.Watches(cond)
	}
	return r.Gets(v.currentSpec(key), cond.Event)
}

// ConditionEvent returns the event of a condition for the receivers of a namespace: that it holds, or with
// resolved that it is over.
func ConditionEvent(namespace string, cond *model.Condition, at model.Time, resolved ...model.Resolved) model.Event {
	e := model.Event{Name: cond.Event, OccurredAt: at, Namespace: namespace, Subject: cond.Subject, Reason: model.Clip(cond.Text, model.MaxErrorText), Resolves: resolved}
	e.Job, e.Problem = cond.Job, cond.Problem
	if len(resolved) > 0 {
		e.Name, e.Closed = model.EventRecovered, cond.Closed
	}
	identifyEvent(&e, cond.Incident(), rowkey.Time(at))
	return e
}

// LeaderBack returns the event that there is a leader again, after there has been none since a time.
func LeaderBack(namespace, text string, since, at model.Time) model.Event {
	return ConditionEvent(namespace, &model.Condition{Event: model.EventNoLeader, Text: text}, at, noLeaderOver(since))
}

// notifyOutage notifies of a long time without a leader, now that it is over. No alert of it could be logged.
func notifyOutage(c *change, o *model.Outage) {
	if !o.IsCondition() {
		return
	}
	for r := range c.Receivers() {
		if slices.Contains(r.Spec.On, model.EventNoLeader) {
			queueFor(c, r.Spec.Key(), &model.Notification{Event: LeaderBack(r.Spec.Namespace, o.Cause().Text, o.From, o.Until)})
		}
	}
}

// ConditionAlert returns a receiver's alert of a condition, or nil.
func (v *View) ConditionAlert(receiver model.JobKey, cond *model.Condition) *model.Alert {
	e := model.Event{Namespace: namespaceOfAlert(receiver, cond), Name: cond.Event, Subject: cond.Subject, Problem: cond.Problem}
	return get[model.Alert](v, tableAlerts, alertKey(&model.Alert{Event: e, Receiver: receiver.NameIn(e.Namespace)}))
}

// namespaceOfAlert returns the namespace of a condition's problem, or that of the receiver for a problem of the cluster.
func namespaceOfAlert(receiver model.JobKey, cond *model.Condition) string {
	if p := cond.Problem; p != nil && p.Namespace != "" && p.Namespace != model.AllNamespaces {
		return p.Namespace
	}
	return receiver.Namespace
}

// ConditionAlerts yields a receiver's alerts about the conditions of the cluster and of its own namespace.
func (v *View) ConditionAlerts(receiver model.JobKey) iter.Seq[*model.Alert] {
	return scan[model.Alert](v, tableAlerts, indexID, rowkey.AppendText(rowkey.Texts(receiver.Namespace, "", 0), receiver.Name))
}

// AlertsOf yields the alerts of a receiver.
func (v *View) AlertsOf(receiver model.JobKey) iter.Seq[*model.Alert] {
	return scan[model.Alert](v, tableAlerts, byIncident, rowkey.Job(receiver))
}

// alertKey orders alerts by job and then by receiver. The alerts of conditions come first. They are not stored under a
// job even if they name one, because the success or deletion of that job does not end them.
func alertKey(a *model.Alert) []byte {
	job, subject := a.JobKey(), a.Subject
	if a.Problem != nil {
		job.Name, subject = "", a.Condition().Incident()
	}
	key := rowkey.AppendText(rowkey.AppendText(rowkey.AppendText(rowkey.Job(job), a.Receiver), a.Name), subject)
	return rowkey.AppendText(key, a.GroupID())
}

// groupedAlertKey is the key of the index byGroup, which lists the alerts of each group of a job.
func groupedAlertKey(a *model.Alert) []byte {
	if a.IsCondition() {
		return nil
	}
	return append(groupKey(a.JobKey(), a.GroupID()), alertKey(a)...)
}

func incidentKey(a *model.Alert) []byte {
	return rowkey.AppendText(rowkey.Job(a.ReceiverKey()), a.Incident)
}

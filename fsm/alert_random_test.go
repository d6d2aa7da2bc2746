package fsm

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// authorReceivers are the receivers of the random log, by name, with the kinds that each may have.
var authorReceivers = []struct {
	name  string
	kinds [2]string
}{
	{"chat", [2]string{model.ReceiverSlack, model.ReceiverWebhook}},
	{"pager", [2]string{model.ReceiverPagerDuty, model.ReceiverAlertmanager}},
	{"pings", [2]string{model.ReceiverHealthchecks, model.ReceiverHealthchecks}},
}

// alerting draws a command about receivers.
func (a *author) alerting(v *View) (model.Opcode, any) {
	some := authorReceivers[a.rng.IntN(len(authorReceivers))]
	switch n := a.rng.IntN(15); {
	case n < 2 || v.Receiver(key(some.name)) == nil:
		r := receiver(some.name, some.kinds[a.rng.IntN(4)/3])
		r.AfterFailures = a.rng.IntN(3)
		if some.name == "chat" {
			r.RepeatInterval = model.Duration(a.rng.IntN(2)) * model.Duration(second)
		}
		return model.OpApplyReceivers, model.ApplyReceivers{Receivers: []model.ReceiverSpec{r}, File: model.ApplyFile{PutJobs: model.PutJobs{At: a.now}}}
	case n < 3:
		return model.OpDeleteReceiver, DeleteReceiver{a.now, key(some.name)}
	case n < 5:
		late := NoteLateRuns{At: a.now, IDs: []string{"none"}}
		for r := range v.LateRuns() {
			late.At, late.IDs = max(late.At, r.LateAt), append(late.IDs, r.ID, r.ID)
		}
		return model.OpNoteLateRuns, late
	case n < 7:
		condition := func() []model.Condition {
			cond := model.Condition{Event: model.ClusterEvents()[a.rng.IntN(3)], Subject: authorNodes[a.rng.IntN(2)], Text: "so it is"}
			if job := First(v.Jobs(model.JobKey{})); job != nil && cond.Event == model.EventNoLeader && v.supports(model.FeatureProblems) {
				cond.Event, cond.Namespace, cond.Job = model.EventProblem, job.Namespace, job.Name
				cond.Problem = &model.ProblemDetails{Kind: model.ProblemNoSecret, Namespace: job.Namespace}
			}
			return []model.Condition{cond}
		}
		return model.OpNoteConditions, NoteConditions{a.now, condition(), condition()}
	case n < 10:
		return a.silencing(v)
	}
	m := Message{Receiver: key(some.name), Omitted: a.rng.IntN(2)}
	for n := range v.NotificationsFor(m.Receiver) {
		if m.Seqs = append(m.Seqs, n.Seq); m.Try == 0 {
			m.Try = n.Tries + a.rng.IntN(8)/7 + 1
		}
		if a.rng.IntN(10) == 0 {
			break
		}
	}
	if a.rng.IntN(2) == 0 {
		m.Error, m.Pause = "refused", []model.Duration{model.Duration(second), 2 * model.Day}[a.rng.IntN(2)]
		m.Refused = a.rng.IntN(2) == 0
		m.Split = !m.Refused
	} else {
		m.Rejoin = len(m.Seqs)%2 == 1
	}
	return model.OpRecordMessages, RecordMessages{a.now, []Message{m, m}}
}

// silencing draws a command about silences or reminders.
func (a *author) silencing(v *View) (model.Opcode, any) {
	id := fmt.Sprint("s", a.rng.IntN(6))
	switch n := a.rng.IntN(6); {
	case n == 0:
		return model.OpRepeatAlerts, RepeatAlerts{a.now, key("chat")}
	case v.Silence(id) == nil:
		scope := model.SilenceScope{Node: authorNodes[a.rng.IntN(2)]}
		for job := range v.Jobs(model.JobKey{}) {
			if a.rng.IntN(2) == 0 {
				scope = jobScope(job.Name)
			}
		}
		return model.OpPutSilence, PutSilence{At: a.now, ID: id, Scope: scope, For: model.Duration(minute)}
	case n == 1:
		return model.OpExpireSilence, ExpireSilence{a.now, id}
	}
	return model.OpAdvanceSilence, AdvanceSilence{max(a.now, v.SilenceDueAt(v.Silence(id))), id}
}

// receivers: their counts are right, and every alert and notification has its receiver.
func (a *audit) receivers() {
	have := map[model.JobKey]model.ReceiverStatus{}
	count := func(k model.JobKey, jobs, pending, open int) {
		s := have[k]
		have[k] = model.ReceiverStatus{Jobs: s.Jobs + jobs, Pending: s.Pending + pending, Open: s.Open + open}
	}
	for k := range a.jobs {
		for _, sub := range a.v.currentSpec(k).Receivers {
			count(model.JobKey{Namespace: k.Namespace, Name: sub.Name}, 1, 0, 0)
		}
	}
	waiting := 0
	for n := range scan[model.Notification](a.v, tableNotifications, byReceiver, nil) {
		count(n.ReceiverKey(), 0, 1, 0)
		waiting++
	}
	for alert := range scan[model.Alert](a.v, tableAlerts, indexID, nil) {
		count(alert.ReceiverKey(), 0, 0, 1)
		a.require(alert.IsCondition() || a.jobs[alert.JobKey()] != nil, "job %s is gone and has an alert", alert.JobKey())
		a.require(alert.HeldBy == "" || a.v.Silence(alert.HeldBy) != nil, "silence %s is gone and holds an alert", alert.HeldBy)
		a.require(!alert.Unannounced || alert.Incident == "", "the alert of %s has an incident and was not reported", alert.JobKey())
	}
	receivers := 0
	for r := range a.v.Receivers() {
		said := model.ReceiverStatus{Jobs: r.Jobs, Pending: r.Pending, Open: r.Open}
		a.require(said == have[r.Spec.Key()], "receiver %s counts %+v, and has %+v", r.Spec.Key(), said, have[r.Spec.Key()])
		delete(have, r.Spec.Key())
		receivers++
	}
	stats := a.v.NotifyStats()
	a.require(len(have) == 0, "rows name receivers that are gone: %s", fmt.Sprint(have))
	a.require(stats.Receivers == receivers && stats.ForReceivers == waiting, "%d receivers with %d notifications; the counts say %+v", receivers, waiting, stats)
}

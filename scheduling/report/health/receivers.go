package health

import (
	"cmp"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/scan"
	"github.com/rota-scheduler/rota/transport/api"
)

// undeliveredFor is how long after its event a notification that was given up is mentioned.
const undeliveredFor = 48 * time.Hour

// checkReceivers finds the receivers whose last try failed, and the notify blocks for which a notification is
// being retried. One that was given up is no problem any more: deliveries to a block leave no row, so nothing would
// show that it has recovered.
func (h *Health) checkReceivers() api.Finding {
	found := h.failingReceivers()
	var lost *model.Notification
	chosen, named := scan.JobChooser(h.View, h.Jobs), map[[3]string]bool{}
	for n := range h.View.Notifications(0) {
		switch block := [3]string{n.Namespace, n.Kind, n.To}; {
		case n.LastError == "" || n.Job == "" || !chosen(n.JobKey()):
		case n.Status != model.NotificationPending:
			lost = n
		case n.Receiver == "" && !named[block]:
			named[block] = true
			found = append(found, api.Problem{
				Kind: model.ProblemNotifyFailing, Subject: n.Kind + " " + n.To, Namespace: n.Namespace, Job: n.Job, RunID: n.RunID,
				Since: n.FirstTryAt, OverdueAt: cmp.Or(n.FirstTryAt, n.OccurredAt).Add(model.ReceiverFailingFor),
				Text: h.text("notifications of job %s to %s %s are failing: %s", n.JobKey(), n.Kind, n.To, n.LastError),
			})
		}
	}
	f := wording{ok: h.text("no receiver is failing"), many: h.format("%d receivers are failing; %s"), advice: h.text("see rota notifications and rota receivers")}.finding(found, len(found))
	if f.Count == 0 && lost != nil && h.age(lost.OccurredAt) < undeliveredFor {
		f.Status, f.Text = api.HealthInfo, h.text("a notification of job %s to %s %s could not be delivered and was dropped: %s", lost.JobKey(), lost.Kind, lost.To, lost.LastError)
	}
	return f
}

func (h *Health) failingReceivers() (found []api.Problem) {
	for r := range h.View.Receivers() {
		switch namespace := r.Spec.Namespace; {
		case namespace != cmp.Or(h.Jobs.Namespace, namespace):
		case r.Withheld != "":
			found = append(found, api.Problem{
				Kind: model.ProblemHeartbeatWithheld, Namespace: namespace, Since: r.SentAt, Text: h.text("the heartbeat is withheld: %s", r.Withheld),
			})
		case r.Failures > 0:
			found = append(found, h.describeFailingReceiver(r))
		}
	}
	return found
}

func (h *Health) describeFailingReceiver(r *model.Receiver) api.Problem {
	p := api.Problem{
		Kind: model.EventReceiverFailing, Subject: r.Spec.Key().String(), Namespace: r.Spec.Namespace,
		Since: r.FailingSince, OverdueAt: failureOverdueAt(r, h.Now),
		Text: h.text("receiver %s (%s, %s) is failing: %s", r.Spec.Key(), r.Spec.Kind, r.Spec.Destination(), r.LastError),
	}
	if h.forAlerts {
		p.Text = alertOfReceiver(r)
	}
	return p
}

// failureOverdueAt returns the time from which the failure of a receiver needs an alert.
func failureOverdueAt(r *model.Receiver, now model.Time) model.Time {
	at := r.FailingSince.Add(model.ReceiverFailingFor)
	// Time without tries, as in quiet hours, does not count. A dropped message is not tried again, so that failure lasts
	// until another message is delivered.
	if r.Omitted == 0 && r.RestsUntil < min(now, at) {
		return at.Add(model.Duration(now.Sub(max(r.RestsUntil, r.FailingSince))))
	}
	return at
}

// UnreportedReceiver returns a receiver whose alerts reach nobody: its failure needs an alert, and no working receiver
// gets either that alert or the failures of its namespace. It returns nil if there is none. v must show all namespaces.
//
// If the default namespace has a receiver that subscribes to alerts, only failures in that namespace count. A team
// then cannot make the whole cluster look dead by breaking its own receiver.
func UnreportedReceiver(v *fsm.View, now model.Time) *model.Receiver {
	var working, failing []*model.Receiver
	defaultOnly := false
	for r := range v.Receivers() {
		// The heartbeat and Healthchecks receivers get only pings, and their services notice when those stop.
		if r.Spec.IsHeartbeat() || !model.ReceiverKindOf(r.Spec.Kind).Takes(model.EventReceiverFailing) {
			continue
		}
		subscribes := slices.ContainsFunc(r.Spec.On, model.IsProblem)
		defaultOnly = defaultOnly || subscribes && r.Spec.Namespace == model.DefaultNamespace
		switch {
		case r.Failures == 0 || now < failureOverdueAt(r, now):
			working = append(working, r)
		case subscribes || r.Jobs > 0: // a job can add alerts to the receiver's events
			failing = append(failing, r)
		}
	}
	for _, r := range failing {
		if defaultOnly && r.Spec.Namespace != model.DefaultNamespace {
			continue
		}
		alert := &model.Condition{Event: model.EventReceiverFailing, Subject: r.Spec.Key().String(), Namespace: r.Spec.Namespace}
		reachesPeople := func(other *model.Receiver) bool {
			return other.Spec.Watches(alert) || other.Spec.Namespace == r.Spec.Namespace && slices.Contains(other.Spec.On, model.EventFailure)
		}
		if !slices.ContainsFunc(working, reachesPeople) {
			return r
		}
	}
	return nil
}

package health

import (
	"cmp"
	"time"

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
		Since: r.FailingSince, OverdueAt: r.FailingSince.Add(model.ReceiverFailingFor),
		Text: h.text("receiver %s (%s, %s) is failing: %s", r.Spec.Key(), r.Spec.Kind, r.Spec.Destination(), r.LastError),
	}
	// Time without tries, as in quiet hours, does not count. A dropped message is not tried again, so that failure lasts
	// until another message is delivered.
	if r.Omitted == 0 && r.RestsUntil < min(h.Now, p.OverdueAt) {
		p.OverdueAt = p.OverdueAt.Add(model.Duration(h.Now.Sub(max(r.RestsUntil, r.FailingSince))))
	}
	if h.forAlerts {
		p.Text = alertOfReceiver(r)
	}
	return p
}

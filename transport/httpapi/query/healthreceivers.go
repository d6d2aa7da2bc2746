package query

import (
	"cmp"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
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
	chosen, named := jobChooser(h.View, h.Jobs), map[[2]string]bool{}
	for n := range h.View.Notifications(0) {
		switch block := [2]string{n.Kind, n.To}; {
		case n.LastError == "" || n.Job == "" || !chosen(n.JobKey()):
		case n.Status != model.NotificationPending:
			lost = n
		case n.Receiver == "" && !named[block]:
			named[block] = true
			found = append(found, api.Problem{Namespace: n.Namespace, Job: n.Job, RunID: n.RunID, Since: n.FirstTryAt,
				Text: h.text("notifications of job %s to %s %s are failing: %s", n.JobKey(), n.Kind, n.To, n.LastError)})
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
			found = append(found, api.Problem{Namespace: namespace, Since: r.SentAt, Text: h.text("the heartbeat is withheld: %s", r.Withheld)})
		case r.Failures > 0:
			found = append(found, api.Problem{Namespace: namespace, Since: r.FailingSince,
				Text: h.text("receiver %s (%s, %s) is failing: %s", r.Spec.Key(), r.Spec.Kind, r.Spec.Destination(), r.LastError)})
		}
	}
	return found
}

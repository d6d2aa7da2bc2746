package alerts

import (
	"cmp"
	"net/http"
	"strconv"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// ListNotifications serves GET /v1/notifications, the newest first: what waits to
// be delivered, and what has failed or was dropped not long ago.
func (a *API) ListNotifications(r *http.Request) (pipeline.Reader, error) {
	q := r.URL.Query()
	ns, badNamespace := decode.NamespaceFilter(q)
	p, before, badPage := decode.SeqPageOf(q)
	status := model.NotificationStatus(q.Get("status"))
	_, badStatus := decode.ChoiceOf(q, "status", string(model.NotificationPending), string(model.NotificationFailed), string(model.NotificationDropped))
	job := q.Get("job")
	matches := func(n *model.Notification) bool {
		return n.Seq < before && (ns == decode.EveryNamespace || n.Namespace == ns) && (job == "" || n.Job == job) && (status == "" || n.Status == status)
	}
	return func(v pipeline.Views) (pipeline.Reply, error) {
		v.Watch.NotifyStats() // every change of the queue changes them
		var found []*model.Notification
		var changed uint64
		for n := range v.Now.Notifications(0) {
			if matches(n) {
				found = append(found, n)
				changed = max(changed, n.ModifyIndex)
			}
		}
		rows := make([]model.Notification, min(len(found), p.Size+1))
		for i := range rows {
			rows[i] = asItStands(v.Now, found[len(found)-1-i])
		}
		list := decode.ListOf(rows, p, v.Index(), func(n *model.Notification) []string { return []string{strconv.FormatUint(n.Seq, 10)} })
		if status != model.NotificationPending {
			reach := decode.Reach(list, 0, func(n *model.Notification) model.Time { return n.OccurredAt })
			list.Incomplete = a.Lookup.State(v.Now).MissingNotifications(reach)
		}
		return pipeline.Reply{Newest: changed, Body: list}, nil
	}, cmp.Or(badNamespace, badPage, badStatus)
}

// asItStands returns a notification with what its receiver holds it up by: its group, or the failure of another.
func asItStands(v *fsm.View, n *model.Notification) model.Notification {
	out := *n
	if r := v.Receiver(n.ReceiverKey()); r != nil && n.Status == model.NotificationPending {
		out.NextAt, out.LastError = max(n.NextAt, r.RestsUntil, r.WindowFrom.Add(r.Spec.Window())), cmp.Or(n.LastError, r.LastError)
	}
	return out
}

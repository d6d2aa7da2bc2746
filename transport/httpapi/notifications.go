package httpapi

import (
	"cmp"
	"net/http"
	"strconv"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// listNotifications serves GET /v1/notifications, the newest first: what waits to
// be delivered, and what has failed or was dropped not long ago.
func (a *API) listNotifications(r *http.Request) (reader, error) {
	q := r.URL.Query()
	ns, err := namespaceFilter(q)
	if err != nil {
		return nil, err
	}
	p, err := pageOf(q, 1)
	if err != nil {
		return nil, err
	}
	before := ^uint64(0)
	if p.after != nil {
		if before, err = strconv.ParseUint(p.after[0], 10, 64); err != nil {
			return nil, badToken(q.Get("page_token"))
		}
	}
	status := model.NotificationStatus(q.Get("status"))
	switch status {
	case "", model.NotificationPending, model.NotificationFailed, model.NotificationDropped:
	default:
		return nil, badRequest("status=%s: want one of pending, failed, dropped", status)
	}
	job := q.Get("job")
	matches := func(n *model.Notification) bool {
		return n.Seq < before && (ns == everyNamespace || n.Namespace == ns) && (job == "" || n.Job == job) && (status == "" || n.Status == status)
	}
	return func(v views) (reply, error) {
		v.watch.NotifyStats() // every change of the queue changes them
		newest := first[model.Notification]{n: p.size + 1, compare: func(a, b model.Notification) int { return cmp.Compare(b.Seq, a.Seq) }}
		var changed uint64
		for n := range v.now.Notifications(0) {
			if matches(n) {
				newest.add(asItStands(v.now, n))
				changed = max(changed, n.ModifyIndex)
			}
		}
		return reply{newest: changed, body: listOf(newest.sorted(), p, v.index(), func(n *model.Notification) []string {
			return []string{strconv.FormatUint(n.Seq, 10)}
		})}, nil
	}, nil
}

// asItStands returns a notification with what its receiver holds it up by: its group, or the failure of another.
func asItStands(v *fsm.View, n *model.Notification) model.Notification {
	out := *n
	if r := v.Receiver(n.ReceiverKey()); r != nil && n.Status == model.NotificationPending {
		out.NextAt, out.LastError = max(n.NextAt, r.RestsUntil, r.WindowFrom.Add(r.Spec.Window())), cmp.Or(n.LastError, r.LastError)
	}
	return out
}

package notifier

import (
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
)

// shown returns the notifications as a receiver gets them.
func (n *Notifier) shown(spec *model.ReceiverSpec, items []*model.Notification) []*model.Notification {
	shown := make([]*model.Notification, len(items))
	v := n.cfg.Store.Read()
	for i, item := range items {
		// Without its version, the secrets of a job are not known.
		if shown[i] = n.masked(item); spec.NoOutput || v.Version(item.JobKey(), item.Version) == nil {
			shown[i].Tail = nil
		}
	}
	return shown
}

// masked returns a copy of a notification in which the current secrets of its job are masked. The node that ran the
// attempt has already masked the values that it used, unless it runs an older version. A notification leaves the
// cluster, so it is checked again.
func (n *Notifier) masked(item *model.Notification) *model.Notification {
	out, v := *item, n.cfg.Store.Read()
	version := v.Version(item.JobKey(), item.Version)
	if version == nil {
		return &out
	}
	var values []string
	for _, name := range version.Secrets() {
		if value, err := n.cfg.Secret(v, item.Namespace, name); err == nil { // otherwise the job did not get it either
			values = append(values, value)
		}
	}
	set := mask.New(values)
	out.Reason, out.Cause = set.Message(item.Reason), set.Message(item.Cause)
	if len(item.Tail) > 0 {
		out.Tail = set.Tail(item.Tail, model.MaxTail)
	}
	if item.EventAttempt != nil {
		attempt := *item.EventAttempt
		attempt.Error, out.EventAttempt = set.Message(attempt.Error), &attempt
	}
	return &out
}

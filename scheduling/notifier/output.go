package notifier

import (
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// shown returns the items with their output as a receiver may have it: not at all, or without the secrets of their
// jobs. It leaves the cluster, for readers who have no token.
func (n *Notifier) shown(spec *model.ReceiverSpec, items []*model.Notification) []*model.Notification {
	v := n.cfg.Store.Read()
	items = slices.Clone(items)
	for i, item := range items {
		if len(item.Tail) == 0 {
			continue
		}
		copied := *item
		copied.Tail, items[i] = nil, &copied
		if version := v.Version(item.JobKey(), item.Version); version != nil && !spec.NoOutput { // else its secrets are not known
			copied.Tail = []byte(model.HideValues(string(item.Tail), n.secretsOf(v, version.Spec())))
		}
	}
	return items
}

// secretsOf returns the values that the secrets of a job have now, and each of their lines.
func (n *Notifier) secretsOf(v *fsm.View, job *model.JobSpec) (values []string) {
	for _, name := range job.Secrets() {
		value, err := n.cfg.Secret(v, job.Namespace, name)
		if err != nil {
			continue // the job did not get it either
		}
		values = append(values, value)
		for line := range strings.Lines(value) {
			values = append(values, strings.TrimSpace(line))
		}
	}
	return values
}

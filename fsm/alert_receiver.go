package fsm

import (
	"fmt"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// DeleteReceiver removes a receiver that no job names, with its alerts and what waits for it.
type DeleteReceiver struct {
	At       model.Time   `codec:"at"`
	Receiver model.JobKey `codec:"r"`
}

func applyApplyReceivers(c *change, cmd *model.ApplyReceivers) (any, error) {
	if len(cmd.Receivers) > model.MaxReceivers {
		return nil, fmt.Errorf("%w: %d receivers in one request, at most %d", model.ErrInvalid, len(cmd.Receivers), model.MaxReceivers)
	}
	results := make([]model.ReceiverResult, len(cmd.Receivers))
	seen := make(map[model.JobKey]bool, len(cmd.Receivers))
	for i := range cmd.Receivers {
		spec := &cmd.Receivers[i]
		if err := c.Settings().CheckReceiver(spec); err != nil {
			return nil, err
		}
		if errs := spec.ValidateLogged(c.checkName); len(errs) > 0 {
			return nil, fmt.Errorf("receiver %s: %w", spec.Key(), errs[0])
		}
		if seen[spec.Key()] {
			return nil, fmt.Errorf("%w: receiver %s appears twice in one request", model.ErrInvalid, spec.Key())
		}
		seen[spec.Key()] = true
		results[i] = putReceiver(c, spec, cmd.File.At)
		if n := count(c.receiversOf(spec.Namespace)); n > model.MaxNamespaceReceivers || c.notifyStats().Receivers > model.MaxReceivers {
			return nil, fmt.Errorf("%w: receiver %s exceeds the limit: a namespace can have at most %d, and a cluster %d",
				model.ErrInvalid, spec.Key(), model.MaxNamespaceReceivers, model.MaxReceivers)
		}
	}
	answer, err := applyApplyFile(c, &cmd.File)
	if err != nil {
		return nil, err
	}
	result, _ := answer.(model.ApplyResult)
	result.Receivers = results
	return result, nil
}

// putReceiver makes a receiver or changes it. What waits for one that is changed is tried again at once.
func putReceiver(c *change, spec *model.ReceiverSpec, at model.Time) model.ReceiverResult {
	result := model.ReceiverResult{Namespace: spec.Namespace, Name: spec.Name, Kind: spec.Kind, Created: true, Changed: true}
	var index uint64
	if c.supports(model.FeatureRevisions) {
		index = c.index
	}
	old := c.Receiver(spec.Key())
	if old == nil {
		c.putReceiver(&model.Receiver{Spec: *spec, SpecIndex: index})
		c.countNotifications(func(s *NotifyStats) { s.Receivers++ })
		return result
	}
	result.Attributes = spec.ChangesFrom(&old.Spec)
	if result.Created, result.Changed = false, len(result.Attributes) > 0; !result.Changed {
		return result
	}
	if spec.Kind != old.Spec.Kind {
		clearReceiver(c, spec.Key(), "its receiver has the kind "+spec.Kind+" now")
	}
	c.changeReceiver(spec.Key(), func(r *model.Receiver) {
		r.Spec, r.SpecIndex = *spec, index
		r.Failures, r.FailingSince, r.LastError, r.RestsUntil = 0, 0, "", 0
	})
	retryNow(c, spec, at)
	return result
}

// retryNow ends the pauses of what waits for a receiver.
func retryNow(c *change, spec *model.ReceiverSpec, at model.Time) {
	for old := range c.NotificationsFor(spec.Key()) {
		n := *old
		n.NextAt, n.To, n.LastError = min(n.NextAt, at), spec.Destination(), ""
		n.Refusals, n.Part = 0, 0 // the service may accept the content now
		c.putNotification(&n)
	}
}

// clearReceiver drops what waits for a receiver, and forgets its alerts.
func clearReceiver(c *change, key model.JobKey, why string) {
	for n := range c.NotificationsFor(key) {
		dropNotification(c, n, why)
	}
	for a := range c.AlertsOf(key) {
		c.remove(tableAlerts, a)
	}
	c.changeReceiver(key, func(r *model.Receiver) { r.Open, r.Omitted, r.Burst = 0, 0, model.Burst{} })
}

func applyDeleteReceiver(c *change, cmd *DeleteReceiver) (any, error) {
	r := c.Receiver(cmd.Receiver)
	switch {
	case r == nil:
		return nil, model.Reason("no_receiver").Errorf("receiver %s: %w", cmd.Receiver, model.ErrNotFound)
	case r.Jobs > 0:
		return nil, model.Reason("receiver_in_use").Errorf("%w: receiver %s is named by %d jobs: remove its block from them first", model.ErrConflict, cmd.Receiver, r.Jobs)
	}
	clearReceiver(c, cmd.Receiver, "its receiver was deleted")
	c.remove(tableReceivers, r)
	c.countNotifications(func(s *NotifyStats) { s.Receivers-- })
	return nil, nil
}

// checkReceivers refuses a job whose receiver blocks fit no receiver.
func (v *View) checkReceivers(spec *model.JobSpec) error {
	return spec.CheckReceivers(func(name string) *model.ReceiverSpec {
		if r := v.Receiver(model.JobKey{Namespace: spec.Namespace, Name: name}); r != nil {
			return &r.Spec
		}
		return nil
	})
}

// countReceivers adds to the number of jobs of each receiver that a job names. A nil spec names none.
func countReceivers(c *change, spec *model.JobSpec, by int) {
	if spec == nil {
		return
	}
	for _, sub := range spec.Receivers {
		c.changeReceiver(model.JobKey{Namespace: spec.Namespace, Name: sub.Name}, func(r *model.Receiver) { r.Jobs += by })
	}
}

func (c *change) putReceiver(r *model.Receiver) {
	r.ModifyIndex = c.index
	c.put(tableReceivers, r)
}

// changeReceiver puts a changed copy of a receiver, if there is one.
func (c *change) changeReceiver(key model.JobKey, change func(*model.Receiver)) {
	if old := c.Receiver(key); old != nil {
		r := *old
		change(&r)
		c.putReceiver(&r)
	}
}

// Receiver returns a receiver, or nil.
func (v *View) Receiver(key model.JobKey) *model.Receiver {
	return get[model.Receiver](v, tableReceivers, rowkey.Job(key))
}

// Receivers yields all receivers, by namespace and name. The heartbeat is among them.
func (v *View) Receivers() iter.Seq[*model.Receiver] {
	return scan[model.Receiver](v, tableReceivers, indexID, nil)
}

func (v *View) receiversOf(namespace string) iter.Seq[*model.Receiver] {
	return scan[model.Receiver](v, tableReceivers, indexID, rowkey.Text(namespace))
}

// ReceiversCovering yields the receivers that are responsible for the jobs of a namespace, including the heartbeat if
// that is the default namespace.
func (v *View) ReceiversCovering(namespace string) iter.Seq[*model.Receiver] {
	return func(yield func(*model.Receiver) bool) {
		for _, home := range slices.Compact([]string{namespace, model.DefaultNamespace}) {
			for r := range v.receiversOf(home) {
				if r.Spec.Covers(namespace) && !yield(r) {
					return
				}
			}
		}
	}
}

// ReceiversWithSecret returns the names of the receivers that refer to a secret.
func (v *View) ReceiversWithSecret(namespace, name string) (names []string) {
	for r := range v.receiversOf(namespace) {
		if slices.Contains(r.Spec.Secrets(), name) {
			names = append(names, r.Spec.Name)
		}
	}
	return names
}

// receiverNames spells receivers for the audit.
func receiverNames(specs []model.ReceiverSpec) []string {
	names := make([]string, len(specs))
	for i := range specs {
		names[i] = "receiver " + specs[i].Key().String()
	}
	return names
}

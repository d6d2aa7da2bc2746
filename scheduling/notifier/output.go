package notifier

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/errorline"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
)

// shown returns the notifications as a receiver gets them.
func (n *Notifier) shown(spec *model.ReceiverSpec, items []*model.Notification) []*model.Notification {
	shown := make([]*model.Notification, len(items))
	v := n.cfg.Store.Read()
	for i, item := range n.refreshed(items) {
		version := v.Version(item.JobKey(), item.Version)
		shown[i] = n.masked(item)
		if item.IsCondition() { // an earlier version may have stored the alert
			shown[i].Reason = model.HideStoredAdminText(shown[i].Reason)
		}
		if spec.NoOutput || version == nil { // without its version, the secrets of a job are not known
			shown[i].Tail, shown[i].ErrorLine = nil, ""
		}
		// To programs, the recovery of a job means that a run has succeeded. Incident services match it by its job.
		if item.Problem != nil && item.Name == model.EventRecovered && !model.ReceiverKindOf(spec.Kind).Incidents {
			shown[i].Job = ""
		}
		if spec.NoOutput {
			omitQuotedOutput(&shown[i].Event, version)
			omitPassedParams(&shown[i].Event)
		}
	}
	return shown
}

// refreshed returns copies of the notifications with the facts of the present.
func (n *Notifier) refreshed(items []*model.Notification) []*model.Notification {
	if n.cfg.Refresh == nil {
		return items
	}
	copies, events := make([]*model.Notification, len(items)), make([]*model.Event, len(items))
	for i, item := range items {
		copies[i] = new(*item)
		events[i] = &copies[i].Event
	}
	n.cfg.Refresh(events)
	return copies
}

// omittedText replaces a message that may quote output.
const omittedText = "the details may quote output, so no_output omits them"

// omitQuotedOutput replaces the texts of an event that may quote the output of a task. version may be nil.
func omitQuotedOutput(e *model.Event, version *model.JobVersion) {
	if e.EventAttempt == nil {
		return
	}
	quotes := version == nil || mayQuoteOutput(version.Task(e.Task), e.Trigger)
	switch {
	case quotes && (e.Error != "" || e.Name == model.EventApproval):
		e.EventAttempt = new(*e.EventAttempt)
		e.Reason, e.Cause, e.Error = omittedText, "", ""
	case e.Name == model.EventFailure && quotesCleanup(e, version):
		e.Reason = omittedText
	case quotes:
		e.Cause = "" // it may name a shard by its item
	}
}

// omitPassedParams removes the values of an event's group if another job may have taken them from its output. An alert
// that is closed without a run does not say where they came from.
func omitPassedParams(e *model.Event) {
	if e.Group != nil && (e.Closed || getsParamsFromOutput(e.Trigger)) {
		e.Group = &model.ParamGroup{ID: e.Group.ID}
	}
}

func getsParamsFromOutput(trigger string) bool {
	return trigger == model.TriggerJob || trigger == model.TriggerNotify
}

// quotesCleanup reports whether the reason of a failed run may be that of a cleanup task which quotes output.
func quotesCleanup(e *model.Event, version *model.JobVersion) bool {
	if e.Reason == (&model.Attempt{ExitResult: e.ExitResult, Error: e.Error}).Failure() {
		return false
	}
	return version == nil || slices.ContainsFunc(version.Spec().Tasks, func(t model.Task) bool { return t.RunIfStopped && mayQuoteOutput(&t, e.Trigger) })
}

// mayQuoteOutput reports whether the errors of a task can contain output: the message of a handler, the failure of
// another job, or a value that the task has received from another task. t may be nil.
func mayQuoteOutput(t *model.Task, trigger string) bool {
	if t == nil || t.Handler != nil || t.Other != nil || t.Shards != nil && t.Shards.ItemsFrom != "" {
		return true
	}
	return slices.ContainsFunc(t.References(), func(name string) bool {
		_, isOutput := model.TaskReference(name)
		_, isParam := model.ParamReference(name)
		return isOutput || isParam && getsParamsFromOutput(trigger)
	})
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
		out.ErrorLine = set.Message(errorline.Of(attemptOf(v, &out.Event)))
	}
	return &out
}

// attemptOf returns the attempt that an event concerns. If the state no longer has it, the event's copy stands in.
func attemptOf(v *fsm.View, e *model.Event) *model.Attempt {
	if s := v.Shard(e.RunID, e.Task, e.Shard); s != nil {
		for _, a := range append([]model.Attempt{s.Current}, s.Past...) {
			if a.Number == e.Attempt && a.ExitResult == e.ExitResult && a.ErrorLine != "" {
				return &a
			}
		}
	}
	return &model.Attempt{ExitResult: e.ExitResult, Error: e.Error, Tail: e.Tail}
}

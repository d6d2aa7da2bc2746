package model

import "slices"

// NotificationStatus is the delivery status of a notification.
type NotificationStatus string

// Statuses of a notification. A delivered notification is removed, so it has no status.
const (
	NotificationPending NotificationStatus = "pending"
	// NotificationFailed means that every try has failed.
	NotificationFailed NotificationStatus = "failed"
	// NotificationDropped means that the queue was full and this was its oldest notification.
	NotificationDropped NotificationStatus = "dropped"
)

// Notification is an event that is to be delivered to one receiver or notify block.
type Notification struct {
	Event `codec:"ev"`
	// Seq is the sequence number of the notification in the cluster.
	Seq uint64 `codec:"q" json:"seq"`
	// Block is the index of the notify block in its job, counted from 0. It has no meaning if receiver is set.
	Block int `codec:"b,omitempty" json:"block"`
	// Kind is the kind of the receiver or of the notify block.
	Kind string `codec:"k" json:"kind"`
	// To describes the destination of the notification.
	To string `codec:"to,omitempty" json:"to"`
	// Target is the notify block as it was when the event occurred. It is nil once nothing remains to be delivered.
	Target *Notify `codec:"ta,omitempty" json:"-"`
	// Status is the delivery status.
	Status NotificationStatus `codec:"st" json:"status"`
	// Tries is the number of failed delivery attempts.
	Tries int `codec:"n,omitempty" json:"tries"`
	// FirstTryAt is the time at which the first delivery attempt failed. It is omitted until then.
	FirstTryAt Time `codec:"ft,omitempty" json:"first_try_at,omitzero"`
	// NextAt is the time at which the next delivery attempt is due.
	NextAt Time `codec:"na,omitempty" json:"next_at"`
	// LastError explains why the latest delivery attempt failed, or why no further attempt will be made.
	LastError string `codec:"le,omitempty" json:"last_error,omitempty"`
	// ModifyIndex is the log index of the latest change to this object.
	ModifyIndex uint64 `codec:"mi" json:"modify_index"`
	// Receiver is the name of the receiver, as namespace/name if it is in another namespace. It is omitted for a
	// notify block.
	//
	// A notification for a receiver has no Target and no Block.
	Receiver string `codec:"rc,omitempty" json:"receiver,omitempty"`
	// Repeats is the number of earlier events of the same job and name that this notification also represents.
	Repeats int `codec:"rp,omitempty" json:"repeats,omitempty"`
	// Incident and Since are copied from the alert that this notification opens or repeats, if any.
	Incident string `codec:"in,omitempty" json:"-"`
	Since    Time   `codec:"si,omitempty" json:"-"`
	// Start holds the values that a notify block of the kind job passes to that job.
	Start *JobStart `codec:"js,omitempty" json:"-"`
	// Refusals is the number of times that the service has rejected the content. After one rejection the output is left
	// out, and after two all details are left out.
	Refusals int `codec:"rf,omitempty" json:"refusals,omitempty"`
	// Part is shared by the refused or repeatedly failing notifications that are tried again as one message. It is 0 for all others.
	Part uint64 `codec:"pt,omitempty" json:"-"`
	// Announces is true for the first notification of an alert. It requires FeatureSilences.
	Announces bool `codec:"an,omitempty" json:"-"`
}

// Values of [Notification.Refusals] from which a message is shortened.
const (
	RefusalsWithoutOutput  = 1
	RefusalsWithoutDetails = 2
)

// GiveUpAfter is how long a notification is retried after its first try.
const GiveUpAfter = Day

// ReceiverKey returns the name of the notification's receiver.
func (n *Notification) ReceiverKey() JobKey { return KeyIn(n.Namespace, n.Receiver) }

// Event describes something that happened to a job or to the cluster, for use in notifications.
type Event struct {
	// ID identifies the event. It is the same in every delivery, even after a change of leader, so it can be used to
	// drop duplicates.
	ID string `codec:"id" json:"id"`
	// Name is the name of the event, such as failure, missed or node_lost.
	Name string `codec:"e" json:"event"`
	// OccurredAt is the time at which the event occurred.
	OccurredAt Time `codec:"at" json:"occurred_at"`
	// Namespace is the namespace of the job.
	Namespace string `codec:"ns" json:"namespace"`
	// Job is the name of the job. It is empty for an event of the cluster.
	Job string `codec:"j" json:"job"`
	// Version is the version of the job.
	Version uint64 `codec:"v" json:"version"`
	// RunID is the ID of the run. It is omitted if the event has no run, as for a missed time.
	RunID string `codec:"r,omitempty" json:"run_id,omitempty"`
	// Trigger is the way in which the run was started. It is omitted if the event has no run.
	Trigger string `codec:"tr,omitempty" json:"trigger,omitempty"`
	// ScheduledAt is the scheduled time that the event concerns, or null.
	ScheduledAt Time `codec:"sa,omitempty" json:"scheduled_at"`
	// StartedAt is the time at which the run started, or null.
	StartedAt Time `codec:"st,omitempty" json:"started_at"`
	// EndedAt is the time at which the run ended, or null.
	EndedAt Time `codec:"en,omitempty" json:"ended_at"`
	// State is the state of the run. It is omitted if the event has no run.
	State RunState `codec:"s,omitempty" json:"state,omitempty"`
	// Reason explains the event.
	Reason string `codec:"re,omitempty" json:"reason,omitempty"`
	// Until is the last missed time, if the event reports several missed times. For the event approval, it is the time
	// at which the task times out.
	Until Time `codec:"u,omitempty" json:"until,omitzero"`
	// Count is the number of missed times from scheduled_at to until, if the event reports several.
	Count int `codec:"c,omitempty" json:"count,omitempty"`
	// BlockedBy is the ID of the active run that caused a fire to be skipped.
	BlockedBy string `codec:"bb,omitempty" json:"blocked_by,omitempty"`
	// EventAttempt is the attempt that the event is about; nil if there is none.
	*EventAttempt `codec:"a,omitempty"`
	// Tail is the end of that attempt's output.
	Tail []byte `codec:"t,omitempty" json:"-"`
	// ErrorLine is the error_line of that attempt. It is added when a message is sent.
	ErrorLine string `codec:"-" json:"error_line,omitempty"`
	// Subject is the node, receiver or other object that an event of the cluster or the event problem concerns. The
	// reason of such an event is a complete sentence.
	Subject string `codec:"su,omitempty" json:"subject,omitempty"`
	// Cause explains why a time was missed or a run is late. It is set only for receivers.
	Cause string `codec:"ca,omitempty" json:"cause,omitempty"`
	// FailedInRow is the number of consecutive failed runs of the job, including this run or preceding its recovery. It
	// is set only for receivers.
	FailedInRow int `codec:"fr,omitempty" json:"failed_in_row,omitempty"`
	// Resolves lists the alerts that have ended, if the event is recovered.
	Resolves []Resolved `codec:"rs,omitempty" json:"resolves,omitempty"`
	// Reminder is true if an earlier event is reported because its problem has outlasted a silence or a repeat interval.
	Reminder bool `codec:"rm,omitempty" json:"reminder,omitempty"`
	// Approval describes the request if the event is approval.
	Approval *ApprovalRequest `codec:"apr,omitempty" json:"approval,omitempty"`
	// Problem describes the problem if the event is problem, or the recovery from it. If several jobs are affected, job is
	// one of them.
	Problem *ProblemDetails `codec:"pb,omitempty" json:"problem,omitempty"`
	// Group identifies the runs that the event concerns, if the job has overlap_by or params in a schedule. Each group
	// fails and recovers separately.
	Group *ParamGroup `codec:"gr,omitempty" json:"group,omitempty"`
	// Closed is true if the event is recovered, but the problem was not fixed: for example, its job was deleted or its
	// node was removed.
	Closed bool `codec:"cl,omitempty" json:"closed,omitempty"`
	// UndoneFrom is the [Trouble.UndoneFrom] of a failure, a missed time or a recovery. It is set only for receivers.
	UndoneFrom Time `codec:"uf,omitempty" json:"-"`
	// Undone counts the job's scheduled times since the problem began that are not done when the message is sent.
	Undone *Undone `codec:"-" json:"undone,omitempty"`
	// Fix is the command that makes up the work that is not done.
	Fix string `codec:"-" json:"fix,omitempty"`
}

// EventAttempt describes the attempt that an event concerns.
type EventAttempt struct {
	// Task is the name of the task, if the event concerns an attempt.
	Task string `codec:"t" json:"task"`
	// Shard is the number of the attempt's shard, counted from 0.
	Shard int `codec:"s,omitempty" json:"shard"`
	// Attempt is the number of the attempt, counted from 1.
	Attempt int `codec:"a" json:"attempt"`
	// Node is the node of the attempt.
	Node string `codec:"n,omitempty" json:"node,omitempty"`
	ExitResult
	// Error explains why the attempt failed.
	Error string `codec:"e,omitempty" json:"error,omitempty"`
}

// EndsIncident reports whether the event is needed to close an incident in a service.
func (e *Event) EndsIncident() bool {
	return slices.ContainsFunc(e.Resolves, func(r Resolved) bool { return r.Incident != "" })
}

// GroupID returns the ID of the event's group, or "" if it has none.
func (e *Event) GroupID() string {
	if e.Group == nil {
		return ""
	}
	return e.Group.ID
}

// SetTrouble makes the event concern the group of a trouble.
func (e *Event) SetTrouble(t *Trouble) {
	e.Group, e.UndoneFrom = nil, t.UndoneFrom
	if t.Group.ID != "" {
		e.Group = new(t.Group)
	}
}

// JobKey returns the name of the event's job.
func (e *Event) JobKey() JobKey { return JobKey{e.Namespace, e.Job} }

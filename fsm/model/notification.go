package model

import "slices"

// NotificationStatus is where a notification stands.
type NotificationStatus string

// Statuses of a notification. One that was delivered is forgotten.
const (
	NotificationPending NotificationStatus = "pending"
	// NotificationFailed: every try failed.
	NotificationFailed NotificationStatus = "failed"
	// NotificationDropped: the queue was full, and it was the oldest.
	NotificationDropped NotificationStatus = "dropped"
)

// Notification is an event on its way to one receiver.
type Notification struct {
	Event `codec:"ev"`
	// Seq numbers the notifications of the cluster in the order of the log.
	Seq uint64 `codec:"q" json:"seq"`
	// Block is the place of the notify block in its job, from 0.
	Block int `codec:"b,omitempty" json:"block"`
	// Kind and To name the receiver.
	Kind string `codec:"k" json:"kind"`
	To   string `codec:"to,omitempty" json:"to"`
	// Target is the block as it was when the event happened; nil once nothing is
	// to be delivered any more.
	Target *Notify            `codec:"ta,omitempty" json:"-"`
	Status NotificationStatus `codec:"st" json:"status"`
	// Tries counts the deliveries that failed; NextAt is when the next is due.
	Tries int `codec:"n,omitempty" json:"tries"`
	// FirstTryAt is when the first try had failed; unset before that.
	FirstTryAt Time `codec:"ft,omitempty" json:"first_try_at,omitzero"`
	NextAt     Time `codec:"na,omitempty" json:"next_at"`
	// LastError says why the last one failed, or why there will be none.
	LastError   string `codec:"le,omitempty" json:"last_error,omitempty"`
	ModifyIndex uint64 `codec:"mi" json:"modify_index"`
	// Receiver names the receiver of its namespace that it is for; empty if it is for a notify block. It then has
	// no Target and no Block.
	Receiver string `codec:"rc,omitempty" json:"receiver,omitempty"`
	// Repeats counts the earlier events of the same job and name that it stands for too.
	Repeats int `codec:"rp,omitempty" json:"repeats,omitempty"`
	// Incident and Since are those of the alert that it opens or repeats, if it does.
	Incident string `codec:"in,omitempty" json:"-"`
	Since    Time   `codec:"si,omitempty" json:"-"`
	// Start is what a block of the kind job hands to that job.
	Start *JobStart `codec:"js,omitempty" json:"-"`
	// Refusals says how much of the content is left out because the service has rejected it: with 1 the output, and from
	// 2 on all details.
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

// GiveUpAfter is for how long after its first try a notification is tried.
const GiveUpAfter = Day

// ReceiverKey returns the name of the notification's receiver.
func (n *Notification) ReceiverKey() JobKey { return JobKey{n.Namespace, n.Receiver} }

// Event is something that a job tells of. It is made by the same entry of the log
// that makes what it tells of, and is complete: what it speaks of may be forgotten
// before it is delivered.
type Event struct {
	// ID is a function of what happened to what: a receiver that gets it twice, over
	// a change of leaders too, sees the same.
	ID         string `codec:"id" json:"id"`
	Name       string `codec:"e" json:"event"`
	OccurredAt Time   `codec:"at" json:"occurred_at"`
	Namespace  string `codec:"ns" json:"namespace"`
	Job        string `codec:"j" json:"job"`
	Version    uint64 `codec:"v" json:"version"`
	// RunID, Trigger and State are unset for a missed instant, which has no run.
	RunID       string   `codec:"r,omitempty" json:"run_id,omitempty"`
	Trigger     string   `codec:"tr,omitempty" json:"trigger,omitempty"`
	ScheduledAt Time     `codec:"sa,omitempty" json:"scheduled_at"`
	StartedAt   Time     `codec:"st,omitempty" json:"started_at"`
	EndedAt     Time     `codec:"en,omitempty" json:"ended_at"`
	State       RunState `codec:"s,omitempty" json:"state,omitempty"`
	Reason      string   `codec:"re,omitempty" json:"reason,omitempty"`
	// Until and Count are set where many missed instants are told of at once:
	// Count instants from ScheduledAt to Until. For the event approval, Until is when the task times out.
	Until Time `codec:"u,omitempty" json:"until,omitzero"`
	Count int  `codec:"c,omitempty" json:"count,omitempty"`
	// BlockedBy is the run because of which a fire was skipped.
	BlockedBy string `codec:"bb,omitempty" json:"blocked_by,omitempty"`
	// EventAttempt is the attempt that the event is about; nil if there is none.
	*EventAttempt `codec:"a,omitempty"`
	// Tail is the end of that attempt's output.
	Tail []byte `codec:"t,omitempty" json:"-"`
	// Subject is the node or the receiver that an event of the cluster is about. Such an event has no job, and a
	// whole sentence as its reason.
	Subject string `codec:"su,omitempty" json:"subject,omitempty"`
	// Cause is why a time was missed, or a run is late. Only receivers get it, and FailedInRow.
	Cause string `codec:"ca,omitempty" json:"cause,omitempty"`
	// FailedInRow is how many runs of the job have failed in a row: with this one, or before it has recovered.
	FailedInRow int `codec:"fr,omitempty" json:"failed_in_row,omitempty"`
	// Resolves are the alerts that are over, if the event is recovered.
	Resolves []Resolved `codec:"rs,omitempty" json:"resolves,omitempty"`
	// Reminder is true if an earlier event is reported because its problem has outlasted a silence or a repeat interval.
	Reminder bool `codec:"rm,omitempty" json:"reminder,omitempty"`
}

// EventAttempt is an attempt as an event tells of it.
type EventAttempt struct {
	Task    string `codec:"t" json:"task"`
	Shard   int    `codec:"s,omitempty" json:"shard"`
	Attempt int    `codec:"a" json:"attempt"`
	Node    string `codec:"n,omitempty" json:"node,omitempty"`
	ExitResult
	Error string `codec:"e,omitempty" json:"error,omitempty"`
}

// EndsIncident reports whether a service would keep an incident open without this event.
func (e *Event) EndsIncident() bool {
	return slices.ContainsFunc(e.Resolves, func(r Resolved) bool { return r.Incident != "" })
}

// JobKey returns the name of the event's job.
func (e *Event) JobKey() JobKey { return JobKey{e.Namespace, e.Job} }

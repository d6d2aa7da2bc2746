package model

import (
	"cmp"
	"slices"
	"strings"
)

// Events of jobs that are sent only to receivers, and not to notify blocks.
const (
	// EventStart means that a run has started.
	EventStart = "start"
	// EventLate means that a run has not started within its job's late_after.
	EventLate = "late"
	// EventRecovered means that the alerts of a job, or an alert of the cluster, are resolved.
	EventRecovered = "recovered"
	// EventApproval means that a task is waiting for a user to approve or reject it.
	EventApproval = "approval"
	// EventDeleted means that a job was deleted, by name or by a prune. No receiver gets it by default.
	EventDeleted = "deleted"
)

// Events of the cluster. They have no job.
const (
	EventNodeLost        = "node_lost"
	EventNodeFaulty      = "node_faulty"
	EventScalingStuck    = "scaling_stuck"
	EventNoLeader        = "no_leader"
	EventClockOff        = "clock_off"
	EventDiskFull        = "disk_full"
	EventReceiverFailing = "receiver_failing"
)

// EventProblem reports a lasting problem of a job or of the cluster that has no event of its own.
const EventProblem = "problem"

// Events that cannot be listed in the attribute "on".
const (
	EventTest      = "test"
	EventHeartbeat = "heartbeat"
)

// Durations after which a problem becomes an event.
const (
	// DefaultLateAfter is the default of a job's late_after.
	DefaultLateAfter = Duration(60e9)
	// ConditionFor is how long a problem of the cluster must last before it becomes an event, and how long it must be
	// absent before it counts as recovered. It is longer than an election or the restart of an agent.
	ConditionFor = Duration(30e9)
	// ReceiverFailingFor is how long deliveries to a receiver must fail before that counts as a problem of the cluster.
	ReceiverFailingFor = Duration(300e9)
)

// JobEvents returns the events of jobs that a receiver can get.
func JobEvents() []string {
	return slices.Concat(EventNames, []string{EventRecovered, EventLate, EventStart, EventApproval, EventProblem, EventDeleted})
}

// ClusterEvents returns the events of the cluster.
func ClusterEvents() []string { return append(defaultClusterEvents(), fleetEvents()...) }

// fleetEvents returns those that FeatureNodeFaults.Format() brings.
func fleetEvents() []string { return []string{EventNodeFaulty, EventScalingStuck} }

// defaultClusterEvents returns those that the default of a receiver's on names. It cannot grow: it is stored, and older
// formats refuse other events. So a receiver that has them all gets every event of the cluster.
func defaultClusterEvents() []string {
	return []string{EventNodeLost, EventNoLeader, EventClockOff, EventDiskFull, EventReceiverFailing}
}

// IsProblem reports whether an event indicates a problem.
func IsProblem(event string) bool {
	switch event {
	case EventStart, EventSuccess, EventRecovered, EventApproval, EventDeleted, EventTest, EventHeartbeat:
		return false
	}
	return true
}

// Alert is an open problem that concerns a receiver. The alert of a job is resolved by a success that is at least as
// new, and an alert of the cluster is resolved when its condition ends.
type Alert struct {
	// Event is the latest event of this alert, without output. For a problem of the cluster, its namespace is that of the
	// receiver.
	Event `codec:"ev"`
	// Receiver is the receiver's name in the event's namespace; see [JobKey.NameIn].
	Receiver string `codec:"r"`
	// Since is when the first event of this alert occurred.
	Since Time `codec:"s"`
	// Incident is the alert's key in a service that tracks incidents. The alerts of a burst share one key.
	Incident string `codec:"i,omitempty"`
	// For is the least Recency of a success that resolves it.
	For Time `codec:"f,omitempty"`
	// HeldBy is the ID of the silence that holds the alert back. The alert is reported when that silence ends.
	HeldBy string `codec:"h,omitempty"`
	// Unannounced is true if the problem began during a silence and has not been reported. Its recovery is not reported
	// either, and it has no incident.
	Unannounced bool `codec:"u,omitempty"`
	// Unsent counts the events that a silence or the repeat interval has held back since the last notification.
	Unsent int `codec:"us,omitempty"`
	// NotifiedAt is the start of the current repeat interval. Unset means Since.
	NotifiedAt Time `codec:"na,omitempty"`
}

// LastNotified returns the start of the alert's current repeat interval.
func (a *Alert) LastNotified() Time { return cmp.Or(a.NotifiedAt, a.Since) }

// ReceiverKey returns the name of the alert's receiver.
func (a *Alert) ReceiverKey() JobKey { return KeyIn(a.Namespace, a.Receiver) }

// Resolved is an alert that has ended.
type Resolved struct {
	// Event is the name of the event that opened the alert.
	Event string `codec:"e" json:"event"`
	// Since is the time at which the alert was opened.
	Since Time `codec:"s" json:"since"`
	// Incident is set if the incident ends together with this alert.
	Incident string `codec:"i,omitempty" json:"-"`
}

// Burst counts the alerts that a receiver has opened within a period, which lasts BurstFor or the receiver's group_for.
type Burst struct {
	Since  Time `codec:"s,omitempty"`
	Alerts int  `codec:"n,omitempty"`
	// Incident is the key that is shared by all alerts after the first BurstIncidents.
	Incident string `codec:"i,omitempty"`
}

// BurstIncidents is the number of alerts within BurstFor that get separate incidents.
const (
	BurstIncidents = 3
	BurstFor       = Duration(60e9)
)

// Condition is a problem that the leader has found. The state holds the conditions that have lasted and not ended.
type Condition struct {
	// Event is the result of EventOfProblem.
	Event string `codec:"e"`
	// Subject names the affected node, receiver, job or other object. It is empty if the problem concerns the whole
	// cluster.
	Subject string `codec:"s,omitempty"`
	// Namespace is the namespace of the subject, if it has one.
	Namespace string `codec:"ns,omitempty"`
	// Text is a human-readable description that names the subject.
	Text string `codec:"t,omitempty"`

	// The remaining fields require FeatureProblems.

	// Problem is set unless Event is one of ClusterEvents.
	Problem *ProblemDetails `codec:"p,omitempty"`
	// Job is one of the affected jobs. Its receiver blocks and silences apply to the alert.
	Job string `codec:"j,omitempty"`
	// Since is the time at which the problem began.
	Since Time `codec:"si,omitempty"`
	// RecordedAt is set by Apply.
	RecordedAt Time `codec:"ra,omitempty"`
	// Group is the subject of the condition that represents this one in alerts and in the history, if there is one.
	Group string `codec:"g,omitempty"`
	// Closed is the [Event.Closed] of a condition that has ended. It requires FeatureClosedAlerts.
	Closed bool `codec:"cl,omitempty"`
}

// WorkersSubject, followed by a region, is the subject of a condition about many workers of that region. No node can
// have such a name.
const WorkersSubject = "workers/"

// AllWorkersSubject is the subject of a condition about the workers of many regions.
const AllWorkersSubject = WorkersSubject + "*"

// IsWorkersSubject reports whether the subject of a condition is a group of workers.
func IsWorkersSubject(subject string) bool { return strings.HasPrefix(subject, WorkersSubject) }

// IsCondition reports whether a period without a leader was long enough to be an event.
func (o *Outage) IsCondition() bool { return o.Until >= o.From.Add(ConditionFor) }

// IncidentOf returns the incident key of an alert that is not part of a burst. about is the alert's job, or the subject
// of its condition. Keys are unique within one receiver.
func IncidentOf(event, about string) string { return event + "/" + about }

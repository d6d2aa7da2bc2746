package model

import (
	"cmp"
	"slices"
	"strings"
)

// Events of jobs that only receivers get.
const (
	// EventStart: a run has started.
	EventStart = "start"
	// EventLate: a run has not started within its job's late_after.
	EventLate = "late"
	// EventRecovered: the alerts about a job, or one about the cluster, are over.
	EventRecovered = "recovered"
	// EventApproval: a task waits for a person to approve or reject it.
	EventApproval = "approval"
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

// Events that no on names.
const (
	EventTest      = "test"
	EventHeartbeat = "heartbeat"
)

// How long things take before they are events.
const (
	// DefaultLateAfter is the default of a job's late_after.
	DefaultLateAfter = Duration(60e9)
	// ConditionFor is how long a problem of the cluster lasts before it is an event, and how long it has been
	// over before it has recovered. An election, or the restart of an agent, takes less.
	ConditionFor = Duration(30e9)
	// ReceiverFailingFor is how long the tries for a receiver fail before that is such a problem.
	ReceiverFailingFor = Duration(300e9)
)

// JobEvents returns the events of jobs that a receiver can get.
func JobEvents() []string {
	return slices.Concat(EventNames, []string{EventRecovered, EventLate, EventStart, EventApproval})
}

// ClusterEvents returns the events of the cluster.
func ClusterEvents() []string { return append(defaultClusterEvents(), fleetEvents()...) }

// fleetEvents returns those that FleetFormat brings.
func fleetEvents() []string { return []string{EventNodeFaulty, EventScalingStuck} }

// defaultClusterEvents returns those that the default of a receiver's on names. It cannot grow: it is stored, and older
// formats refuse other events. So a receiver that has them all gets every event of the cluster.
func defaultClusterEvents() []string {
	return []string{EventNodeLost, EventNoLeader, EventClockOff, EventDiskFull, EventReceiverFailing}
}

// IsProblem reports whether an event is bad news.
func IsProblem(event string) bool {
	switch event {
	case EventStart, EventSuccess, EventRecovered, EventApproval, EventTest, EventHeartbeat:
		return false
	}
	return true
}

// Alert is a problem that concerns a receiver, and that is not over. Those of a job end with a
// success that is at least as new, those of the cluster with their condition.
type Alert struct {
	// Event is the latest of its kind, without output. Its namespace is the receiver's.
	Event    `codec:"ev"`
	Receiver string `codec:"r"`
	// Since is when the first one occurred.
	Since Time `codec:"s"`
	// Incident is its key at a service that keeps incidents. The alerts of a burst share one.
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
func (a *Alert) ReceiverKey() JobKey { return JobKey{a.Namespace, a.Receiver} }

// Resolved is an alert that has ended.
type Resolved struct {
	// Event is the name of the event that opened the alert.
	Event string `codec:"e" json:"event"`
	// Since is the time at which the alert was opened.
	Since Time `codec:"s" json:"since"`
	// Incident is set if that ends with this alert.
	Incident string `codec:"i,omitempty" json:"-"`
}

// Burst counts the alerts that a receiver has opened since a time, for BurstFor or its group_for.
type Burst struct {
	Since  Time `codec:"s,omitempty"`
	Alerts int  `codec:"n,omitempty"`
	// Incident is shared by those past BurstIncidents.
	Incident string `codec:"i,omitempty"`
}

// BurstIncidents is how many alerts within BurstFor are incidents of their own.
const (
	BurstIncidents = 3
	BurstFor       = Duration(60e9)
)

// Condition is a problem of the cluster.
type Condition struct {
	// Event is one of ClusterEvents.
	Event string `codec:"e"`
	// Subject is the name of the node, or the key of the receiver; empty if it is about the whole cluster.
	Subject string `codec:"s,omitempty"`
	// Namespace is that of the receiver that fails.
	Namespace string `codec:"ns,omitempty"`
	// Text is a sentence for people, which names the subject.
	Text string `codec:"t,omitempty"`
}

// WorkersSubject, followed by a region, is the subject of a condition about many workers of that region. No node can
// have such a name.
const WorkersSubject = "workers/"

// AllWorkersSubject is the subject of a condition about the workers of many regions.
const AllWorkersSubject = WorkersSubject + "*"

// IsWorkersSubject reports whether the subject of a condition is a group of workers.
func IsWorkersSubject(subject string) bool { return strings.HasPrefix(subject, WorkersSubject) }

// IsCondition reports whether a time without a leader was long enough to be an event.
func (o *Outage) IsCondition() bool { return o.Until >= o.From.Add(ConditionFor) }

// IncidentOf returns the key of the incident that an alert has for itself. about is its job, or the subject of
// its condition. Keys are unique for one receiver.
func IncidentOf(event, about string) string { return event + "/" + about }

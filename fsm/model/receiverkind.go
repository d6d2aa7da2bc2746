package model

import "slices"

// Kinds of receivers.
const (
	ReceiverSlack        = "slack"
	ReceiverDingTalk     = "dingtalk"
	ReceiverFeishu       = "feishu"
	ReceiverWeCom        = "wecom"
	ReceiverEmail        = "email"
	ReceiverPagerDuty    = "pagerduty"
	ReceiverAlertmanager = "alertmanager"
	ReceiverHealthchecks = "healthchecks"
	ReceiverWebhook      = "webhook"
	ReceiverCommand      = "command"
)

// ReceiverKind has the properties of a kind of receiver. Apply reads them: a row that is released stays.
type ReceiverKind struct {
	Name string
	// Required and Optional are its attributes, besides those that every kind has.
	Required, Optional []string
	// GroupFor is the default of group_for; 0 means that each event is a message of its own. MinGroupFor keeps
	// a receiver below the limit of its service. It is also the least pause after a try that failed.
	GroupFor, MinGroupFor Duration
	// Incidents: the service keeps a problem open until it is resolved.
	Incidents bool
	// Latest: the service keeps only the latest state of a job, so that equal events can be merged.
	Latest bool
	// RepeatEvery is how often open alerts are sent again; 0 means never.
	RepeatEvery Duration
	// Events are all that it can take, if those are not all that there are. Default is its on.
	Events, Default []string
	// Heartbeat: the cluster's heartbeat can be of this kind.
	Heartbeat bool
}

var receiverKinds = makeReceiverKinds()

func makeReceiverKinds() []ReceiverKind {
	const second, minute = Duration(1e9), Duration(60e9)
	url := []string{"url"}
	grouped := func(more ...string) []string { return append([]string{"group_for", "quiet"}, more...) }
	usual := slices.Concat([]string{EventFailure, EventRecovered, EventMissed, EventSlow, EventLate, EventLost}, defaultClusterEvents())
	problems := slices.Concat(usual, fleetEvents(), []string{EventRetry})
	pings := []string{EventStart, EventSuccess, EventFailure, EventMissed}
	return []ReceiverKind{
		{Name: ReceiverSlack, Required: url, Optional: grouped("mention"), GroupFor: minute, MinGroupFor: second, Default: usual},
		{Name: ReceiverDingTalk, Required: url, Optional: grouped("secret", "mention"), GroupFor: minute, MinGroupFor: 4 * second, Default: usual},
		{Name: ReceiverFeishu, Required: url, Optional: grouped("secret", "mention", "plain"), GroupFor: minute, MinGroupFor: second, Default: usual},
		{Name: ReceiverWeCom, Required: url, Optional: grouped("mention"), GroupFor: minute, MinGroupFor: 4 * second, Default: usual},
		{Name: ReceiverEmail, Required: []string{"server", "from", "to"}, Optional: grouped("tls", "username", "password"),
			GroupFor: minute, MinGroupFor: second, Default: usual},
		{Name: ReceiverPagerDuty, Required: []string{"routing_key"}, Optional: grouped("url"),
			GroupFor: 10 * second, MinGroupFor: 5 * second, Incidents: true, Events: problems, Default: usual},
		{Name: ReceiverAlertmanager, Required: url, Optional: []string{"group_for", "headers", "labels"},
			GroupFor: 10 * second, MinGroupFor: second, Incidents: true, RepeatEvery: minute, Events: problems, Default: usual},
		{Name: ReceiverHealthchecks, Required: url, Optional: []string{"per_job"}, Latest: true, Events: pings, Default: pings, Heartbeat: true},
		{Name: ReceiverWebhook, Required: url, Optional: grouped("secret", "headers", "template"), MinGroupFor: second, Default: usual, Heartbeat: true},
		{Name: ReceiverCommand, Required: []string{"command"}, Optional: grouped("args", "env", "user"), MinGroupFor: second, Default: usual, Heartbeat: true},
	}
}

// ReceiverKinds returns the names of all kinds.
func ReceiverKinds() []string {
	names := make([]string, len(receiverKinds))
	for i := range receiverKinds {
		names[i] = receiverKinds[i].Name
	}
	return names
}

// ReceiverKindOf returns the properties of a kind, which must not be changed. An unknown one has no Name.
func ReceiverKindOf(name string) *ReceiverKind {
	for i := range receiverKinds {
		if receiverKinds[i].Name == name {
			return &receiverKinds[i]
		}
	}
	return &ReceiverKind{}
}

// Takes reports whether a receiver of this kind can get an event.
func (k *ReceiverKind) Takes(event string) bool {
	return k.Events == nil || slices.Contains(k.Events, event)
}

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

// ReceiverKind holds the properties of a kind of receiver. Apply reads them, so the properties of a released kind must
// not change.
type ReceiverKind struct {
	Name string
	// Required and Optional list the kind's attributes, in addition to those that every kind has.
	Required, Optional []string
	// GroupFor is the default of group_for; 0 means that each event is sent separately. MinGroupFor is its minimum,
	// which keeps a receiver below the service's rate limit. It is also the minimum delay after a failed try.
	GroupFor, MinGroupFor Duration
	// Incidents is true if the service keeps a problem open until it is resolved.
	Incidents bool
	// Latest is true if the service keeps only the latest state of a job, so that equal events can be merged.
	Latest bool
	// RepeatEvery is how often open alerts are sent again; 0 means never.
	RepeatEvery Duration
	// Events lists the events that the kind supports, if it does not support all. Default is the default of the
	// attribute "on".
	Events, Default []string
	// Heartbeat is true if the cluster's heartbeat can use this kind.
	Heartbeat bool
	// ForPeople is true if people read each message, so that the repeats of an alert should become rarer.
	ForPeople bool
}

// To add a kind of receiver, add a row, and refuse it in fsm/alert_receiver.go until the cluster supports its [Feature]. List
// its secret attributes in mapTexts and ReceiverSecretAttributes. Implement it in scheduling/notifier/send, with a fake
// server in sendtest. Return a RefusedError only if the service rejects the content of a message, because that message
// is finally dropped. The web UI offers the kinds in pages/alerts/newReceiver.tsx.
var receiverKinds = makeReceiverKinds()

func makeReceiverKinds() []ReceiverKind {
	const second, minute = Duration(1e9), Duration(60e9)
	url := []string{"url"}
	grouped := func(more ...string) []string { return append([]string{"group_for", "quiet"}, more...) }
	usual := slices.Concat([]string{EventFailure, EventRecovered, EventMissed, EventSlow, EventLate, EventLost}, defaultClusterEvents())
	problems := slices.Concat(usual, fleetEvents(), []string{EventRetry, EventProblem})
	pings := []string{EventStart, EventSuccess, EventFailure, EventMissed}
	return []ReceiverKind{
		{Name: ReceiverSlack, Required: url, Optional: grouped("mention"), GroupFor: minute, MinGroupFor: second, Default: usual, ForPeople: true},
		{Name: ReceiverDingTalk, Required: url, Optional: grouped("secret", "mention"), GroupFor: minute, MinGroupFor: 4 * second, Default: usual, ForPeople: true},
		{Name: ReceiverFeishu, Required: url, Optional: grouped("secret", "mention", "plain"), GroupFor: minute, MinGroupFor: second, Default: usual, ForPeople: true},
		{Name: ReceiverWeCom, Required: url, Optional: grouped("mention"), GroupFor: minute, MinGroupFor: 4 * second, Default: usual, ForPeople: true},
		{Name: ReceiverEmail, Required: []string{"server", "from", "to"}, Optional: grouped("tls", "username", "password"),
			GroupFor: minute, MinGroupFor: second, Default: usual, ForPeople: true},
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

// ReceiverKindOf returns the properties of a kind, which must not be modified. For an unknown kind, Name is empty.
func ReceiverKindOf(name string) *ReceiverKind {
	for i := range receiverKinds {
		if receiverKinds[i].Name == name {
			return &receiverKinds[i]
		}
	}
	return &ReceiverKind{}
}

// Takes reports whether a receiver of this kind supports an event.
func (k *ReceiverKind) Takes(event string) bool {
	return k.Events == nil || slices.Contains(k.Events, event)
}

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
	// InDialog is true if the web UI offers the kind in its dialog for a new receiver.
	InDialog bool
}

// To add a kind of receiver, add a row, and refuse it in fsm/alert_receiver.go until the cluster supports its [Feature].
// Implement it in scheduling/notifier/send, with a fake server in sendtest. Return a RefusedError only if the service
// rejects the content of a message, because that message is finally dropped. Then run "make ui", which copies the
// tables of this file into the web UI.
var receiverKinds = makeReceiverKinds()

func makeReceiverKinds() []ReceiverKind {
	const second, minute = Duration(1e9), Duration(60e9)
	url := []string{"url"}
	grouped := func(more ...string) []string { return append([]string{"group_for", "quiet"}, more...) }
	usual := slices.Concat([]string{EventFailure, EventRecovered, EventMissed, EventSlow, EventLate, EventLost}, defaultClusterEvents())
	problems := slices.Concat(usual, fleetEvents(), []string{EventRetry, EventProblem})
	pings := []string{EventStart, EventSuccess, EventFailure, EventMissed}
	return []ReceiverKind{
		{Name: ReceiverSlack, InDialog: true, Required: url, Optional: grouped("mention"), GroupFor: minute, MinGroupFor: second, Default: usual, ForPeople: true},
		{Name: ReceiverDingTalk, InDialog: true, Required: url, Optional: grouped("secret", "mention"), GroupFor: minute, MinGroupFor: 4 * second, Default: usual, ForPeople: true},
		{Name: ReceiverFeishu, InDialog: true, Required: url, Optional: grouped("secret", "mention", "plain"), GroupFor: minute, MinGroupFor: second, Default: usual, ForPeople: true},
		{Name: ReceiverWeCom, InDialog: true, Required: url, Optional: grouped("mention"), GroupFor: minute, MinGroupFor: 4 * second, Default: usual, ForPeople: true},
		{Name: ReceiverEmail, InDialog: true, Required: []string{"server", "from", "to"}, Optional: grouped("tls", "username", "password"),
			GroupFor: minute, MinGroupFor: second, Default: usual, ForPeople: true},
		{Name: ReceiverPagerDuty, InDialog: true, Required: []string{"routing_key"}, Optional: grouped("url"),
			GroupFor: 10 * second, MinGroupFor: 5 * second, Incidents: true, Events: problems, Default: usual},
		{Name: ReceiverAlertmanager, Required: url, Optional: []string{"group_for", "headers", "labels"},
			GroupFor: 10 * second, MinGroupFor: second, Incidents: true, RepeatEvery: minute, Events: problems, Default: usual},
		{Name: ReceiverHealthchecks, Required: url, Optional: []string{"per_job"}, Latest: true, Events: pings, Default: pings, Heartbeat: true},
		{Name: ReceiverWebhook, InDialog: true, Required: url, Optional: grouped("secret", "headers", "template"), MinGroupFor: second, Default: usual, Heartbeat: true},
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

// ReceiverAttribute describes an attribute of receivers.
type ReceiverAttribute struct {
	// Name is the name in a job file and in JSON.
	Name string
	// Secret is true if the value is masked when it is shown, and can refer to the cluster's secrets.
	Secret bool
	// Credential is true for an optional attribute that the web UI asks for together with the required ones.
	Credential bool
	// Max is the largest value of a number.
	Max int64
	// Field returns a pointer to the attribute's field. For a field of the type [Secret], that is a *string.
	Field func(*ReceiverSpec) any
}

// receiverAttributes lists the attributes of all kinds, in the order in which they are printed.
//
// To add an attribute of receivers, add a field to [ReceiverSpec] and a row, and name it in the kinds that accept it.
// Refuse it in checkReceiverOptions until the cluster supports its [Feature], and describe it in
// scheduling/language/joblang/alerts.go.
var receiverAttributes = []ReceiverAttribute{
	{Name: "namespace", Field: func(r *ReceiverSpec) any { return &r.Namespace }},
	{Name: "all_namespaces", Field: func(r *ReceiverSpec) any { return &r.AllNamespaces }},
	{Name: "on", Field: func(r *ReceiverSpec) any { return &r.On }},
	{Name: "except", Field: func(r *ReceiverSpec) any { return &r.Except }},
	{Name: "every", Field: func(r *ReceiverSpec) any { return &r.Every }},
	{Name: "url", Secret: true, Field: func(r *ReceiverSpec) any { return (*string)(&r.URL) }},
	{Name: "secret", Secret: true, Credential: true, Field: func(r *ReceiverSpec) any { return (*string)(&r.Secret) }},
	{Name: "routing_key", Secret: true, Field: func(r *ReceiverSpec) any { return (*string)(&r.RoutingKey) }},
	{Name: "headers", Secret: true, Field: func(r *ReceiverSpec) any { return &r.Headers }},
	{Name: "server", Field: func(r *ReceiverSpec) any { return &r.Server }},
	{Name: "tls", Field: func(r *ReceiverSpec) any { return &r.TLS }},
	{Name: "from", Field: func(r *ReceiverSpec) any { return &r.From }},
	{Name: "to", Field: func(r *ReceiverSpec) any { return &r.To }},
	{Name: "username", Credential: true, Field: func(r *ReceiverSpec) any { return &r.Username }},
	{Name: "password", Secret: true, Credential: true, Field: func(r *ReceiverSpec) any { return (*string)(&r.Password) }},
	{Name: "command", Field: func(r *ReceiverSpec) any { return &r.Command }},
	{Name: "args", Field: func(r *ReceiverSpec) any { return &r.Args }},
	{Name: "user", Field: func(r *ReceiverSpec) any { return &r.User }},
	{Name: "env", Secret: true, Field: func(r *ReceiverSpec) any { return &r.Env }},
	{Name: "after_failures", Max: MaxAfterFailures, Field: func(r *ReceiverSpec) any { return &r.AfterFailures }},
	{Name: "group_for", Field: func(r *ReceiverSpec) any { return &r.GroupFor }},
	{Name: "repeat_interval", Field: func(r *ReceiverSpec) any { return &r.RepeatInterval }},
	{Name: "timeout", Field: func(r *ReceiverSpec) any { return &r.Timeout }},
	{Name: "link", Field: func(r *ReceiverSpec) any { return &r.Link }},
	{Name: "language", Field: func(r *ReceiverSpec) any { return &r.Language }},
	{Name: "timezone", Field: func(r *ReceiverSpec) any { return &r.Timezone }},
	{Name: "mention", Field: func(r *ReceiverSpec) any { return &r.Mention }},
	{Name: "no_output", Field: func(r *ReceiverSpec) any { return &r.NoOutput }},
	{Name: "plain", Field: func(r *ReceiverSpec) any { return &r.Plain }},
	{Name: "per_job", Field: func(r *ReceiverSpec) any { return &r.PerJob }},
	{Name: "labels", Field: func(r *ReceiverSpec) any { return &r.Labels }},
	{Name: "template", Field: func(r *ReceiverSpec) any { return &r.Template }},
}

// ReceiverAttributes returns the attributes of all kinds, in the order in which they are printed. The caller must not
// modify the result.
func ReceiverAttributes() []ReceiverAttribute { return receiverAttributes }

// receiverSecrets lists the secret attributes, with the strings before the maps.
var receiverSecrets = func() []ReceiverAttribute {
	var texts, tables []ReceiverAttribute
	for _, a := range receiverAttributes {
		if _, isText := a.Field(&ReceiverSpec{}).(*string); a.Secret && isText {
			texts = append(texts, a)
		} else if a.Secret {
			tables = append(tables, a)
		}
	}
	return append(texts, tables...)
}()

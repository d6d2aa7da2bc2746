package model

import (
	"cmp"
	"fmt"
	"slices"
)

// ReceiverSpec is a receiver as its file describes it: where the jobs of a namespace, and the cluster, send
// their events. Which attributes a kind takes is in its [ReceiverKind].
type ReceiverSpec struct {
	Namespace string `codec:"ns" json:"namespace"`
	Name      string `codec:"n" json:"name"`
	// Kind is the service: slack, dingtalk, feishu, wecom, email, pagerduty, alertmanager, healthchecks, webhook
	// or command.
	Kind string `codec:"k" json:"kind"`
	// On names the events that it gets unless a job says otherwise. A request without it means the default of
	// the kind, and an empty list none.
	On []string `codec:"o,omitempty" json:"on,omitzero"`
	// AfterFailures is how many runs of a job have to fail in a row before it gets a failure; 0 means 1.
	AfterFailures int `codec:"af,omitempty" json:"after_failures,omitempty"`
	// GroupFor is the least time between two messages; 0 means the default of the kind.
	GroupFor Duration `codec:"g,omitempty" json:"group_for,omitempty"`
	// Quiet are the hours during which messages wait.
	Quiet []QuietHours `codec:"q,omitempty" json:"quiet,omitempty"`
	// Every is set for the cluster's heartbeat alone, which gets no events.
	Every Duration `codec:"ev,omitempty" json:"every,omitempty"`
	// Timeout bounds one try; 0 means DefaultNotifyTimeout.
	Timeout Duration `codec:"t,omitempty" json:"timeout,omitempty"`
	// Link is the address at which people open the web page; empty means that of the sending node.
	Link string `codec:"li,omitempty" json:"link,omitempty"`
	// NoOutput: its messages do not have the last lines of an attempt.
	NoOutput bool `codec:"no,omitempty" json:"no_output,omitempty"`
	// RepeatInterval is how often a problem is reported while it lasts. With 0, each failed run is reported and there are
	// no reminders.
	RepeatInterval Duration `codec:"ri,omitempty" json:"repeat_interval,omitempty"`
	// Language is the language of messages: en or zh. Empty means en.
	Language string `codec:"la,omitempty" json:"language,omitempty"`
	// Timezone is the IANA name of the time zone of the times in messages. Empty means UTC.
	Timezone string `codec:"tz,omitempty" json:"timezone,omitempty"`

	// URL is where requests go. That of a chat is its credential.
	URL Secret `codec:"u,omitempty" json:"url,omitempty"`
	// Secret signs the requests.
	Secret Secret `codec:"s,omitempty" json:"secret,omitempty"`
	// RoutingKey is the integration key of PagerDuty.
	RoutingKey Secret `codec:"rk,omitempty" json:"routing_key,omitempty"`
	// Headers are added to each request. Their values count as secrets.
	Headers map[string]string `codec:"h,omitempty" json:"headers,omitempty"`
	// Template makes the body of a webhook, in the language of Go's text/template.
	Template string `codec:"te,omitempty" json:"template,omitempty"`
	// Mention names whom a chat calls on, by the service's own IDs, or is MentionAll.
	Mention []string `codec:"m,omitempty" json:"mention,omitempty"`
	// Plain: Feishu gets a text, and no card.
	Plain bool `codec:"pl,omitempty" json:"plain,omitempty"`
	// Labels are added to each alert of an Alertmanager.
	Labels map[string]string `codec:"l,omitempty" json:"labels,omitempty"`
	// PerJob: the URL of Healthchecks ends with a ping key, and each job has a check of its own below it.
	PerJob bool `codec:"pj,omitempty" json:"per_job,omitempty"`

	// Server is the host and port of a mail server, From and To are addresses.
	Server string   `codec:"sv,omitempty" json:"server,omitempty"`
	From   string   `codec:"fr,omitempty" json:"from,omitempty"`
	To     []string `codec:"to,omitempty" json:"to,omitempty"`
	// TLS is starttls, implicit or none; empty means implicit on port 465, and starttls on others.
	TLS      string `codec:"tl,omitempty" json:"tls,omitempty"`
	Username string `codec:"un,omitempty" json:"username,omitempty"`
	Password Secret `codec:"pw,omitempty" json:"password,omitempty"`

	// Command, Args, Env and User are those of a [Notify]. The values of Env count as secrets.
	Command string            `codec:"c,omitempty" json:"command,omitempty"`
	Args    []string          `codec:"a,omitempty" json:"args,omitempty"`
	Env     map[string]string `codec:"e,omitempty" json:"env,omitempty"`
	User    string            `codec:"us,omitempty" json:"user,omitempty"`
}

// Values of a receiver's attributes.
const (
	MentionAll = "all"

	LanguageEnglish = "en"
	LanguageChinese = "zh"

	MailStartTLS = "starttls"
	MailImplicit = "implicit"
	MailNoTLS    = "none"

	// PagerDutyURL is where a pagerduty receiver without a URL sends to.
	PagerDutyURL = "https://events.pagerduty.com/v2/enqueue"
	// HeartbeatName is the name of the cluster's heartbeat among the receivers of the default namespace.
	HeartbeatName = "heartbeat"
)

// Bounds of receivers.
const (
	MaxReceivers = 1000
	// MaxNamespaceReceivers bounds what one event of a job costs.
	MaxNamespaceReceivers = 32
	MaxReceiverBytes      = 32 << 10
	MaxAfterFailures      = 10_000
	MaxGroupFor           = Day
	MinRepeatInterval     = Duration(60e9)
	MaxRepeatInterval     = 30 * Day
	MinHeartbeatEvery     = Duration(1e9)
	DefaultHeartbeatEvery = Duration(60e9)
)

// Receiver is a receiver of the cluster.
type Receiver struct {
	Spec ReceiverSpec `codec:"s"`
	ReceiverStatus
	// Burst is the latest run of alerts that were opened close together.
	Burst Burst `codec:"b"`
}

// ReceiverStatus is how the deliveries to a receiver stand.
type ReceiverStatus struct {
	// Jobs counts the jobs whose current version names it.
	Jobs int `codec:"j,omitempty" json:"jobs"`
	// Pending counts its notifications that wait, Open its alerts.
	Pending int `codec:"p,omitempty" json:"pending"`
	Open    int `codec:"op,omitempty" json:"open"`
	// Omitted counts the notifications that were dropped since its last message.
	Omitted int `codec:"om,omitempty" json:"omitted,omitempty"`
	// Messages counts those that it has taken, the latest at SentAt. One may stand for many notifications.
	Messages uint64 `codec:"me,omitempty" json:"messages"`
	SentAt   Time   `codec:"sa,omitempty" json:"sent_at,omitzero"`
	// WindowFrom is when it took the latest message with notifications. The next follows after its group_for.
	WindowFrom Time `codec:"wf,omitempty" json:"-"`
	// Failures counts the tries that have failed since, the first at FailingSince, the latest with LastError.
	Failures     int    `codec:"f,omitempty" json:"failures,omitempty"`
	FailingSince Time   `codec:"fs,omitempty" json:"failing_since,omitzero"`
	LastError    string `codec:"le,omitempty" json:"last_error,omitempty"`
	// RestsUntil is the end of the pause after a failure, which the service may have asked for.
	RestsUntil Time `codec:"ru,omitempty" json:"rests_until,omitzero"`
	// Withheld is why the heartbeat is not being sent.
	Withheld    string `codec:"w,omitempty" json:"withheld,omitempty"`
	ModifyIndex uint64 `codec:"mi" json:"modify_index"`
}

// ApplyReceivers is an ApplyFile with receivers: all of it or, if a part is refused, nothing.
type ApplyReceivers struct {
	Receivers []ReceiverSpec `codec:"r"`
	File      ApplyFile      `codec:"f"`
}

// ReceiverResult is the outcome of one receiver of an ApplyReceivers.
type ReceiverResult struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	Kind      string `json:"kind"`
	Created   bool   `json:"created"`
	Changed   bool   `json:"changed"`
	// Attributes names those that have changed. Their values may be secrets.
	Attributes []string `json:"attributes,omitempty"`
}

// Key returns the receiver's name within the cluster. It has the form of a job's.
func (r *ReceiverSpec) Key() JobKey { return JobKey{r.Namespace, r.Name} }

// IsHeartbeat reports whether this is the cluster's heartbeat.
func (r *ReceiverSpec) IsHeartbeat() bool { return r.Every != 0 }

// Limit returns how long one try may take.
func (r *ReceiverSpec) Limit() Duration { return cmp.Or(r.Timeout, DefaultNotifyTimeout) }

// Window returns the least time between two messages; 0 if each event is a message of its own.
func (r *ReceiverSpec) Window() Duration { return cmp.Or(r.GroupFor, ReceiverKindOf(r.Kind).GroupFor) }

// RepeatEvery returns how often open alerts are sent again; 0 means never.
func (r *ReceiverSpec) RepeatEvery() Duration {
	if every := ReceiverKindOf(r.Kind).RepeatEvery; every > 0 {
		return max(every, r.Window())
	}
	return 0
}

// Destination returns where messages go, without a credential: scheme and host, the mail server, or the command.
func (r *ReceiverSpec) Destination() string {
	switch {
	case r.Kind == ReceiverEmail:
		return Clip(r.Server, MaxErrorText)
	case r.Kind == ReceiverCommand:
		return Clip(r.Command, MaxErrorText)
	}
	return (&Notify{URL: cmp.Or(r.URL.Reveal(), PagerDutyURL)}).To()
}

// Redacted returns a copy to show: without its secrets.
func (r *ReceiverSpec) Redacted() *ReceiverSpec {
	out, _ := r.mapTexts(func(_, text string) (string, error) { return Secret(text).String(), nil })
	out.On = append([]string{}, r.On...)
	return out
}

// ExpandSecrets returns a copy with the values of the secrets that it refers to. It stops at the first error
// of value.
func (r *ReceiverSpec) ExpandSecrets(value func(name string) (string, error)) (*ReceiverSpec, error) {
	return r.mapTexts(func(_, text string) (string, error) { return expandSecrets(text, value) })
}

// Secrets returns the names of the secrets that it refers to, sorted.
func (r *ReceiverSpec) Secrets() []string {
	var found []string
	_, _ = r.ExpandSecrets(func(name string) (string, error) { // what is wrong is reported elsewhere
		found = append(found, name)
		return "", nil
	})
	slices.Sort(found)
	return slices.Compact(found)
}

// ReceiverSecretAttributes returns the attributes that count as secrets, and may refer to those of the cluster.
func ReceiverSecretAttributes() []string {
	return []string{"url", "secret", "routing_key", "password", "headers", "env"}
}

// mapTexts returns a copy in which f has replaced the texts of those attributes.
func (r *ReceiverSpec) mapTexts(f func(field, text string) (string, error)) (*ReceiverSpec, error) {
	m := textMapper{f: f}
	out := *r
	out.URL = Secret(m.text("url", r.URL.Reveal()))
	out.Secret = Secret(m.text("secret", r.Secret.Reveal()))
	out.RoutingKey = Secret(m.text("routing_key", r.RoutingKey.Reveal()))
	out.Password = Secret(m.text("password", r.Password.Reveal()))
	out.Headers = m.table("headers", r.Headers)
	out.Env = m.table("env", r.Env)
	return &out, m.err
}

// checkReceiverOptions refuses the attributes that need FeatureReceiverOptions in a cluster that lacks it.
func (s *Settings) checkReceiverOptions(r *ReceiverSpec) error {
	if err := s.CheckFeature(FeatureReceiverOptions); err != nil && (r.RepeatInterval != 0 || r.Language != "" || r.Timezone != "") {
		return fmt.Errorf("receiver %s cannot use repeat_interval, language or timezone: %w", r.Key(), err)
	}
	return nil
}

package model

import (
	"cmp"
	"fmt"
	"slices"
)

// ReceiverSpec is the definition of a receiver: a destination for the events of a namespace's jobs and of the cluster.
// Its kind determines which other fields apply.
//
// The attributes of each kind are listed in its [ReceiverKind].
type ReceiverSpec struct {
	// Namespace is the namespace of the receiver.
	Namespace string `codec:"ns" json:"namespace"`
	// Name is the name of the receiver, which is unique in its namespace.
	Name string `codec:"n" json:"name"`
	// Kind is the service: slack, dingtalk, feishu, wecom, email, pagerduty, alertmanager, healthchecks, webhook
	// or command.
	Kind string `codec:"k" json:"kind"`
	// On lists the events that the receiver gets unless a job changes them. If a request omits it, the default events of
	// the kind apply. An empty list means no events.
	On []string `codec:"o,omitempty" json:"on,omitzero"`
	// Except turns off events that the receiver would get although on does not name them: approval, problem, node_faulty
	// or scaling_stuck.
	Except []string `codec:"ex,omitempty" json:"except,omitempty"`
	// AllNamespaces makes the receiver get the events of the jobs of all namespaces. It must then be in the default
	// namespace, and only admins can change it or its secrets.
	AllNamespaces bool `codec:"an,omitempty" json:"all_namespaces,omitempty"`
	// AfterFailures is the number of consecutive failed runs of a job after which the event failure is sent. Defaults to
	// 1.
	AfterFailures int `codec:"af,omitempty" json:"after_failures,omitempty"`
	// GroupFor is the minimum time between two messages. The default depends on the kind.
	GroupFor Duration `codec:"g,omitempty" json:"group_for,omitempty"`
	// Quiet lists the hours during which messages are held back.
	Quiet []QuietHours `codec:"q,omitempty" json:"quiet,omitempty"`
	// Every is the interval of the cluster's heartbeat. It is set only for the heartbeat, which gets no events.
	Every Duration `codec:"ev,omitempty" json:"every,omitempty"`
	// Timeout is the time limit for one delivery attempt, at most 60s. Defaults to 10s.
	Timeout Duration `codec:"t,omitempty" json:"timeout,omitempty"`
	// Link is the address of the web UI to use in messages. Defaults to the address of the sending node.
	Link string `codec:"li,omitempty" json:"link,omitempty"`
	// NoOutput omits the last lines of an attempt's output from messages.
	NoOutput bool `codec:"no,omitempty" json:"no_output,omitempty"`
	// RepeatInterval is the interval at which a lasting problem is reported again. By default, each failed run is
	// reported and there are no reminders.
	RepeatInterval Duration `codec:"ri,omitempty" json:"repeat_interval,omitempty"`
	// Language is the language of messages: en (the default) or zh.
	Language string `codec:"la,omitempty" json:"language,omitempty"`
	// Timezone is the IANA time zone of the times in messages. Defaults to UTC.
	Timezone string `codec:"tz,omitempty" json:"timezone,omitempty"`

	// URL is the URL to which requests are sent. It is treated as a secret, because the URL of a chat service is its
	// credential.
	URL Secret `codec:"u,omitempty" json:"url,omitempty"`
	// Secret is the key that signs the requests.
	Secret Secret `codec:"s,omitempty" json:"secret,omitempty"`
	// RoutingKey is the integration key of PagerDuty.
	RoutingKey Secret `codec:"rk,omitempty" json:"routing_key,omitempty"`
	// Headers holds headers that are added to each request. Their values are treated as secrets.
	Headers map[string]string `codec:"h,omitempty" json:"headers,omitempty"`
	// Template is a template for the body of a webhook, in the syntax of Go's text/template package.
	Template string `codec:"te,omitempty" json:"template,omitempty"`
	// Mention lists the users to mention in a chat message, by the service's own IDs. "all" mentions everyone.
	Mention []string `codec:"m,omitempty" json:"mention,omitempty"`
	// Plain sends Feishu messages as plain text instead of cards.
	Plain bool `codec:"pl,omitempty" json:"plain,omitempty"`
	// Labels holds labels that are added to each alert for Alertmanager.
	Labels map[string]string `codec:"l,omitempty" json:"labels,omitempty"`
	// PerJob gives each job its own check in Healthchecks. The URL must then end with a ping key.
	PerJob bool `codec:"pj,omitempty" json:"per_job,omitempty"`

	// Server is the HOST:PORT of the mail server.
	Server string `codec:"sv,omitempty" json:"server,omitempty"`
	// From is the sender's email address.
	From string `codec:"fr,omitempty" json:"from,omitempty"`
	// To lists the recipients' email addresses.
	To []string `codec:"to,omitempty" json:"to,omitempty"`
	// TLS is the encryption of the connection to the mail server: starttls, implicit or none. Defaults to implicit on
	// port 465, and to starttls on other ports.
	TLS string `codec:"tl,omitempty" json:"tls,omitempty"`
	// Username is the user name for the mail server.
	Username string `codec:"un,omitempty" json:"username,omitempty"`
	// Password is the password for the mail server.
	Password Secret `codec:"pw,omitempty" json:"password,omitempty"`

	// Command is the program that a receiver of the kind command runs, without a shell.
	Command string `codec:"c,omitempty" json:"command,omitempty"`
	// Args lists the arguments of the program.
	Args []string `codec:"a,omitempty" json:"args,omitempty"`
	// Env holds the environment variables of the program. Their values are treated as secrets.
	Env map[string]string `codec:"e,omitempty" json:"env,omitempty"`
	// User is the user that runs the program. Defaults to the node's job_user, or the agent's user.
	User string `codec:"us,omitempty" json:"user,omitempty"`
}

// Values of a receiver's attributes.
const (
	MentionAll = "all"

	LanguageEnglish = "en"
	LanguageChinese = "zh"

	MailStartTLS = "starttls"
	MailImplicit = "implicit"
	MailNoTLS    = "none"

	// PagerDutyURL is the default URL of a pagerduty receiver.
	PagerDutyURL = "https://events.pagerduty.com/v2/enqueue"
	// HeartbeatName is the name of the cluster's heartbeat among the receivers of the default namespace.
	HeartbeatName = "heartbeat"
)

// Limits of receivers.
const (
	MaxReceivers = 1000
	// MaxNamespaceReceivers is the maximum number of receivers in a namespace. It limits the work for one event of a
	// job.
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
	// Burst is the latest series of alerts that were opened in quick succession.
	Burst Burst `codec:"b"`
	// SpecIndex is the log index of the latest change to Spec, or 0 if that was before [FeatureRevisions].
	SpecIndex uint64 `codec:"si,omitempty"`
}

// ReceiverStatus is the status of the deliveries to a receiver.
type ReceiverStatus struct {
	// Jobs is the number of jobs whose current version names the receiver.
	Jobs int `codec:"j,omitempty" json:"jobs"`
	// Pending is the number of notifications that are waiting for delivery.
	Pending int `codec:"p,omitempty" json:"pending"`
	// Open is the number of open alerts.
	Open int `codec:"op,omitempty" json:"open"`
	// Omitted is the number of notifications that were dropped since the last message.
	Omitted int `codec:"om,omitempty" json:"omitted,omitempty"`
	// Messages is the number of messages that the receiver has accepted. One message can contain many notifications.
	Messages uint64 `codec:"me,omitempty" json:"messages"`
	// SentAt is the time at which the receiver last accepted a message.
	SentAt Time `codec:"sa,omitempty" json:"sent_at,omitzero"`
	// WindowFrom is when the receiver accepted its latest message with notifications. The next message is sent after
	// its group_for has passed.
	WindowFrom Time `codec:"wf,omitempty" json:"-"`
	// Failures is the number of delivery attempts that have failed since the last accepted message.
	Failures int `codec:"f,omitempty" json:"failures,omitempty"`
	// FailingSince is the time of the first of these failed attempts.
	FailingSince Time `codec:"fs,omitempty" json:"failing_since,omitzero"`
	// LastError is the error of the latest failed attempt.
	LastError string `codec:"le,omitempty" json:"last_error,omitempty"`
	// RestsUntil is the time until which deliveries are suspended after a failure. The service may have requested this
	// delay.
	RestsUntil Time `codec:"ru,omitempty" json:"rests_until,omitzero"`
	// Withheld explains why the heartbeat is not being sent.
	Withheld string `codec:"w,omitempty" json:"withheld,omitempty"`
	// ModifyIndex is the log index of the latest change to this object.
	ModifyIndex uint64 `codec:"mi" json:"modify_index"`
}

// ApplyReceivers is an ApplyFile that also applies receivers. If any part is refused, nothing is applied.
type ApplyReceivers struct {
	Receivers []ReceiverSpec `codec:"r"`
	File      ApplyFile      `codec:"f"`
}

// ReceiverResult is the result of applying one receiver.
type ReceiverResult struct {
	// Namespace is the namespace of the receiver.
	Namespace string `json:"namespace"`
	// Name is the name of the receiver.
	Name string `json:"name"`
	// Kind is the kind of the receiver, such as slack or email.
	Kind string `json:"kind"`
	// Created is true if the receiver did not exist before.
	Created bool `json:"created"`
	// Changed is true if the request created or modified the receiver.
	Changed bool `json:"changed"`
	// Attributes lists the names of the attributes that changed. Their values are not shown, because they can be
	// secrets.
	Attributes []string `json:"attributes,omitempty"`
}

// Key returns the receiver's namespace and name, in the same form as a job's key.
func (r *ReceiverSpec) Key() JobKey { return JobKey{r.Namespace, r.Name} }

// IsHeartbeat reports whether this is the cluster's heartbeat.
func (r *ReceiverSpec) IsHeartbeat() bool { return r.Every != 0 }

// Covers reports whether the receiver is responsible for the jobs of a namespace.
func (r *ReceiverSpec) Covers(namespace string) bool {
	return r.AllNamespaces || r.Namespace == namespace
}

// ServesCluster reports whether the receiver belongs to the whole cluster, so that only admins may change it.
func (r *ReceiverSpec) ServesCluster() bool { return r.AllNamespaces || r.IsHeartbeat() }

// Limit returns the timeout of one try.
func (r *ReceiverSpec) Limit() Duration { return cmp.Or(r.Timeout, DefaultNotifyTimeout) }

// Window returns the minimum time between two messages, or 0 if each event is sent separately.
func (r *ReceiverSpec) Window() Duration { return cmp.Or(r.GroupFor, ReceiverKindOf(r.Kind).GroupFor) }

// RepeatEvery returns how often open alerts are sent again; 0 means never.
func (r *ReceiverSpec) RepeatEvery() Duration {
	if every := ReceiverKindOf(r.Kind).RepeatEvery; every > 0 {
		return max(every, r.Window())
	}
	return 0
}

// Destination returns the destination of messages without any credentials: the scheme and host, the mail server, or the
// command.
func (r *ReceiverSpec) Destination() string {
	switch {
	case r.Kind == ReceiverEmail:
		return Clip(r.Server, MaxErrorText)
	case r.Kind == ReceiverCommand:
		return Clip(r.Command, MaxErrorText)
	}
	return (&Notify{URL: cmp.Or(r.URL.Reveal(), PagerDutyURL)}).To()
}

// Redacted returns a copy without secrets, for display.
func (r *ReceiverSpec) Redacted() *ReceiverSpec {
	out, _ := r.mapTexts(func(_, text string) (string, error) { return Secret(text).String(), nil })
	out.On = append([]string{}, r.On...)
	return out
}

// ExpandSecrets returns a copy in which references to secrets are replaced by their values. It stops at the first error
// that the function value returns.
func (r *ReceiverSpec) ExpandSecrets(value func(name string) (string, error)) (*ReceiverSpec, error) {
	return r.mapTexts(func(_, text string) (string, error) { return expandSecrets(text, value) })
}

// Secrets returns the sorted names of the secrets that the receiver refers to.
func (r *ReceiverSpec) Secrets() []string {
	var found []string
	_, _ = r.ExpandSecrets(func(name string) (string, error) { // what is wrong is reported elsewhere
		found = append(found, name)
		return "", nil
	})
	slices.Sort(found)
	return slices.Compact(found)
}

// ReceiverSecretAttributes returns the attributes that are treated as secrets and that can refer to the cluster's
// secrets.
func ReceiverSecretAttributes() (names []string) {
	for _, a := range receiverSecrets {
		names = append(names, a.Name)
	}
	return names
}

// mapTexts returns a copy in which f has replaced the texts of those attributes.
func (r *ReceiverSpec) mapTexts(f func(field, text string) (string, error)) (*ReceiverSpec, error) {
	m := textMapper{f: f}
	out := *r
	for _, a := range receiverSecrets {
		m.field(a.Name, a.Field(&out))
	}
	return &out, m.err
}

// checkReceiverOptions refuses the attributes that need a feature which the cluster lacks.
func (s *Settings) checkReceiverOptions(r *ReceiverSpec) error {
	if err := s.CheckFeature(FeatureClusterReceivers); err != nil && r.AllNamespaces {
		return fmt.Errorf("receiver %s cannot use all_namespaces: %w", r.Key(), err)
	}
	if err := s.CheckFeature(FeatureExceptedEvents); err != nil && len(r.Except) > 0 {
		return fmt.Errorf("receiver %s cannot use except: %w", r.Key(), err)
	}
	if err := s.CheckFeature(FeatureReceiverOptions); err != nil && (r.RepeatInterval != 0 || r.Language != "" || r.Timezone != "") {
		return fmt.Errorf("receiver %s cannot use repeat_interval, language or timezone: %w", r.Key(), err)
	}
	return nil
}

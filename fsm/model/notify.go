package model

import (
	"net/url"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/mask"
)

// Events that a job's notify blocks can report.
const (
	// EventSuccess and EventFailure mean that a run has succeeded or failed. A cancelled run causes neither.
	EventSuccess = "success"
	EventFailure = "failure"
	// EventRetry means that an attempt has failed and will be retried.
	EventRetry = "retry"
	// EventMissed means that a scheduled time has passed without a run.
	EventMissed = "missed"
	// EventLost means that an attempt was lost together with its node or its supervisor.
	EventLost = "lost"
	// EventSlow means that a run has exceeded the job's expected duration.
	EventSlow = "slow"
)

// EventNames lists the events that a job's notify blocks can report.
var EventNames = []string{EventSuccess, EventFailure, EventRetry, EventMissed, EventLost, EventSlow}

// TaskEvents lists the events that a task's notify blocks can report. There, success and failure refer to the task
// and not to its run.
var TaskEvents = []string{EventSuccess, EventFailure, EventRetry, EventLost}

// Kinds of notify blocks.
const (
	NotifyWebhook = "webhook"
	NotifyExec    = "exec"
	// NotifyJob starts another job in the same namespace.
	NotifyJob = "job"
)

// Notify is a notify block of a job: a webhook, a program or another job that is notified of events.
type Notify struct {
	// Kind is the kind of destination: webhook, exec or job.
	Kind string `codec:"k" json:"kind"`
	// On lists the events to report: success, failure, retry, missed, lost or slow.
	On []string `codec:"o" json:"on"`
	// URL is the URL to which a webhook posts. It is required for the kind webhook.
	URL string `codec:"u,omitempty" json:"url,omitempty"`
	// Secret is the key that signs a webhook's requests. Responses show it as "(redacted)". It cannot be combined with
	// secret_file.
	Secret Secret `codec:"s,omitempty" json:"secret,omitempty"`
	// SecretFile is the absolute path of a file that contains the signing key. The sending node reads the file for each
	// request.
	SecretFile string `codec:"sf,omitempty" json:"secret_file,omitempty"`
	// Command is the program to run, without a shell. It is required for the kind exec.
	Command string `codec:"c,omitempty" json:"command,omitempty"`
	// Args lists the arguments of the program.
	Args []string `codec:"a,omitempty" json:"args,omitempty"`
	// Env holds the environment variables of the program.
	Env map[string]string `codec:"e,omitempty" json:"env,omitempty"`
	// User is the user that runs the program. Defaults to the node's job_user, or the agent's user.
	User string `codec:"us,omitempty" json:"user,omitempty"`
	// Timeout is the time limit for one delivery attempt, at most 60s. Defaults to 10s.
	Timeout Duration `codec:"t,omitempty" json:"timeout,omitempty"`
	// Task names the task whose events the block reports. It is omitted for a block that belongs to the whole job.
	Task string `codec:"ta,omitempty" json:"task,omitempty"`
	// Job is the name of the job to start. It is required for the kind job.
	Job string `codec:"j,omitempty" json:"job,omitempty"`
	// Params holds the parameter values for the started job. The values can refer to the run that caused the event.
	Params map[string]string `codec:"p,omitempty" json:"params,omitempty"`
	// ParamsFrom names a task whose last line of output is a JSON object with further parameter values.
	ParamsFrom string `codec:"pf,omitempty" json:"params_from,omitempty"`
}

// Limits of notify blocks. They are small because each pending notification holds a copy of its block.
const (
	// MaxNotifyBlocks is the limit for the job itself and for each task. MaxAllNotifyBlocks is the limit for their
	// total.
	MaxNotifyBlocks      = 16
	MaxAllNotifyBlocks   = 1000
	MaxNotifyBytes       = 8 << 10
	DefaultNotifyTimeout = Duration(10e9)
	MaxNotifyTimeout     = Duration(60e9)
)

// Limit returns the timeout of one try.
func (n *Notify) Limit() Duration {
	if n.Timeout == 0 {
		return DefaultNotifyTimeout
	}
	return n.Timeout
}

// To returns a short description of the block's destination: either the command, or the scheme and host of the URL. The
// full URL may be a secret.
func (n *Notify) To() string {
	if n.Kind == NotifyJob {
		return n.Job
	}
	if n.Kind == NotifyExec {
		return Clip(n.Command, MaxErrorText)
	}
	if rest, ok := strings.CutPrefix(n.URL, SecretOpen); ok { // the host is a part of the secret
		name, _, _ := strings.Cut(rest, "}")
		return Clip(SecretOpen+name+"}", MaxErrorText)
	}
	// Apply asks: no library may decide it.
	scheme, rest, _ := strings.Cut(n.URL, "://")
	if end := strings.IndexAny(rest, "/?#"); end >= 0 {
		rest = rest[:end]
	}
	return Clip(strings.ToLower(scheme)+"://"+rest[strings.LastIndexByte(rest, '@')+1:], MaxErrorText)
}

// ParsedTo is like To, but returns the value that the first two log formats store. The two differ if the host contains
// escapes.
func (n *Notify) ParsedTo() string {
	u, err := url.Parse(n.URL)
	if n.Kind == NotifyExec || err != nil {
		return n.To()
	}
	return Clip(u.Scheme+"://"+u.Host, MaxErrorText)
}

// Secret is a string that must not appear in logs or in API responses. It is unencrypted in the replicated state and in
// a request that applies a job.
type Secret string

// RedactedSecret replaces a secret in responses.
const RedactedSecret = "(redacted)"

// String hides the secret in formatted output, unless it is a reference to a secret that the cluster stores.
func (s Secret) String() string {
	if s == "" || strings.HasPrefix(string(s), SecretOpen) && strings.IndexByte(string(s), '}') == len(s)-1 {
		return string(s)
	}
	return RedactedSecret
}

// GoString hides the secret from the %#v verb.
func (s Secret) GoString() string { return s.String() }

// Reveal returns the secret's value.
func (s Secret) Reveal() string { return string(s) }

// Redacted returns a copy of the spec without its secrets and the input of an ad hoc command, for display.
func (s *JobSpec) Redacted() *JobSpec {
	out := *s
	out.Notify = slices.Clone(s.Notify)
	for i := range out.Notify {
		out.Notify[i].Secret = Secret(out.Notify[i].Secret.String())
	}
	if len(s.Tasks) == 1 && s.Tasks[0].hasInput() {
		out.Tasks = slices.Clone(s.Tasks)
		out.Tasks[0].Files = slices.Concat([]File{{Name: InputFile, Content: mask.Marker}}, s.Tasks[0].Files[1:])
	}
	return &out
}

// NotifyOf returns the notify blocks of the job's tasks if tasks is true, and the job's own blocks otherwise.
func (s *JobSpec) NotifyOf(tasks bool) (blocks []Notify) {
	for _, n := range s.Notify {
		if (n.Task != "") == tasks {
			blocks = append(blocks, n)
		}
	}
	return blocks
}

// Notifies reports whether any notify block of the job subscribes to the event.
func (s *JobSpec) Notifies(event string) bool {
	return slices.ContainsFunc(s.Notify, func(n Notify) bool { return slices.Contains(n.On, event) })
}

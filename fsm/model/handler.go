package model

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
)

// Ways in which an attempt of the xxl-job driver chooses its executor.
const (
	RoutingRoundRobin     = "round_robin"
	RoutingFailover       = "failover"
	RoutingLeastBusy      = "least_busy"
	RoutingConsistentHash = "consistent_hash"
	// RoutingBroadcast exists only in HCL, where it stands for Shards.PerExecutor.
	RoutingBroadcast = "broadcast"
)

// Routings returns the values of Handler.Routing.
func Routings() []string {
	return []string{RoutingRoundRobin, RoutingFailover, RoutingLeastBusy, RoutingConsistentHash}
}

// Limits of the xxl-job driver.
const (
	MaxHandlerName   = 255
	MaxHandlerParams = 64 << 10
	// MaxHandlerMessage is how much of the message of a handler's result is kept.
	MaxHandlerMessage = 16 << 10
)

// Handler names the code inside an application that a task of the xxl-job driver runs.
type Handler struct {
	// App is the name of an executor app in the job's namespace.
	App string `codec:"a" json:"app"`
	// Name is the name under which the application has registered the handler.
	Name string `codec:"n" json:"name"`
	// Params is the string that the handler receives as its parameter.
	Params string `codec:"p,omitempty" json:"params,omitempty"`
	// Routing determines which executor gets an attempt: round_robin (the default), failover, least_busy or
	// consistent_hash. To broadcast, set per_executor in the task's shards instead.
	Routing string `codec:"r,omitempty" json:"routing,omitempty"`
}

// runsItsParams reports whether the handler is one of XXL-JOB's samples, which run a command or request a URL.
func (h *Handler) runsItsParams() bool {
	return h.Name == "commandJobHandler" || h.Name == "httpJobHandler"
}

// App returns the executor app that the task's attempts call, or "" if they call none.
func (t *Task) App() string {
	if t.Handler == nil || t.Shards.Empty() {
		return ""
	}
	return t.Handler.App
}

// ForEachExecutor reports whether the task has a shard for each executor of its app. s may be nil.
func (s *Shards) ForEachExecutor() bool { return s != nil && s.PerExecutor }

func (t Task) usesHandler() bool {
	return t.Handler != nil || t.DriverKind().Handler || t.Shards.ForEachExecutor()
}

// Apps returns the sorted names of the executor apps that the job's tasks call.
func (s *JobSpec) Apps() (names []string) {
	for i := range s.Tasks {
		if app := s.Tasks[i].App(); app != "" {
			names = append(names, app)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// handler checks a task of the xxl-job driver.
func (v *validator) handler(path string, t *Task) {
	if !t.DriverKind().Handler {
		return
	}
	h := t.Handler
	if h == nil {
		h = &Handler{}
	}
	if h.App == "" {
		v.add(path+" app", `the %s driver needs the app name of the executors: app = "NAME"`, DriverXXLJob)
	} else {
		v.appName(path+" app", h.App)
	}
	if h.Name == "" || len(h.Name) > MaxHandlerName {
		v.add(path+" handler", `the %s driver needs the name of a handler, of at most %d bytes: handler = "NAME"`, DriverXXLJob, MaxHandlerName)
	}
	if len(h.Params) > MaxHandlerParams {
		v.add(path+" params", "they have %d bytes, at most %d are allowed", len(h.Params), MaxHandlerParams)
	}
	v.choice(path+" routing", h.Routing)
	if t.Shards.ForEachExecutor() && h.Routing != "" {
		v.add(path+" routing", "per_executor already determines the executor of each shard: remove routing")
	}
	if t.Shards != nil && t.Shards.PerNode {
		v.add(path+" shards per_node", "a handler does not run on a node: for a shard on each executor, set routing = %q", RoutingBroadcast)
	}
	for _, name := range t.fieldsOfProcesses() {
		v.add(path+" "+name, "a handler runs inside its application, where this has no effect: remove %s", name)
	}
}

// MayGetSecrets reports whether the strings of a task refer to a value of a run that can contain a secret: an output,
// an item, or a parameter that was computed from one.
func (t *Task) MayGetSecrets(run *Run) bool {
	return slices.ContainsFunc(t.References(), func(name string) bool {
		switch root, field, _ := strings.Cut(name, "."); root {
		case "run", "node":
			return false
		case "params":
			return len(run.ParamSecrets()) > 0 || run.Masked.IsSealed()
		case "shard":
			return field != "index" && field != "count" && t.Shards != nil && t.Shards.ItemsFrom != ""
		}
		return true
	})
}

// HandlerCall describes how an attempt of the xxl-job driver is known to its executor.
//
// It never changes, so copies of an attempt share it.
type HandlerCall struct {
	// App is the name of the executor app.
	App string `codec:"a" json:"app"`
	// LogID is the logId under which the executor knows the attempt, and after which it names the attempt's log file.
	LogID int64 `codec:"i" json:"log_id"`
	// LogTime is the protocol's logDateTime, by which the executor finds the log file. It does not move when cluster
	// time is set.
	LogTime Time `codec:"t" json:"-"`
	// Turn counts the job's calls to this app. It determines the executor under round_robin.
	Turn uint64 `codec:"n,omitempty" json:"-"`
	// Executor is the address of the executor that was called. It is omitted until the call is known to have been made.
	Executor string `codec:"e,omitempty" json:"executor,omitempty"`
	// Generation selects the jobId with which the call was made. It is set together with Executor.
	Generation int `codec:"g,omitempty" json:"-"`
	// Result is set from the executor's callback until the attempt ends.
	Result *HandlerResult `codec:"r,omitempty" json:"-"`
}

// HandlerResult is the content of an executor's callback.
type HandlerResult struct {
	Code    int    `codec:"c"`
	Message string `codec:"m,omitempty"`
	// Sealed takes the place of Message if that may contain a secret.
	Sealed []byte `codec:"sl,omitempty"`
	// Clipped is true if Message is only the beginning of the message.
	Clipped bool `codec:"cl,omitempty"`
	// Cancelled, Evicted and Overdue are set if the callback arrived after the run was stopped, after a drain evicted the
	// attempt, or after its timeout. The handler may then have been killed, and some executors report that as a success.
	Cancelled bool `codec:"ca,omitempty"`
	Evicted   bool `codec:"ev,omitempty"`
	Overdue   bool `codec:"od,omitempty"`
}

// Result codes of XXL-JOB.
const (
	handlerSucceeded = 200
	handlerTimedOut  = 502
)

// Outcome returns the outcome of an attempt whose handler was not killed, and the reason for a failure. message is
// the form of the result's message that may be shown.
func (r *HandlerResult) Outcome(message string) (outcome, reason string) {
	switch message = strings.TrimSpace(message); {
	case r.Code == handlerSucceeded:
		return AttemptSucceeded, ""
	case r.Code == handlerTimedOut:
		return AttemptTimeout, message
	case message == "":
		return AttemptFailed, fmt.Sprintf("the handler failed with code %d", r.Code)
	}
	firstLine, _, _ := strings.Cut(message, "\n")
	return AttemptFailed, "the handler failed: " + strings.TrimSpace(firstLine)
}

// WasSent reports whether the call is known to have reached an executor. Any server can then follow it (rule 38). c may
// be nil.
func (c *HandlerCall) WasSent() bool { return c != nil && (c.Executor != "" || c.Result != nil) }

// HasResult reports whether the executor has called back. c may be nil.
func (c *HandlerCall) HasResult() bool { return c != nil && c.Result != nil }

// NewLogID returns the logId of an attempt that is being armed. It is below 2^53, because JavaScript executors read it
// as a floating-point number, and at least 2^52, so that it differs from every ID that XXL-JOB has assigned.
func NewLogID(ref AttemptRef, fence uint64, at Time) int64 {
	const bits = 52
	sum := sha256.Sum256(fmt.Appendf(nil, "%s/%d/%d", ref, fence, int64(at)))
	return int64(binary.BigEndian.Uint64(sum[:])>>(64-bits)) | 1<<bits
}

// ReasonResultLost is the reason of a shard whose executor has stopped running the handler without reporting a result.
const ReasonResultLost = "the result of its handler was lost"

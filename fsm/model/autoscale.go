package model

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
)

// Autoscale configures when the cluster grows and shrinks, and how nodes are added and removed.
type Autoscale struct {
	// Provider is the way in which nodes are added and removed: standby, exec or webhook. Without a provider, the
	// autoscaler is off.
	Provider string `codec:"p,omitempty" json:"provider,omitempty"`
	// Min is the minimum number of nodes in use. It must be at least 1 if a provider is set.
	Min int `codec:"mi,omitempty" json:"min"`
	// Max is the maximum number of nodes in use. No machine is requested while this many exist, whether or not they are
	// in use.
	Max int `codec:"ma,omitempty" json:"max"`
	// UpAt is the load at which nodes are added. The load is the running and waiting weight as a fraction of the
	// capacity. Defaults to 0.8.
	UpAt float64 `codec:"ua,omitempty" json:"scale_up_at,omitempty"`
	// DownAt is the load at which nodes are removed. Defaults to 0.3.
	DownAt float64 `codec:"da,omitempty" json:"scale_down_at,omitempty"`
	// Step is the fraction of the nodes that is added or removed at a time. Defaults to 0.25.
	Step float64 `codec:"st,omitempty" json:"step,omitempty"`
	// Window is the period over which the load is averaged. Defaults to 2m.
	Window Duration `codec:"w,omitempty" json:"window,omitempty"`
	// UpCooldown is the minimum time from any change of size to the next addition of nodes. Defaults to 3m.
	UpCooldown Duration `codec:"uc,omitempty" json:"up_cooldown,omitempty"`
	// DownCooldown is the minimum time from any change of size to the next removal of nodes. Defaults to 10m.
	DownCooldown Duration `codec:"dc,omitempty" json:"down_cooldown,omitempty"`
	// DrainFor is the time for which attempts may continue on a node that is being removed. Defaults to 10m.
	DrainFor Duration `codec:"df,omitempty" json:"drain_for,omitempty"`
	// Command holds the program and its arguments. It is required for the exec provider, and not allowed for other
	// providers. Only admins can read it.
	Command []string `codec:"c,omitempty" json:"command,omitempty"`
	// URL is the URL that the webhook provider calls. It is required for that provider, and not allowed for other
	// providers. Only admins can read it.
	URL string `codec:"u,omitempty" json:"url,omitempty"`
	// Timeout is the time limit for one call of the provider. Defaults to 1m.
	Timeout Duration `codec:"to,omitempty" json:"timeout,omitempty"`
	// Hours overrides min and max for parts of the day. The first matching entry applies.
	Hours []ScaleHours `codec:"h,omitempty" json:"hours,omitempty"`
	// MaxPerHour is the maximum number of machines that are requested in any hour. For the exec and webhook providers it
	// defaults to max.
	MaxPerHour int `codec:"ph,omitempty" json:"max_per_hour,omitempty"`
	// JoinWithin is the time that a requested machine may take to join the cluster. Defaults to 15m.
	JoinWithin Duration `codec:"jw,omitempty" json:"join_within,omitempty"`
	// WorkerTokens lists the names of the join tokens whose workers the autoscaler manages. It ignores all other
	// workers.
	WorkerTokens []string `codec:"wt,omitempty" json:"worker_tokens,omitempty"`
}

// ScaleHours sets the minimum and maximum size of the cluster for a part of the day.
type ScaleHours struct {
	Hours
	// Min is the minimum number of nodes in use during these hours, at least 1.
	Min int `codec:"mi" json:"min"`
	// Max is the maximum number of nodes in use during these hours.
	Max int `codec:"ma" json:"max"`
}

// String formats the hours in the syntax that users write, such as "sat,sun 08:00-18:00 5-20".
func (h ScaleHours) String() string {
	return strings.TrimSpace(fmt.Sprintf("%s %s-%s %d-%d", strings.Join(h.Days, ","), h.From, h.To, h.Min, h.Max))
}

// Providers of nodes.
const (
	// ProviderStandby uses nodes of the cluster whose status is standby.
	ProviderStandby = "standby"
	// ProviderExec runs a command on the leader.
	ProviderExec = "exec"
	// ProviderWebhook posts to a URL.
	ProviderWebhook = "webhook"
)

// Limits of the autoscaler's settings.
const (
	// MaxNodes is the maximum number of nodes in one scaling event.
	MaxNodes = 1000
	// MaxScaledNodes is the upper limit of max and max_per_hour.
	MaxScaledNodes = 10_000

	maxScaleHours    = 24
	maxProviderArgs  = 64
	maxProviderBytes = 4 << 10
	maxScaleWindow   = Duration(24 * 3600 * 1e9)
	maxProviderCall  = Duration(3600e9)
	minProviderCall  = Duration(1e9)
	minScaleWindow   = Duration(5e9)
)

// On reports whether autoscaling is enabled.
func (a *Autoscale) On() bool { return a.Provider != "" }

// Buys reports whether the provider creates new machines, which must then join the cluster.
func (a *Autoscale) Buys() bool { return a.On() && a.Provider != ProviderStandby }

// Ignores reports whether a node, which may be nil, is a worker that the autoscaler neither counts nor removes.
func (a *Autoscale) Ignores(n *Node) bool {
	return n != nil && n.Enrollment != nil && !slices.Contains(a.WorkerTokens, n.Enrollment.Token)
}

// maxWorkerTokens limits Autoscale.WorkerTokens.
const maxWorkerTokens = 100

const defaultJoinWithin = Duration(900e9)

// WithDefaults returns the settings with defaults for the fields that are not set.
func (a Autoscale) WithDefaults() Autoscale {
	setDefault(&a.UpAt, 0.8)
	setDefault(&a.DownAt, 0.3)
	setDefault(&a.Step, 0.25)
	setDefault(&a.Window, Duration(120e9))
	setDefault(&a.UpCooldown, Duration(180e9))
	setDefault(&a.DownCooldown, Duration(600e9))
	setDefault(&a.DrainFor, Duration(600e9))
	setDefault(&a.Timeout, Duration(60e9))
	setDefault(&a.JoinWithin, defaultJoinWithin)
	return a
}

func setDefault[T float64 | Duration](field *T, value T) {
	if *field == 0 {
		*field = value
	}
}

func (a *Autoscale) validateWorkerTokens() error {
	isNoName := func(name string) bool {
		_, err := ParseToken(name)
		return err == nil || CheckLoggedName(name) != nil
	}
	// The message does not repeat the value, which may be the token itself.
	if len(a.WorkerTokens) > maxWorkerTokens || slices.ContainsFunc(a.WorkerTokens, isNoName) {
		return fmt.Errorf(`%w: autoscale: worker_tokens: use the names of at most %d join tokens, as "rota token list" shows them`, ErrInvalid, maxWorkerTokens)
	}
	return nil
}

func (a *Autoscale) validate() error {
	if !a.On() {
		return nil
	}
	d := a.WithDefaults()
	for _, rule := range []struct {
		ok   bool
		text string
	}{
		{slices.Contains([]string{ProviderStandby, ProviderExec, ProviderWebhook}, a.Provider), fmt.Sprintf("provider %.40q: use standby, exec or webhook", a.Provider)},
		{a.Min >= 1 && a.Min <= a.Max && a.Max <= MaxScaledNodes, fmt.Sprintf("min %d, max %d: the values must satisfy 1 <= min <= max <= %d", a.Min, a.Max, MaxScaledNodes)},
		{d.DownAt > 0 && d.DownAt < d.UpAt && d.UpAt <= 10, fmt.Sprintf("scale_down_at %g, scale_up_at %g: the values must satisfy 0 < scale_down_at < scale_up_at <= 10", d.DownAt, d.UpAt)},
		{d.Step > 0 && d.Step <= 1, fmt.Sprintf("step %g: use more than 0, at most 1", d.Step)},
		{d.Window >= minScaleWindow && d.Window <= maxScaleWindow, fmt.Sprintf("window %s: use %s to %s", d.Window, minScaleWindow, maxScaleWindow)},
		{d.UpCooldown > 0 && d.UpCooldown <= maxScaleWindow, fmt.Sprintf("up_cooldown %s: use more than 0, at most %s", d.UpCooldown, maxScaleWindow)},
		{d.DownCooldown > 0 && d.DownCooldown <= maxScaleWindow, fmt.Sprintf("down_cooldown %s: use more than 0, at most %s", d.DownCooldown, maxScaleWindow)},
		{d.DrainFor > 0 && d.DrainFor <= maxScaleWindow, fmt.Sprintf("drain_for %s: use more than 0, at most %s", d.DrainFor, maxScaleWindow)},
		{d.Timeout >= minProviderCall && d.Timeout <= maxProviderCall, fmt.Sprintf("timeout %s: use %s to %s", d.Timeout, minProviderCall, maxProviderCall)},
		{d.JoinWithin >= minScaleWindow && d.JoinWithin <= maxScaleWindow, fmt.Sprintf("join_within %s: use %s to %s", d.JoinWithin, minScaleWindow, maxScaleWindow)},
		{a.MaxPerHour >= 0 && a.MaxPerHour <= MaxScaledNodes, fmt.Sprintf("max_per_hour %d: use 1 to %d", a.MaxPerHour, MaxScaledNodes)},
		{len(a.Hours) <= maxScaleHours, fmt.Sprintf("hours: %d of them, at most %d are taken", len(a.Hours), maxScaleHours)},
		{(a.Provider == ProviderExec) == (len(a.Command) > 0), "command: the provider exec requires a program, and other providers accept none"},
		{len(a.Command) <= maxProviderArgs && TotalBytes(a.Command) <= maxProviderBytes, fmt.Sprintf("command: at most %d words of %d bytes together", maxProviderArgs, maxProviderBytes)},
		{(a.Provider == ProviderWebhook) == (a.URL != ""), "url: the provider webhook requires one, and other providers accept none"},
		{a.URL == "" || webURL(a.URL), fmt.Sprintf("url %.80q: use http or https, a host, and at most %d bytes", a.URL, maxProviderBytes)},
	} {
		if !rule.ok {
			return fmt.Errorf("%w: autoscale: %s", ErrInvalid, rule.text)
		}
	}
	v := &validator{}
	for i, h := range a.Hours {
		if v.hours(indexed("hours", i), &h.Hours); h.Min < 1 || h.Min > h.Max || h.Max > MaxScaledNodes {
			v.add(indexed("hours", i), "min %d, max %d: the values must satisfy 1 <= min <= max <= %d", h.Min, h.Max, MaxScaledNodes)
		}
	}
	if len(v.errs) > 0 {
		return fmt.Errorf("%w: autoscale: %s", ErrInvalid, v.errs[0].Error())
	}
	return nil
}

func webURL(text string) bool {
	u, err := url.Parse(text)
	return err == nil && (u.Scheme == "http" || u.Scheme == "https") && u.Host != "" && len(text) <= maxProviderBytes
}

// Kinds of scaling events.
const (
	ScaleUp   = "up"
	ScaleDown = "down"
)

// States of a scaling step. Any step can fail.
//
// A step that removes a node passes through pending, draining, removing, leaving and done. A step that adds a node
// passes through pending, joining and done. If the machine does not join in time, the step is missing. It then becomes
// done if the machine joins later, or written_off if an operator declares that it will not.
const (
	ScaleJoining    = "joining"
	ScaleMissing    = "missing"
	ScaleWrittenOff = "written_off"

	ScalePending  = "pending"
	ScaleDraining = "draining"
	ScaleRemoving = "removing"
	ScaleLeaving  = "leaving"
	ScaleDone     = "done"
	ScaleFailed   = "failed"
)

// ScaleEvent is one decision of the autoscaler, with the measurements behind it and its progress.
type ScaleEvent struct {
	// Index is the log index of the decision, which identifies it.
	Index uint64 `codec:"i" json:"index"`
	// Kind is the direction of the change: up or down.
	Kind string `codec:"k" json:"kind"`
	// At is the time of the decision.
	At Time `codec:"at" json:"at"`
	// Nodes is the number of nodes that were in use at the time of the decision.
	Nodes int `codec:"n" json:"nodes"`
	// Want is the intended number of nodes.
	Want int `codec:"w" json:"want"`
	// Load is the average load over the window, as a fraction of the capacity.
	Load float64 `codec:"l" json:"load"`
	// Running is the total weight of the running attempts at the time of the decision.
	Running int `codec:"r" json:"running"`
	// Waiting is the total weight of the waiting shards at the time of the decision.
	Waiting int `codec:"wa" json:"waiting"`
	// Capacity is the total capacity at the time of the decision.
	Capacity int `codec:"c" json:"capacity"`
	// Reason explains the decision.
	Reason string `codec:"y" json:"reason"`
	// Steps lists one step for each node that is added or removed.
	Steps []ScaleStep `codec:"s" json:"steps"`
	// EndedAt is the time at which the last step ended. It is omitted while the change is in progress.
	EndedAt Time `codec:"e,omitempty" json:"ended_at,omitempty"`
}

// ScaleStep is the addition or removal of one node by the autoscaler.
type ScaleStep struct {
	// Request identifies the step to the provider. A repeated call has the same value.
	Request string `codec:"r" json:"request"`
	// Node is the ID of the node. It is omitted for a node that has not joined yet.
	Node string `codec:"n,omitempty" json:"node,omitempty"`
	// Name is the name of the node. It is omitted for a node that has not joined yet.
	Name string `codec:"na,omitempty" json:"name,omitempty"`
	// State is the progress of the step. An addition goes through pending, joining and done, or becomes missing and
	// possibly written_off. A removal goes through pending, draining, removing, leaving and done. Either can become
	// failed.
	State string `codec:"s" json:"state"`
	// Since is the time at which the step entered its state.
	Since Time `codec:"si,omitempty" json:"since,omitempty"`
	// Tries is the number of calls of the provider that failed.
	Tries int `codec:"t,omitempty" json:"tries,omitempty"`
	// Error is the error of the latest failed call.
	Error string `codec:"e,omitempty" json:"error,omitempty"`
	// ErrorCode classifies the error: called_off if the step was cancelled deliberately, or timed_out if one of its calls
	// got no response. It is omitted for other errors, and in steps that an earlier version recorded.
	ErrorCode string `codec:"ec,omitempty" json:"error_code,omitempty"`
}

// Codes of the errors of steps.
const (
	ScaleErrorCalledOff = "called_off"
	ScaleErrorTimedOut  = "timed_out"
)

// Ended reports whether the step needs no further action.
func (s *ScaleStep) Ended() bool {
	return s.State == ScaleDone || s.State == ScaleFailed || s.State == ScaleMissing || s.State == ScaleWrittenOff
}

// Missing returns the event's requests whose machines have not joined in time, although they may have been created and
// may cost money.
func (e *ScaleEvent) Missing() (requests []string) {
	for i := range e.Steps {
		if e.Steps[i].State == ScaleMissing {
			requests = append(requests, e.Steps[i].Request)
		}
	}
	return requests
}

// CountsForHour reports whether the event's steps count against MaxPerHour at the given time.
func (e *ScaleEvent) CountsForHour(now Time) bool {
	return e.Kind == ScaleUp && e.At.Add(Duration(3600e9)) > now
}

// Ended reports whether all steps of the event have ended, successfully or not.
func (e *ScaleEvent) Ended() bool { return e.EndedAt != 0 }

package model

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
)

// Limits of triggers.
const (
	MaxTriggers     = 16
	MaxTriggerPath  = 4096
	MaxTriggerDelay = Day
	// MaxTriggerEvents is the maximum number of kinds of Git events that a call trigger names.
	MaxTriggerEvents = 32
	// MinRepeatDelay is the shortest delay of a repeat trigger. The longest is MaxDelay.
	MinRepeatDelay = Duration(1e9)
	// MaxWatchedJobs is the maximum number of jobs with a boot or path trigger in a cluster.
	MaxWatchedJobs = 10_000
)

const (
	// DefaultPathDelay is the delay that a path trigger gets when its job is applied.
	DefaultPathDelay = Duration(10e9)
	// StoredPathDelay is the delay of a path trigger that was stored without one.
	StoredPathDelay = Duration(1e9)
)

// pathDelayDefault gives a slow sender time to continue before its files count as complete.
var pathDelayDefault = appliedDefault{
	fill:     func(s *JobSpec) { s.setPathDelays(DefaultPathDelay) },
	spellOut: func(s *JobSpec) { s.setPathDelays(StoredPathDelay) },
}

// setPathDelays gives a delay to the path triggers that have none.
func (s *JobSpec) setPathDelays(delay Duration) {
	for i := range s.Triggers {
		if t := &s.Triggers[i]; t.Kind == TriggerPath && t.Delay == 0 {
			t.Delay = delay
		}
	}
}

// Trigger is an event that starts a run of a job.
type Trigger struct {
	// Kind is the kind of event: boot (a node has booted), path (a file has changed), call (an HTTP request) or repeat (the
	// previous run has ended).
	Kind string `codec:"k" json:"kind"`
	// Path is the file, the directory, or the pattern of names in a directory to watch. It is required for the kind
	// path.
	Path string `codec:"p,omitempty" json:"path,omitempty"`
	// Delay is the time from the event to the start of the run. For boot and path it is at most 24h, and for path it
	// defaults to 10s. For repeat it is required, and is from 1s to 366 days.
	Delay Duration `codec:"d,omitempty" json:"delay,omitempty"`
	// Params lists the parameters that a call may set.
	Params []string `codec:"pa,omitempty" json:"params,omitempty"`
	// Secret refers to a secret of the cluster, as "${secrets.NAME}". A call that is signed with it needs no token.
	Secret string `codec:"se,omitempty" json:"secret,omitempty"`
	// Events lists the kinds of events of a Git service that start a run. If it is empty, only a push does.
	Events []string `codec:"ev,omitempty" json:"events,omitempty"`
}

// GitPush is the kind of the event that a Git service sends for a push of a branch or a tag.
const GitPush = "push"

// Accepts reports whether a kind of event of a Git service starts a run.
func (t Trigger) Accepts(kind string) bool {
	return slices.Contains(t.Events, kind) || len(t.Events) == 0 && kind == GitPush
}

// TriggerKinds returns the kinds of trigger blocks.
func TriggerKinds() []string { return []string{TriggerBoot, TriggerPath, TriggerCall, TriggerRepeat} }

// String returns a name for the trigger that is unique within its job.
func (t Trigger) String() string { return strings.TrimSuffix(t.Kind+" "+t.Path, " ") }

// Watched reports whether nodes watch for the event.
func (t Trigger) Watched() bool { return t.Kind == TriggerBoot || t.Kind == TriggerPath }

// TriggerNames returns the names of the job's triggers.
func (s *JobSpec) TriggerNames() (names []string) {
	for _, t := range s.Triggers {
		name := t.String()
		if t.Kind == TriggerRepeat {
			name += " " + t.Delay.String()
		}
		names = append(names, name)
	}
	return names
}

// RepeatDelay returns the delay of the job's repeat trigger, or 0 if it has none.
func (s *JobSpec) RepeatDelay() Duration {
	if i := slices.IndexFunc(s.Triggers, func(t Trigger) bool { return t.Kind == TriggerRepeat }); i >= 0 {
		return s.Triggers[i].Delay
	}
	return 0
}

// CallTrigger returns the job's call trigger, or nil.
func (s *JobSpec) CallTrigger() *Trigger {
	if i := slices.IndexFunc(s.Triggers, func(t Trigger) bool { return t.Kind == TriggerCall }); i >= 0 {
		return &s.Triggers[i]
	}
	return nil
}

// CallSecret returns the name of the secret with which calls to the job may be signed, or "".
func (s *JobSpec) CallSecret() string {
	if t := s.CallTrigger(); t != nil {
		return t.secretName()
	}
	return ""
}

// secretName returns "" unless Secret is exactly one reference to a secret.
func (t *Trigger) secretName() string {
	reference, _ := OnlyReference(t.Secret)
	if name, ok := SecretReference(reference); ok {
		return name
	}
	return ""
}

// CheckCallable rejects a job that has no call trigger. The error wraps ErrConflict.
func (s *JobSpec) CheckCallable() error {
	if s.CallTrigger() == nil {
		return fmt.Errorf(`%w: job %s cannot be called: add a block trigger "call" {}`, ErrConflict, s.Key())
	}
	return nil
}

// Gate returns the first task without dependencies. Every valid job has one.
func (s *JobSpec) Gate() *Task {
	for i := range s.Tasks {
		if len(s.Tasks[i].DependsOn) == 0 {
			return &s.Tasks[i]
		}
	}
	return &s.Tasks[0]
}

// WatchingTask returns the task as whose user the job's paths are watched: the gate if it runs a process, and otherwise
// the first task that does. It returns nil if no task runs a process.
func (s *JobSpec) WatchingTask() *Task {
	if gate := s.Gate(); gate.DriverKind().Process {
		return gate
	}
	if i := slices.IndexFunc(s.Tasks, func(t Task) bool { return t.DriverKind().Process }); i >= 0 {
		return &s.Tasks[i]
	}
	return nil
}

// WatchRules specifies the events that nodes watch for a job, and which nodes watch them.
type WatchRules struct {
	Triggers []Trigger `codec:"t"`
	// Region is empty for all regions. Constraints combines the constraints of the job and of its gate.
	Region      string       `codec:"r,omitempty"`
	Constraints []Constraint `codec:"c,omitempty"`
}

// WatchRules returns nil for a job without a boot or path trigger.
func (s *JobSpec) WatchRules() *WatchRules {
	if !slices.ContainsFunc(s.Triggers, Trigger.Watched) {
		return nil
	}
	watched := slices.DeleteFunc(slices.Clone(s.Triggers), func(t Trigger) bool { return !t.Watched() })
	return &WatchRules{Triggers: watched, Region: s.Region, Constraints: slices.Concat(s.Constraints, s.Gate().Constraints)}
}

// StaysAtOrigin reports whether a task runs on the node whose event started the run, or for which the run was called.
// [JobSpec.NodeOfCalledStep] takes precedence in a called run.
func (t *Task) StaysAtOrigin(run *Run) bool {
	if run.BoundByCall() {
		return t.FollowsCall()
	}
	return run.Origin != "" && t.Shards == nil && t.Handler == nil && (t.Name == run.Gate || len(t.Constraints) == 0)
}

// Watch is a job with boot or path triggers, together with each node's last observation of them.
type Watch struct {
	Namespace string     `codec:"ns"`
	Job       string     `codec:"j"`
	Rules     WatchRules `codec:"r"`
	// Epoch and Since are the log index and the time at which the rules took effect. Earlier events start no runs.
	Epoch uint64 `codec:"e"`
	Since Time   `codec:"s"`
	// Marks is stored only before FeatureMarkRows. After that the view fills it in from the JobMark rows.
	Marks []Mark `codec:"m,omitempty"`
}

// JobKey returns the name of the job.
func (w *Watch) JobKey() JobKey { return JobKey{w.Namespace, w.Job} }

// SeenNothing is the value of Seen for a path that matches no file.
const SeenNothing = "nothing"

// Mark is the state of one trigger on one node.
type Mark struct {
	Node    string `codec:"n"`
	Trigger string `codec:"t"`
	// Seen is the boot ID, or a digest of the files. It is empty until the node has reported in this epoch.
	Seen string `codec:"s,omitempty"`
	// Due is true if a run will start as soon as the job is free.
	Due bool `codec:"d,omitempty"`
	// RunID is the latest run that this trigger has started for this node.
	RunID string `codec:"r,omitempty"`
}

// JobMark is the row in which a mark is stored from FeatureMarkRows on.
type JobMark struct {
	Namespace string `codec:"ns"`
	Job       string `codec:"j"`
	Mark      Mark   `codec:"m"`
	// DueIndex is the log index at which the mark became due; 0 if it is not due.
	DueIndex uint64 `codec:"d,omitempty"`
}

// JobKey returns the name of the job.
func (m *JobMark) JobKey() JobKey { return JobKey{m.Namespace, m.Job} }

// Kind returns the kind of the mark's trigger.
func (m *Mark) Kind() string {
	kind, _, _ := strings.Cut(m.Trigger, " ")
	return kind
}

// Find returns the index of a mark, or -1.
func (w *Watch) Find(node, trigger string) int {
	return slices.IndexFunc(w.Marks, func(m Mark) bool { return m.Node == node && m.Trigger == trigger })
}

// Seen returns a node's last observation of a trigger, or "" if there is none.
func (w *Watch) Seen(node, trigger string) string {
	if i := w.Find(node, trigger); i >= 0 {
		return w.Marks[i].Seen
	}
	return ""
}

// NoteTrigger is a node's report on one trigger. It takes effect only if the state is still the one that it was based
// on, so it is safe to repeat and to deliver late.
type NoteTrigger struct {
	At      Time   `codec:"at" json:"-"`
	Job     JobKey `codec:"j" json:"job"`
	Epoch   uint64 `codec:"e" json:"epoch"`
	Node    string `codec:"n" json:"node"`
	Trigger string `codec:"t" json:"trigger"`
	// Was is the previous value of the mark's Seen, as the node knows it. Seen is the new value.
	Was  string `codec:"w,omitempty" json:"was,omitempty"`
	Seen string `codec:"s" json:"seen"`
	// Event is true if the change should start a run. Age is the time since the change occurred.
	Event bool     `codec:"ev,omitempty" json:"event,omitempty"`
	Age   Duration `codec:"a,omitempty" json:"age,omitempty"`
}

func (v *validator) triggers(s *JobSpec) {
	if len(s.Triggers) > MaxTriggers {
		v.add("trigger", "at most %d trigger blocks, found %d", MaxTriggers, len(s.Triggers))
		return
	}
	for i, t := range s.Triggers {
		at := indexed("trigger", i)
		if slices.ContainsFunc(s.Triggers[:i], func(other Trigger) bool { return other.String() == t.String() }) {
			v.add(at, "the job already has this trigger")
		}
		if kinds := TriggerKinds(); !slices.Contains(kinds, t.Kind) {
			hint := input.Suggest(t.Kind, kinds)
			if t.Kind == "webhook" {
				hint = ` A webhook is trigger "call".`
			}
			v.addTitled("Unknown kind of trigger", at, 0, `there is no trigger %q.%s The kinds are "boot", "path", "call" and "repeat"`, t.Kind, hint)
			continue
		}
		v.triggerDelay(at+" delay", t)
		v.onlyFor(at+" path", t.Path != "" && t.Kind != TriggerPath, TriggerPath)
		v.onlyFor(at+" params", len(t.Params) > 0 && t.Kind != TriggerCall, TriggerCall)
		v.onlyFor(at+" secret", t.Secret != "" && t.Kind != TriggerCall, TriggerCall)
		v.onlyFor(at+" events", len(t.Events) > 0 && t.Kind != TriggerCall, TriggerCall)
		switch t.Kind {
		case TriggerPath:
			v.watchedPath(at+" path", t.Path)
		case TriggerCall:
			v.callParams(at+" params", s, t.Params)
			v.gitEvents(at+" events", t.Events)
			if t.Secret != "" && v.checkName(t.secretName()) != nil {
				v.add(at+" secret", `this must be one secret of the cluster, because viewers can read the job: store it with "rota secret put NAME", and write secret("NAME")`)
			}
		}
	}
}

func (v *validator) triggerDelay(at string, t Trigger) {
	switch {
	case t.Kind == TriggerCall:
		v.onlyFor(at, t.Delay != 0, `boot", "path" and "repeat`)
	case t.Kind == TriggerRepeat && (t.Delay < MinRepeatDelay || t.Delay > MaxDelay):
		v.add(at, `a "repeat" trigger needs a delay from %s to %d days, such as delay = "10m"`, MinRepeatDelay, MaxDelay/Day)
	case t.Watched() && (t.Delay < 0 || t.Delay > MaxTriggerDelay):
		v.add(at, "%s is outside 0s to %s", t.Delay, MaxTriggerDelay)
	}
}

func (v *validator) onlyFor(at string, misplaced bool, kind string) {
	if misplaced {
		v.add(at, `this is for trigger "%s"`, kind)
	}
}

func (v *validator) watchedPath(at, p string) {
	folder, name := path.Split(p)
	switch {
	case p == "":
		v.addTitled("Missing path", at, 0, `a "path" trigger needs the path to watch: path = "/srv/inbox/*.csv"`)
	case !path.IsAbs(p) || len(p) > MaxTriggerPath || strings.Contains(p, "\x00"):
		v.add(at, `%.64q: use an absolute path, such as "/srv/inbox" or "/srv/inbox/*.csv"`, p)
	case strings.ContainsAny(folder, "*?[") || strings.Contains(name, "**"):
		v.add(at, "%.64q: only the last part of the path may be a pattern, with *, ? and […]; write a trigger for each directory", p)
	case v.enters && strings.Contains(name, "{") && strings.Contains(name, ","):
		v.add(at, "%.64q: a pattern has no {a,b}; write a trigger for each, or ? for the character", name)
	case v.enters:
		if _, err := path.Match(name, ""); err != nil {
			v.add(at, `%.64q is not a valid pattern: close each [, or write \\[ for the character`, name)
		}
	}
}

func (v *validator) gitEvents(at string, kinds []string) {
	v.between(at, int64(len(kinds)), 0, MaxTriggerEvents)
	for _, kind := range kinds[:min(len(kinds), MaxTriggerEvents)] {
		switch {
		case kind == "tag_push":
			v.add(at, `write "push", which includes the pushes of tags`)
		case kind == "ping":
			v.add(at, "a ping only tests the webhook, and never starts a run: remove it")
		case kind == "" || len(kind) > MaxNameLength || strings.Trim(kind, "abcdefghijklmnopqrstuvwxyz0123456789_") != "":
			v.add(at, `%.64q is not a kind of event: use the service's name for it, such as "push", "release", "pull_request" or "merge_request"`, kind)
		}
	}
}

func (v *validator) callParams(at string, s *JobSpec, names []string) {
	v.between(at, int64(len(names)), 0, MaxParams)
	for _, name := range names[:min(len(names), MaxParams)] {
		if s.Param(name) == nil {
			v.add(at, "the job has no param %.64q", name)
		}
	}
	for i := range s.Params {
		if p := &s.Params[i]; p.Required && !slices.Contains(names, p.Name) {
			v.add(at, "the param %q is required, so a call must be able to give it: add it here", p.Name)
		}
	}
}

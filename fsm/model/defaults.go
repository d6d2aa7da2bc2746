package model

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// Defaults holds values for the jobs that do not set their own. They are filled in when a job is applied.
type Defaults struct {
	// Timezone is the default IANA time zone of jobs and their schedules.
	Timezone string `codec:"z,omitempty" json:"timezone,omitempty"`
	// User is the default user of the tasks that start a process, and of notify blocks of the kind exec.
	User string `codec:"u,omitempty" json:"user,omitempty"`
	// Overlap is the default overlap policy of jobs.
	Overlap string `codec:"o,omitempty" json:"overlap,omitempty"`
	// Retry is the default retry policy of the tasks that can be retried.
	Retry Retry `codec:"r" json:"retry,omitzero"`
	// StopAfter is the default stop_after of the tasks that start a process or a container, unless they have
	// on_node_loss = "wait".
	StopAfter Duration `codec:"sa,omitempty" json:"stop_after,omitempty"`
	// Timeout is the default timeout of the tasks that run on a node. It does not apply to tasks that only wait.
	Timeout Duration `codec:"to,omitempty" json:"timeout,omitempty"`
	// Env holds environment variables for the tasks that start a process or a container. A task's own variables override them
	// one by one.
	Env map[string]string `codec:"e,omitempty" json:"env,omitempty"`
	// History holds the default limits of the jobs' history. A job's own history block overrides them one by one.
	History History `codec:"h,omitempty" json:"history,omitzero"`
	// Notify lists the default notify blocks for jobs that have none outside their tasks.
	Notify []Notify `codec:"n,omitempty" json:"notify,omitempty"`
}

// NamespaceDefaults holds the values that are filled in when a job of one namespace is applied and does not set its
// own.
type NamespaceDefaults struct {
	// Namespace is the namespace to which the defaults apply.
	Namespace string `codec:"ns" json:"namespace"`
	Defaults
}

// Empty reports whether no default is set.
func (d *Defaults) Empty() bool {
	return d.Timezone == "" && d.User == "" && d.Overlap == "" && d.Retry == Retry{} && d.StopAfter == 0 && d.Timeout == 0 && len(d.Env) == 0 &&
		d.History == History{} && len(d.Notify) == 0
}

// Fill sets the job's unset fields to the defaults. It does not modify the job's existing slices, which may be shared.
// If the copies of Env alone would make the job too large, Fill changes nothing and returns [JobTooLarge].
func (d *Defaults) Fill(s *JobSpec) *FieldError {
	if d.inheritedEnvBytes(s) > MaxSpecBytes {
		return JobTooLarge()
	}
	d.fill(s)
	return nil
}

// inheritedEnvBytes returns a lower bound on the bytes that Env adds to the tasks of a job.
func (d *Defaults) inheritedEnvBytes(s *JobSpec) (total int) {
	const framing = 2 // the lengths of a name and a value
	perTask := 0
	for name, value := range d.Env { // order does not matter: it is a sum
		perTask += framing + len(name) + len(value)
	}
	for i := range s.Tasks {
		if !s.Tasks[i].DriverKind().Process {
			continue
		}
		total += perTask
		for name := range s.Tasks[i].Env { // order does not matter: it is a sum
			total -= len(d.Env[name])
		}
	}
	return total
}

func (d *Defaults) fill(s *JobSpec) {
	s.Schedules, s.Tasks = slices.Clone(s.Schedules), slices.Clone(s.Tasks)
	s.History = s.History.Or(d.History)
	// A policy of the job would come before those of its schedules, for runs that none of them starts.
	if !slices.ContainsFunc(s.Schedules, func(own Schedule) bool { return own.Overlap != "" }) {
		s.RunOverlap = cmp.Or(s.RunOverlap, d.Overlap)
	}
	for i := range s.Schedules {
		if s.RunOverlap == "" {
			s.Schedules[i].Overlap = cmp.Or(s.Schedules[i].Overlap, d.Overlap)
		}
		s.Schedules[i].Timezone = cmp.Or(s.Schedules[i].Timezone, d.Timezone)
	}
	if d.Timezone != "" && len(s.Schedules) == 0 && s.usesZone() { // the specs of other jobs stay as they always were
		s.Timezone = cmp.Or(s.Timezone, d.Timezone)
	}
	if s.AfterWhen == AfterSameDay {
		s.AfterTimezone = cmp.Or(s.AfterTimezone, d.Timezone)
	}
	for i := range s.Tasks {
		d.fillTask(&s.Tasks[i])
	}
	if s.Notify = slices.Clone(s.Notify); len(s.NotifyOf(false)) == 0 {
		s.Notify = append(s.Notify, d.notifyFor(s)...)
	}
	for i := range s.Notify {
		if n := &s.Notify[i]; n.Kind == NotifyExec {
			n.User = cmp.Or(n.User, d.User)
		}
	}
}

// KeptBy returns the defaults that would not change a stored job. The job was applied before the others were set.
func (d *Defaults) KeptBy(stored *JobSpec) *Defaults {
	isKept := func(one Defaults) bool {
		filled := *stored
		return one.Fill(&filled) == nil && filled.SameDefinition(stored)
	}
	kept := *d
	for field, value := range reflect.ValueOf(&kept).Elem().Fields() {
		var one Defaults
		reflect.ValueOf(&one).Elem().FieldByIndex(field.Index).Set(value)
		if !isKept(one) {
			value.SetZero()
		}
	}
	return &kept
}

func (d *Defaults) fillTask(t *Task) {
	if t.DriverKind().Process {
		t.User = cmp.Or(t.User, d.User)
	}
	if t.DriverKind().Process && len(d.Env) > 0 {
		own := t.Env
		t.Env = maps.Clone(d.Env)
		maps.Copy(t.Env, own)
	}
	if t.HasDefaultStopAfter() {
		t.StopAfter = d.StopAfter
	}
	if !t.DriverKind().Instant && !t.OnlyWaits() {
		t.Retry, t.Timeout = cmp.Or(t.Retry, d.Retry), cmp.Or(t.Timeout, d.Timeout)
	}
}

// notifyFor returns the notify blocks without the event that the job cannot have.
func (d *Defaults) notifyFor(s *JobSpec) (blocks []Notify) {
	for _, n := range d.Notify {
		n.On = slices.DeleteFunc(slices.Clone(n.On), func(event string) bool { return event == EventSlow && !s.CanBeSlow() })
		if len(n.On) > 0 {
			blocks = append(blocks, n)
		}
	}
	return blocks
}

// Redacted returns the defaults without secrets, for clients.
func (d NamespaceDefaults) Redacted() NamespaceDefaults {
	d.Notify = (&JobSpec{Notify: d.Notify}).Redacted().Notify
	return d
}

// Sample returns a job that uses all the defaults, and that is valid if they are.
func (d *Defaults) Sample() *JobSpec {
	s := &JobSpec{
		Namespace: DefaultNamespace, Name: "defaults", ExpectedDuration: Day,
		Schedules: []Schedule{{Cron: "@daily"}}, Tasks: []Task{{Name: "t", Command: "t"}},
	}
	d.fill(s)
	s.Notify = d.Notify // also those without an event
	return s
}

// Validate returns the errors in the defaults, with paths relative to their block. It does not check the time zone.
func (d *Defaults) Validate() []*FieldError {
	if i := slices.IndexFunc(d.Notify, Notify.isCallback); i >= 0 {
		return []*FieldError{{Path: indexed("notify", i), Message: `defaults take notify "webhook" and notify "exec", for whole jobs`}}
	}
	errs := d.Sample().Validate()
	for _, e := range errs {
		e.Path = strings.TrimPrefix(e.Path, `task "t" `)
	}
	return errs
}

// ApplyDeclared atomically applies calendars, executor apps and namespace defaults together with the other objects of
// their files. Rest includes a new version of each job that uses a changed calendar.
type ApplyDeclared struct {
	Calendars []WorkCalendar      `codec:"c,omitempty"`
	Defaults  []NamespaceDefaults `codec:"d,omitempty"`
	Rest      ApplyReceivers      `codec:"r"`
	// Apps needs [FeatureHandlers].
	Apps []ExecutorApp `codec:"a,omitempty"`
	// Expect lists the revisions that objects must still have. It needs [FeatureRevisions].
	Expect []Revision `codec:"e,omitempty"`
}

// MaxNamespaceDefaults is the maximum number of namespaces that can have defaults.
const MaxNamespaceDefaults = 1000

// Kinds of a DeclaredResult.
const (
	DeclaredCalendar = "calendar"
	DeclaredDefaults = "defaults"
	DeclaredApp      = "executor_app"
)

// DeclaredResult is the result of applying one calendar, one executor app, or the defaults of one namespace.
type DeclaredResult struct {
	// Kind is the kind of object: calendar, executor_app or defaults.
	Kind string `json:"kind"`
	// Namespace is the namespace of the object.
	Namespace string `json:"namespace"`
	// Name is the name of the object. It is omitted for defaults.
	Name string `json:"name,omitempty"`
	// Created is true if the object did not exist before.
	Created bool `json:"created"`
	// Changed is true if the request created or modified the object.
	Changed bool `json:"changed"`
}

// String returns the kind and the name of the object.
func (r DeclaredResult) String() string {
	if r.Kind == DeclaredDefaults {
		return "defaults of namespace " + r.Namespace
	}
	return strings.ReplaceAll(r.Kind, "_", " ") + " " + JobKey{r.Namespace, r.Name}.String()
}

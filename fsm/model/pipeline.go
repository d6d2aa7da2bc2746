package model

import (
	"cmp"
	"slices"
	"strings"
)

// OtherJob identifies the job that a task with the job or wait driver refers to.
type OtherJob struct {
	// Job is the name of a job in the same namespace.
	Job string `codec:"j" json:"job"`
	// Params holds the parameter values for the run that the job driver starts.
	Params map[string]string `codec:"p,omitempty" json:"params,omitempty"`
	// Task makes the wait driver wait for one task instead of the whole run.
	Task string `codec:"t,omitempty" json:"task,omitempty"`
	// Time is the run.time of the run that the wait driver waits for. Defaults to the run.time of the waiting run.
	Time string `codec:"ti,omitempty" json:"time,omitempty"`
}

// Poll repeats a task for as long as its result means "not yet".
type Poll struct {
	// Every is the time from the end of one poll to the start of the next, at least 10s.
	Every Duration `codec:"e" json:"every"`
	// Timeout is the time limit for polling, counted from the start of the first poll.
	Timeout Duration `codec:"t" json:"timeout"`
	// NotYet lists the exit codes, or the statuses for the http driver, that mean "not yet". Defaults to exit code 1, or
	// status 404.
	NotYet []int `codec:"n,omitempty" json:"not_yet,omitempty"`
}

// MinPollEvery bounds the load that one polling shard puts on the log.
const MinPollEvery = Duration(10e9)

// LastPollTime is how long a poll that is due at the timeout may wait for a node, and how long it may then run.
const LastPollTime = MinPollEvery

// TimeoutOf returns the timeout of a shard's attempt that starts now, or 0 if it has none.
func (t *Task) TimeoutOf(s *Shard, now Time) Duration {
	if t.Poll == nil {
		return t.Timeout
	}
	left := t.Poll.Timeout
	if s.PollUntil != 0 {
		left = max(Duration(s.PollUntil-now), LastPollTime)
	}
	return min(left, cmp.Or(t.Timeout, left))
}

// NotYetCodes returns the codes after which the task is polled again.
func (t *Task) NotYetCodes() []int {
	switch {
	case t.Poll == nil:
		return nil
	case len(t.Poll.NotYet) > 0:
		return t.Poll.NotYet
	case t.HTTP != nil:
		return []int{404}
	}
	return []int{1}
}

// ExitCodes lists exit codes, or statuses for the http driver, that are not ordinary failures.
type ExitCodes struct {
	// Success lists the exit codes that count as a success. 0 always does.
	Success []int `codec:"s,omitempty" json:"success,omitempty"`
	// Skip lists the codes after which the task counts as skipped.
	Skip []int `codec:"k,omitempty" json:"skip,omitempty"`
	// NoRetry lists the codes that fail the task at once, whatever its retry block says.
	NoRetry []int `codec:"n,omitempty" json:"no_retry,omitempty"`
}

// CodeMeaning is the meaning of an exit code or an HTTP status for a task.
type CodeMeaning int

// The meanings of a code.
const (
	CodeFails CodeMeaning = iota
	CodeSucceeds
	CodeSkips
	CodeFailsForGood
	CodeNotYet
)

// MeaningOf returns the meaning that the task gives to the result of a failed attempt.
func (t *Task) MeaningOf(r *ExitResult) CodeMeaning {
	code, codes := r.Code(), cmp.Or(t.ExitCodes, &ExitCodes{})
	switch {
	case code == 0:
	case slices.Contains(t.NotYetCodes(), code):
		return CodeNotYet
	case slices.Contains(codes.Success, code):
		return CodeSucceeds
	case slices.Contains(codes.Skip, code):
		return CodeSkips
	case slices.Contains(codes.NoRetry, code):
		return CodeFailsForGood
	case r.BodyMismatch && t.Poll != nil:
		return CodeNotYet
	}
	return CodeFails
}

// File is a small text file that is stored with a job, and written to the working directory of its tasks.
type File struct {
	// Name is the relative path of the file, with slashes as separators.
	Name string `codec:"n" json:"name"`
	// Content is the text of the file.
	Content string `codec:"c,omitempty" json:"content"`
}

// InputFile is the name of the file that holds the standard input of an ad hoc command. Clients never see its content.
const InputFile = ".rota-standard-input"

func (t Task) hasInput() bool { return len(t.Files) > 0 && t.Files[0].Name == InputFile }

// MaxFiles is the maximum number of files of a job, and of each task. Their size counts toward MaxSpecBytes.
const MaxFiles = 64

// FilesOf returns the files that a task gets: those of the job that it does not replace, then its own.
func (s *JobSpec) FilesOf(t *Task) []File {
	if !t.DriverKind().Process || len(s.Files) == 0 {
		return t.Files
	}
	kept := slices.DeleteFunc(slices.Clone(s.Files), func(f File) bool {
		return slices.ContainsFunc(t.Files, func(own File) bool { return own.Name == f.Name })
	})
	return append(kept, t.Files...)
}

// Zone returns the name of the time zone of run.time: the job's own, or else the one that all its schedules have. Empty
// means UTC. ok is false if the schedules have different zones.
func (s *JobSpec) Zone() (name string, ok bool) {
	if s.Timezone != "" || len(s.Schedules) == 0 {
		return s.Timezone, true
	}
	name = s.Schedules[0].Timezone
	for i := range s.Schedules {
		if cmp.Or(s.Schedules[i].Timezone, "UTC") != cmp.Or(name, "UTC") {
			return "", false
		}
	}
	return name, true
}

// InheritTimezone gives the job's time zone to its schedules and to after_when = "same_day", unless they have their own.
func (s *JobSpec) InheritTimezone() {
	if s.Timezone == "" {
		return
	}
	for i := range s.Schedules {
		s.Schedules[i].Timezone = cmp.Or(s.Schedules[i].Timezone, s.Timezone)
	}
	if s.AfterWhen == AfterSameDay {
		s.AfterTimezone = cmp.Or(s.AfterTimezone, s.Timezone)
	}
}

// usesZone reports whether a task of the job reads run.time or may compute with dates.
func (s *JobSpec) usesZone() bool {
	for i := range s.Tasks {
		t := &s.Tasks[i]
		if t.AwaitsRun() && t.Other != nil && t.Other.Time != "" ||
			slices.ContainsFunc(t.Exprs, Expr.mayUseDates) || slices.ContainsFunc(t.References(), IsTimeReference) {
			return true
		}
	}
	return false
}

// mayUseDates reports whether the source mentions a function that depends on the time zone.
func (e Expr) mayUseDates() bool {
	return slices.ContainsFunc([]string{"dateadd", "datefloor", "formatdate", "timeadd", "unixtime"}, func(name string) bool {
		return strings.Contains(e.Source, name)
	})
}

// usesPipelines reports whether the job needs FeaturePipelines.
func (s *JobSpec) usesPipelines() bool {
	if s.Timezone != "" || s.Workspace || s.OutputFrom != "" || len(s.Files) > 0 {
		return true
	}
	for i := range s.Receivers {
		if sub := &s.Receivers[i]; slices.Contains(sub.Add, EventApproval) || slices.Contains(sub.Mute, EventApproval) {
			return true
		}
	}
	for i := range s.Tasks {
		if s.Tasks[i].usesPipelines() {
			return true
		}
	}
	return false
}

func (t *Task) usesPipelines() bool {
	if len(t.Exprs)+len(t.Files) > 0 || t.When != "" || t.Poll != nil || t.ExitCodes != nil || t.Shell != "" ||
		t.NoWorkspace || t.OnlyWaits() || t.Other != nil || t.Message != "" || t.RunIf == RunIfNoneFailed {
		return true
	}
	return slices.ContainsFunc(t.References(), func(name string) bool {
		_, whole := BodyReference(name)
		return whole || name == RunTimeReference
	})
}

package model

import (
	"slices"
	"time"
)

// Values of Task.OnIdle.
const (
	// OnIdleStop stops the attempt, which then counts as timed out. It is the default.
	OnIdleStop = "stop"
	// OnIdleAlert sends the event slow, and lets the attempt continue.
	OnIdleAlert = "alert"
)

// MinIdleTimeout is the shortest idle_timeout.
const MinIdleTimeout = Duration(time.Second)

// AlertsWhenIdle reports whether a silent attempt of the task causes an alert instead of being stopped.
func (t Task) AlertsWhenIdle() bool { return t.IdleTimeout > 0 && t.OnIdle == OnIdleAlert }

// CanBeSlow reports whether a run of the job can cause the event slow.
func (s *JobSpec) CanBeSlow() bool {
	return s.ExpectedDuration != 0 || slices.ContainsFunc(s.Tasks, Task.AlertsWhenIdle)
}

// slowNeeds is the error for a job that asks for the event slow but cannot cause it.
const slowNeeds = `%q needs the job's expected_duration, or a task with idle_timeout and on_idle = "alert"`

// idle checks what happens to a task that prints nothing.
func (v *validator) idle(path string, t *Task) {
	v.duration(path+" idle_timeout", t.IdleTimeout)
	v.ofProcesses(path+" idle_timeout", t, t.IdleTimeout != 0)
	v.choice(path+" on_idle", t.OnIdle)
	switch {
	case t.IdleTimeout > 0 && t.IdleTimeout < MinIdleTimeout:
		v.add(path+" idle_timeout", "%s is less than %s", t.IdleTimeout, MinIdleTimeout)
	case t.IdleTimeout > 0 && t.Timeout > 0 && t.IdleTimeout >= t.Timeout:
		v.add(path+" idle_timeout", "%s would never be reached, because the task's timeout is %s: choose a shorter time", t.IdleTimeout, t.Timeout)
	case t.IdleTimeout == 0 && t.OnIdle != "":
		v.add(path+" on_idle", `it has no effect without idle_timeout: add one, such as idle_timeout = "10m"`)
	}
}

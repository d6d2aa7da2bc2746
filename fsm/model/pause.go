package model

import (
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
)

// MaxPauses is the maximum number of active bulk pauses.
const MaxPauses = 256

// MaxPauseReason is the maximum size of the reason for a pause, in bytes.
const MaxPauseReason = 256

// PauseScope selects the jobs of a bulk pause by namespace and labels.
type PauseScope struct {
	// Namespace is the namespace of the paused jobs. It is omitted if the pause applies to all namespaces.
	Namespace string `codec:"ns,omitempty" json:"namespace,omitempty"`
	// Labels lists the labels that the paused jobs have, each as "key=value" or "key", sorted.
	Labels []string `codec:"l,omitempty" json:"labels,omitempty"`
}

// Has reports whether the scope includes the job of the given version.
func (s PauseScope) Has(v *JobVersion) bool {
	return (s.Namespace == "" || s.Namespace == v.Namespace) && v.Labels().Has(s.Labels)
}

// String returns the flags of "rota pause" that select the scope, quoted for a shell. Apply stores the result,
// so the characters that cause quoting must not change.
func (s PauseScope) String() string {
	flags := "--all"
	if s.Namespace != "" {
		flags = "--namespace " + s.Namespace
	}
	for _, label := range s.Labels {
		if strings.ContainsAny(label, " \t\n!\"#$&'()*;<>?[\\]^`{|}~") {
			label = input.ShellQuote(label)
		}
		flags += " --label " + label
	}
	return flags
}

// Pause is a bulk pause, or the individual pause of a job. While a bulk pause is active, any job that comes to match its
// namespace and labels is also paused.
type Pause struct {
	PauseScope
	// ID identifies the pause. The jobs that it has paused have this value as their pause_id. It is 0 for an
	// individual pause.
	ID int `codec:"id" json:"id"`
	// By identifies who started the pause, or last changed it.
	By string `codec:"b,omitempty" json:"by,omitempty"`
	// At is the time at which the pause began, or was last changed.
	At Time `codec:"a" json:"paused_at"`
	// Ending is true while the jobs of the pause are being resumed.
	Ending bool `codec:"e,omitempty" json:"ending,omitempty"`
	// Binding is true if the jobs cannot be resumed, run or retried until an admin ends the pause.
	Binding bool `codec:"bi,omitempty" json:"binding,omitempty"`
	// Until is the time at which the pause ends automatically. It is omitted if the pause has no time limit.
	Until Time `codec:"u,omitempty" json:"until,omitzero"`
	// Reason is the reason that was given for the pause.
	Reason string `codec:"r,omitempty" json:"reason,omitempty"`
}

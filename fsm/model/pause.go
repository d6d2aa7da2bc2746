package model

import "strings"

// MaxPauses bounds the pauses of many jobs that stand at a time.
const MaxPauses = 256

// PauseScope is the jobs of a pause: those of a namespace that have some labels.
type PauseScope struct {
	// Namespace is empty for all.
	Namespace string `codec:"ns,omitempty" json:"namespace,omitempty"`
	// Labels are "key=value" or "key", sorted.
	Labels []string `codec:"l,omitempty" json:"labels,omitempty"`
}

// Has reports whether the scope has the job of a version.
func (s PauseScope) Has(v *JobVersion) bool {
	return (s.Namespace == "" || s.Namespace == v.Namespace) && v.Labels().Has(s.Labels)
}

// String returns the flags of "rota pause" that name the scope, quoted for a shell.
func (s PauseScope) String() string {
	flags := "--all"
	if s.Namespace != "" {
		flags = "--namespace " + s.Namespace
	}
	for _, label := range s.Labels {
		if strings.ContainsAny(label, " \t\n!\"#$&'()*;<>?[\\]^`{|}~") {
			label = "'" + strings.ReplaceAll(label, "'", `'\''`) + "'"
		}
		flags += " --label " + label
	}
	return flags
}

// Pause is one of many jobs. While it stands, a job that enters its scope is paused too.
type Pause struct {
	PauseScope
	// ID is what the jobs that it has paused know it by.
	ID int    `codec:"id" json:"id"`
	By string `codec:"b,omitempty" json:"by,omitempty"`
	At Time   `codec:"a" json:"paused_at"`
	// Ending: its jobs are being resumed.
	Ending bool `codec:"e,omitempty" json:"ending,omitempty"`
	// Binding means that its jobs cannot be resumed, run or retried until an admin ends the pause.
	Binding bool `codec:"bi,omitempty" json:"binding,omitempty"`
}

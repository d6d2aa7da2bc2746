package model

import (
	"fmt"
	"slices"
	"strings"
)

// Limits of silences.
const (
	// MaxSilenceDuration is how long one silence may last, so that a forgotten silence ends by itself.
	MaxSilenceDuration = 30 * Day
	// MaxSilenceReason and MaxSilenceLabels are sizes in bytes.
	MaxSilenceReason = 256
	MaxSilenceLabels = 1024
	// MaxNamespaceSilences limits the active silences of one namespace, and separately those of nodes.
	MaxNamespaceSilences = 500
	// MaxLabelSilences limits the active silences by label of one namespace. Each event of a job is compared with all of them.
	MaxLabelSilences = 32
	// MaxSilences limits the stored silences of the cluster. Ended silences are removed early to stay within it.
	MaxSilences = 5000
	// KeepEndedSilences is how long a silence is still listed after its end.
	KeepEndedSilences = Day
)

// SilenceScope selects the alerts that a silence holds back. Exactly one of Job, Labels and Node is set.
type SilenceScope struct {
	// Namespace is the namespace of the silenced jobs. With labels it may be "*" for all namespaces. It is omitted for a
	// node.
	Namespace string `codec:"ns,omitempty" json:"namespace,omitempty"`
	// Job is the name of one job.
	Job string `codec:"j,omitempty" json:"job,omitempty"`
	// Labels selects the jobs that have all of these labels, each written as "key=value" or "key".
	Labels []string `codec:"l,omitempty" json:"labels,omitempty"`
	// Node is the name of a node. Only alerts about the node itself are held back, not those of the jobs that run there.
	Node string `codec:"n,omitempty" json:"node,omitempty"`
}

// Silence suppresses the alerts of some jobs or of a node for a limited time.
type Silence struct {
	// ID identifies the silence.
	ID string `codec:"id" json:"id"`
	SilenceScope
	// Reason is the explanation that the creator of the silence gave.
	Reason string `codec:"r,omitempty" json:"reason,omitempty"`
	// By identifies who created the silence.
	By string `codec:"b,omitempty" json:"by,omitempty"`
	// CreatedAt is the time at which the silence was created.
	CreatedAt Time `codec:"c" json:"created_at"`
	// EndsAt is when the silence ends, or when it ended.
	EndsAt Time `codec:"e" json:"ends_at"`
	// Ended is true once the silence has run out, been expired by a user, or been replaced.
	Ended bool `codec:"d,omitempty" json:"ended"`
	// Suppressed counts the notifications that the silence has held back.
	Suppressed int `codec:"s,omitempty" json:"suppressed"`
	// Withdrawing is true while notifications that were queued before the silence may remain to be withdrawn.
	Withdrawing bool `codec:"w,omitempty" json:"-"`
	// ModifyIndex is the log index of the latest change to this object.
	ModifyIndex uint64 `codec:"mi" json:"modify_index"`
}

// ActiveAt reports whether the silence holds back an event that occurs at the given time.
func (s *Silence) ActiveAt(at Time) bool { return !s.Ended && at < s.EndsAt }

// String describes the scope for users, as in "job backup".
func (s SilenceScope) String() string {
	switch {
	case s.Node != "":
		return "node " + s.Node
	case s.Job != "":
		return "job " + JobKey{s.Namespace, s.Job}.String()
	case s.Namespace == AllNamespaces:
		return "jobs with " + strings.Join(s.Labels, ", ") + " in all namespaces"
	}
	return "jobs with " + strings.Join(s.Labels, ", ") + " in the namespace " + s.Namespace
}

// Equal reports whether two scopes are the same. Their labels must be sorted.
func (s SilenceScope) Equal(other SilenceScope) bool {
	return s.Namespace == other.Namespace && s.Job == other.Job && s.Node == other.Node && slices.Equal(s.Labels, other.Labels)
}

// CoversJob reports whether the scope selects the job of a version.
func (s SilenceScope) CoversJob(v *JobVersion) bool {
	if s.Namespace != v.Namespace && s.Namespace != AllNamespaces {
		return false
	}
	return s.Job == v.Name || len(s.Labels) > 0 && v.Labels().Has(s.Labels)
}

// Validate checks the form of the scope, but not that its job or node exists. Its errors wrap ErrInvalid.
func (s SilenceScope) Validate() error {
	chosen := 0
	for _, set := range []bool{s.Job != "", len(s.Labels) > 0, s.Node != ""} {
		if set {
			chosen++
		}
	}
	switch {
	case chosen != 1:
		return fmt.Errorf("%w: a silence needs exactly one of job, labels and node", ErrInvalid)
	case s.Node != "" && s.Namespace != "":
		return fmt.Errorf("%w: a node belongs to no namespace: leave the namespace out", ErrInvalid)
	case s.Node == "" && s.Namespace == "", s.Job != "" && s.Namespace == AllNamespaces:
		return fmt.Errorf("%w: name the namespace of the job; only a silence by label can cover all namespaces", ErrInvalid)
	case TotalBytes(s.Labels)+len(s.Namespace) > MaxSilenceLabels:
		return fmt.Errorf("%w: the labels of a silence may have at most %d bytes", ErrInvalid, MaxSilenceLabels)
	}
	for _, label := range s.Labels {
		if label == "" || label[0] == '=' {
			return Reason("invalid_label").Errorf("%w: label %.64q: use KEY=VALUE, or KEY for any value", ErrInvalid, label)
		}
	}
	return nil
}

// IsNodeEvent reports whether an event of the cluster is about one node.
func IsNodeEvent(event string) bool {
	return event == EventNodeLost || event == EventNodeFaulty || event == EventClockOff || event == EventDiskFull
}

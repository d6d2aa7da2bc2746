package model

import (
	"maps"
	"slices"
	"strings"
)

// Selector selects jobs. A job must match all fields, and an empty field matches every job.
type Selector struct {
	Namespace string
	Name      string
	// Text holds words that must all occur in the name, ignoring case. A word with a slash must occur in "namespace/name".
	Text string
	// Labels have the form "key=value", or "key" to match any value.
	Labels []string
	// First and Last are inclusive bounds, ordered by namespace and then by name. They need not be existing jobs.
	First, Last JobKey
}

// Bounded reports whether First or Last is set.
func (s *Selector) Bounded() bool { return s.First != JobKey{} || s.Last != JobKey{} }

// LabelSet holds the labels of a job in one string, which can be searched without decoding the job. Each key and value
// ends with a byte that does not occur in UTF-8.
type LabelSet string

const labelEnd = "\xff"

func labelSetOf(labels map[string]string) LabelSet {
	var b strings.Builder
	for _, key := range slices.Sorted(maps.Keys(labels)) {
		b.WriteString(key + labelEnd + labels[key] + labelEnd)
	}
	return LabelSet(b.String())
}

// Get returns the value of a label, and reports whether the label exists.
func (s LabelSet) Get(key string) (value string, ok bool) {
	for rest := string(s); rest != ""; {
		var k string
		k, rest, _ = strings.Cut(rest, labelEnd)
		if value, rest, _ = strings.Cut(rest, labelEnd); k == key {
			return value, true
		}
	}
	return "", false
}

// Has reports whether the set contains all the given labels, which have the same form as in a Selector.
func (s LabelSet) Has(labels []string) bool {
	for _, label := range labels {
		key, want, exact := strings.Cut(label, "=")
		if value, ok := s.Get(key); !ok || exact && value != want {
			return false
		}
	}
	return true
}

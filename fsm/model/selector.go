package model

import (
	"maps"
	"slices"
	"strings"
)

// Selector chooses jobs. All of its fields must hold; an empty one always does.
type Selector struct {
	Namespace string
	Name      string
	// Text is a part of the name, or of "namespace/name", in any letter case.
	Text string
	// Labels are "key=value", or "key" for any value.
	Labels []string
	// First and Last are inclusive bounds, by namespace and then name. They need not be jobs.
	First, Last JobKey
}

// Bounded reports whether it has a first or a last job.
func (s *Selector) Bounded() bool { return s.First != JobKey{} || s.Last != JobKey{} }

// LabelSet is the labels of a job as one text, which can be searched without decoding the job. Keys and
// values end with a byte that UTF-8 does not have.
type LabelSet string

const labelEnd = "\xff"

func labelSetOf(labels map[string]string) LabelSet {
	var b strings.Builder
	for _, key := range slices.Sorted(maps.Keys(labels)) {
		b.WriteString(key + labelEnd + labels[key] + labelEnd)
	}
	return LabelSet(b.String())
}

// Get returns the value of a label, and whether there is one.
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

// Has reports whether each of the labels is there, which are written as in a Selector.
func (s LabelSet) Has(labels []string) bool {
	for _, label := range labels {
		key, want, exact := strings.Cut(label, "=")
		if value, ok := s.Get(key); !ok || exact && value != want {
			return false
		}
	}
	return true
}

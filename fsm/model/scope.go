package model

import (
	"regexp"
	"slices"
	"strings"
)

// Scope is the set of namespaces that a caller may read. The nil Scope contains all namespaces.
type Scope []string

// Has reports whether the scope contains a namespace.
func (s Scope) Has(namespace string) bool { return s == nil || slices.Contains(s, namespace) }

// ReadScope returns the namespaces that the token may read. A nil token may read all of them.
func (t *Token) ReadScope() Scope {
	if t == nil || !t.Isolated || slices.Contains(t.Namespaces, AllNamespaces) {
		return nil
	}
	return append(Scope{}, t.Namespaces...)
}

// HeldBy precedes, in the text of a cause, the list of runs that occupy a pool, a quota or a node. Each item of the
// list has the form "JOB (run ID)".
const HeldBy = "; held by "

// hiddenHolder replaces the name of a job that the reader may not see.
const hiddenHolder = "a job of another namespace"

// NameOf returns the name of a job, or a phrase that stands for it if the job is outside the scope.
func (s Scope) NameOf(job JobKey) string {
	if !s.Has(job.Namespace) {
		return hiddenHolder
	}
	return job.String()
}

// holderList matches such a list, also if its end was cut off. It stops at a quote, so it can be applied to JSON.
var holderList = regexp.MustCompile(HeldBy + `[^";\\]*`)

// HideHolders removes the names of jobs outside the scope from the causes in a string.
func (s Scope) HideHolders(text string) string {
	if s == nil || !strings.Contains(text, HeldBy) {
		return text
	}
	return holderList.ReplaceAllStringFunc(text, func(list string) string {
		items := strings.Split(strings.TrimPrefix(list, HeldBy), ", ")
		for i, item := range items {
			job, run, whole := strings.Cut(item, " (")
			if strings.Contains(job, " ") { // no name has a space
				continue
			}
			namespace, _, qualified := strings.Cut(job, "/")
			if !qualified {
				namespace = DefaultNamespace
			}
			switch {
			case !whole && !(qualified && s.Has(namespace)):
				items[i] = hiddenHolder
			case !s.Has(namespace):
				items[i] = hiddenHolder + " (" + run
			}
		}
		return HeldBy + strings.Join(items, ", ")
	})
}

package model

import (
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// Scope is the set of namespaces that a caller may read. The nil Scope contains all namespaces.
type Scope []string

// Has reports whether the scope contains a namespace.
func (s Scope) Has(namespace string) bool { return s == nil || slices.Contains(s, namespace) }

// ReadScope returns the namespaces that the token may read. A nil token may read all of them.
func (t *Token) ReadScope() Scope {
	if t != nil && t.Role == RoleRunner {
		scope := Scope{}
		for _, job := range t.Jobs {
			if !slices.Contains(scope, job.Namespace) {
				scope = append(scope, job.Namespace)
			}
		}
		return scope
	}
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

// Holder returns an item of the list that follows [HeldBy]. [Scope.HideHolders] depends on this form.
func Holder(job JobKey, run string) string { return job.String() + " (run " + run + ")" }

// NameOf returns the name of a job, or a phrase that stands for it if the job is outside the scope.
func (s Scope) NameOf(job JobKey) string {
	if !s.Has(job.Namespace) {
		return hiddenHolder
	}
	return job.String()
}

// ReasonFor returns the reason of a node's fault for a reader with that scope. The reason is the error of a task, which
// may name its files, so readers from other namespaces get the error of the node's own probe instead.
func (f *NodeFault) ReasonFor(scope Scope) string {
	switch {
	case len(f.Failed) == 0 || scope.Has(f.Failed[0].Namespace):
		return f.Reason
	case f.ProbeError != "":
		return f.ProbeError
	}
	return "a task of another namespace failed to start"
}

// holderList matches such a list, also if its end was cut off. It stops at a quote, so it can be applied to JSON. It
// requires the form of the first item, so that it leaves other text alone.
var holderList = lazyregexp.New(HeldBy + `(?:` + hiddenHolder + `|[^\s";\\]+) \(run [^";\\]*`)

// HideHolders removes the names of jobs outside the scope from the causes in a string.
func (s Scope) HideHolders(text string) string {
	if s == nil || !strings.Contains(text, HeldBy) {
		return text
	}
	return holderList().ReplaceAllStringFunc(text, func(list string) string {
		items := strings.Split(strings.TrimPrefix(list, HeldBy), ", ")
		for i, item := range items {
			job, run, whole := strings.Cut(item, " (")
			if strings.Contains(strings.TrimRight(job, " …"), " ") { // no name has a space, but a cut may follow one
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

package model

import "slices"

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

package api

import "net/url"

// Selection chooses jobs. All of its fields must hold.
type Selection struct {
	// Namespace may be AllNamespaces; empty is the default one.
	Namespace string
	// Job is a whole name, Text a part of one in any letter case.
	Job, Text string
	// Labels are "key=value", or "key" for any value.
	Labels []string
}

// query returns the selection with other parameters, which are as for queryOf.
func (s Selection) query(pairs ...string) url.Values {
	q := queryOf(append(pairs, "namespace", s.Namespace, "job", s.Job, "q", s.Text)...)
	if len(s.Labels) > 0 {
		q["label"] = s.Labels
	}
	return q
}

// Period is the times from From on and before To. Each is RFC 3339, or a duration from cluster time such
// as "-2h"; empty is left to the server.
type Period struct {
	From, To string
}

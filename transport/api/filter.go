package api

import "net/url"

// Selection selects jobs. A job must match all fields that are set.
type Selection struct {
	// Namespace is a namespace or AllNamespaces. Empty means the default namespace.
	Namespace string
	// Job matches a whole name. Text holds words that must all occur in a name, ignoring case.
	Job, Text string
	// Labels have the form "key=value", or "key" to match any value.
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

// Period is a time range that includes From and excludes To. Each is a time in RFC 3339 format, or a duration relative
// to cluster time, such as "-2h". Empty means the server's default.
type Period struct {
	From, To string
}

package tree

import (
	"iter"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/scheduling/importer/draft"
)

// Node is a scalar, a list or an object.
type Node struct {
	// Key is its name in its object.
	Key  string
	Line int
	// Text is a scalar as a string; null is empty.
	Text string
	// Children are the elements of a list, or the members of an object.
	Children []*Node
	IsList   bool
	// Source is how it was written, where that is known.
	Source string
	read   bool
	// fromYAML is true for a scalar of a YAML file, and notBool once Bool has failed to read the node.
	fromYAML, notBool bool
}

func sameKey(a, b string) bool {
	return strings.EqualFold(strings.ReplaceAll(a, "_", ""), strings.ReplaceAll(b, "_", ""))
}

// List returns the members with one of these keys; for one that is a list, its elements.
func (n *Node) List(keys ...string) (list []*Node) {
	if n == nil {
		return nil
	}
	for _, child := range n.Children {
		if !slices.ContainsFunc(keys, func(key string) bool { return sameKey(key, child.Key) }) {
			continue
		}
		if child.read = true; child.IsList {
			list = append(list, child.Children...)
		} else if child.Text != "" || child.Children != nil {
			list = append(list, child)
		}
	}
	return list
}

// Has reports whether there is a member with the key, even an empty one.
func (n *Node) Has(key string) bool {
	return n != nil && slices.ContainsFunc(n.Children, func(child *Node) bool { return sameKey(key, child.Key) })
}

// Walk calls visit for the node and for all nodes below it.
func (n *Node) Walk(visit func(*Node)) {
	if n == nil {
		return
	}
	visit(n)
	for _, child := range n.Children {
		child.Walk(visit)
	}
}

// Count returns the number of nodes that Walk visits.
func (n *Node) Count() (count int) {
	n.Walk(func(*Node) { count++ })
	return count
}

// Get returns the last of List, or nil.
func (n *Node) Get(keys ...string) *Node {
	if list := n.List(keys...); len(list) > 0 {
		return list[len(list)-1]
	}
	return nil
}

// String returns the text of a member.
func (n *Node) String(keys ...string) string {
	if child := n.Get(keys...); child != nil {
		return child.Text
	}
	return ""
}

// Strings returns the texts of a list.
func (n *Node) Strings(keys ...string) (texts []string) {
	for _, child := range n.List(keys...) {
		texts = append(texts, child.Text)
	}
	return texts
}

// Parse returns a member as parse reads it, or otherwise. One that parse refuses counts as not read.
func Parse[T any](n *Node, parse func(string) (T, error), otherwise T, keys ...string) T {
	child := n.Get(keys...)
	if child == nil {
		return otherwise
	}
	value, err := parse(child.Text)
	if err != nil {
		child.read = false
		return otherwise
	}
	return value
}

// Int returns a member that is a whole number of at most 32 bits, or otherwise.
func (n *Node) Int(otherwise int, keys ...string) int {
	return int(Parse(n, func(s string) (int64, error) { return strconv.ParseInt(s, 10, 32) }, int64(otherwise), keys...))
}

// Seconds returns a member that is a number of seconds above 0, or 0.
func (n *Node) Seconds(keys ...string) time.Duration {
	return time.Duration(max(0, n.Int(0, keys...))) * time.Second
}

// Bool returns a member that is a boolean, or otherwise. NoteRest pauses the job if the member has another value.
func (n *Node) Bool(otherwise bool, keys ...string) bool {
	child := n.Get(keys...)
	if child == nil {
		return otherwise
	}
	value, err := child.parseBool()
	if err != nil {
		child.notBool = true
		return otherwise
	}
	return value
}

// parseBool also accepts the words of YAML 1.1 in a YAML file, as Kubernetes does.
func (n *Node) parseBool() (bool, error) {
	if n.fromYAML {
		switch strings.ToLower(n.Text) {
		case "y", "yes", "on":
			return true, nil
		case "n", "no", "off":
			return false, nil
		}
	}
	return strconv.ParseBool(n.Text)
}

// Pairs returns the keys and texts of a member that is an object.
func (n *Node) Pairs(keys ...string) iter.Seq2[string, string] {
	return func(yield func(string, string) bool) {
		for _, object := range n.List(keys...) {
			for _, child := range object.Children {
				if child.read = true; !yield(child.Key, child.Text) {
					return
				}
			}
		}
	}
}

// Skip marks the named members and their contents as read, and reports whether any of them is not empty.
func (n *Node) Skip(keys ...string) (found bool) {
	for _, child := range n.List(keys...) {
		found = found || !child.empty()
		child.Walk(func(below *Node) { below.read = true })
	}
	return found
}

func (n *Node) empty() bool {
	return (n.Text == "" || n.Text == "0" || n.Text == "false") && !slices.ContainsFunc(n.Children, func(c *Node) bool { return !c.empty() })
}

// NoteRest notes the members that were not read and hold something. It pauses the job if a boolean could not be read,
// because that may be the setting that disabled the job.
func (n *Node) NoteRest(job *draft.Job) {
	n.Walk(func(member *Node) {
		if member.notBool {
			job.NoteAt(job.File, member.Line, draft.Paused, "%s is %.40q: change it to true or false, and import the job again", member.Key, member.Text)
		}
	})
	if rest := n.rest(); len(rest) > 0 {
		job.Notef(draft.Partial, "these settings were not imported: %s", strings.Join(slices.Compact(slices.Sorted(slices.Values(rest))), ", "))
	}
}

func (n *Node) rest() (keys []string) {
	if n == nil {
		return nil
	}
	for _, child := range n.Children {
		if child.read || n.IsList {
			keys = append(keys, child.rest()...)
		} else if !child.empty() {
			keys = append(keys, child.Key)
		}
	}
	return keys
}

// NewJob returns a job that stands where the node does, with the label of its format.
func (n *Node) NewJob(file, format string) *draft.Job {
	return &draft.Job{File: file, Line: n.Line, Source: n.Source, Labels: map[string]string{"imported": format}}
}

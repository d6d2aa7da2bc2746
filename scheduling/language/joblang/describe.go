package joblang

import (
	"slices"
	"strings"
)

// A Fact is one property of an entry, for display.
type Fact struct{ Name, Value string }

// Facts returns the properties of an entry other than its summary and its example.
func (e *Entry) Facts() (facts []Fact) {
	add := func(name, value string) {
		if value != "" {
			facts = append(facts, Fact{name, value})
		}
	}
	add("Type", e.Type)
	if e.Required {
		add("Required", "yes")
	}
	add("Default", e.Default)
	if e.IsBlock() {
		add("Kinds", strings.Join(e.Values, ", "))
	} else {
		add("Values", strings.Join(e.Values, ", "))
	}
	add("Only for", strings.Join(e.OnlyFor, ", "))
	add("In other tools", strings.Join(e.OtherNames, ", "))
	add("Manual", "docs/"+e.Page)
	return facts
}

// Accepted returns the attributes and blocks that a block accepts. kind is its first label or the driver of a task, and
// may be empty if it is unknown.
func (e *Entry) Accepted(kind string) []*Entry {
	return slices.DeleteFunc(slices.Clone(e.Children), func(child *Entry) bool {
		return child.refused || kind != "" && len(child.OnlyFor) > 0 && !slices.Contains(child.OnlyFor, kind)
	})
}

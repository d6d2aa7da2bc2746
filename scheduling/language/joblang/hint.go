package joblang

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// Hint says what to write instead of a name that a block does not accept, or returns "" if it knows nothing about the
// name. meant is the entry that does the job, if there is one. It can belong to another block.
func (e *Entry) Hint(name string) (hint string, meant *Entry) {
	name = normalName(name)
	if advice := e.adviceFor(name); advice != "" {
		return advice, cmp.Or(knownAs(e.Children, name), knownAs(e.Child("task").blocks(), name))
	}
	if e.IsWrapper(name) {
		return "Remove it, and put its content directly in the " + e.Name + ".", nil
	}
	meant = e.nearest(name)
	if meant == nil {
		return "", nil
	}
	hint, example := "Use "+meant.title(), meant.Example
	switch place := meant.parent; {
	case place == e:
	case place.parent == nil:
		hint += " outside the job"
	case !meant.IsBlock() && len(place.labels) == 0:
		hint, example = hint+" in "+place.location(e), place.exampleWith(meant)
	default:
		hint += " in " + place.location(e)
	}
	if !meant.IsBlock() {
		hint += ": " + strings.ToLower(meant.Summary[:1]) + strings.TrimSuffix(meant.Summary[1:], ".")
	}
	return hint + "." + meant.restriction() + ExampleSentence(example), meant
}

// blocks returns the blocks inside a block. e may be nil.
func (e *Entry) blocks() []*Entry {
	if e == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(e.Children), func(child *Entry) bool { return !child.IsBlock() })
}

// IsWrapper reports whether other tools enclose some of a block's content in a further block or map of the given name.
func (e *Entry) IsWrapper(name string) bool { return slices.Contains(e.wrappers, normalName(name)) }

// nearest returns the entry with the given name, or with that name in other tools, that is closest to a block. It
// searches the block at any depth, and then the blocks around it.
func (e *Entry) nearest(name string) *Entry {
	inside := slices.DeleteFunc(e.descendants(), func(c *Entry) bool { return c.refused })
	found := cmp.Or(e.Child(name), knownAs(e.Children, name), named(inside, name), knownAs(inside, name))
	for outer := e.parent; found == nil && outer != nil; outer = outer.parent {
		found = cmp.Or(outer.Child(name), knownAs(outer.Children, name))
	}
	return found
}

// knownAs returns the first entry for which other tools have the given name, or nil.
func knownAs(entries []*Entry, name string) *Entry {
	if i := slices.IndexFunc(entries, func(e *Entry) bool { return slices.Contains(e.OtherNames, name) }); i >= 0 {
		return entries[i]
	}
	return nil
}

// normalName converts names such as timeout-minutes and activeDeadlineSeconds to lower case with underscores.
func normalName(name string) string {
	var b strings.Builder
	previous := '_'
	for _, r := range strings.ReplaceAll(name, "-", "_") {
		if unicode.IsUpper(r) && unicode.IsLower(previous) {
			b.WriteByte('_')
		}
		b.WriteRune(unicode.ToLower(r))
		previous = r
	}
	return b.String()
}

func (e *Entry) title() string {
	if e.IsBlock() {
		return "the " + e.Name + " block"
	}
	return strconv.Quote(e.Name)
}

// location names a block for a reader who is in another block, as in "the retry block of the task".
func (e *Entry) location(from *Entry) string {
	switch {
	case e.parent.parent == nil, e.Name == "task":
		return "the " + e.Name
	case e.parent == from:
		return e.title()
	}
	return e.title() + " of the " + e.parent.Name
}

// restriction returns a sentence about the drivers that accept an attribute, with a leading space, or "".
func (e *Entry) restriction() string {
	if len(e.OnlyFor) == 0 || e.parent.Child("driver") == nil {
		return ""
	}
	return ` It needs driver = "` + strings.Join(e.OnlyFor, `" or "`) + `".`
}

// exampleWith returns an example of a block that has the given attribute and those that the block requires.
func (e *Entry) exampleWith(attribute *Entry) string {
	var lines []string
	for _, child := range e.Children {
		if child == attribute || child.Required {
			lines = append(lines, child.Example)
		}
	}
	return blockExample(e.Name, strings.Join(lines, ";"))
}

// ExampleSentence returns the end of an error message that shows an example.
func ExampleSentence(example string) string {
	if strings.Contains(example, "\n") {
		return " For example:\n\n" + example
	}
	return " For example: " + example
}

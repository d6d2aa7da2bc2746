package send

import (
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// note is what people read, before a service gives it its form. Each text is one line of valid UTF-8.
type note struct {
	locale
	title string
	facts []string
	// list has the first entries of a group, more counts the others.
	list []string
	more int
	// output are the last lines of an attempt, under a caption.
	caption string
	output  []string
	link    string
	// bad: it has a problem that is not over.
	bad bool
}

const linkText = "Open in rota"

// lines returns all between the title and the lines of output.
func (n *note) lines() []string {
	lines := slices.Concat(n.facts, n.list)
	if n.more > 0 {
		lines = append(lines, n.sprintf("and %d more", n.more))
	}
	if len(n.output) > 0 {
		lines = append(lines, n.caption)
	}
	return lines
}

// body returns all but the title as plain text. quote is applied to all that users may have written.
func (n *note) body(quote func(string) string) string {
	lines := each(n.lines(), "", quote)
	lines = append(lines, each(n.output, "  ", quote)...)
	if n.link != "" {
		lines = append(lines, n.link)
	}
	return strings.Join(lines, "\n")
}

// text returns all but the title, for a reader that knows no markup.
func (n *note) text() string { return n.body(verbatim) }

func verbatim(line string) string { return line }

// markdown returns the note in what DingTalk and WeCom know of that. newline is what ends a line there.
func (n *note) markdown(newline string) string {
	parts := []string{"### " + inert(n.title)}
	if lines := n.lines(); len(lines) > 0 {
		parts = append(parts, strings.Join(each(lines, "", inert), newline))
	}
	if len(n.output) > 0 {
		parts = append(parts, strings.Join(each(n.output, "> ", inert), newline))
	}
	if n.link != "" {
		parts = append(parts, "["+n.tr(linkText)+"]("+n.link+")")
	}
	return strings.Join(parts, "\n\n")
}

func each(lines []string, prefix string, f func(string) string) []string {
	out := make([]string, len(lines))
	for i, line := range lines {
		out[i] = prefix + f(line)
	}
	return out
}

// mentions returns whom the note calls on: no one, unless it is bad news.
func (n *note) mentions(t *try) []string {
	if !n.bad {
		return nil
	}
	return t.spec.Mention
}

// within shortens the note until render makes at most limit bytes of it, and returns these.
func (n *note) within(limit int, render func(*note) string) string {
	for n.size() > limit && n.shorten() { // to count is cheaper than to render, and no form is shorter
		continue
	}
	for {
		if out := render(n); len(out) <= limit || !n.shorten() {
			return out
		}
	}
}

// size returns the bytes of its lines.
func (n *note) size() (size int) {
	for _, lines := range [][]string{n.facts, n.list, n.output} {
		for _, line := range lines {
			size += len(line)
		}
	}
	return size
}

// shorten takes away a little of what matters least, and reports whether there was any. The link stays.
func (n *note) shorten() bool {
	const few, short = 3, 160
	longest := n.longest()
	switch {
	case len(n.output) > few:
		n.output = n.output[1:]
	case len(n.list) > few:
		n.dropEntry()
	case len(*longest) > short:
		*longest = model.Abridged(*longest, len(*longest)*3/4)
	case len(n.output) > 0:
		n.output = n.output[1:]
	case len(n.list) > 0:
		n.dropEntry()
	case len(n.facts) > 0:
		n.facts = n.facts[:len(n.facts)-1]
	default:
		return false
	}
	return true
}

func (n *note) dropEntry() { n.list, n.more = n.list[:len(n.list)-1], n.more+1 }

// longest returns the longest line but the title.
func (n *note) longest() *string {
	longest := &n.caption
	for _, lines := range [][]string{n.facts, n.list, n.output} {
		for i := range lines {
			if len(lines[i]) > len(*longest) {
				longest = &lines[i]
			}
		}
	}
	return longest
}

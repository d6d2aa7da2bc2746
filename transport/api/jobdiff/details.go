package jobdiff

import (
	"encoding/json"
	"strings"

	"github.com/aymanbagabas/go-udiff"

	"github.com/rota-scheduler/rota/transport/api"
)

// DetailLine is one line of the description of a change.
type DetailLine struct {
	// Sign is "+", "-" or " " for a line of a script that was added, removed or kept, and empty for any other line.
	Sign string
	// Text has no newline, but may contain other control characters.
	Text string
}

// contextLines is the number of unchanged lines that are shown around a changed line.
const contextLines = 2

// Details describes a change for people. A string of several lines, such as a script, is compared line by line; any
// other change is described by [Line].
func Details(c api.SpecChange) []DetailLine {
	before, okBefore := stringOf(c.Old)
	after, okAfter := stringOf(c.New)
	severalLines := func(s string) bool { return strings.Contains(strings.TrimSuffix(s, "\n"), "\n") }
	if !okBefore || !okAfter || !severalLines(before) && !severalLines(after) {
		return []DetailLine{{Text: Line(c)}}
	}
	unified, err := udiff.ToUnified("", "", before, udiff.Lines(before, after), contextLines)
	if err != nil {
		return []DetailLine{{Text: Line(c)}}
	}
	details := []DetailLine{{Text: c.Path + ":"}}
	for line := range strings.Lines(unified) {
		switch line = strings.TrimSuffix(line, "\n"); {
		case strings.HasPrefix(line, "@@"), strings.HasPrefix(line, `\`): // a hunk's header, or the note on a missing newline
			details = append(details, DetailLine{Text: "  " + line})
		case len(details) > 1: // the lines before the first hunk name files
			details = append(details, DetailLine{Sign: line[:1], Text: line[1:]})
		}
	}
	return details
}

// stringOf returns the value of an attribute if it is a string, and "" if the attribute is not set.
func stringOf(value any) (text string, ok bool) {
	encoded, err := encodeValue(value)
	ok = err == nil && json.Unmarshal(encoded, &text) == nil
	return text, ok
}

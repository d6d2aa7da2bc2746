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

const (
	// contextLines is the number of unchanged lines that are shown around a changed line.
	contextLines = 2
	// shortValue is the length up to which two values are easy to compare on one line.
	shortValue = 80
	// maxCommonStart is the length in bytes above which the common prefix of a removed and an added line is shortened.
	maxCommonStart = 400
)

// Details describes a change for people. Long values, and strings of several lines such as scripts, are compared line by
// line; any other change is described by [Line].
func Details(c api.SpecChange) []DetailLine {
	before, after := textOf(c.Old), textOf(c.New)
	severalLines := func(s string) bool { return strings.Contains(strings.TrimSuffix(s, "\n"), "\n") }
	long := before != "" && after != "" && before != after && max(len(before), len(after)) > shortValue
	if !long && !severalLines(before) && !severalLines(after) {
		return []DetailLine{{Text: Line(c)}}
	}
	if !strings.Contains(before+after, "\n") { // avoid the note on a missing newline
		before, after = before+"\n", after+"\n"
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
	shortenCommonStarts(details)
	return details
}

// shortenCommonStarts pairs each removed line with the line that replaces it, and omits most of a long common prefix.
// A reader, or an output that cuts long lines, would otherwise miss the change.
func shortenCommonStarts(details []DetailLine) {
	var removed []*DetailLine
	for i := range details {
		switch line := &details[i]; {
		case line.Sign == "-":
			removed = append(removed, line)
		case line.Sign == "+" && len(removed) > 0:
			old, same := removed[0], 0
			for same < min(len(old.Text), len(line.Text)) && old.Text[same] == line.Text[same] {
				same++
			}
			if same > maxCommonStart {
				cut := same - shortValue
				old.Text, line.Text = "…"+strings.ToValidUTF8(old.Text[cut:], ""), "…"+strings.ToValidUTF8(line.Text[cut:], "")
			}
			removed = removed[1:]
		case line.Sign == " ":
			removed = nil
		}
	}
}

// textOf returns the value of an attribute if it is a string, "" if the attribute is not set, and otherwise its JSON.
func textOf(value any) (text string) {
	encoded, err := encodeValue(value)
	if err == nil && json.Unmarshal(encoded, &text) != nil {
		return string(encoded)
	}
	return text
}

package send

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Bounds of what a note takes of users' text.
const (
	maxLine        = 500 // bytes
	maxOutputLines = 15
)

// terminalCodes are control sequences such as colours, commands such as a window's title, and short escapes.
var terminalCodes = lazyregexp.New(`(\x1b\[|\x{9b})[0-?]*[ -/]*[@-~]|\x1b\][^\x07\x1b\n]*(\x07|\x1b\\)?|\x1b[ -/]*[0-~]`)

// oneLine returns a text as one line of valid UTF-8, without terminal codes and control characters.
func oneLine(text string) string {
	if text = strings.ToValidUTF8(text, "\uFFFD"); strings.Contains(text, "\x1b") || strings.Contains(text, "\u009b") {
		text = terminalCodes().ReplaceAllString(text, "")
	}
	return strings.TrimRightFunc(strings.Map(func(r rune) rune {
		switch {
		case r == '\t', r == '\n', r == '\u2028', r == '\u2029':
			return ' '
		case unicode.IsControl(r), unicode.Is(unicode.Bidi_Control, r):
			return -1
		}
		return r
	}, text), unicode.IsSpace)
}

// lastLines returns the last lines of an output that are not empty, as a terminal would leave them.
func lastLines(tail []byte) []string {
	var lines []string
	for _, line := range slices.Backward(strings.Split(string(model.WholeRunes(tail)), "\n")) {
		line = strings.TrimRight(line, "\r")
		line = oneLine(line[strings.LastIndexByte(line, '\r')+1:]) // a progress bar overwrites itself
		if line != "" {
			lines = append(lines, model.Abridged(line, maxLine))
		}
		if len(lines) == maxOutputLines {
			break
		}
	}
	slices.Reverse(lines)
	return lines
}

// inert returns a line in which a chat finds no mention, link or markdown. DingTalk, WeCom and Feishu document no way
// to escape these, so each sign becomes its full-width twin, which reads the same.
func inert(line string) string {
	out := make([]byte, 0, len(line))
	indent := len(line) - len(strings.TrimLeft(line, " "))
	for i := range len(line) {
		if c := line[i]; i >= indent && isMarkup(line[indent:i], c, line[i+1:]) {
			out = utf8.AppendRune(out, rune(c)-'!'+'！')
		} else {
			out = append(out, c)
		}
	}
	return string(out)
}

// isMarkup reports whether a chat may read c as more than text, between the rest of its line.
func isMarkup(before string, c byte, after string) bool {
	inWord := func(r rune, _ int) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
	switch c {
	case '<', '>', '[', ']', '*', '`', '~', '@', '#', '|':
		return true
	case '-', '+', '=': // a list, a rule or a heading
		return before == ""
	case '_': // within a word it is no emphasis, and names can still be copied
		return !inWord(utf8.DecodeLastRuneInString(before)) || !inWord(utf8.DecodeRuneInString(after))
	case ':':
		return strings.HasPrefix(after, "/")
	case '&': // an entity
		return strings.HasPrefix(strings.TrimLeftFunc(after, func(r rune) bool { return inWord(r, 0) }), ";")
	case '.', ')':
		numbered := before != "" && len(before) < 10 && strings.Trim(before, "0123456789") == "" && (after == "" || after[0] == ' ')
		return numbered || c == '.' && strings.EqualFold(before[max(len(before)-3, 0):], "www")
	}
	return false
}

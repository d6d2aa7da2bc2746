// Package linematch finds the lines of a text that match a regular expression.
//
// Package regexp is much slower than grep. If every match must contain one of a few strings, a [Matcher] therefore gives
// it only the lines that contain one. The result is always that of package regexp.
package linematch

import (
	"bytes"
	"errors"
	"fmt"
	"iter"
	"regexp"
	"regexp/syntax"
	"strings"
)

// Limits of a pattern. Matching takes time in proportion to the length of the text and the size of the program.
const (
	MaxPattern      = 1024
	maxInstructions = 2000
)

// Matcher matches lines against one pattern. It is not safe for concurrent use.
type Matcher struct {
	re     *regexp.Regexp
	filter literalFilter
	size   int
}

// Compile parses a pattern in the syntax of package regexp.
func Compile(pattern string, ignoreCase bool) (*Matcher, error) {
	switch {
	case len(pattern) > MaxPattern:
		return nil, fmt.Errorf("the pattern has %d bytes, at most %d are allowed", len(pattern), MaxPattern)
	case strings.Contains(pattern, "\n"):
		return nil, errors.New("the pattern contains a line break, but each line is matched separately; use A|B to find either A or B")
	}
	flags, prefix := syntax.Perl, ""
	if ignoreCase {
		flags, prefix = flags|syntax.FoldCase, "(?i)"
	}
	tree, err := syntax.Parse(pattern, flags)
	if invalid, ok := errors.AsType[*syntax.Error](err); ok {
		return nil, fmt.Errorf(`%s in %q; the pattern is a regular expression, so write \ before any of ()[]{}.*+?|^$\ to find that character`, invalid.Code, invalid.Expr)
	}
	if err != nil {
		return nil, err
	}
	tree = tree.Simplify()
	program, err := syntax.Compile(tree)
	if err != nil || len(program.Inst) > maxInstructions {
		return nil, errors.New("the pattern is too complex; use fewer repetitions")
	}
	m := &Matcher{size: len(program.Inst)}
	if m.re, err = regexp.Compile(prefix + pattern); err != nil {
		return nil, err
	}
	if needles := required(tree); selective(needles) {
		m.filter.needles = needles
	}
	return m, nil
}

// Slowness returns a number from 1 to 16. A caller that divides the size of its texts by it limits the time of one call
// of Lines to about a second, whatever the pattern.
func (m *Matcher) Slowness() int { return 1 + m.size*15/maxInstructions }

// Line is the position of a matching line in a text.
type Line struct {
	// Start and End enclose the line with its line break, if it has one.
	Start, End int
}

// Lines yields the matching lines of a text. A carriage return at the end of a line is not part of the matched text, so
// that $ also works for the output of programs that write Windows line breaks.
func (m *Matcher) Lines(text []byte) iter.Seq[Line] {
	return func(yield func(Line) bool) {
		m.filter.reset(text)
		for from := 0; from < len(text); {
			at := m.filter.next(from)
			if at < 0 {
				return
			}
			line := Line{Start: from + bytes.LastIndexByte(text[from:at], '\n') + 1, End: len(text)}
			if i := bytes.IndexByte(text[at:], '\n'); i >= 0 {
				line.End = at + i + 1
			}
			if m.re.Match(trimBreak(text[line.Start:line.End])) && !yield(line) {
				return
			}
			from = line.End
		}
	}
}

// Find returns where the first match in a matching line begins.
func (m *Matcher) Find(line []byte) int {
	if at := m.re.FindIndex(trimBreak(line)); at != nil {
		return at[0]
	}
	return 0
}

func trimBreak(line []byte) []byte {
	return bytes.TrimSuffix(bytes.TrimSuffix(line, []byte("\n")), []byte("\r"))
}

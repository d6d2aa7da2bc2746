package render

import (
	"strings"

	"github.com/mitchellh/go-wordwrap"
)

// Wrap breaks a text at spaces into lines of at most the given width, each of which begins with the indent. A word that
// is too long for a line stays whole.
func Wrap(text, indent string, width int) (lines []string) {
	for line := range strings.SplitSeq(wordwrap.WrapString(text, uint(max(width-len(indent), narrowest))), "\n") {
		lines = append(lines, indent+line)
	}
	return lines
}

// Fold breaks a text into the rows that a terminal of that width would show, for a [Painter]. A line that takes several
// rows loses its colors, because rows are drawn separately.
func Fold(text string, width int) (rows []string) {
	for line := range strings.Lines(text) {
		line = strings.TrimSuffix(line, "\n")
		plain := Printed([]byte(line))
		if Width(plain) <= width {
			rows = append(rows, line)
			continue
		}
		var c cellCounter
		from := 0
		for i, r := range plain {
			c.add(r)
			if c.cells > width && i > from {
				rows, from, c = append(rows, plain[from:i]), i, cellCounter{}
				c.add(r)
			}
		}
		rows = append(rows, plain[from:])
	}
	return rows
}

package render

import (
	"strings"

	"github.com/mitchellh/go-wordwrap"
	"github.com/rivo/uniseg"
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
		from, cells := 0, 0
		for clusters := uniseg.NewGraphemes(plain); clusters.Next(); {
			cells += clusters.Width()
			if start, _ := clusters.Positions(); cells > width && start > from {
				rows, from, cells = append(rows, plain[from:start]), start, clusters.Width()
			}
		}
		rows = append(rows, plain[from:])
	}
	return rows
}

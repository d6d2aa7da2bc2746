package render

import (
	"fmt"
	"strings"
	"unicode"

	"github.com/rivo/uniseg"
)

// Width returns the number of terminal cells that the text takes. Combining marks take none, and East Asian wide
// characters and emoji take two.
func Width(text string) int { return uniseg.StringWidth(text) }

// Pad fills text up with spaces to the given number of cells.
func Pad(text string, cells int) string {
	return text + strings.Repeat(" ", max(0, cells-Width(text)))
}

// Cut shortens text to at most the given number of cells, ending in "…" where it was cut.
func Cut(text string, cells int) string {
	if Width(text) <= cells {
		return text
	}
	if cells <= 0 {
		return ""
	}
	for clusters := uniseg.NewGraphemes(text); clusters.Next(); {
		cells -= clusters.Width()
		if cells < 1 {
			end, _ := clusters.Positions()
			return text[:end] + "…"
		}
	}
	return text
}

// Clean makes text safe for one line of a terminal: line breaks and tabs become
// spaces, other control characters "�".
func Clean(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\n' || r == '\t' || r == '\r':
			return ' '
		case unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r):
			return unicode.ReplacementChar
		default:
			return r
		}
	}, text)
}

// Count returns a number with a noun that has a regular plural, such as "1 job" or "2 jobs".
func Count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

package render

import (
	"strings"
	"unicode"

	"golang.org/x/text/width"
)

// Characters that change the width of an emoji.
const (
	zeroWidthJoiner   = '\u200d'
	emojiPresentation = '\ufe0f'
	firstSkinTone     = '\U0001f3fb'
	lastSkinTone      = '\U0001f3ff'
)

// cellCounter counts the terminal cells of a string, one character at a time.
type cellCounter struct {
	cells int
	// last is the previous character, and base the most recent character that took a cell.
	last, base rune
	// baseCells is the width of base, including its modifiers.
	baseCells int
}

func (c *cellCounter) add(r rune) {
	afterEmoji := c.baseCells == 2 && unicode.Is(unicode.So, c.base)
	switch {
	case r <= unicode.MaxASCII && !afterEmoji: // The usual case needs no table.
		c.base, c.baseCells = r, 1
		c.cells++
	case r == emojiPresentation && c.baseCells == 1 && unicode.IsSymbol(c.base):
		c.cells++
		c.baseCells = 2
	case unicode.In(r, unicode.Mn, unicode.Me, unicode.Cf):
	case afterEmoji && (c.last == zeroWidthJoiner || r >= firstSkinTone && r <= lastSkinTone):
		// The character is drawn as a part of the preceding emoji.
	default:
		c.base, c.baseCells = r, 1
		if kind := width.LookupRune(r).Kind(); kind == width.EastAsianWide || kind == width.EastAsianFullwidth {
			c.baseCells = 2
		}
		c.cells += c.baseCells
	}
	c.last = r
}

// Width returns the number of terminal cells that the text takes. Combining marks take none, and East Asian wide
// characters and emoji take two.
func Width(text string) int {
	var c cellCounter
	for _, r := range text {
		c.add(r)
	}
	return c.cells
}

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
	var c cellCounter
	for i, r := range text {
		if c.add(r); c.cells > cells-1 {
			return text[:i] + "…"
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

package input

import (
	"fmt"
	"unicode/utf8"
)

// signs are the signs that programs read, by those that word processors and input methods
// write in their place. Those of full width follow one rule: see plainSign.
var signs = map[rune]rune{
	'“': '"', '”': '"', '„': '"', '‟': '"', '″': '"', '«': '"', '»': '"', '‘': '"', '’': '"',
	'‐': '-', '‑': '-', '‒': '-', '–': '-', '—': '-', '―': '-', '−': '-',
	'、': ',', '∗': '*', '⁄': '/', '∕': '/', '∶': ':',
}

// plainSign returns the sign of ASCII that r only looks like, or 0.
func plainSign(r rune) rune {
	const first, last, distance = '！', '～', '！' - '!'
	if first <= r && r <= last {
		return r - distance
	}
	return signs[r]
}

// LookAlike is a character that people take for one that programs read.
type LookAlike struct {
	Offset int    // in bytes
	Text   string // the character itself
	Blank  bool   // it looks like a space or like nothing
	// Problem says what it is and what to write; it follows the quoted character.
	Problem string
}

// String quotes the character and says what to write.
func (l LookAlike) String() string { return fmt.Sprintf("%q %s", l.Text, l.Problem) }

// FindLookAlike returns the first character of a text that only looks like one of ASCII: a
// space, a digit, a letter or a sign. It is for texts in which no other may stand.
func FindLookAlike(text string) (found LookAlike, ok bool) {
	for i, r := range text {
		if r < utf8.RuneSelf {
			continue
		}
		found = LookAlike{Offset: i, Text: string(r)}
		if IsBlank(r) {
			found.Blank = true
			found.Problem = fmt.Sprintf("is U+%04X %s, which looks like a space or is invisible: replace it with a plain space, or remove it", r, blanks[r])
			return found, true
		}
		if plain := plainSign(r); plain != 0 {
			found.Problem = fmt.Sprintf("is U+%04X, which only looks like %q: write %q", r, plain, plain)
			return found, true
		}
	}
	return LookAlike{}, false
}

// Plain refuses a text that has a character which only looks like one of ASCII, and says
// what to write.
func Plain(text string) error {
	if found, ok := FindLookAlike(text); ok {
		return fmt.Errorf("%.64q contains an invalid character: %s", text, found)
	}
	return nil
}

package input

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// Name returns a name in the form in which names are kept and compared: Unicode's NFC.
// Editors, keyboards and file systems write ü as one character or as u and its dots.
func Name(s string) string { return norm.NFC.String(s) }

// CheckName reports whether s, as [Name] returns it, may be a name of at most limit bytes. It
// asks Unicode's tables, which grow from one version of Go to the next: what is in the
// cluster already must not be judged by it.
func CheckName(s string, limit int) error {
	wrong := wrongIn(s)
	switch {
	case len(s) > limit:
		return fmt.Errorf("it is %d bytes long in UTF-8, and the limit is %d", len(s), limit)
	case s == "" || wrong >= 0:
		return fmt.Errorf("use 1 to %d bytes: letters and digits of any script, '.', '_' or '-', beginning with a letter or digit%s", limit, unseen(wrong))
	case !norm.NFC.IsNormalString(s):
		return errors.New("it must be in Unicode normalization form NFC")
	}
	return nil
}

// wrongIn returns the first character that cannot stand where it does in a name, or -1.
func wrongIn(s string) rune {
	for i, r := range s {
		if !isLetter(r) && (i == 0 || r != '.' && r != '_' && r != '-' && !isMark(r) && !isJoiner(s, i)) {
			return r
		}
	}
	return -1
}

// unseen names a wrong character that cannot be seen in the name.
func unseen(r rune) string {
	if blanks[r] == "" && !unicode.Is(unicode.Cf, r) && !isInvisible(r) {
		return ""
	}
	name := strings.TrimSpace(fmt.Sprintf("U+%04X %s", r, blanks[r]))
	return "; remove " + name + ", which is invisible"
}

// Characters without a width that keep letters apart or bind them.
const (
	nonJoiner = '\u200C'
	joiner    = '\u200D'
)

// virama is the combining class of the signs by which scripts of India bind two letters.
const virama = 9

// isJoiner reports whether a joiner stands at s[at:] and changes how the name looks, as in
// ශ්‍රී and می‌رود, which are misspelt without. Elsewhere it would make two names of one look.
// The rules are those of RFC 5892, appendix A, for scripts of India and the Arabic script.
func isJoiner(s string, at int) bool {
	r, size := utf8.DecodeRuneInString(s[at:])
	next, _ := utf8.DecodeRuneInString(s[at+size:])
	before, last := utf8.DecodeLastRuneInString(s[:at])
	switch {
	case r != joiner && r != nonJoiner, !isLetter(next):
		return false
	case norm.NFC.PropertiesString(s[at-last:]).CCC() == virama:
		return true
	}
	return r == nonJoiner && unicode.Is(joinsNext, before) && (unicode.Is(joinsNext, next) || unicode.Is(joinsLast, next))
}

// Letters of the Arabic script that are written together with the next one, and those that
// are so with the last one alone.
var (
	joinsNext = letters(0x0620, 0x0620, 0x0626, 0x0626, 0x0628, 0x0628, 0x062A, 0x062E, 0x0633, 0x063F, 0x0641, 0x0647, 0x0649, 0x064A, 0x066E, 0x066F,
		0x0678, 0x0687, 0x069A, 0x06BF, 0x06C1, 0x06C2, 0x06CC, 0x06CC, 0x06CE, 0x06CE, 0x06D0, 0x06D1, 0x06FA, 0x06FC, 0x06FF, 0x06FF)
	joinsLast = letters(0x0622, 0x0625, 0x0627, 0x0627, 0x0629, 0x0629, 0x062F, 0x0632, 0x0648, 0x0648, 0x0671, 0x0673, 0x0675, 0x0677,
		0x0688, 0x0699, 0x06C0, 0x06C0, 0x06C3, 0x06CB, 0x06CD, 0x06CD, 0x06CF, 0x06CF, 0x06D2, 0x06D3, 0x06D5, 0x06D5, 0x06EE, 0x06EF)
)

// letters makes a table of ranges, each of which is its first and its last letter.
func letters(ends ...uint16) *unicode.RangeTable {
	table := &unicode.RangeTable{}
	for pair := range slices.Chunk(ends, 2) {
		table.R16 = append(table.R16, unicode.Range16{Lo: pair[0], Hi: pair[1], Stride: 1})
	}
	return table
}

// isLetter also takes digits, and numbers that are written as letters, such as 〇.
func isLetter(r rune) bool {
	return unicode.In(r, unicode.L, unicode.Nd, unicode.Nl) && !isInvisible(r)
}

// isMark reports whether r belongs to the letter before it: many scripts write vowels so.
func isMark(r rune) bool { return unicode.In(r, unicode.Mn, unicode.Mc) && !isInvisible(r) }

// isInvisible: some letters and marks are there for layout alone.
func isInvisible(r rune) bool {
	return unicode.In(r, unicode.Other_Default_Ignorable_Code_Point, unicode.Variation_Selector)
}

package input

import (
	"fmt"
	"strings"
	"unicode/utf8"
)

// Nearest returns the known name that is most similar to an unknown one, or "" if none is within two edits. Letter case
// only breaks ties.
func Nearest(unknown string, known []string) string {
	const far, maxName = 3, 64
	length := utf8.RuneCountInString(unknown)
	best, distance, exact := "", min(far, length), 0
	for _, name := range known {
		other := utf8.RuneCountInString(name)
		if max(length, other) > maxName || max(length-other, other-length) > distance { // Each extra character takes one edit.
			continue
		}
		d, e := EditDistance(strings.ToLower(unknown), strings.ToLower(name), false), EditDistance(unknown, name, false)
		if d < distance || d == distance && best != "" && e < exact {
			best, distance, exact = name, d, e
		}
	}
	return best
}

// Suggest returns a sentence that proposes the most similar known name, with a leading space, or "" if there is none.
func Suggest(unknown string, known []string) string {
	if best := Nearest(unknown, known); best != "" {
		return fmt.Sprintf(" Did you mean %q?", best)
	}
	return ""
}

// EditDistance counts the characters to insert, delete or replace to turn one string into another. If swaps is true,
// exchanging two adjacent characters counts as one edit.
func EditDistance(from, to string, swaps bool) int {
	a, b := []rune(from), []rune(to)
	// last and before are the rows of the table for one and two characters less of a.
	before, last, row := make([]int, len(b)+1), make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := 1; i <= len(a); i++ {
		before, last, row = last, row, before
		row[0] = i
		for j := 1; j <= len(b); j++ {
			replaced := last[j-1]
			if a[i-1] != b[j-1] {
				replaced++
			}
			row[j] = min(replaced, last[j]+1, row[j-1]+1)
			if swaps && min(i, j) > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				row[j] = min(row[j], before[j-2]+1)
			}
		}
	}
	return row[len(b)]
}

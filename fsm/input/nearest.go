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
		if length > maxName || utf8.RuneCountInString(name) > maxName {
			continue
		}
		d, e := editDistance(strings.ToLower(unknown), strings.ToLower(name)), editDistance(unknown, name)
		if d < distance || d == distance && best != "" && e < exact {
			best, distance, exact = name, d, e
		}
	}
	return best
}

// editDistance counts the characters to insert, delete or replace to turn one string into another.
func editDistance(from, to string) int {
	a, b := []rune(from), []rune(to)
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range a {
		diagonal := row[0]
		row[0] = i + 1
		for j := range b {
			cost := diagonal
			if a[i] != b[j] {
				cost++
			}
			diagonal = row[j+1]
			row[j+1] = min(cost, row[j]+1, diagonal+1)
		}
	}
	return row[len(b)]
}

// Suggest returns a sentence that proposes the most similar known name, with a leading space, or "" if there is none.
func Suggest(unknown string, known []string) string {
	if best := Nearest(unknown, known); best != "" {
		return fmt.Sprintf(" Did you mean %q?", best)
	}
	return ""
}

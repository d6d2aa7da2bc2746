package input

import "strings"

// Nearest returns the known name that is most similar to an unknown one, or "" if none is within two edits. Letter case
// only breaks ties.
func Nearest(unknown string, known []string) string {
	const far, maxName = 3, 64
	best, distance, exact := "", min(far, len(unknown)), 0
	for _, name := range known {
		if len(name) > maxName || len(unknown) > maxName {
			continue
		}
		d, e := editDistance(strings.ToLower(unknown), strings.ToLower(name)), editDistance(unknown, name)
		if d < distance || d == distance && best != "" && e < exact {
			best, distance, exact = name, d, e
		}
	}
	return best
}

// editDistance counts the bytes to insert, delete or replace to turn a into b.
func editDistance(a, b string) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		diagonal := row[0]
		row[0] = i + 1
		for j := range len(b) {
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

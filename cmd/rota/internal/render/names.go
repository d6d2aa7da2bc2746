package render

import (
	"cmp"
	"slices"
	"sort"
	"strings"
)

const (
	// wordStart is the number of characters that a shortened word keeps, and nameEnd the number at the end of a name.
	wordStart = 3
	nameEnd   = 4
	// firstWords and lastWords are the numbers of words that are kept at the start of a name, after its namespace, and at
	// its end. The last ones often hold a region or a number.
	firstWords = 2
	lastWords  = 2
)

// forks holds the prefixes after which two names of a column differ.
type forks map[string]bool

func forksOf(names []string) forks {
	names = slices.Compact(slices.Sorted(slices.Values(names)))
	found := forks{}
	for i := 1; i < len(names); i++ {
		a, b, common := []rune(names[i-1]), []rune(names[i]), 0
		for common < min(len(a), len(b)) && a[common] == b[common] {
			common++
		}
		found[string(a[:common])] = true
	}
	return found
}

// shorten fits a name into a number of cells by replacing parts of it with "…". The characters at which the name differs
// from the others are the last to go. Before them, it keeps the start and the end, because the name must also be told
// apart from names that are not listed: "marketing…/reconcile-settlement…eu-west".
func (f forks) shorten(name string, cells int) string {
	if Width(name) <= cells {
		return name
	}
	runes, distinctive := []rune(name), f.distinctive(name)
	steps := omissions(runes, distinctive)
	needed := sort.Search(len(steps), func(n int) bool { return Width(without(runes, distinctive, steps[:n])) <= cells })
	return Cut(without(runes, distinctive, steps[:needed]), cells)
}

// distinctive reports for each character of a name whether another name differs there.
func (f forks) distinctive(name string) (marks []bool) {
	for i := range name {
		marks = append(marks, f[name[:i]])
	}
	return marks
}

func isSeparator(r rune) bool { return strings.ContainsRune("-_./ ", r) }

// span is a range of characters.
type span struct{ from, to int }

// word is a word of a name. place counts the words before it, since the start or the last slash.
type word struct {
	span
	place int
}

func wordsOf(name []rune) (words []word) {
	from, place := 0, 0
	for i := range len(name) + 1 {
		if i < len(name) && !isSeparator(name[i]) {
			continue
		}
		if i > from {
			words = append(words, word{span{from, i}, place})
			place++
		}
		if i < len(name) && name[i] == '/' {
			place = 0
		}
		from = i + 1
	}
	return words
}

// omissions returns the parts of a name that may be omitted, the least useful first: whole words in the middle, then the
// ends of the longest words, and then any character that is not distinctive.
func omissions(name []rune, distinctive []bool) (steps []span) {
	words := wordsOf(name)
	middle := slices.Clone(words[:max(len(words)-lastWords, 0)])
	slices.SortStableFunc(middle, func(a, b word) int { return cmp.Compare(b.place, a.place) })
	for _, w := range middle {
		leading := w.place == 0 || w.place < firstWords && !slices.Contains(name[w.to:], '/')
		if !leading && !slices.Contains(distinctive[w.from:w.to], true) {
			steps = append(steps, w.span)
		}
	}
	for offset := len(name); offset >= wordStart; offset-- {
		for _, w := range words {
			if i := w.from + offset; i < min(w.to, len(name)-nameEnd) && !distinctive[i] {
				steps = append(steps, span{i, i + 1})
			}
		}
	}
	for i := 1; i < len(name); i++ {
		if !distinctive[i] {
			steps = append(steps, span{i, i + 1})
		}
	}
	return steps
}

// without returns a name with "…" in place of each omitted part and the separators around it, other than a slash.
func without(name []rune, distinctive []bool, parts []span) string {
	omitted := make([]bool, len(name))
	for _, part := range parts {
		for i := max(part.from-1, 0); i < min(part.to+1, len(name)); i++ {
			inside := i >= part.from && i < part.to
			joins := isSeparator(name[i]) && name[i] != '/' && !distinctive[i]
			omitted[i] = omitted[i] || inside || joins
		}
	}
	var b strings.Builder
	for i, r := range name {
		switch {
		case omitted[i] && i > 0 && omitted[i-1]:
		case omitted[i] && i+1 < len(name) && omitted[i+1]:
			b.WriteRune('…')
		default: // omitting a single character would save nothing
			b.WriteRune(r)
		}
	}
	return b.String()
}

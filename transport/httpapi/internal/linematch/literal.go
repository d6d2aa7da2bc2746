package linematch

import (
	"bytes"
	"regexp/syntax"
	"slices"
	"unicode"
	"unicode/utf8"
)

const (
	// maxNeedles limits the strings to look for, because each takes a pass over the text.
	maxNeedles = 8
	// minNeedle is the length below which a string occurs in too many lines to be worth looking for.
	minNeedle = 3
	// sampleBytes is how much of a text is counted in order to find the rarest byte of a needle.
	sampleBytes = 2 << 10
)

// needle is a string to look for. If fold is true, its ASCII letters are in lower case and match either case.
type needle struct {
	text []byte
	fold bool
}

// required returns strings of which every match of an expression contains at least one, or nil if it finds none.
func required(re *syntax.Regexp) []needle {
	switch re.Op {
	case syntax.OpLiteral:
		return literalNeedles(re)
	case syntax.OpCapture, syntax.OpPlus:
		return required(re.Sub[0])
	case syntax.OpConcat:
		var best []needle
		for _, sub := range re.Sub {
			if needles := required(sub); shortest(needles) > shortest(best) {
				best = needles
			}
		}
		return best
	case syntax.OpAlternate:
		var all []needle
		for _, sub := range re.Sub {
			needles := required(sub)
			if all = append(all, needles...); needles == nil || len(all) > maxNeedles {
				return nil
			}
		}
		return all
	}
	return nil
}

// literalNeedles returns the longest part of a literal whose bytes are known, apart from the case of ASCII letters.
func literalNeedles(re *syntax.Regexp) []needle {
	fold := re.Flags&syntax.FoldCase != 0
	var best, current []byte
	var exotic []needle
	for _, r := range re.Rune {
		// The replacement character also matches invalid bytes.
		if r == utf8.RuneError || fold && r >= utf8.RuneSelf && unicode.SimpleFold(r) != r {
			current = nil
			continue
		}
		if fold {
			r = unicode.ToLower(r)
		}
		if current = utf8.AppendRune(current, r); len(current) > len(best) {
			best = current
		}
	}
	if best == nil {
		return nil
	}
	// Two ASCII letters also match a character outside ASCII: the Kelvin sign and the long s.
	for _, pair := range []struct{ letter, other string }{{"k", "\u212a"}, {"s", "\u017f"}} {
		if fold && bytes.Contains(best, []byte(pair.letter)) {
			exotic = append(exotic, needle{text: []byte(pair.other)})
		}
	}
	return append([]needle{{text: best, fold: fold}}, exotic...)
}

// shortest returns the length of the shortest needle. A character outside ASCII counts as long enough, because it is rare.
func shortest(needles []needle) int {
	length := 0
	for i, n := range needles {
		own := len(n.text)
		if n.text[0] >= utf8.RuneSelf {
			own = max(own, 2*minNeedle)
		}
		if i == 0 || own < length {
			length = own
		}
	}
	return length
}

func selective(needles []needle) bool { return shortest(needles) >= minNeedle }

// literalFilter passes the lines that contain one of some strings. For each string it looks for the byte that is rarest
// in the text, which the processor's vector instructions do fastest, and then compares the rest. Without needles,
// it passes every line.
type literalFilter struct {
	needles []needle
	text    []byte
	probes  []probe
}

// probe looks for one needle by one of its bytes, in one case.
type probe struct {
	needle
	// by is the position of the byte in the needle, and value the byte.
	by    int
	value byte
	// common is true if even that byte is so frequent that a search for the whole needle is faster.
	common bool
	// found is the position of the next occurrence, the length of the text if there is none, or -1 if it is not known.
	found int
}

func upper(b byte) byte {
	if 'a' <= b && b <= 'z' {
		return b - 'a' + 'A'
	}
	return b
}

// reset begins a new text.
func (f *literalFilter) reset(text []byte) {
	var counts [256]int
	sample := text[:min(len(text), sampleBytes)]
	for _, b := range sample {
		counts[b]++
	}
	f.text, f.probes = text, f.probes[:0]
	for _, n := range f.needles {
		frequency := func(b byte) int {
			if n.fold && upper(b) != b {
				return counts[b] + counts[upper(b)]
			}
			return counts[b]
		}
		rarest := slices.MinFunc(n.text, func(a, b byte) int { return frequency(a) - frequency(b) })
		p := probe{needle: n, by: bytes.IndexByte(n.text, rarest), value: rarest, found: -1, common: !n.fold && counts[rarest] > len(sample)/32}
		f.probes = append(f.probes, p)
		if p.value = upper(rarest); n.fold && p.value != rarest {
			f.probes = append(f.probes, p)
		}
	}
}

// next returns a position in the first line that may match among those that begin at or after from, or -1. A line's
// line break counts as part of it. from is the start of a line, and increases from call to call.
func (f *literalFilter) next(from int) int {
	if len(f.needles) == 0 {
		return from
	}
	first := len(f.text)
	for i := range f.probes {
		p := &f.probes[i]
		if p.found < from {
			p.found = p.find(f.text, from)
		}
		first = min(first, p.found)
	}
	if first == len(f.text) {
		return -1
	}
	return first
}

// find returns the position of the first occurrence at or after from, or the length of the text.
func (p *probe) find(text []byte, from int) int {
	if p.common {
		if i := bytes.Index(text[from:], p.text); i >= 0 {
			return from + i
		}
		return len(text)
	}
	for last := len(text) - len(p.text); from <= last; from++ {
		i := bytes.IndexByte(text[from+p.by:last+p.by+1], p.value)
		if i < 0 {
			break
		}
		if from += i; p.matches(text[from:]) {
			return from
		}
	}
	return len(text)
}

func (p *probe) matches(text []byte) bool {
	for i, want := range p.text {
		if got := text[i]; got != want && (!p.fold || got != upper(want)) {
			return false
		}
	}
	return true
}

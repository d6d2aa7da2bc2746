package mask

import (
	"bytes"
	"encoding/binary"
	"iter"
	"math/bits"
	"slices"
	"sort"
	"strings"
)

const (
	// gramBytes is the size of the samples that the search takes from a text.
	gramBytes = MinLength
	// maxStride is the longest distance between two samples: a filter entry has one bit for each offset.
	maxStride = 32
	// The filter has 2^minFilterBits to 2^maxFilterBits entries, and about filterSlack for each gram.
	minFilterBits, maxFilterBits = 12, 20
	filterSlack                  = 16
)

// index finds patterns without examining every byte of a text. Each occurrence of a pattern contains one sample that
// begins within its first stride bytes, so only the positions before a sample that passes the filter are compared.
type index struct {
	patterns [][]byte // sorted
	stride   int
	// filter maps the hash of a gram to the set of offsets at which a pattern has that gram.
	filter []uint32
	// quick is a second filter, which is cheaper to consult. It has the quickBit of each gram at its quickHash.
	quick [1 << 16]uint8
	// first is true for the bytes with which a pattern begins.
	first [256]bool
}

func newIndex(secrets []string) *index {
	x := &index{stride: maxStride}
	for _, secret := range secrets {
		for _, form := range Forms(secret) {
			x.addPieces(form)
		}
	}
	slices.SortFunc(x.patterns, bytes.Compare)
	x.patterns = slices.CompactFunc(x.patterns, bytes.Equal)
	size := min(max(bits.Len(uint(len(x.patterns)*x.stride*filterSlack)), minFilterBits), maxFilterBits) //nolint:gosec // not negative
	x.filter = make([]uint32, 1<<size)
	for _, p := range x.patterns {
		x.first[p[0]] = true
		for offset := range x.stride {
			x.filter[hash(p[offset:])&(len(x.filter)-1)] |= 1 << offset
			x.quick[quickHash(p[offset:])] |= quickBit(p[offset:])
		}
	}
	return x
}

// addPieces covers a form with patterns. The last piece overlaps the one before it, so that it is not short. No piece
// begins with white space, because a stream would then hold back the end of every line.
func (x *index) addPieces(form string) {
	for at := 0; at < len(form); at += MaxPattern {
		end := min(at+MaxPattern, len(form))
		piece := strings.TrimLeft(form[max(end-MaxPattern, 0):end], " \t\r\n")
		if len(piece) >= MinLength {
			x.patterns = append(x.patterns, []byte(piece))
			x.stride = min(x.stride, len(piece)-gramBytes+1)
		}
	}
}

// hash returns maxFilterBits bits that depend on the first gramBytes bytes.
func hash(b []byte) int {
	return int(uint64(binary.LittleEndian.Uint32(b)) * 0x9E3779B97F4A7C15 >> (64 - maxFilterBits))
}

// quickHash returns 16 bits that depend on the first gramBytes bytes.
func quickHash(b []byte) uint64 {
	return uint64(binary.LittleEndian.Uint32(b)) * (0x85EBCA6B << 32) >> 48
}

// quickBit returns one of eight bits. It lets an entry of the quick filter reject most other grams with the same hash,
// which matters when long secrets make the larger filter too big for the processor's cache.
func quickBit(b []byte) uint8 { return 1 << (hash(b) >> (maxFilterBits - 3)) }

// offsetsOf returns the set of offsets at which a pattern may have the gram with which b begins.
func (x *index) offsetsOf(b []byte) uint32 {
	if x.quick[quickHash(b)]&quickBit(b) == 0 {
		return 0
	}
	return x.filter[hash(b)&(len(x.filter)-1)]
}

// mayBegin returns false if no pattern begins as b does. It saves most binary searches. b must not be empty.
func (x *index) mayBegin(b []byte) bool {
	return x.first[b[0]] && (len(b) < gramBytes || x.offsetsOf(b)&1 != 0)
}

// matches yields the start and the end of the longest pattern at each position of a text, in the order of the starts.
func (x *index) matches(text []byte) iter.Seq2[int, int] {
	return func(yield func(start, end int) bool) {
		for at := x.stride - 1; ; at += x.stride {
			var offsets uint32
			if at, offsets = x.nextSample(text, at); offsets == 0 {
				return
			}
			for offsets != 0 {
				offset := bits.Len32(offsets) - 1
				offsets &^= 1 << offset
				if n := x.longestAt(text[at-offset:]); n > 0 && !yield(at-offset, at-offset+n) {
					return
				}
			}
		}
	}
}

// nextSample returns the first sample from the given position on that passes both filters, with its entry in filter.
// The entry is 0 at the end of the text.
func (x *index) nextSample(text []byte, at int) (int, uint32) {
	for at+gramBytes <= len(text) {
		at = len(text) - len(x.skip(text[at:]))
		for range 4 {
			if at+gramBytes > len(text) {
				break
			}
			if offsets := x.offsetsOf(text[at:]); offsets != 0 {
				return at, offsets
			}
			at += x.stride
		}
	}
	return at, 0
}

// skip drops groups of four samples from the beginning of a text as long as the quick filter rejects all four. Nearly
// all the time of masking is spent here, so the loop has one branch for each group.
func (x *index) skip(text []byte) []byte {
	const window = 256                    // any offset of type uint8 is within it, so that no bounds need to be checked
	quick, a := &x.quick, uint8(x.stride) //nolint:gosec // at most maxStride
	b, c, next := 2*a, 3*a, 4*a
	for len(text) >= window+gramBytes {
		w := (*[window + gramBytes]byte)(text)
		if quick[quickHash(w[:])]|quick[quickHash(w[a:])]|quick[quickHash(w[b:])]|quick[quickHash(w[c:])] != 0 {
			break
		}
		text = text[next:]
	}
	return text
}

// after returns the position of the first pattern that sorts after text.
func (x *index) after(text []byte) int {
	return sort.Search(len(x.patterns), func(i int) bool { return bytes.Compare(x.patterns[i], text) > 0 })
}

// longestAt returns the length of the longest pattern with which text begins, or 0.
func (x *index) longestAt(text []byte) int {
	for len(text) >= MinLength && x.mayBegin(text) {
		i := x.after(text)
		if i == 0 {
			break
		}
		// Any pattern that is a prefix of the text is also a prefix of the closest pattern before the text.
		p, common := x.patterns[i-1], 0
		for common < len(p) && p[common] == text[common] {
			common++
		}
		if common == len(p) {
			return common
		}
		text = text[:common]
	}
	return 0
}

// unfinished returns the length of the longest end of text that further bytes could complete to a pattern.
func (x *index) unfinished(text []byte) int {
	for n := min(len(text), MaxPattern-1); n > 0; n-- {
		end := text[len(text)-n:]
		if !x.mayBegin(end) {
			continue
		}
		if i := x.after(end); i < len(x.patterns) && bytes.HasPrefix(x.patterns[i], end) {
			return n
		}
	}
	return 0
}

// remainder returns the length of the longest beginning of text with which a pattern ends.
func (x *index) remainder(text []byte) (longest int) {
	for _, p := range x.patterns {
		for n := min(len(text), len(p)); n > longest; n-- {
			if bytes.HasSuffix(p, text[:n]) {
				longest = n
			}
		}
	}
	return longest
}

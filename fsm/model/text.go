package model

import (
	"fmt"
	"strings"
	"unicode/utf8"
)

// JobKey returns the name of the shard's job.
func (s *Shard) JobKey() JobKey { return JobKey{s.Namespace, s.Job} }

// TotalBytes returns the total length of the strings in bytes.
func TotalBytes(items []string) int {
	size := 0
	for _, item := range items {
		size += len(item)
	}
	return size
}

// Clip truncates a string to a number of bytes. A truncated string is copied, so that the state does not retain the
// original.
func Clip(s string, n int) string {
	if len(s) > n {
		return strings.Clone(s[:n])
	}
	return s
}

// WholeRunes removes an incomplete UTF-8 character from the beginning of its argument.
func WholeRunes(end []byte) []byte {
	for i := range min(len(end), utf8.UTFMax) {
		if utf8.RuneStart(end[i]) {
			return end[i:]
		}
	}
	return end // it is no text
}

// ClipWhole is like Clip, but never splits a character.
func ClipWhole(s string, n int) string {
	for back := 0; back < utf8.UTFMax-1 && 0 < n && n < len(s) && !utf8.RuneStart(s[n]); back++ {
		n--
	}
	return Clip(s, n)
}

// Few joins at most limit names with commas, and says how many more there are. Apply stores such lists, so the wording
// must not change.
func Few(names []string, limit int) string {
	if more := len(names) - limit; more > 0 {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:limit], ", "), more)
	}
	return strings.Join(names, ", ")
}

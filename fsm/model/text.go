package model

import (
	"strings"
	"unicode/utf8"
)

// JobKey returns the name of the shard's job.
func (s *Shard) JobKey() JobKey { return JobKey{s.Namespace, s.Job} }

// TotalBytes returns how many bytes texts have together.
func TotalBytes(items []string) int {
	size := 0
	for _, item := range items {
		size += len(item)
	}
	return size
}

// Clip bounds a text, in bytes. What it cuts is copied, so that the state does not hold on
// to the whole of it.
func Clip(s string, n int) string {
	if len(s) > n {
		return strings.Clone(s[:n])
	}
	return s
}

// WholeRunes returns the end of a text from its first whole character on.
func WholeRunes(end []byte) []byte {
	for i := range min(len(end), utf8.UTFMax) {
		if utf8.RuneStart(end[i]) {
			return end[i:]
		}
	}
	return end // it is no text
}

// ClipWhole is Clip that cuts no character in two.
func ClipWhole(s string, n int) string {
	for back := 0; back < utf8.UTFMax-1 && 0 < n && n < len(s) && !utf8.RuneStart(s[n]); back++ {
		n--
	}
	return Clip(s, n)
}

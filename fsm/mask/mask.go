package mask

import (
	"encoding/json"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"
)

const (
	// Marker replaces a secret.
	Marker = "(redacted)"
	// MinLength is the length in bytes of the shortest secret, or line of a secret, that is masked. Masking a shorter
	// one would reveal it by the places where it is missing.
	MinLength = 4
	// MaxPattern is the length in bytes of the longest piece of a secret that is searched for.
	MaxPattern = 64
)

// Set masks a fixed list of secrets. It is safe for concurrent use.
type Set struct{ index func() *index }

// New returns a set that masks the given secrets, or nil if there are none. The set prepares its search when it is
// first used, so the caller must not change the slice afterwards.
func New(secrets []string) *Set {
	if len(secrets) == 0 {
		return nil
	}
	return &Set{sync.OnceValue(func() *index { return newIndex(secrets) })}
}

// span is the range of bytes from start up to, but not including, end.
type span struct{ start, end int }

// spans returns the masked ranges of a text together with the given ranges, sorted and merged.
func (s *Set) spans(text []byte, also ...span) (merged []span) {
	for start, end := range s.index().matches(text) {
		merged = appendSpan(merged, span{start, end})
	}
	if len(also) == 0 {
		return merged
	}
	all := append(merged, also...)
	slices.SortFunc(all, func(a, b span) int { return a.start - b.start })
	merged = nil
	for _, next := range all {
		merged = appendSpan(merged, next)
	}
	return merged
}

func appendSpan(spans []span, next span) []span {
	if n := len(spans); n > 0 && next.start <= spans[n-1].end {
		spans[n-1].end = max(spans[n-1].end, next.end)
		return spans
	}
	return append(spans, next)
}

// cutAt returns the beginning of a secret with which text[:end] ends, if it is long enough to be masked.
func (s *Set) cutAt(text []byte, end int) []span {
	if n := s.index().unfinished(text[:end]); n >= MinLength {
		return []span{{end - n, end}}
	}
	return nil
}

// cutAtEnds returns the parts of secrets with which a text begins and ends.
func (s *Set) cutAtEnds(text []byte) []span {
	parts := s.cutAt(text, len(text))
	if n := s.index().remainder(text); n >= MinLength {
		parts = append(parts, span{0, n})
	}
	return parts
}

func replace(text string, spans []span) string {
	if len(spans) == 0 {
		return text
	}
	var b strings.Builder
	done := 0
	for _, sp := range spans {
		b.WriteString(text[done:sp.start])
		b.WriteString(Marker)
		done = sp.end
	}
	b.WriteString(text[done:])
	return b.String()
}

// Text masks a complete text.
func (s *Set) Text(text string) string {
	if s == nil || text == "" {
		return text
	}
	return replace(text, s.spans([]byte(text)))
}

// Tail masks an output and returns at most its last size bytes. An output of about that size or more may already have
// been cut in the middle of a secret, so Tail then also masks the part of a secret at either end. A nil set returns the
// output unchanged.
func (s *Set) Tail(output []byte, size int) []byte {
	if s == nil || len(output) == 0 {
		return output
	}
	var parts []span
	if len(output) > size-utf8.UTFMax {
		parts = s.cutAtEnds(output)
	}
	masked := replace(string(output), s.spans(output, parts...))
	from := max(len(masked)-size, 0)
	for limit := from + utf8.UTFMax - 1; 0 < from && from < min(limit, len(masked)) && !utf8.RuneStart(masked[from]); {
		from++
	}
	return []byte(masked[from:])
}

// Message masks an error message. Messages quote only the beginning of a long value, so Message also masks the
// beginning of a secret that is followed by a quotation mark.
func (s *Set) Message(text string) string {
	if s == nil || text == "" {
		return text
	}
	b := []byte(text)
	var parts []span
	for i, c := range b {
		if c == '"' {
			parts = append(parts, s.cutAt(b, i)...)
		}
	}
	return replace(text, s.spans(b, parts...))
}

// Error returns err with its message masked as by [Set.Message]. The result wraps err.
func (s *Set) Error(err error) error {
	if s == nil || err == nil {
		return err
	}
	return &maskedError{err, s.Message(err.Error())}
}

type maskedError struct {
	cause   error
	message string
}

func (e *maskedError) Error() string { return e.message }
func (e *maskedError) Unwrap() error { return e.cause }

// Overwrite replaces each byte of a secret with an asterisk, so that offsets into the text stay valid. If the text is
// still growing, it also overwrites the beginning of a secret at its end.
func (s *Set) Overwrite(text []byte, growing bool) {
	if s == nil {
		return
	}
	var parts []span
	if growing {
		parts = s.cutAt(text, len(text))
	}
	for _, sp := range s.spans(text, parts...) {
		for i := sp.start; i < sp.end; i++ {
			text[i] = '*'
		}
	}
}

// Find returns the distinct parts of the texts that [Set.Text] would mask, sorted. A set made of these parts masks the
// texts without knowing the rest of the secrets. A part that has JSON escapes is also returned without them.
func (s *Set) Find(texts ...string) (parts []string) {
	if s == nil {
		return nil
	}
	for _, text := range texts {
		for _, sp := range s.spans([]byte(text)) {
			part, decoded := strings.Clone(text[sp.start:sp.end]), ""
			parts = append(parts, part)
			if strings.Contains(part, `\`) && json.Unmarshal([]byte(`"`+part+`"`), &decoded) == nil {
				parts = append(parts, decoded)
			}
		}
	}
	slices.Sort(parts)
	return slices.Compact(parts)
}

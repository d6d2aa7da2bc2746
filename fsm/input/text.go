package input

import (
	"bytes"
	"fmt"
	"unicode/utf8"
)

// Error is what is wrong with a text, and where.
type Error struct {
	Offset       int // in bytes
	Line, Column int // from 1, Column in characters
	// Field is the part of a JSON value that is wrong, as in jobs[0].timeout; empty
	// for the whole of it.
	Field   string
	Problem string
	// UnknownField is the name of the field, if the problem is that the object has no such field.
	UnknownField string
	// WrongValue is true if the problem is a value that does not fit the type of its field.
	WrongValue bool
}

func (e *Error) Error() string {
	if e.Field == "" {
		return fmt.Sprintf("line %d: %s", e.Line, e.Problem)
	}
	return fmt.Sprintf("line %d: %s: %s", e.Line, e.Field, e.Problem)
}

// errorAt makes the error about text[offset:].
func errorAt(text []byte, offset int, format string, args ...any) *Error {
	offset = max(0, min(offset, len(text)))
	before := text[:offset]
	line := before[bytes.LastIndexByte(before, '\n')+1:]
	return &Error{
		Offset: offset, Line: 1 + bytes.Count(before, []byte("\n")), Column: 1 + utf8.RuneCount(line),
		Problem: fmt.Sprintf(format, args...),
	}
}

const byteOrderMark = "\xEF\xBB\xBF"

// Text returns a text without its byte-order mark. Its error is an *Error, for the
// first place where the text is not UTF-8.
func Text(text []byte) ([]byte, error) {
	if kind := wideEncoding(text); kind != "" {
		return nil, errorAt(text, 0, "the text is in %s: save it as UTF-8", kind)
	}
	if !utf8.Valid(text) {
		at := InvalidFrom(text)
		return nil, errorAt(text, at, "the text is not UTF-8: byte 0x%X at offset %d: save it as UTF-8", text[at], at)
	}
	return bytes.TrimPrefix(text, []byte(byteOrderMark)), nil
}

// wideEncoding names an encoding with several bytes for each letter; "" for others.
// Without a byte-order mark its zero bytes tell it: no text that people write begins
// with a zero byte among its first two.
func wideEncoding(text []byte) string {
	switch {
	case bytes.HasPrefix(text, []byte("\xFF\xFE\x00\x00")), bytes.HasPrefix(text, []byte("\x00\x00\xFE\xFF")):
		return "UTF-32"
	case bytes.HasPrefix(text, []byte("\xFF\xFE")), bytes.HasPrefix(text, []byte("\xFE\xFF")):
		return "UTF-16"
	case len(text) >= 2 && (text[0] == 0) != (text[1] == 0):
		return "UTF-16"
	}
	return ""
}

// InvalidFrom returns where a text stops to be UTF-8.
func InvalidFrom(text []byte) int {
	for i := 0; i < len(text); {
		r, size := utf8.DecodeRune(text[i:])
		if r == utf8.RuneError && size == 1 {
			return i
		}
		i += size
	}
	return len(text)
}

package input

import (
	"bytes"
	"fmt"
	"io"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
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

// toUTF8 returns a transformer that removes a byte order mark, and converts the text if the mark is that of UTF-16.
// It leaves all other bytes unchanged.
func toUTF8() transform.Transformer { return unicode.BOMOverride(transform.Nop) }

// NewReader is like [Decode] for a stream.
func NewReader(r io.Reader) io.Reader { return transform.NewReader(r, toUTF8()) }

// Decode removes a byte order mark, and converts UTF-16 that has such a mark to UTF-8. It does not validate the result.
// Use [Text], unless parts of the input may have another encoding.
func Decode[T string | []byte](content T) T {
	text, _, _ := transform.Bytes(toUTF8(), []byte(content)) // The transformer cannot fail on a complete input.
	return T(text)
}

// Text returns the content of a file or request as UTF-8. It combines [Decode] and [CheckText].
func Text(content []byte) ([]byte, error) {
	text := Decode(content)
	if err := CheckText(text); err != nil {
		return nil, err
	}
	return text, nil
}

// CheckText returns an [*Error] for the first byte that is zero or not valid UTF-8.
func CheckText(text []byte) error {
	at := bytes.IndexByte(text, 0)
	if at < 0 {
		at = len(text)
	}
	if !utf8.Valid(text[:at]) {
		at = InvalidFrom(text)
	}
	if at == len(text) {
		return nil
	}
	return errorAt(text, at, "the text is not UTF-8: byte 0x%02X at offset %d: save it as UTF-8, or convert it with iconv", text[at], at)
}

// PEM is like [Decode] for a bundle of certificates. A bundle is often a concatenation of files, and the byte order
// mark of each would hide its first certificate.
func PEM(content []byte) []byte { return bytes.ReplaceAll(Decode(content), []byte("\uFEFF"), nil) }

// InvalidFrom returns the offset of the first byte that is not valid UTF-8, or the length of the text.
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

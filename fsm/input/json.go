package input

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"reflect"
	"strings"
	"unicode/utf8"
)

// JSON decodes a text that holds one JSON value. It refuses what the target has no place
// for, and what encoding/json takes and changes in silence: a key that stands twice, and
// half a character. Its error is an *Error that names the field, or wraps [ErrTooManyValues].
func JSON(text []byte, into any) error {
	text, err := Text(text)
	if err != nil {
		return err
	}
	if err := CheckJSONSize(text, into); err != nil {
		return err
	}
	d := json.NewDecoder(bytes.NewReader(text))
	d.DisallowUnknownFields()
	if err := d.Decode(into); err != nil {
		return explain(text, reflect.TypeOf(into), err)
	}
	end := int(d.InputOffset())
	if rest := bytes.TrimLeft(text[end:], " \t\r\n"); len(rest) > 0 {
		return errorAt(text, len(text)-len(rest), "unexpected data after the JSON value: send exactly one value")
	}
	w := &walker{text: text}
	if found := w.value(reflect.TypeOf(into)); found != nil {
		return found
	}
	return nil
}

// explain finds the place that err, of the decoder, is about.
func explain(text []byte, target reflect.Type, err error) *Error {
	if len(bytes.TrimSpace(text)) == 0 {
		return errorAt(text, 0, "the input is empty: send one JSON value")
	}
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		return explainSyntax(text, syntax)
	}
	if errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, io.EOF) {
		return errorAt(text, len(text), "invalid JSON: the input ends in the middle of a value")
	}
	w := &walker{text: text, fit: true}
	if found := w.value(target); found != nil {
		return found
	}
	return errorAt(text, 0, "%s", strings.TrimPrefix(err.Error(), "json: "))
}

// explainSyntax describes a syntax error. The offset in err points just past the invalid character.
func explainSyntax(text []byte, err *json.SyntaxError) *Error {
	read := text[:min(int(err.Offset), len(text))]
	last, size := utf8.DecodeLastRune(read)
	at := len(read) - size
	if like, ok := FindLookAlike(string(last)); ok {
		return errorAt(text, at, "invalid JSON: %s", like)
	}
	return errorAt(text, at, "invalid JSON: %s", err)
}

package input

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"unicode/utf8"
)

// explainSyntax describes why a text is not exactly one JSON value.
func explainSyntax(text []byte) *Error {
	if len(bytes.TrimSpace(text)) == 0 {
		return errorAt(text, 0, "the input is empty: send one JSON value")
	}
	d := json.NewDecoder(bytes.NewReader(text))
	err := d.Decode(new(json.RawMessage))
	if err == nil {
		rest := bytes.TrimLeft(text[d.InputOffset():], " \t\r\n")
		return errorAt(text, len(text)-len(rest), "unexpected data after the JSON value: send exactly one value")
	}
	syntax, ok := errors.AsType[*json.SyntaxError](err)
	if !ok {
		return errorAt(text, len(text), "invalid JSON: the input ends in the middle of a value")
	}
	read := text[:min(int(syntax.Offset), len(text))] // it ends with the invalid character
	last, size := utf8.DecodeLastRune(read)
	if like, ok := FindLookAlike(string(last)); ok {
		return errorAt(text, len(read)-size, "invalid JSON: %s", like)
	}
	return errorAt(text, len(read)-size, "invalid JSON: %s", syntax)
}

// explainValue describes a key or a value that the target has no place for.
func explainValue(text []byte, err *jsonv2.SemanticError) *Error {
	at, pointer := int(err.ByteOffset), err.JSONPointer
	if errors.Is(err, jsonv2.ErrUnknownName) {
		found := errorIn(text, at, pointer.Parent(), "unknown field %q", pointer.LastToken())
		found.UnknownField = pointer.LastToken()
		return found
	}
	found := errorIn(text, at, pointer, "%s", misfit(text[at:], err))
	found.WrongValue = true
	return found
}

// explainStrictness describes a repeated key or half of a character, which the grammar of JSON allows.
func explainStrictness(text []byte, err *jsontext.SyntacticError) *Error {
	at, pointer := int(err.ByteOffset), err.JSONPointer
	if errors.Is(err, jsontext.ErrDuplicateName) {
		return errorIn(text, at, pointer.Parent(), "the key %q appears twice in one object: remove one of them", pointer.LastToken())
	}
	problem := escapeAt(text, at) + isHalf
	d := decoderAfter(text, at)
	if kind, read := d.StackIndex(d.StackDepth()); kind == '{' && read%2 == 1 {
		problem = "one of its keys: " + problem
	}
	return errorIn(text, at, pointer, "%s", problem)
}

// errorIn is like errorAt, and names the field that the pointer refers to, which contains the offset.
func errorIn(text []byte, offset int, pointer jsontext.Pointer, format string, args ...any) *Error {
	var field strings.Builder
	d, level := decoderAfter(text, offset), 0
	for token := range pointer.Tokens() {
		level++
		// A pointer does not distinguish an index from a key that consists of digits.
		if kind, _ := d.StackIndex(min(level, d.StackDepth())); kind == '[' {
			token = "[" + token + "]"
		} else if level > 1 {
			token = "." + token
		}
		field.WriteString(token)
	}
	found := errorAt(text, offset, format, args...)
	found.Field = field.String()
	return found
}

// decoderAfter returns a decoder that has read the tokens of a valid text up to the one at the offset.
func decoderAfter(text []byte, offset int) *jsontext.Decoder {
	d := lenientDecoder(text)
	for d.InputOffset() <= int64(offset) {
		if _, err := d.ReadToken(); err != nil {
			break
		}
	}
	return d
}

const isHalf = ` is half of a surrogate pair: write both halves, as in \ud83d\ude00, or the character itself`

// LoneHalf returns the first escape in a JSON string, such as \ud800, that is one half of a surrogate pair without the
// other, or "". encoding/json would replace it with U+FFFD. quoted must be valid JSON.
func LoneHalf(quoted []byte) string {
	quoted = bytes.ToValidUTF8(quoted, []byte("?"))
	_, err := jsontext.NewDecoder(bytes.NewBuffer(quoted)).ReadValue()
	if bad, ok := errors.AsType[*jsontext.SyntacticError](err); ok {
		return escapeAt(quoted, int(bad.ByteOffset))
	}
	return ""
}

func escapeAt(text []byte, at int) string { return string(text[at:min(at+len(`\ud800`), len(text))]) }

// misfit says why the value that a text begins with cannot be decoded.
func misfit(text []byte, err *jsonv2.SemanticError) string {
	got := map[jsontext.Kind]string{'"': "a string", '0': "a number", 't': "a bool", 'f': "a bool", '[': "an array", '{': "an object"}[jsontext.Value(text).Kind()]
	_, nested := errors.AsType[*json.UnmarshalTypeError](err.Err) // from an UnmarshalJSON method
	switch {
	case err.Err == strconv.ErrRange, err.Err == strconv.ErrSyntax: //nolint:errorlint // a method that wraps them has its own message
		got += " " + string(err.JSONValue)
	case err.Err != nil && !nested:
		return err.Err.Error()
	}
	return "expected " + wanted(err.GoType) + ", but this is " + got + numberOf(text, err.GoType)
}

// numberOf says which number a text in quotes is, where a whole one is wanted.
func numberOf(text []byte, t reflect.Type) string {
	if text[0] != '"' || wanted(t) != wholeNumber {
		return ""
	}
	quoted, _ := lenientDecoder(text).ReadToken() // the syntax has been checked
	s := quoted.String()
	if n, ok := Size(s); ok && n >= 0 {
		return fmt.Sprintf(": in JSON, a size is a number of bytes: write %d", n)
	}
	if n, err := strconv.ParseInt(s, 10, 64); err == nil {
		return fmt.Sprintf(": write %d, without quotes", n)
	}
	return ""
}

const wholeNumber = "a whole number within the allowed range"

// wanted names a type as JSON does.
func wanted(t reflect.Type) string {
	switch t.Kind() {
	case reflect.String:
		return "a string"
	case reflect.Bool:
		return "true or false"
	case reflect.Slice, reflect.Array:
		return "an array"
	case reflect.Map, reflect.Struct:
		return "an object"
	case reflect.Float32, reflect.Float64:
		return "a number"
	}
	return wholeNumber
}

package input

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"sync"
)

// walker goes through a text whose syntax is right, beside the type that it is decoded
// into, up to the first part that is wrong: the errors of encoding/json name neither the
// line of an unknown field nor the field of a wrong value, and of some faults it has none.
type walker struct {
	text []byte
	at   int // the first byte that was not gone through
	// fit has each value decoded into its type. Without it the whole text was.
	fit bool
}

// field is a part of a struct, by its name in JSON.
type field struct {
	name string
	kind reflect.Type
}

var (
	unmarshaler = reflect.TypeFor[json.Unmarshaler]()
	anything    = reflect.TypeFor[any]()
)

// value checks the next value, whose type is t. The error's Field begins at the value.
func (w *walker) value(t reflect.Type) *Error {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	at := w.next()
	kind := t.Kind()
	whole := kind == reflect.Interface || decodesItself(t)
	switch c := w.text[at]; {
	case c == '{' && kind == reflect.Struct && !whole:
		return w.object(fieldsOf(t), nil)
	case c == '{' && kind == reflect.Map && !whole:
		return w.object(nil, t.Elem())
	case c == '[' && (kind == reflect.Slice || kind == reflect.Array) && !whole:
		return w.list(t.Elem())
	case w.fit:
		if problem := misfit(w.text[at:], t); problem != "" {
			err := errorAt(w.text, at, "%s", problem)
			err.WrongValue = true
			return err
		}
		w.fit = false // what is in it was decoded with it
		defer func() { w.fit = true }()
	}
	switch w.text[at] { // of any type
	case '{':
		return w.object(nil, anything)
	case '[':
		return w.list(anything)
	case '"':
		if half := LoneHalf(w.string()); half != "" {
			return errorAt(w.text, at, "%s", half+isHalf)
		}
	default:
		w.scalar()
	}
	return nil
}

// unmarshalers caches decodesItself, which compares all methods of a type.
var unmarshalers sync.Map

// decodesItself reports whether a type has an UnmarshalJSON method.
func decodesItself(t reflect.Type) bool {
	implements, known := unmarshalers.Load(t)
	if !known {
		implements = reflect.PointerTo(t).Implements(unmarshaler)
		unmarshalers.Store(t, implements)
	}
	return implements.(bool)
}

// scalar passes a number, a boolean or null.
func (w *walker) scalar() {
	for w.at < len(w.text) && strings.IndexByte(",]}[{\" \t\r\n", w.text[w.at]) < 0 {
		w.at++
	}
}

// next goes to where the next value, key or closing bracket begins, and returns that.
func (w *walker) next() int {
	for w.at < len(w.text) && strings.IndexByte(" \t\r\n,:", w.text[w.at]) >= 0 {
		w.at++
	}
	return w.at
}

// more reports whether something stands before the closing bracket, which it passes
// otherwise.
func (w *walker) more() bool {
	if c := w.text[w.next()]; c != '}' && c != ']' {
		return true
	}
	w.at++
	return false
}

// string goes through a text and returns it with its quotes.
func (w *walker) string() []byte {
	from := w.at
	for w.at++; w.text[w.at] != '"'; w.at++ {
		if w.text[w.at] == '\\' {
			w.at++
		}
	}
	w.at++
	return w.text[from:w.at]
}

// object checks an object with certain fields, or else one whose values have one type.
func (w *walker) object(fields []field, element reflect.Type) *Error {
	w.at++
	seen := map[string]bool{}
	for w.more() {
		at := w.at
		raw := w.string()
		if half := LoneHalf(raw); half != "" {
			return errorAt(w.text, at, "one of its keys: %s", half+isHalf)
		}
		key := unquote(raw)
		name, t := key, element
		if element == nil {
			f := fieldOf(fields, key)
			if f == nil {
				err := errorAt(w.text, at, "unknown field %q", key)
				err.UnknownField = key
				return err
			}
			name, t = f.name, f.kind
		}
		if seen[name] {
			return errorAt(w.text, at, "the key %q appears twice in one object: remove one of them", name)
		}
		seen[name] = true
		if err := w.value(t); err != nil {
			return err.within(key)
		}
	}
	return nil
}

func (w *walker) list(element reflect.Type) *Error {
	w.at++
	for i := 0; w.more(); i++ {
		if err := w.value(element); err != nil {
			return err.within("[" + strconv.Itoa(i) + "]")
		}
	}
	return nil
}

// within puts a key or an index in front of the field.
func (e *Error) within(part string) *Error {
	if e.Field != "" && e.Field[0] != '[' {
		part += "."
	}
	e.Field = part + e.Field
	return e
}

func unquote(raw []byte) string {
	if bytes.IndexByte(raw, '\\') < 0 {
		return string(raw[1 : len(raw)-1])
	}
	var s string
	_ = json.Unmarshal(raw, &s) // its syntax is right
	return s
}

const isHalf = ` is half of a surrogate pair: write both halves, as in \ud83d\ude00, or the character itself`

// LoneHalf returns the first escape in a JSON text, such as \ud800, that is one half of a
// character in UTF-16 without the other: encoding/json puts a replacement character there. It
// is empty if there is none. raw must be valid JSON.
func LoneHalf(raw []byte) string {
	for i := 0; ; {
		next := bytes.IndexByte(raw[i:], '\\')
		if next < 0 {
			return ""
		}
		i += next
		switch unit := escapedUnit(raw[i:]); {
		case unit < 0xD800 || unit > 0xDFFF:
			i += 2
		case unit < 0xDC00 && escapedUnit(raw[i+6:]) >= 0xDC00 && escapedUnit(raw[i+6:]) <= 0xDFFF:
			i += 12
		default:
			return string(raw[i : i+6])
		}
	}
}

// escapedUnit returns the number of the \uXXXX that a text begins with, or -1.
func escapedUnit(raw []byte) int {
	if len(raw) < 6 || raw[0] != '\\' || raw[1] != 'u' {
		return -1
	}
	unit, err := strconv.ParseUint(string(raw[2:6]), 16, 16)
	if err != nil {
		return -1
	}
	return int(unit)
}

// structFields has the answers of fieldsOf, by type. To find them costs more than to decode a small request.
var structFields sync.Map

// fieldsOf returns the fields of a struct as encoding/json finds them.
func fieldsOf(t reflect.Type) []field {
	if fields, known := structFields.Load(t); known {
		return fields.([]field)
	}
	fields := []field{}
	for _, f := range reflect.VisibleFields(t) {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if !f.IsExported() || name == "-" || f.Anonymous && name == "" {
			continue
		}
		if name == "" {
			name = f.Name
		}
		fields = append(fields, field{name, f.Type})
	}
	structFields.Store(t, fields)
	return fields
}

// fieldOf returns the field that a key is decoded into, whatever its letter case, or nil.
func fieldOf(fields []field, key string) *field {
	for i := range fields {
		if fields[i].name == key {
			return &fields[i]
		}
	}
	for i := range fields {
		if strings.EqualFold(fields[i].name, key) {
			return &fields[i]
		}
	}
	return nil
}

// misfit says why the value that a text begins with cannot be decoded into a type.
func misfit(text []byte, t reflect.Type) string {
	err := json.NewDecoder(bytes.NewReader(text)).Decode(reflect.New(t).Interface())
	if err == nil {
		return ""
	}
	if wrong, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		return "expected " + wanted(t) + ", but this is " + article(wrong.Value) + numberOf(text, t)
	}
	return strings.TrimPrefix(err.Error(), "json: ")
}

// numberOf says which number a text in quotes is, where a whole one is wanted.
func numberOf(text []byte, t reflect.Type) string {
	if text[0] != '"' || wanted(t) != wholeNumber {
		return ""
	}
	quoted := (&walker{text: text}).string()
	s := unquote(quoted)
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

func article(kind string) string {
	if strings.HasPrefix(kind, "a") || strings.HasPrefix(kind, "o") {
		return "an " + kind
	}
	return "a " + kind
}

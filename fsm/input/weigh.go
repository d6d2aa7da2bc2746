package input

import (
	"encoding/json"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"sync"
)

// Limits of the memory that a decoded JSON value takes. Three bytes, "{},", can stand for a struct of several hundred, so
// a limit on the text alone is not enough.
const (
	// maxDecoded is the limit for any text. It is enough for 100,000 tasks.
	maxDecoded = 72 << 20
	// A shorter text may take freeDecoded and decodedPerByte for each of its bytes, which is enough for a list of the
	// shortest valid tasks.
	freeDecoded    = 4 << 20
	decodedPerByte = 24
	// neverWeighed is a length up to which no text reaches freeDecoded.
	neverWeighed = 4 << 10
	// entryBytes is the overhead of one entry in a map, or of one value of unknown type.
	entryBytes = 128
	// leastBytes is the least that an element counts: a long list is copied several times while it grows.
	leastBytes = 32
)

// ErrTooManyValues means that a JSON text would take too much memory when it is decoded.
var ErrTooManyValues = errors.New("too many values")

// CheckJSONSize returns an error that wraps [ErrTooManyValues] if decoding the first value of a text into the given
// pointer would take too much memory. It does not decode anything, and leaves syntax errors to the decoder.
func CheckJSONSize(text []byte, into any) error {
	if len(text) <= neverWeighed || lenientDecoder(text).SkipValue() != nil {
		return nil //nolint:nilerr // the decoder reports that error before it allocates anything
	}
	w := &weigher{lenientDecoder(text), min(freeDecoded+decodedPerByte*len(text), maxDecoded)}
	if w.weigh(reflect.TypeOf(into)); w.left < 0 {
		return fmt.Errorf("the JSON text has %w: the limit was reached at byte %d of %d", ErrTooManyValues, w.InputOffset(), len(text))
	}
	return nil
}

// weigher adds up the memory that a JSON value takes when it is decoded, and stops once it exceeds the limit. The value
// must be valid, because the weigher ignores the errors of its decoder.
type weigher struct {
	*jsontext.Decoder
	left int
}

// weigh passes the next value, and counts what decoding it into type t allocates. A nil type allocates nothing.
func (w *weigher) weigh(t reflect.Type) {
	for ; t != nil && t.Kind() == reflect.Pointer; t = t.Elem() {
		w.left -= int(t.Elem().Size())
	}
	kind := w.PeekKind()
	if t == nil || kind != '{' && kind != '[' || reflect.PointerTo(t).Implements(reflect.TypeFor[json.Unmarshaler]()) {
		if raw, _ := w.ReadValue(); t != nil && (kind == '"' || kind == '{' || kind == '[') {
			w.left -= len(raw) // it keeps at most the text
		}
		return
	}
	_, _ = w.ReadToken()
	for element := elementOf(t); w.left >= 0; {
		switch next := w.PeekKind(); {
		case next == '}' || next == ']':
			_, _ = w.ReadToken()
			return
		case kind == '{':
			key, _ := w.ReadToken()
			w.weigh(w.member(t, key.String()))
		default:
			w.left -= sizeOf(element)
			w.weigh(element)
		}
	}
}

// member counts a key of an object of type t, and returns the type of its value.
func (w *weigher) member(t reflect.Type, key string) reflect.Type {
	switch t.Kind() {
	case reflect.Struct:
		if f := fieldOf(fieldsOf(t), key); f != nil {
			return f.kind
		}
	case reflect.Map:
		w.left -= entryBytes + len(key) + sizeOf(t.Elem())
		return t.Elem()
	case reflect.Interface:
		w.left -= len(key) + sizeOf(t)
		return t
	}
	return nil
}

// elementOf returns the type of the elements of an array that is decoded into type t.
func elementOf(t reflect.Type) reflect.Type {
	switch {
	case t.Kind() == reflect.Interface:
		return t
	case t.Kind() == reflect.Slice || t.Kind() == reflect.Array:
		return t.Elem()
	}
	return nil
}

func sizeOf(t reflect.Type) int {
	switch {
	case t == nil:
		return 0
	case t.Kind() == reflect.Interface:
		return entryBytes
	}
	return max(int(t.Size()), leastBytes) //nolint:gosec // a type is small
}

// field is a part of a struct, by its name in JSON.
type field struct {
	name string
	kind reflect.Type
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

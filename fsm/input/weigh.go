package input

import (
	"cmp"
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
	for w.left >= 0 {
		switch next := w.PeekKind(); {
		case next == '}' || next == ']':
			_, _ = w.ReadToken()
			return
		case kind == '{':
			key, _ := w.ReadToken()
			w.weigh(w.member(t, key.String()))
		case t.Kind() == reflect.Slice || t.Kind() == reflect.Array:
			w.left -= sizeOf(t.Elem())
			w.weigh(t.Elem())
		case t.Kind() == reflect.Interface:
			w.left -= sizeOf(t)
			w.weigh(t)
		default:
			w.weigh(nil)
		}
	}
}

// member counts a key of an object of type t, and returns the type of its value.
func (w *weigher) member(t reflect.Type, key string) reflect.Type {
	switch t.Kind() {
	case reflect.Struct:
		return fieldsOf(t)[fold(key)]
	case reflect.Map:
		w.left -= entryBytes + len(key) + sizeOf(t.Elem())
		return t.Elem()
	case reflect.Interface:
		w.left -= len(key) + sizeOf(t)
		return t
	}
	return nil
}

func sizeOf(t reflect.Type) int {
	if t.Kind() == reflect.Interface {
		return entryBytes
	}
	return max(int(t.Size()), leastBytes) //nolint:gosec // a type is small
}

// structFields caches the results of fieldsOf, which take longer to compute than a small request takes to decode.
var structFields sync.Map

// fieldsOf returns the types of the fields of a struct, by their folded names in JSON.
func fieldsOf(t reflect.Type) map[string]reflect.Type {
	if fields, known := structFields.Load(t); known {
		return fields.(map[string]reflect.Type)
	}
	fields := map[string]reflect.Type{}
	for _, f := range reflect.VisibleFields(t) {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if key := fold(cmp.Or(name, f.Name)); f.IsExported() && name != "-" && (!f.Anonymous || name != "") && fields[key] == nil {
			fields[key] = f.Type
		}
	}
	structFields.Store(t, fields)
	return fields
}

// fold gives the same result for all keys that the decoder treats as equal, including those with "ſ" or the Kelvin sign.
func fold(key string) string { return strings.ToLower(strings.ToUpper(key)) }

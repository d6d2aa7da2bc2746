package api

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// ErrUnknownFields means that a response has fields which this version of the client does not know. Only calls with a
// context from [RequireKnownFields] return it.
var ErrUnknownFields = errors.New("the cluster is newer than this program")

type knownFieldsKey struct{}

// RequireKnownFields returns a context in which a call fails with [ErrUnknownFields] instead of ignoring fields of the
// objects that it reads. Use it to read what will be written back. Of an object with a spec, only the spec counts.
func RequireKnownFields(ctx context.Context) context.Context {
	return context.WithValue(ctx, knownFieldsKey{}, true)
}

// decodeResponse decodes the next value into out.
func decodeResponse(ctx context.Context, d *json.Decoder, out any) error {
	if ctx.Value(knownFieldsKey{}) == nil {
		return d.Decode(out)
	}
	var text json.RawMessage
	if err := d.Decode(&text); err != nil {
		return err
	}
	if err := json.Unmarshal(text, out); err != nil {
		return err
	}
	again, err := json.Marshal(out)
	var received, kept any
	if err := errors.Join(err, json.Unmarshal(text, &received), json.Unmarshal(again, &kept)); err != nil {
		return err
	}
	lost := map[string]bool{}
	findLostDeclarations(received, kept, lost)
	if len(lost) == 0 {
		return nil
	}
	const named = 10
	return fmt.Errorf("%w, which would omit %s: upgrade rota on this machine", ErrUnknownFields, model.Few(slices.Sorted(maps.Keys(lost)), named))
}

// findLostDeclarations is like findLost, but ignores what surrounds the items of a list and the spec of an object.
func findLostDeclarations(received, kept any, lost map[string]bool) {
	from, _ := received.(map[string]any)
	to, _ := kept.(map[string]any)
	if items, isList := from["items"]; isList {
		forEachPair(items, to["items"], func(received, kept any) { findLostDeclarations(received, kept, lost) })
	} else if spec, hasSpec := from["spec"]; hasSpec {
		findLost(spec, to["spec"], lost)
	} else {
		findLost(received, kept, lost)
	}
}

// findLost adds the names of the fields that are in received but not in kept, at any depth. Zero values count too,
// because an attribute such as max_failures = 0 can differ from an omitted one.
func findLost(received, kept any, lost map[string]bool) {
	forEachPair(received, kept, func(received, kept any) { findLost(received, kept, lost) })
	from, _ := received.(map[string]any)
	to, _ := kept.(map[string]any)
	for name, value := range from {
		if keptValue, known := to[name]; known {
			findLost(value, keptValue, lost)
		} else if value != nil {
			lost[name] = true
		}
	}
}

// forEachPair visits the corresponding elements of two JSON arrays. It does nothing for other values.
func forEachPair(a, b any, visit func(a, b any)) {
	as, _ := a.([]any)
	bs, _ := b.([]any)
	for i := range min(len(as), len(bs)) {
		visit(as[i], bs[i])
	}
}

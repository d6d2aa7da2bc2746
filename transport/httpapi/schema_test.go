package httpapi

import (
	"encoding/json"
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Inner is embedded, and one of its fields is hidden.
type Inner struct {
	Name  int `json:"name"`
	Count int `json:"count"`
}

// Maybe is embedded by a pointer.
type Maybe struct {
	Extra bool `json:"extra"`
}

type tree struct {
	Inner
	*Maybe
	Name    string              `json:"name"`
	Below   []tree              `json:"below"`
	Up      *tree               `json:"up"`
	Left    *tree               `json:"left,omitempty"`
	At      model.Time          `json:"at"`
	Until   model.Time          `json:"until,omitempty"`
	Took    model.Duration      `json:"took,omitzero"`
	Data    []byte              `json:"data,omitempty"`
	Sums    map[string]*float64 `json:"sums,omitempty"`
	Pair    [2]bool             `json:"pair,omitempty"`
	Secret  string              `json:"-"`
	Untyped any
	private int
}

// TestSchemas: a schema says what encoding/json writes.
func TestSchemas(t *testing.T) {
	const same = `{"$ref": "#/components/schemas/tree"}`
	want := `{
		"type": "object",
		"required": ["name", "below", "up", "at", "Untyped", "count"],
		"properties": {
			"name": {"type": "string"},
			"count": {"type": "integer", "format": "int64"},
			"extra": {"type": "boolean"},
			"below": {"type": "array", "items": ` + same + `},
			"up": {"anyOf": [` + same + `, {"type": "null"}]},
			"left": ` + same + `,
			"at": {"type": ["string", "null"], "format": "date-time"},
			"until": {"type": "string", "format": "date-time"},
			"took": {"type": "string", "description": "A duration with a unit, such as 1m30s."},
			"data": {"type": "string", "contentEncoding": "base64"},
			"sums": {"type": "object", "additionalProperties": {"type": ["number", "null"], "format": "double"}},
			"pair": {"type": "array", "items": {"type": "boolean"}, "minItems": 2, "maxItems": 2},
			"Untyped": {}
		}
	}`
	s := newSchemas()
	s.of(reflect.TypeFor[tree]())
	got, err := json.Marshal(s.components["tree"])
	if err != nil || s.err != nil {
		t.Fatal(err, s.err)
	}
	if diff := cmp.Diff(decoded(t, want), decoded(t, string(got))); diff != "" {
		t.Error(diff)
	}
	s = newSchemas()
	s.sent = true
	s.of(reflect.TypeFor[tree]())
	if schema, _ := s.components["tree"].(object); schema["required"] != nil {
		t.Errorf("a request must have %v", schema["required"])
	}
	_ = tree{}.private
}

func decoded(t *testing.T, text string) (v any) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &v); err != nil {
		t.Fatal(err)
	}
	return v
}

package input

import (
	"encoding/json"
	"errors"
	"reflect"
	"strings"
	"testing"
)

type heavy struct {
	Items []struct{ Padding [400]byte } `json:"items"`
	Table map[string]*[400]byte         `json:"table"`
	Any   any                           `json:"any"`
	Raw   json.RawMessage               `json:"raw"`
	Text  string                        `json:"text"`
}

func TestJSONIsWeighedBeforeItIsDecoded(t *testing.T) {
	many := "[" + strings.Repeat("{},", 100_000) + "{}]"
	for name, c := range map[string]struct {
		text    string
		refused bool
	}{
		"structs":               {`{"items":` + many + `}`, true},
		"a key in another case": {`{"ITEM\u0053":` + many + `}`, true},
		"a key with a long s":   {`{"itemſ":` + many + `}`, true},
		"text after the value":  {`{"items":` + many + `} x`, true},
		"a repeated map key":    {`{"table":{` + strings.Repeat(`"a":[],`, 100_000) + `"a":[]}}`, true},
		"values of any type":    {`{"any":` + many + `}`, true},
		"values that stay text": {`{"raw":` + many + `}`, false},
		"an unknown field":      {`{"other":` + many + `}`, false},
		"a long string":         {`{"text":"` + many + `"}`, false},
		"broken syntax":         {`{"items":` + many, false},
	} {
		var into heavy
		if err := JSON([]byte(c.text), &into); errors.Is(err, ErrTooManyValues) != c.refused || into.Items != nil {
			t.Errorf("%s: %v, and %d items were decoded", name, err, len(into.Items))
		}
	}
}

func FuzzWeigh(f *testing.F) {
	f.Add(`{"items":[{},null],"table":{"a\"":[1]},"any":[{"a":-1e3}],"raw":{"x":[true]},"text":"\\"}`)
	f.Fuzz(func(t *testing.T, text string) {
		if !json.Valid([]byte(text)) {
			return
		}
		w := &weigher{lenientDecoder([]byte(text)), maxDecoded}
		if w.weigh(reflect.TypeFor[*heavy]()); w.left >= 0 && strings.TrimSpace(text[w.InputOffset():]) != "" {
			t.Errorf("stopped at byte %d", w.InputOffset())
		}
	})
}

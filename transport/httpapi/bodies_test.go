package httpapi

import (
	"reflect"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/input"
)

// The decoder refuses a struct with conflicting or malformed tags only when a request contains it.
func TestEveryPartOfARequestCanBeDecoded(t *testing.T) {
	seen := map[reflect.Type]bool{}
	var check func(reflect.Type)
	check = func(typ reflect.Type) {
		if typ == nil || seen[typ] {
			return
		}
		switch seen[typ] = true; typ.Kind() {
		case reflect.Pointer, reflect.Slice, reflect.Map:
			check(typ.Elem())
		case reflect.Struct:
			if err := input.JSON([]byte("{}"), reflect.New(typ).Interface()); err != nil {
				t.Errorf("%s: %v", typ, err)
			}
			for field := range typ.Fields() {
				if field.IsExported() && !strings.HasPrefix(field.Tag.Get("json"), "-") {
					check(field.Type)
				}
			}
		}
	}
	for _, r := range New(Config{}).table() {
		for _, c := range r.about.takes.contents {
			check(c.of)
		}
	}
}

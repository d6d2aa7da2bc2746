package httpapi

import (
	_ "embed"
	"encoding/json"
	"path"
	"reflect"
	"strings"
	"sync"
)

// fieldTextsFile holds the descriptions of the API's types and fields, keyed by package, type and JSON name.
// "make golden" generates it from their comments.
//
//go:embed fieldtexts.json
var fieldTextsFile []byte

var fieldTexts = sync.OnceValues(func() (texts map[string]string, err error) {
	err = json.Unmarshal(fieldTextsFile, &texts)
	return texts, err
})

// durationText describes the format of every duration.
const durationText = "A duration with a unit, such as 1m30s."

// embeddedText returns the description with the given key in fieldTextsFile.
func (s *schemas) embeddedText(key string) string {
	texts, err := fieldTexts()
	if err != nil {
		s.fail("reading the descriptions of fields: %w", err)
	}
	return texts[key]
}

// addDescription puts text before any description that the schema already has, such as the format of a duration.
func addDescription(schema object, text string) {
	if text == "" {
		return
	}
	if general, _ := schema["description"].(string); general != "" {
		text += " " + general
	}
	schema["description"] = text
}

func keyOf(t reflect.Type) string { return typeKey(path.Base(t.PkgPath()), t.Name()) }

// typeKey returns the key of a type, without its type parameters.
func typeKey(pkg, typ string) string {
	typ, _, _ = strings.Cut(typ, "[")
	return pkg + "." + typ
}

package httpapi

import (
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// TestKnownValues: the document lists each constant of a text with few values, and each code of an
// error.
func TestKnownValues(t *testing.T) {
	var document struct {
		Components struct {
			Schemas map[string]struct {
				Enum       []string
				Properties map[string]struct{ Enum []string }
			}
		}
	}
	if err := json.Unmarshal(newWorld(t).call("GET", "/v1/openapi.json", nil).Body.Bytes(), &document); err != nil {
		t.Fatal(err)
	}
	schemas := document.Components.Schemas
	in := map[string][]string{codeConstants: schemas["ErrorBody"].Properties["code"].Enum}
	for name, schema := range schemas {
		if schema.Enum != nil {
			in[name] = schema.Enum
		}
	}
	if len(in) != 6 {
		t.Errorf("%d texts have known values", len(in))
	}
	constants := constantsIn(t, "../../fsm/model", "../api", "internal/respond")
	for name, listed := range in {
		want := slices.Compact(slices.Sorted(slices.Values(constants[name])))
		slices.Sort(listed)
		if diff := cmp.Diff(want, listed); diff != "" {
			t.Errorf("%s: correct knownValues or codes: %s", name, diff)
		}
	}
}

// codeConstants is where constantsIn puts the codes of errors, which have no type.
const codeConstants = "codes"

// constantsIn returns the values of texts that are constants, by the name of their type.
func constantsIn(t *testing.T, dirs ...string) map[string][]string {
	t.Helper()
	values := map[string][]string{}
	add := func(spec *ast.ValueSpec) {
		if len(spec.Values) != 1 {
			return
		}
		literal, ok := spec.Values[0].(*ast.BasicLit)
		if !ok || literal.Kind != token.STRING {
			return
		}
		text, _ := strconv.Unquote(literal.Value)
		if of, typed := spec.Type.(*ast.Ident); typed {
			values[of.Name] = append(values[of.Name], text)
		} else if strings.HasPrefix(spec.Names[0].Name, "Code") {
			values[codeConstants] = append(values[codeConstants], text)
		}
	}
	for _, dir := range dirs {
		files, err := filepath.Glob(filepath.Join(dir, "*.go"))
		if err != nil || len(files) == 0 {
			t.Fatalf("%s has no source: %v", dir, err)
		}
		for _, name := range files {
			file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
			if err != nil {
				t.Fatal(err)
			}
			ast.Inspect(file, func(n ast.Node) bool {
				if spec, ok := n.(*ast.ValueSpec); ok {
					add(spec)
				}
				return true
			})
		}
	}
	return values
}

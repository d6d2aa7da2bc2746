package httpapi

import (
	"bytes"
	"cmp"
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/transport/api"
)

// TestFieldTexts checks that fieldtexts.json matches the comments of the types and fields in the sources.
func TestFieldTexts(t *testing.T) {
	texts := map[string]string{}
	for _, dir := range []string{"../api", "../../fsm/model"} {
		files, err := filepath.Glob(filepath.Join(dir, "*.go"))
		if err != nil || len(files) == 0 {
			t.Fatalf("no sources in %s: %v", dir, err)
		}
		for _, name := range files {
			if strings.HasSuffix(name, "_test.go") {
				continue
			}
			file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ParseComments)
			if err != nil {
				t.Fatal(err)
			}
			for _, decl := range file.Decls {
				if decl, ok := decl.(*ast.GenDecl); ok && decl.Tok == token.TYPE {
					addTexts(texts, file.Name.Name, decl)
				}
			}
		}
	}
	published := publishedTextKeys()
	maps.DeleteFunc(texts, func(key, _ string) bool { return !published[key] })
	var want bytes.Buffer
	encoder := json.NewEncoder(&want)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	if err := encoder.Encode(texts); err != nil {
		t.Fatal(err)
	}
	if *update {
		if err := os.WriteFile("fieldtexts.json", want.Bytes(), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	if !bytes.Equal(want.Bytes(), fieldTextsFile) {
		t.Error("the comments of fields have changed: run \"make golden\"")
	}
}

// publishedTextKeys returns the keys of the types and fields that the OpenAPI document contains.
func publishedTextKeys() map[string]bool {
	keys := map[string]bool{}
	s := newSchemas()
	s.text = func(key string) string {
		keys[key] = true
		return ""
	}
	s.contents(jsonBody[api.Error]())
	for _, r := range New(Config{}).table() {
		s.contents(r.about.takes)
		s.contents(r.about.answers)
	}
	return keys
}

// addTexts adds the descriptions of the declared types and of their fields, which are keyed by their JSON names.
func addTexts(texts map[string]string, pkg string, decl *ast.GenDecl) {
	for _, spec := range decl.Specs {
		spec := spec.(*ast.TypeSpec)
		key := typeKey(pkg, spec.Name.Name)
		texts[key] = description(spec.Name.Name, cmp.Or(spec.Doc, decl.Doc).Text())
		structType, ok := spec.Type.(*ast.StructType)
		if !ok {
			continue
		}
		for _, f := range structType.Fields.List {
			if f.Tag == nil || len(f.Names) != 1 {
				continue
			}
			tag, _ := strconv.Unquote(f.Tag.Value)
			name, _, _ := strings.Cut(reflect.StructTag(tag).Get("json"), ",")
			texts[key+"."+name] = description(f.Names[0].Name, f.Doc.Text())
		}
	}
}

// description turns the comment of a Go name into a description for API users: "Limit is the maximum." becomes "The
// maximum.", and "Jobs lists the jobs." becomes "Lists the jobs." Only the first paragraph is published, so later
// paragraphs can address readers of the source. The result is empty if the comment does not begin with the name.
func description(name, comment string) string {
	paragraph, _, _ := strings.Cut(comment, "\n\n")
	words := strings.Fields(paragraph)
	if len(words) < 3 || words[0] != name {
		return ""
	}
	words = words[1:]
	if words[0] == "is" || words[0] == "are" {
		words = words[1:]
	}
	text := strings.Join(words, " ")
	return strings.ToUpper(text[:1]) + text[1:]
}

func TestDescriptionFromComment(t *testing.T) {
	for comment, want := range map[string]string{
		"Limit is the maximum\nnumber.\n":             "The maximum number.",
		"Limit caps the number.\n\nSee [Other].\n":    "Caps the number.",
		"Offset and Limit select a part of a list.\n": "",
		"": "",
	} {
		if got := description("Limit", comment); got != want {
			t.Errorf("description of %q = %q, want %q", comment, got, want)
		}
	}
}

// TestSchemasAreDescribed checks that every schema and property has a description that an API user can read.
func TestSchemasAreDescribed(t *testing.T) {
	var document struct {
		Components struct {
			Schemas map[string]struct {
				Description string
				Properties  map[string]struct{ Description string }
			}
		}
	}
	decodeDocument(t, &document)
	for name, schema := range document.Components.Schemas {
		checkDescription(t, name, schema.Description)
		for field, property := range schema.Properties {
			checkDescription(t, name+"."+field, strings.TrimSpace(strings.TrimSuffix(property.Description, durationText)))
		}
	}
}

func decodeDocument(t *testing.T, into any) {
	t.Helper()
	document, err := OpenAPI("test")
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(document, into); err != nil {
		t.Fatal(err)
	}
}

// goIdentifier matches mixed-case names, documentation links and nil, which mean nothing to an API user.
var goIdentifier = regexp.MustCompile(`\b[A-Z][a-z]+[A-Z]\w+|\[[A-Z][\w.]+\]|\bnil\b`)

func checkDescription(t *testing.T, subject, text string) {
	t.Helper()
	if text == "" {
		t.Errorf("%s has no description; for a type or a field, write a comment that begins with its Go name and run \"make golden\"", subject)
		return
	}
	if !strings.HasSuffix(text, ".") {
		t.Errorf("the description of %s does not end with a period: %s", subject, text)
	}
	for _, word := range goIdentifier.FindAllString(text, -1) {
		if word != "PagerDuty" && word != "OpenAPI" {
			t.Errorf("the description of %s contains the Go identifier %s: %s", subject, word, text)
		}
	}
}

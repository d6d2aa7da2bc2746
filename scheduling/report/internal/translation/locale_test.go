package translation

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// formatArgument gives the position of the format string for each method that translates it.
var formatArgument = map[string]int{
	"Text": 0, "Format": 0, "text": 0, "format": 0, "line": 0, "detail": 0, "suggest": 0, "verdict": 1, "causef": 1, "describeCause": 1,
}

// notMessages are the literals that look like messages but are flags, attributes or units.
var notMessages = []string{
	" --namespace ", " --to ", "rota retry ", "rota why ", ", jitter ", ", not_before ", ", not_after ", "%d bytes",
	" --update", `; to run only what is missing, use "%s"`, " or ",
}

// messageLiterals returns the string literals of the health checks and the explanations. The value is true if every occurrence of the literal
// is passed to a locale.
func messageLiterals(t *testing.T) map[string]bool {
	t.Helper()
	health, _ := filepath.Glob("../../health/*.go")
	why, _ := filepath.Glob("../../why*.go")
	redo, _ := filepath.Glob("../../../redo/*.go")
	redo = slices.DeleteFunc(redo, func(name string) bool { return filepath.Base(name) == "part.go" }) // errors, and reasons like a retry's
	literals := map[string]bool{}
	(&model.Undone{Failed: 1, Cancelled: 1, Missed: 1, Queued: 1}).Describe(func(format string, _ ...any) string {
		literals[format] = true
		return format
	})
	englishOnly := []string{"conditions.go", "nodevotes.go"} // the texts of alerts and of errors
	health = slices.DeleteFunc(health, func(name string) bool { return slices.Contains(englishOnly, filepath.Base(name)) })
	makeUps := []string{
		"../../healundone.go", "../../backfill.go", "../../makeupplan.go", "../../backfillagain.go", "../../redoplan.go", "../../followertimes.go", "../../scheduleparams.go", "../../pasttimes.go",
	}
	for _, name := range slices.Concat(health, why, redo, makeUps, []string{"../../waits.go", "../../jobrow.go", "values.go"}) {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		formats, ofErrors := map[ast.Node]bool{}, map[ast.Node]bool{}
		for node := range ast.Preorder(file) {
			switch n := node.(type) {
			case *ast.CallExpr:
				name := types.ExprString(n.Fun)
				name = name[strings.LastIndex(name, ".")+1:]
				if i, translates := formatArgument[name]; translates {
					formats[n.Args[i]] = true
				} else if name == "Errorf" || name == "New" { // an error is translated by its reason
					ofErrors[n.Args[0]] = true
				}
			case *ast.BasicLit:
				if text, err := strconv.Unquote(n.Value); err == nil && !ofErrors[n] {
					before, seen := literals[text]
					literals[text] = formats[n] && (before || !seen)
				}
			}
		}
	}
	return literals
}

var formatVerb = regexp.MustCompile(`%[sdqv]`)

func TestEveryMessageIsTranslated(t *testing.T) {
	literals := messageLiterals(t)
	for text, localized := range literals {
		hasWords := regexp.MustCompile(`[a-z]{2}`).MatchString(text)
		switch {
		case hasWords && localized && chinese[text] == "":
			t.Errorf("%q has no translation in the files chinese*.go", text)
		case hasWords && !localized && strings.Contains(text, " ") && !slices.Contains(notMessages, text):
			t.Errorf("%q is always in English: pass it to the text method", text)
		}
	}
	for english := range chinese {
		if _, used := literals[english]; !used {
			t.Errorf("%q is translated but not used", english)
		}
	}
}

func TestTranslationsKeepTheirValues(t *testing.T) {
	for english := range chinese {
		var values []any
		for i, verb := range formatVerb.FindAllString(english, -1) {
			if verb == "%d" {
				values = append(values, 7000+i)
			} else {
				values = append(values, fmt.Sprint("value", i))
			}
		}
		got := chinese.Text(english, values...)
		if strings.Contains(got, "%!") {
			t.Errorf("the translation of %q has the wrong verbs: %s", english, got)
		}
		for _, value := range values {
			if !strings.Contains(got, fmt.Sprint(value)) {
				t.Errorf("the translation of %q lacks %v: %s", english, value, got)
			}
		}
	}
}

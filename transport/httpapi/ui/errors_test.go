package ui

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// reasonsIn adds the reasons that a Go file gives to errors, each with the fewest values that any of its calls passes.
func reasonsIn(t *testing.T, source string, reasons map[string]int) {
	t.Helper()
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "", source, 0)
	if err != nil {
		t.Fatal(err)
	}
	text := func(n ast.Node) string { return source[files.Position(n.Pos()).Offset:files.Position(n.End()).Offset] }
	method := regexp.MustCompile(`^(?:model\.)?Reason\("(\w+)"\)\.(Wrap|Errorf)$`)
	for node := range ast.Preorder(file) {
		call, ok := node.(*ast.CallExpr)
		if !ok {
			continue
		}
		match := method.FindStringSubmatch(text(call.Fun))
		if match == nil {
			continue
		}
		values := len(call.Args) - 1
		if match[2] == "Errorf" {
			values -= strings.Count(text(call.Args[0]), "%w")
		}
		if known, seen := reasons[match[1]]; !seen || values < known {
			reasons[match[1]] = values
		}
	}
}

// errorReasons returns all reasons of errors, with the number of their values.
func errorReasons(t *testing.T) map[string]int {
	t.Helper()
	reasons := map[string]int{}
	for _, match := range regexp.MustCompile(`Reason\w+ = "(\w+)"`).FindAllStringSubmatch(sources(t, "../../api/reasons.go", ""), -1) {
		reasons[match[1]] = 0
	}
	for _, dir := range []string{"../../../fsm", "../../../scheduling", "../internal"} {
		err := filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
				return err
			}
			if source := sources(t, path, ""); strings.Contains(source, `Reason("`) {
				reasonsIn(t, source, reasons)
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	return reasons
}

// TestEveryReasonHasASentence checks the sentences of the web UI and of the login page. The type checker finds a code
// that has no sentence.
func TestEveryReasonHasASentence(t *testing.T) {
	reasons := errorReasons(t)
	_, ofPage, _ := strings.Cut(sources(t, "src/i18n/errors-zh.ts", ""), "const byReason")
	entry := regexp.MustCompile(`(?m)^\s+"?(\w+)"?:\s+['"](.+)['"],$`)
	translated := map[string]bool{}
	for _, match := range entry.FindAllStringSubmatch(ofPage+sources(t, "../internal/signin/reasons.go", ""), -1) {
		reason, sentence := match[1], match[2]
		translated[reason] = true
		values, used := reasons[reason]
		if !used {
			t.Errorf("no error has the reason %s", reason)
		}
		for _, place := range regexp.MustCompile(`\{(\d+)\}`).FindAllStringSubmatch(sentence, -1) {
			if n, _ := strconv.Atoi(place[1]); used && n > values {
				t.Errorf("the sentence for %s has %s, but an error with that reason has only %d values", reason, place[0], values)
			}
		}
	}
	for reason := range reasons {
		if !translated[reason] {
			t.Errorf("the reason %s has no sentence in src/i18n/errors-zh.ts or, for a sign-in, in signin/reasons.go", reason)
		}
	}
}

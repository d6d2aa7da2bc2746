package query

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"
)

// healthLiterals returns the string literals of the health checks. The value is true if every occurrence of the literal
// is passed to a locale.
func healthLiterals(t *testing.T) map[string]bool {
	t.Helper()
	files, _ := filepath.Glob("health*.go")
	literals := map[string]bool{}
	for _, name := range files {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		formats := map[ast.Node]bool{}
		for node := range ast.Preorder(file) {
			switch n := node.(type) {
			case *ast.CallExpr:
				if f, ok := n.Fun.(*ast.SelectorExpr); ok && (f.Sel.Name == "text" || f.Sel.Name == "format") {
					formats[n.Args[0]] = true
				}
			case *ast.BasicLit:
				if text, err := strconv.Unquote(n.Value); err == nil {
					before, seen := literals[text]
					literals[text] = formats[n] && (before || !seen)
				}
			}
		}
	}
	return literals
}

var formatVerb = regexp.MustCompile(`%[sd]`)

func TestEveryHealthMessageIsTranslated(t *testing.T) {
	literals := healthLiterals(t)
	for text, localized := range literals {
		hasWords := regexp.MustCompile(`[a-z]{2}`).MatchString(text)
		switch {
		case hasWords && localized && chinese[text] == "":
			t.Errorf("chinese.go has no translation of %q", text)
		case hasWords && !localized && strings.Contains(text, " "):
			t.Errorf("%q is always in English: pass it to Health.text", text)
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
			values = append(values, map[string]any{"%d": 7000 + i, "%s": fmt.Sprint("value", i)}[verb])
		}
		got := chinese.text(english, values...)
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

func TestLostQuorumInChinese(t *testing.T) {
	h := Health{Language: "zh", Self: "n1", Leaderless: 90 * time.Second, Peers: []Peer{
		{Name: "n1", Voter: true, Reachable: true}, {Name: "n2", Voter: true}, {Name: "n3", Voter: true},
	}}
	const want = "已失去法定人数，至少 1分30秒没有主节点：节点 n1 只能访问 3 个投票者中的 1 个，至少需要 2 个；无法访问：n2, n3"
	if got := h.checkLeader().Text; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

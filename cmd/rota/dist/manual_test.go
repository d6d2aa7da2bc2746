package main

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestPackagedManualHasNoBrokenLinks(t *testing.T) {
	target := filepath.Join(t.TempDir(), "doc")
	if err := copyManual(repository+"/docs", target); err != nil {
		t.Fatal(err)
	}
	code, link := regexp.MustCompile("(?ms)^ *```.*?^ *```|`[^`\n]*`"), regexp.MustCompile(`\]\(([^)\s#:]+)[)#]`)
	manual, links := os.DirFS(target), 0
	err := fs.WalkDir(manual, ".", func(page string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(page, ".md") {
			return err
		}
		text, err := fs.ReadFile(manual, page)
		for _, found := range link.FindAllSubmatch(code.ReplaceAll(text, nil), -1) {
			links++
			if _, err := fs.Stat(manual, path.Join(path.Dir(page), string(found[1]))); err != nil {
				t.Errorf("%s links to %s, which is not in the package", page, found[1])
			}
		}
		return err
	})
	if err != nil || links < 100 {
		t.Errorf("checked %d links, want at least 100; error: %v", links, err)
	}
}

func TestRewriteLinks(t *testing.T) {
	got := rewriteLinks("operations/install.md", "[a](../cli.md#rota) and [b](../../CONTRIBUTING.md#releases)")
	if want := "[a](../cli.md#rota) and [b](" + sourceURL + "CONTRIBUTING.md#releases)"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

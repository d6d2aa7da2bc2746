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
	if err := copyManual(repository+"/docs", target, "v1.2.3"); err != nil {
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
	for version, revision := range map[string]string{
		"v1.2.3":                             "v1.2.3",
		"v1.2.3-rc.1":                        "v1.2.3-rc.1",
		"v1.2.3+dirty":                       "v1.2.3",
		"v0.0.0-20260102030405-0123456789ab": "0123456789ab",
		"v1.2.4-0.20260102030405-0123456789ab+dirty": "0123456789ab",
	} {
		got := rewriteLinks("cluster/install.md", "[a](../reference/cli.md#rota) and [b](../../CONTRIBUTING.md#releases)", version)
		if want := "[a](../reference/cli.md#rota) and [b](https://github.com/rota-scheduler/rota/blob/" + revision + "/CONTRIBUTING.md#releases)"; got != want {
			t.Errorf("%s: got %q, want %q", version, got, want)
		}
	}
}

package main

import (
	"fmt"
	"os"
	"runtime"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

// sources creates a Go installation and three modules, and returns their parent directory.
func sources(t *testing.T) string {
	t.Helper()
	files := fstest.MapFS{}
	for _, name := range []string{
		"go/LICENSE",
		"a/LICENSE-MIT", "a/NOTICE", "a/README", "a/license.go", "a/copied/LICENSE", "a/copied/inner/inner.go", "a/unused/LICENSE",
		"b/COPYING",
		"unlicensed/NOTICE", "unlicensed/copied/LICENSE",
	} {
		files[name] = &fstest.MapFile{Data: []byte("Text of " + name + "\n")}
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	return dir
}

// listed returns the output of "go list" for the package pkg of a module in dir.
func listed(dir, module, pkg string) string {
	root := dir + "/" + module
	return fmt.Sprintf(`{"Dir": %q, "Module": {"Path": "example.com/%s", "Version": "v1.2.3", "Dir": %q}}`, root+pkg, module, root)
}

func TestLicenses(t *testing.T) {
	dir := sources(t)
	list := listed(dir, "b", "") + listed(dir, "a", "/copied/inner") + listed(dir, "a", "") +
		fmt.Sprintf(`{"ImportPath": "runtime", "Standard": true, "Root": %q}`, dir+"/go") +
		fmt.Sprintf(`{"ImportPath": "vendor/b", "Standard": true, "Root": %q}`, dir+"/b") +
		`{"Module": {"Main": true}}`
	var got strings.Builder
	if err := writeLicenses(&got, strings.NewReader(list)); err != nil {
		t.Fatal(err)
	}
	want := licensesHeader + `
======== Go standard library ` + runtime.Version() + ` ========

Source: https://go.dev/dl/

---- LICENSE ----

Text of go/LICENSE

======== example.com/a v1.2.3 ========

Source: https://pkg.go.dev/example.com/a@v1.2.3

---- LICENSE-MIT ----

Text of a/LICENSE-MIT

---- NOTICE ----

Text of a/NOTICE

---- copied/LICENSE ----

Text of a/copied/LICENSE

======== example.com/b v1.2.3 ========

Source: https://pkg.go.dev/example.com/b@v1.2.3

---- COPYING ----

Text of b/COPYING
`
	if diff := cmp.Diff(want, got.String()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestModuleWithoutLicenseIsRefused(t *testing.T) {
	var got strings.Builder
	err := writeLicenses(&got, strings.NewReader(listed(sources(t), "unlicensed", "/copied")))
	if err == nil || !strings.Contains(err.Error(), "example.com/unlicensed v1.2.3") || !strings.Contains(err.Error(), "no file LICENSE") {
		t.Errorf("got the error %v, want an error that names the module and the missing file", err)
	}
}

func TestGoWithoutItsLicenseFile(t *testing.T) {
	dir := sources(t)
	list := fmt.Sprintf(`{"ImportPath": "runtime", "Standard": true, "Root": %q}`, dir+"/unlicensed") +
		fmt.Sprintf(`{"Dir": %q, "Module": {"Path": "golang.org/x/sys", "Version": "v1.2.3", "Dir": %[1]q}}`, dir+"/go")
	var got strings.Builder
	err := writeLicenses(&got, strings.NewReader(list))
	if want := "Source: " + goSource + "\n\n---- LICENSE ----\n\nText of go/LICENSE\n"; err != nil || !strings.Contains(got.String(), want) {
		t.Errorf("got the error %v and this text, which must contain %q:\n%s", err, want, got.String())
	}
}

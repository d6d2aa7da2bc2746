package main

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// sample writes a small page, with further or other files, and returns its root.
func sample(t *testing.T, changes map[string]string) string {
	t.Helper()
	files := map[string]string{
		"src/index.html":     "{{.Script}} {{.Style}} {{.Icon}}{{range .Preloads}} {{.}}{{end}}",
		"src/icon.svg":       "<svg/>",
		"src/logo.svg":       "<svg></svg>",
		"src/main.css":       "body { color: red }",
		"src/lazy.css":       ".lazy { color: blue }",
		"src/live/worker.ts": `import { w } from "of-worker"; console.log(w);`,
		"src/lazy.ts":        `import "./lazy.css"; import { a } from "@scope/used"; console.log(a, "中文");`,
		"src/main.tsx": `import "./main.css"; import logo from "./logo.svg"; import { a } from "@scope/used"; export * as _ from "./none";
			console.log(a, logo, WORKER_URL); import("./lazy");`,
		"src/none.ts": `import "unused";`,
	}
	for name, code := range map[string]string{"@scope/used": "export const a = [1];", "of-worker": "export const w = [2];", "unused": "export const u = 3;"} {
		files["node_modules/"+name+"/package.json"] = `{"name": "` + name + `", "version": "1.0.0"}`
		files["node_modules/"+name+"/index.js"] = code
		files["node_modules/"+name+"/LICENSE.md"] = "Terms of " + name + ".\r\n"
	}
	maps.Copy(files, changes)
	root := t.TempDir()
	for name, text := range files {
		path := filepath.Join(root, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return root
}

var hash = regexp.MustCompile(`-[A-Z2-7]{8}\.`)

func withoutHashes(text string) string { return hash.ReplaceAllString(text, "-H.") }

func TestBundle(t *testing.T) {
	b, err := newBundle(sample(t, nil))
	if err != nil {
		t.Fatal(err)
	}
	files := map[string]string{}
	for name, body := range b.files {
		files[withoutHashes(name)] = withoutHashes(string(body))
	}
	parts := map[string][]string{
		shell:                {"/ui/assets/main-H.js /ui/assets/main-H.css /ui/assets/icon-H.svg /ui/assets/chunk-H.js"},
		licenses:             {"@scope/used 1.0.0", "Terms of @scope/used.\n", "Terms of of-worker.\n"},
		"assets/main-H.js":   {`"./worker-H.js"`, `"./logo-H.svg"`, `import("./lazy-H.js")`},
		"assets/main-H.css":  {"body{color:red}", ".lazy{"},
		"assets/lazy-H.js":   {"中文"},
		"assets/chunk-H.js":  {"[1]"},
		"assets/worker-H.js": {"(()=>{"},
		"assets/icon-H.svg":  {"<svg/>"},
		"assets/logo-H.svg":  {"<svg></svg>"},
	}
	if diff := cmp.Diff(slices.Sorted(maps.Keys(parts)), slices.Sorted(maps.Keys(files))); diff != "" {
		t.Error(diff)
	}
	for name := range parts {
		for _, part := range parts[name] {
			if !strings.Contains(files[name], part) {
				t.Errorf("no %q in %s:\n%s", part, name, files[name])
			}
		}
	}
	if strings.Contains(files[licenses], "unused") {
		t.Errorf("a package without code in the bundle is listed:\n%s", files[licenses])
	}
	want := "index.html assets/main-H.css assets/main-H.js assets/worker-H.js assets/icon-H.svg assets/chunk-H.js"
	if got := withoutHashes(strings.Join(b.firstLoad, " ")); got != want {
		t.Errorf("the first load is %s", got)
	}
}

// TestSameBytes: neither the folder of the sources nor an earlier build leaves a trace.
func TestSameBytes(t *testing.T) {
	fresh, used := t.TempDir(), t.TempDir()
	for _, err := range []error{
		build(sample(t, nil), fresh),
		build(sample(t, map[string]string{"src/live/worker.ts": "console.log(0)"}), used),
		build(sample(t, nil), used),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
	if diff := cmp.Diff(readTree(t, fresh), readTree(t, used)); diff != "" {
		t.Error(diff)
	}
}

func TestErrorsWriteNothing(t *testing.T) {
	for want, changes := range map[string]map[string]string{
		"src/lazy.ts:1:6": {"src/lazy.ts": "let = = 1"},
		"WARNING":         {"src/main.css": "body { colr: red }"},
		"imports no CSS":  {"src/main.tsx": "console.log(1)"},
		"Scripts":         {"src/index.html": "{{.Scripts}}"},
		"bare has no file LICENSE": {
			"src/lazy.ts": `import "bare"`, "node_modules/bare/index.js": "console.log(1)", "node_modules/bare/package.json": `{"name": "bare"}`,
		},
	} {
		out := t.TempDir()
		if err := build(sample(t, changes), out); err == nil || !strings.Contains(err.Error(), want) || len(readTree(t, out)) > 0 {
			t.Errorf("want an error with %q, got %v", want, err)
		}
	}
}

package main

import (
	"bytes"
	"compress/gzip"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	esbuild "github.com/evanw/esbuild/pkg/api"
)

// These tests are about the real page. esbuild runs in their process, so the cache of go test knows
// each source that it has read.
const pageRoot = ".."

// Budgets in bytes, gzipped.
const (
	firstLoadBudget = 75_000
	totalBudget     = 300_000
)

// need skips the test if something is missing.
func need(t *testing.T, what string, missing error) {
	t.Helper()
	if missing == nil {
		return
	}
	t.Skipf("left out without %s, which \"make deps\" installs: %v", what, missing)
}

func needModules(t *testing.T) {
	t.Helper()
	_, err := os.Stat(filepath.Join(pageRoot, "node_modules"))
	need(t, "the page's npm packages", err)
}

func realBundle(t *testing.T) *bundle {
	t.Helper()
	needModules(t)
	b, err := newBundle(pageRoot)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// readTree returns the files below a folder by their relative paths.
func readTree(t *testing.T, dir string) map[string][]byte {
	t.Helper()
	files, tree := map[string][]byte{}, os.DirFS(dir)
	err := fs.WalkDir(tree, ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files[name], err = fs.ReadFile(tree, name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// TestDistIsCurrent: what is embedded is what the sources give.
func TestDistIsCurrent(t *testing.T) {
	built, committed := realBundle(t).files, readTree(t, filepath.Join(pageRoot, "dist"))
	for name, body := range built {
		if old, ok := committed[name]; !ok || !bytes.Equal(old, body) {
			t.Errorf("dist/%s is missing or out of date: run make ui, and commit dist", name)
		}
	}
	for name := range committed {
		if _, ok := built[name]; !ok {
			t.Errorf("dist/%s is not made of the sources: run make ui, and commit dist", name)
		}
	}
}

func TestBudget(t *testing.T) {
	b := realBundle(t)
	firstLoad, total := 0, 0
	for _, name := range slices.Sorted(maps.Keys(b.files)) {
		if name == licenses {
			continue
		}
		var packed bytes.Buffer
		z, _ := gzip.NewWriterLevel(&packed, gzip.BestCompression)
		z.Write(b.files[name])
		z.Close()
		when := "on demand"
		if total += packed.Len(); slices.Contains(b.firstLoad, name) || strings.HasPrefix(name, "assets/zh-") { // as a Chinese browser has it
			firstLoad, when = firstLoad+packed.Len(), "first load"
		}
		t.Logf("%7d  %-10s  %s", packed.Len(), when, name)
	}
	t.Logf("gzipped: first load %d of %d bytes, everything %d of %d", firstLoad, firstLoadBudget, total, totalBudget)
	if firstLoad > firstLoadBudget || total > totalBudget {
		t.Error("the page is over its budget")
	}
}

// TestTypeScript runs the page's unit tests, src/**/*.test.ts, in node.
func TestTypeScript(t *testing.T) {
	needModules(t)
	node, err := exec.LookPath("node")
	need(t, "node", err)
	root, err := filepath.Abs(pageRoot)
	if err != nil {
		t.Fatal(err)
	}
	var entries []string
	for name := range readTree(t, filepath.Join(root, "src")) {
		if strings.HasSuffix(name, ".test.ts") {
			entries = append(entries, "src/"+name)
		}
	}
	if len(entries) == 0 {
		t.Fatal("there is no src/**/*.test.ts")
	}
	result, err := run(esbuild.BuildOptions{
		AbsWorkingDir: root, EntryPoints: entries, Bundle: true, Platform: esbuild.PlatformNode, Format: esbuild.FormatESModule,
		Target: esbuild.ES2022, Sourcemap: esbuild.SourceMapInline,
		Outdir: t.TempDir(), Outbase: "src", OutExtension: map[string]string{".js": ".mjs"}, Write: true,
	})
	if err != nil {
		t.Fatal(err)
	}
	args := []string{"--enable-source-maps", "--test", "--test-reporter=spec"}
	for _, file := range result.OutputFiles {
		if filepath.Ext(file.Path) == ".mjs" {
			args = append(args, file.Path)
		}
	}
	out, err := exec.CommandContext(t.Context(), node, args...).CombinedOutput()
	if t.Logf("%s", out); err != nil {
		t.Errorf("node --test: %v", err)
	}
}

package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/test/cluster"
)

// TestGeneratedClient generates a TypeScript client from the OpenAPI description that a node serves, type-checks a
// program that uses the client, and runs the program against the node.
//
//rota:suite long
func TestGeneratedClient(t *testing.T) {
	t.Parallel()
	modules := clientTools(t)
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	document, err := c.Nodes[0].Get(t.Context(), "/v1/openapi.json")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata/client")); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "openapi.json"), document, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink(modules, filepath.Join(dir, "node_modules")); err != nil {
		t.Fatal(err)
	}
	node := func(args ...string) string {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), "node", args...)
		cmd.Dir = dir
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("node %q: %v\n%s", args, err, out)
		}
		return string(out)
	}
	node("node_modules/.bin/openapi-typescript", "openapi.json", "-o", "rota.d.ts")
	node("node_modules/.bin/tsc", "--strict", "--skipLibCheck", "--target", "es2022", "--module", "nodenext", "client.mts")
	const want = "created: 3\nlisted: both\nstarted: both manual\nerror: 404 not_found\n"
	if diff := cmp.Diff(want, node("--no-warnings", "client.mjs", c.Nodes[0].Addr(c))); diff != "" {
		t.Errorf("the output of the client (-want +got):\n%s", diff)
	}
}

// clientTools returns the directory of the web UI's npm packages, which include the generator. It skips the test if
// a tool is missing.
func clientTools(t *testing.T) string {
	t.Helper()
	if _, err := exec.LookPath("node"); err != nil {
		t.Skipf("Node.js is not installed: %v", err)
	}
	modules, err := filepath.Abs("../../transport/httpapi/ui/node_modules")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"openapi-typescript", "openapi-fetch", "typescript"} {
		if _, err := os.Stat(filepath.Join(modules, name)); err != nil {
			t.Skipf("the npm package %s is not installed (run \"make deps\"): %v", name, err)
		}
	}
	return modules
}

package e2e

import (
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

const (
	apidiff    = "golang.org/x/exp/cmd/apidiff@v0.0.0-20261211212107-2c960c75c82f"
	moduleRoot = "../.."
)

// TestReleasedClientPackage checks that a program that uses the Go client of the latest release still compiles. The
// client is the only package that the manual documents.
func TestReleasedClientPackage(t *testing.T) {
	t.Parallel()
	const client = "./transport/api"
	bin := t.TempDir()
	run := func(dir, program string, args ...string) string {
		var stderr strings.Builder
		cmd := exec.Command(program, args...)
		cmd.Dir, cmd.Env, cmd.Stderr = dir, append(cluster.GoEnv(), "GOBIN="+bin), &stderr
		out, err := cmd.Output()
		if err != nil {
			t.Fatalf("%s %q: %v\n%s%s", filepath.Base(program), args, err, out, &stderr)
		}
		return string(out)
	}
	tool, export := filepath.Join(bin, "apidiff"), filepath.Join(bin, "export")
	run(bin, "go", "install", apidiff)
	run(cluster.LatestRelease.Sources(t), tool, "-w", export, client)
	for change := range strings.Lines(run(moduleRoot, tool, "-incompatible", export, client)) {
		if !slices.ContainsFunc(undocumented, func(name string) bool { return strings.HasSuffix(change, name+": removed\n") }) {
			t.Errorf("incompatible change of the client: %s", change)
		}
	}
}

// undocumented lists the names that were removed from the client. Only rota itself used them.
var undocumented = []string{"HeaderLogSelected"}

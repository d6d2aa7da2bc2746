package cluster

import (
	"crypto/sha256"
	"fmt"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"
)

// DistArguments returns the arguments of make that build a release for this machine only.
func DistArguments(version, dir string) []string {
	return []string{"dist", "VERSION=" + version, "ARCHS=" + runtime.GOARCH, "CLIENTS=", "DIST=" + dir}
}

// Dist runs "make dist" in a source tree with additional variables, once for all tests, and returns the directory with
// the files. Call it before [OwnNetwork], because a build may download modules.
func Dist(t testing.TB, sources, version string, variables ...string) string {
	t.Helper()
	inputs := sha256.Sum256(fmt.Append(nil, sources, variables))
	dir, err := BuildOnce(fmt.Sprintf("dist-%s-%x", version, inputs[:4]), func(dir string) error {
		cmd := exec.CommandContext(t.Context(), "make", append(DistArguments(version, dir), variables...)...)
		cmd.Dir, cmd.Env = sources, GoEnv()
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("make dist: %w\n%s", err, out)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

// OnlyFile returns the path of the file in dir that matches a pattern. It ends the test unless there is exactly one.
func OnlyFile(t testing.TB, dir, pattern string) string {
	t.Helper()
	found, err := filepath.Glob(filepath.Join(dir, pattern))
	if err != nil || len(found) != 1 {
		t.Fatalf("%s in %s: %q, %v", pattern, dir, found, err)
	}
	return found[0]
}

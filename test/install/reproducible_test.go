package install

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// TestSameBytes: whoever builds a commit, wherever and however, gets the same packages.
//
//rota:suite long
func TestSameBytes(t *testing.T) {
	t.Parallel()
	if out, err := exec.CommandContext(t.Context(), "git", "status", "--porcelain").Output(); err != nil || len(out) > 0 {
		t.Skipf("this tree is not that of a commit: %v\n%s", err, out)
	}
	older := olderRelease(t)
	dir := t.TempDir()
	there := filepath.Join(dir, "somewhere else")
	if out, err := exec.CommandContext(t.Context(), "git", "clone", "--quiet", "../..", there).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	cmd := exec.CommandContext(t.Context(), "sh", "-c", `umask 077; exec make "$@"`, "sh", olderDate)
	cmd.Args = append(cmd.Args, cluster.DistArguments(older.version, filepath.Join(dir, "dist"))...)
	cmd.Dir, cmd.Env = there, append(os.Environ(), "TZ=Asia/Tokyo", "LC_ALL=C")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	sums := func(dir string) string {
		text, err := os.ReadFile(filepath.Join(dir, "SHA256SUMS"))
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	if here, there := sums(older.dir), sums(filepath.Join(dir, "dist")); here != there {
		t.Errorf("here\n%s\nthere\n%s", here, there)
	}
}

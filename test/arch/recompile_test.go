package arch

import (
	"os/exec"
	"strings"
	"testing"
)

// TestTestsDoNotRecompileTheProgram keeps "make test" quick. If a package has both internal and external tests, the go
// command compiles everything again that the external tests import and that depends on the package.
func TestTestsDoNotRecompileTheProgram(t *testing.T) {
	const limit = 8
	cmd := exec.CommandContext(t.Context(), "go", "list", "-e", "-test", "-deps", "-f={{.ForTest}}", "./cmd/...", "./fsm/...", "./membership/...", "./scheduling/...", "./transport/...")
	cmd.Dir = root
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("go list: %v", err)
	}
	compiled := map[string]int{}
	for pkg := range strings.FieldsSeq(string(out)) {
		compiled[pkg]++
	}
	if len(compiled) == 0 {
		t.Fatal("go list found no tests")
	}
	for pkg, n := range compiled {
		if n > limit {
			t.Errorf("the tests of %s compile %d packages again, and the limit is %d: move all of them to its _test package", within(pkg), n, limit)
		}
	}
}

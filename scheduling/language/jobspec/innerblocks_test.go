package jobspec

import (
	"strings"
	"testing"
)

func TestInnerBlocksOfARefusedJobAreNotDecoded(t *testing.T) {
	spreads := func(n int) string { return strings.Repeat("spread {}\n", n) }
	task := func(name string) string {
		return "task \"" + name + "\" {\ncommand = \"x\"\n" + spreads(11_000) + "}\n"
	}
	for _, tt := range []struct {
		name, body string
		problems   int
		last       string
	}{
		{"too many blocks", spreads(maxInnerBlocks + 1), 1, "This job block contains 20001 blocks"},
		{"too many problems", task("a") + task("b"), maxDiagnostics + 1, "There are at least 109"},
	} {
		_, diags := Decode([]Source{{Name: "a.hcl", Bytes: []byte("job \"a\" {\n" + tt.body + "}\n")}}, Options{})
		if len(diags) != tt.problems || !strings.HasPrefix(diags[len(diags)-1].Detail, tt.last) {
			t.Errorf("%s: got %d problems, want %d ending with %q: %v", tt.name, len(diags), tt.problems, tt.last, diags[max(len(diags)-1, 0):])
		}
	}
}

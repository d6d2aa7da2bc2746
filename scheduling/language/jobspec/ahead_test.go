package jobspec

import (
	"fmt"
	"testing"
)

// TestParsingAheadChangesNothing decodes files with and without Options.Go. Its Go runs each function at once, which
// is the earliest that a goroutine could.
func TestParsingAheadChangesNothing(t *testing.T) {
	job := func(name, command string) Source {
		return Source{Name: name + ".hcl", Bytes: fmt.Appendf(nil, "job %q {\n  task \"t\" { command = %s }\n}\n", name, command)}
	}
	local := Source{Name: "locals.hcl", Bytes: []byte(`locals { program = "true" }`)}
	for name, sources := range map[string][]Source{
		"valid":         {job("a", `"true"`), job("b", `"true"`), job("c", `"true"`), job("d", `"true"`), job("e", `"true"`)},
		"shared":        {job("a", "local.program"), job("b", "local.program"), job("c", `"true"`), local},
		"syntax errors": {job("a", `"true"`), job("b", `"true`), job("c", "/*"), job("d", "unknown"), job("a", `"true"`)},
	} {
		describe := func(opt Options) (text string) {
			content, diags := Decode(sources, opt)
			for i := range content.Jobs {
				text += content.Sources[i].Text
			}
			return text + printed(t, diags, sources...)
		}
		spawned := 0
		spawn := func(f func()) { spawned++; f() }
		if got, want := describe(Options{Go: spawn}), describe(Options{}); got != want || got == "" {
			t.Errorf("%s: got\n%s\nwant\n%s", name, got, want)
		}
		describe(Options{Go: spawn, Limits: Limits{HeldTokens: 10_000}})
		want := len(sources) - 1
		if name == "shared" {
			want-- // the file with declarations is parsed before the others
		}
		if spawned != want {
			t.Errorf("%s: %d of %d files were parsed ahead; want all but the first of each kind, and none on a server", name, spawned, len(sources))
		}
	}
}

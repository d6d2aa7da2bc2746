package cli

import (
	"os"
	"strings"
	"testing"
)

func TestFileFlagIsAnArgument(t *testing.T) {
	serve(t, cluster())
	t.Chdir(t.TempDir())
	for _, name := range []string{"a", "b"} {
		if err := os.WriteFile(name+".hcl", []byte(strings.Replace(goodFile, `job "a"`, `job "`+name+`"`, 1)), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, command := range []string{"apply", "plan", "validate -o json", "fmt --check", "try --dry-run"} {
		want := execute(t.Context(), "", strings.Fields(command+" a.hcl b.hcl")...)
		for _, files := range []string{" -f a.hcl -f b.hcl", " b.hcl --file a.hcl"} {
			if got := execute(t.Context(), "", strings.Fields(command+files)...); got != want {
				t.Errorf("%s%s: got %s, want %s", command, files, got, want)
			}
		}
	}
}

package main

import (
	"flag"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

var update = flag.Bool("update", false, "write docs/reference/cli.md anew")

// TestReference: docs/reference/cli.md is what the commands say of themselves.
func TestReference(t *testing.T) {
	const file = "../../../docs/reference/cli.md"
	want := string(reference(commands()))
	if *update {
		if err := os.WriteFile(file, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(strings.Split(want, "\n"), strings.Split(string(got), "\n")); diff != "" {
		t.Errorf("docs/reference/cli.md is old: run \"make golden\" (-want +got):\n%s", diff)
	}
}

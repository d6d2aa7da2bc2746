package config

import (
	"os"
	"path/filepath"
	"testing"
)

func TestAnExplicitOutputAgeAppliesToAllRuns(t *testing.T) {
	for text, want := range map[string]bool{"": true, `output_max_age = "168h"`: false} {
		path := filepath.Join(t.TempDir(), "agent.hcl")
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		c, err := readFile(path)
		if err != nil || c.completeOutput() != nil || c.KeepsNewestOutput() != want {
			t.Errorf("%q: the newest output is exempt: %v, want %v; error: %v", text, c.KeepsNewestOutput(), want, err)
		}
	}
}

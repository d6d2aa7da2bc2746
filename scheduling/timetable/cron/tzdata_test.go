package cron

import (
	"os"
	"path/filepath"
	"testing"
)

func TestReleaseOfTheZoneDatabase(t *testing.T) {
	for text, want := range map[string]string{
		"# version 2025b\n# This zic input file is\n": "2025b", "": "", "\x00\xff": "", "# version of somebody who writes on": "",
	} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "tzdata.zi"), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if got := releaseIn(dir); got != want {
			t.Errorf("%q: %q, want %q", text, got, want)
		}
	}
	if got := releaseIn(t.TempDir()); got != "" {
		t.Errorf("no database: %q", got)
	}
}

package config

import (
	"os"
	"path/filepath"
	"testing"
)

func TestClientSecretAsWindowsSavesIt(t *testing.T) {
	for content, want := range map[string]string{"\uFEFFs3cret\r\n": "s3cret", "\xff\xfes\x00": "s", "s\xe9": ""} {
		path := filepath.Join(t.TempDir(), "secret")
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		if got, err := readClientSecret(path); got != want || (err != nil) != (want == "") {
			t.Errorf("%q is read as %q: %v", content, got, err)
		}
	}
}

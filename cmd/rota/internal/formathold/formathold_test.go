package formathold

import (
	"errors"
	"os"
	"testing"
)

func TestRead(t *testing.T) {
	for content, want := range map[string]int{"7": 7, "7\n": 7, "\ufeff 7\r\n": 7, "": 0, "0": 0, "-1": 0, "seven": 0, "7\n8\n": 0} {
		dir := t.TempDir()
		if err := os.WriteFile(Path(dir), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		if got, err := Read(dir); got != want || errors.Is(err, ErrUnusable) != (want == 0) {
			t.Errorf("%q: format %d, error %v; want format %d", content, got, err, want)
		}
	}
}

func TestWriteAndRemove(t *testing.T) {
	dir := t.TempDir()
	if err := Write(dir, 7); err != nil {
		t.Fatal(err)
	}
	for _, want := range []int{7, 0} {
		got, readErr := Read(dir)
		removed, err := Remove(dir)
		if got != want || removed != (want != 0) || errors.Join(readErr, err) != nil {
			t.Errorf("read %d (%v), removed %t (%v); want format %d", got, readErr, removed, err, want)
		}
	}
}

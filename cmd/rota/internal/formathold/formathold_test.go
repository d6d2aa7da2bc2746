package formathold

import (
	"errors"
	"os"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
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

func TestTheRecordOutlivesAHold(t *testing.T) {
	dir := t.TempDir()
	if err := errors.Join(Record(dir, firstRecorded-1), Check(dir, 1)); err != nil {
		t.Fatalf("a format whose programs cannot read the record: %v", err)
	}
	if err := errors.Join(Record(dir, 13), Write(dir, 13), Record(dir, 12)); err != nil {
		t.Fatal(err)
	}
	for _, want := range []int{13, 0} {
		held, readErr := Read(dir)
		removed, err := Remove(dir)
		if held != want || removed != (want != 0) || errors.Join(readErr, err, Check(dir, 13)) != nil {
			t.Errorf("read %d (%v), removed %t (%v); want format %d", held, readErr, removed, err, want)
		}
		if err := Check(dir, 12); !errors.Is(err, model.ErrNewerFormat) {
			t.Errorf("an older program got %v", err)
		}
	}
}

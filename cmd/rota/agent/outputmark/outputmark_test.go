package outputmark

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestCheck(t *testing.T) {
	tests := map[string]struct {
		change func(dir string) error
		lost   bool
	}{
		"nothing":           {change: func(string) error { return nil }},
		"deleted directory": {change: os.RemoveAll, lost: true},
		"emptied directory": {change: func(dir string) error { return os.Remove(filepath.Join(dir, markName)) }, lost: true},
		"another node's":    {change: func(dir string) error { return write(filepath.Join(dir, markName), []byte("OTHER")) }, lost: true},
		"deleted record":    {change: func(dir string) error { return os.Remove(RecordPath(dir)) }},
		"unreadable record": {change: func(dir string) error { return os.Truncate(RecordPath(dir), 12) }},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			dir, now := filepath.Join(t.TempDir(), "output"), time.Now()
			if err := errors.Join(os.Mkdir(dir, 0o700), Check(dir, now), tt.change(dir)); err != nil {
				t.Fatal(err)
			}
			for _, after := range []time.Duration{0, model.LossReportedFor - time.Second, model.LossReportedFor} {
				if err, want := Check(dir, now.Add(after)), tt.lost && after < model.LossReportedFor; (err != nil) != want {
					t.Errorf("after %s: %v, want a loss: %t", after, err, want)
				}
			}
		})
	}
}

func TestDeletingTheRecordEndsTheReport(t *testing.T) {
	dir, now := filepath.Join(t.TempDir(), "output"), time.Now()
	if err := errors.Join(os.Mkdir(dir, 0o700), Check(dir, now), os.RemoveAll(dir)); err != nil || Check(dir, now) == nil {
		t.Fatalf("the loss is not reported: %v", err)
	}
	if err := errors.Join(os.Remove(RecordPath(dir)), Check(dir, now), Check(dir, now)); err != nil {
		t.Error(err)
	}
}

func TestANodeWithoutOutputLosesNone(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "output")
	if err := errors.Join(Check(dir, time.Now()), Check(dir, time.Now())); err != nil {
		t.Error(err)
	}
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the directory was created: %v", err)
	}
}

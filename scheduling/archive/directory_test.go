package archive

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// settle lets the server notice what has changed in its directory.
func (s *server) settle() {
	check := s.watchDirectory()
	check()
	check()
}

func TestRecordsAfterAChangedFileSurviveARestart(t *testing.T) {
	records := randomRecords(newRNG(1), since, 300)
	older := newServer(t, nil)
	older.write(records[:50]...)
	olderData, err := os.ReadFile(older.current()[0].path)
	must(t, err)
	for name, c := range map[string]struct {
		change func(path string) error
		kept   []fsm.Record
	}{
		"deleted":           {change: os.Remove},
		"directory deleted": {change: func(path string) error { return os.RemoveAll(filepath.Dir(path)) }},
		"emptied":           {change: func(path string) error { return os.Truncate(path, 0) }},
		"truncated":         {change: func(path string) error { return os.Truncate(path, 20_000) }},
		"overwritten":       {func(path string) error { return os.WriteFile(path, olderData, 0o600) }, records[:50]},
		"replaced": {func(path string) error {
			return errors.Join(os.WriteFile(path+".new", olderData, 0o600), os.Rename(path+".new", path))
		}, records[:50]},
	} {
		t.Run(name, func(t *testing.T) {
			s := newServer(t, nil)
			s.write(records[:100]...)
			must(t, c.change(s.current()[0].path))
			s.write(records[100:]...)
			s.settle()
			want := newestIDs(append(c.kept[:len(c.kept):len(c.kept)], records[100:]...))
			for _, when := range []string{"before", "after"} {
				got, loss := s.runs()
				if diff := cmp.Diff(want, got); diff != "" || loss.Gap == 0 {
					t.Fatalf("%s a restart: loss %+v, runs (-want +got):\n%s", when, loss, diff)
				}
				s.close(context.Background())
				s.open()
			}
		})
	}
}

func TestADeletedFileIsNoticedWithoutAWrite(t *testing.T) {
	s, other, records := newServer(t, nil), newServer(t, nil), randomRecords(newRNG(1), since, 100)
	s.write(records...)
	other.write(records...)
	must(t, os.Remove(s.current()[0].path))
	s.settle()
	if _, loss := s.runs(); loss.Gap == 0 {
		t.Error("the gap is not reported")
	}
	s.fillFrom(other.peer("other"))
	s.wantRuns(records)
}

func TestCopyingTheDirectoryBackLosesNothing(t *testing.T) {
	s, records := newServer(t, nil), randomRecords(newRNG(1), since, 200)
	s.write(records[:100]...)
	saved := s.current()[0].path
	data, err := os.ReadFile(saved)
	must(t, err)
	s.write(records[100:]...)
	writeFile(t, saved, data)
	s.settle()
	s.wantRuns(records)
	s.expire(false)
	s.wantRuns(records)
	if files := s.pathsWith(fileSuffix); len(files) != 1 {
		t.Errorf("the older copy was kept: %v", files)
	}
}

func TestALossIsRecentForADay(t *testing.T) {
	s := newServer(t, nil)
	s.skipTo(10)
	s.fillFrom(Peer{ID: "down", Holdings: func(context.Context) (Holdings, error) { return Holdings{}, os.ErrClosed }})
	if s.RecentlyLostUntil() != 0 {
		t.Error("records count as lost although a server has not responded")
	}
	for hours := range 30 {
		s.fillFrom()
		if isRecent := s.RecentlyLostUntil() != 0; isRecent != (hours < 24) {
			t.Fatalf("recent after %d hours: %v", hours, isRecent)
		}
		s.now += 60 * minute
		s.close(context.Background())
		s.open()
	}
}

package autobackup

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/cmd/rota/agent/metricstest"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/backup"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/archive"
)

// safe is a node that backs up to a folder, in virtual time.
type safe struct {
	*Writer
	source *fsmtest.State
	tries  atomic.Int32
	fails  atomic.Bool
	log    strings.Builder
}

func newSafe(t *testing.T, dir string) *safe {
	s := &safe{source: fsmtest.New(t)}
	history := archive.Open(archive.Config{
		Dir: t.TempDir(), Store: s.source.Store, Now: func() model.Time { return model.At(time.Now()) }, Logger: slog.New(slog.DiscardHandler), NoSync: true,
	})
	t.Cleanup(func() { _ = history.Close(context.Background()) })
	s.Writer = New(Config{
		Settings: config.BackupConfig{Every: time.Hour, Keep: 3, Dir: dir}, NodeName: "n1", Now: time.Now, Archive: history,
		ClusterID: func() string { return "5eed0001-0000-8000-8000-000000000000" }, CaughtUp: func() bool { return true },
		Logger: slog.New(slog.NewTextHandler(&s.log, nil)),
		State: func(context.Context) (*fsm.View, model.BackupHeader, error) {
			s.tries.Add(1)
			if s.fails.Load() {
				return nil, model.BackupHeader{}, errors.New("the cluster has no leader")
			}
			return s.source.Store.Read(), model.BackupHeader{}, nil
		},
	})
	return s
}

// live runs the node for a while.
func (s *safe) live(t *testing.T, d time.Duration) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), d)
	defer cancel()
	if err := s.Run(ctx); err != nil {
		t.Error(err)
	}
}

func TestAutoBackup(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "backups")
	synctest.Test(t, func(t *testing.T) {
		s := newSafe(t, dir)
		s.live(t, 10*time.Minute)
		s = newSafe(t, dir)
		s.live(t, 10*time.Minute)
		if n := s.tries.Load(); n != 0 {
			t.Errorf("a restart wrote %d more backups", n)
		}
		s.live(t, 5*time.Hour)
		times, err := s.series.Times(time.Now())
		if err != nil || len(times) != 3 || s.tries.Load() != 5 {
			t.Errorf("%d backups were written, there are %v, %v", s.tries.Load(), times, err)
		}

		s.fails.Store(true)
		s.live(t, time.Hour)
		if !strings.Contains(s.Problem(), "no leader") || s.failures < 2 || !strings.Contains(s.log.String(), "level=ERROR") {
			t.Errorf("%d failures, the last %q; the log:\n%s", s.failures, s.Problem(), s.log.String())
		}
		if page := metricstest.Page(s.Expose); !strings.Contains(page, "\nrota_backup_last_success_timestamp_seconds 9.") {
			t.Errorf("metrics:\n%s", page)
		}
		s.fails.Store(false)
		s.live(t, 2*time.Minute)
		if s.Problem() != "" {
			t.Errorf("after a good one: %s", s.Problem())
		}
	})
	if left, err := os.ReadDir(dir); err != nil || len(left) != 3 {
		t.Errorf("left %v, %v", left, err)
	}
}

// TestAutoBackupOfANewCluster: the backups of the cluster before, which was lost, are what is to be
// restored. They stay, and the new one writes its own as soon as it has a name.
func TestAutoBackupOfANewCluster(t *testing.T) {
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		old := newSafe(t, dir)
		old.live(t, 5*time.Hour+10*time.Minute) // the last one is fresh
		before, err := old.series.Times(time.Now())
		if err != nil || len(before) != 3 {
			t.Fatal(before, err)
		}
		s := newSafe(t, dir)
		cluster := ""
		s.cluster = func() string { return cluster }
		s.live(t, 10*time.Minute)
		if n := s.tries.Load(); n != 0 {
			t.Errorf("%d backups of no cluster", n)
		}
		cluster = "0ddba115-0000-8000-8000-000000000000"
		s.live(t, 10*time.Minute)
		if n := s.tries.Load(); n != 1 {
			t.Errorf("the new cluster wrote %d backups at once, want 1", n)
		}
		s.live(t, 5*time.Hour)
		if after, err := old.series.Times(time.Now()); err != nil || !slices.Equal(before, after) {
			t.Errorf("of the old cluster there were %v, are %v, %v", before, after, err)
		}
	})
}

// archiveMore moves another run into the archive.
func (s *safe) archiveMore() {
	after := s.source.Store.Index()
	s.source.Do(model.OpNameCluster, fsm.NameCluster{Cluster: "c"})
	index := s.source.Store.Index()
	run := &model.Run{ID: fmt.Sprint("R", index), Namespace: "default", Job: "a", State: model.RunSucceeded, CreateIndex: index}
	s.archive.Add(model.LogRange{Cluster: "c", After: after, Last: index}, []fsm.Record{{Index: index, Run: run}})
}

// wantRuns checks the number of archived runs in the newest backup, and returns the files that all backups need.
func (s *safe) wantRuns(t *testing.T, want int) (parts []string) {
	t.Helper()
	times, _ := s.series.Times(time.Now())
	data, _ := os.ReadFile(s.series.Path(times[len(times)-1]))
	info, err := fsm.InspectBackup(bytes.NewReader(data), backup.Parts{Dir: os.DirFS(s.series.Dir)})
	if err != nil || info.Archive.Runs != want || info.Archive.GapUntil != 0 || s.Problem() != "" {
		t.Fatalf("backup %+v, error %v, problem %q", info, err, s.Problem())
	}
	parts, _ = filepath.Glob(filepath.Join(s.series.Dir, s.series.PartsDir(), "*"))
	return parts
}

func TestADamagedPartIsWrittenAgain(t *testing.T) {
	for name, damage := range map[string]func(path string) error{
		"deleted":   os.Remove,
		"truncated": func(path string) error { return os.Truncate(path, 10) },
		"changed": func(path string) error {
			data, err := os.ReadFile(path)
			data[20]++
			return errors.Join(err, os.WriteFile(path, data, 0o600))
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := newSafe(t, t.TempDir())
				s.source.Do(model.OpNameCluster, fsm.NameCluster{Cluster: "c"})
				s.source.Store.SetArchiver(nil)
				s.archiveMore()
				s.live(t, 10*time.Minute)
				s.archiveMore()
				s.live(t, time.Hour)
				parts := s.wantRuns(t, 2)
				if len(parts) != 1 || damage(parts[0]) != nil {
					t.Fatalf("parts: %v", parts)
				}
				s.live(t, time.Hour)
				s.wantRuns(t, 2)
				s.live(t, 3*time.Hour)
				if left := s.wantRuns(t, 2); len(left) != 1 || left[0] == parts[0] {
					t.Errorf("after the older backups were removed, there are %v", left)
				}
			})
		})
	}
}

func TestAnIncompleteBackupReplacesNoCompleteOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSafe(t, t.TempDir())
		s.cfg.Keep = 1
		s.source.Do(model.OpNameCluster, fsm.NameCluster{Cluster: "c"})
		s.source.Store.SetArchiver(nil)
		s.archiveMore()
		s.live(t, 10*time.Minute)
		parts, complete := filepath.Join(s.series.Dir, s.series.PartsDir()), s.last
		if err := errors.Join(os.Rename(parts, parts+".away"), os.WriteFile(parts, nil, 0o600)); err != nil {
			t.Fatal(err)
		}
		s.live(t, 2*time.Hour)
		times, _ := s.series.Times(time.Now())
		if _, err := os.Stat(s.series.IncompletePath()); err != nil || len(times) != 1 || !times[0].Equal(complete) || !strings.Contains(s.Problem(), "lacks archived runs") {
			t.Errorf("backups %v, problem %q, error %v", times, s.Problem(), err)
		}
		if err := errors.Join(os.Remove(parts), os.Rename(parts+".away", parts)); err != nil {
			t.Fatal(err)
		}
		s.live(t, 2*time.Minute)
		s.wantRuns(t, 1)
		if _, err := os.Stat(s.series.IncompletePath()); err == nil {
			t.Error("the incomplete backup was kept")
		}
	})
}

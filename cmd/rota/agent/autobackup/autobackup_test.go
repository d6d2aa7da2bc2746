package autobackup

import (
	"context"
	"errors"
	"io"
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
	"github.com/rota-scheduler/rota/cmd/rota/internal/backupfile"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// safe is a node that backs up to a folder, in virtual time.
type safe struct {
	*Writer
	tries atomic.Int32
	fails atomic.Bool
	log   strings.Builder
}

func newSafe(dir string) *safe {
	s := &safe{}
	s.Writer = &Writer{
		cfg:    config.BackupConfig{Every: time.Hour, Keep: 3, Dir: dir},
		series: backupfile.Series{Dir: dir, Node: "n1"}, cluster: func() string { return "5eed0001-0000-8000-8000-000000000000" }, now: time.Now, ready: func() bool { return true },
		logger: slog.New(slog.NewTextHandler(&s.log, nil)),
		write: func(_ context.Context, w io.Writer) error {
			s.tries.Add(1)
			if s.fails.Load() {
				return errors.New("the cluster has no leader")
			}
			return fsm.NewStore(func(error) {}).Read().WriteBackup(w, model.BackupHeader{})
		},
	}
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
		s := newSafe(dir)
		s.live(t, 10*time.Minute)
		s = newSafe(dir)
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
		old := newSafe(dir)
		old.live(t, 5*time.Hour+10*time.Minute) // the last one is fresh
		before, err := old.series.Times(time.Now())
		if err != nil || len(before) != 3 {
			t.Fatal(before, err)
		}
		s := newSafe(dir)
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

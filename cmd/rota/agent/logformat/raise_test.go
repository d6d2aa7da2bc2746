package logformat

import (
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/cmd/rota/internal/formathold"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/backup"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
)

const previous = model.Format - 1

// leader is the only node of a cluster that writes the previous format.
type leader struct {
	t         *testing.T
	state     *fsmtest.State
	dir       string
	tracker   *Tracker
	announced atomic.Int64
}

func newLeader(t *testing.T, used bool) *leader {
	l := &leader{t: t, state: fsmtest.NewOf(t, previous), dir: t.TempDir()}
	if used {
		l.state.Do(model.OpPutSettings, fsm.PutSettings{At: 1})
	}
	return l
}

func (l *leader) must(err error) {
	l.t.Helper()
	if err != nil {
		l.t.Fatal(err)
	}
}

func (l *leader) start() {
	log := slog.New(slog.DiscardHandler)
	hold, err := OpenHold(l.dir, model.Format, l.state.Store, log)
	l.must(err)
	l.tracker = NewTracker(Config{
		Self: model.Node{Name: "n1", Format: model.Format}, Store: l.state.Store, Hold: hold, Pace: 1, Logger: log,
		BackupDir: filepath.Join(l.dir, BackupDir), Now: func() model.Time { return model.At(time.Now()) },
		Servers: func() []raft.Server { return nil }, Members: func() []membership.Member { return nil },
		Changed: func() <-chan struct{} { return nil },
		Propose: func(_ context.Context, op model.Opcode, command any) (any, uint64, error) {
			l.state.Do(op, command)
			return nil, 0, nil
		},
	})
	go l.tracker.Raise(l.t.Context())                      //nolint:errcheck // it returns nil
	go hold.Run(l.t.Context(), 0, func(format int) error { //nolint:errcheck // it returns nil
		l.announced.Store(int64(format))
		return nil
	})
}

// expect checks the cluster's format after a minute, and that there are so many backups in the previous format.
func (l *leader) expect(format, backups int) {
	l.t.Helper()
	<-time.After(time.Minute) // virtual
	synctest.Wait()
	files, _ := filepath.Glob(filepath.Join(l.dir, BackupDir, "*"))
	if got := l.state.Store.Read().Settings().Format; got != format || len(files) != backups {
		l.t.Fatalf("format %d with the backups %q, want format %d and %d backups", got, files, format, backups)
	}
	for _, path := range files {
		f, err := os.Open(path)
		l.must(err)
		info, err := fsm.InspectBackup(f, backup.Parts{})
		l.must(f.Close())
		if l.must(err); info.Format != previous {
			l.t.Errorf("the backup has format %d, want %d", info.Format, previous)
		}
	}
}

func TestHoldDelaysTheFormat(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLeader(t, true)
		l.must(formathold.Write(l.dir, previous))
		l.start()
		l.expect(previous, 0)
		if got := l.announced.Load(); got != previous {
			t.Errorf("the node announces format %d, want %d", got, previous)
		}
		l.must(os.WriteFile(formathold.Path(l.dir), nil, 0o600))
		l.expect(previous, 0) // a damaged file releases nothing
		_, err := formathold.Remove(l.dir)
		l.must(err)
		l.expect(model.Format, 1)

		l.must(formathold.Write(l.dir, previous))
		l.expect(model.Format, 1)
		if got := l.announced.Load(); got != model.Format {
			t.Errorf("with a hold that came too late, the node announces format %d and would get no work", got)
		}
	})
}

func TestNewClusterNeedsNoBackup(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLeader(t, false)
		l.start()
		l.expect(model.Format, 0)
	})
}

func TestFailedBackupDelaysTheFormat(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLeader(t, true)
		obstacle := filepath.Join(l.dir, BackupDir)
		l.must(os.WriteFile(obstacle, nil, 0o600))
		l.start()
		if l.expect(previous, 0); l.tracker.BackupProblem() == "" {
			t.Error("the failure is not reported")
		}
		l.must(os.Remove(obstacle))
		if l.expect(model.Format, 1); l.tracker.BackupProblem() != "" {
			t.Errorf("the failure is still reported: %s", l.tracker.BackupProblem())
		}
	})
}

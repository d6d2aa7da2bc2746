package trigger

import (
	"context"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/membership/nodeerrors"
)

func TestLastingErrorsOfAPath(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		state, spec, dir := fsmtest.New(t), fsmtest.Spec("a"), filepath.Join(t.TempDir(), "inbox")
		spec.Triggers = []model.Trigger{{Kind: model.TriggerPath, Path: dir + "/*.csv"}}
		state.Register(1, "n1", 1, 1)
		state.Put(1, spec)
		var situation atomic.Value
		w, responds := faultyWatcher(state, &situation)
		w.MemoryDir = t.TempDir()
		first, stop := context.WithCancel(t.Context())
		go func() { _ = w.Run(first) }()
		expect := func(name, want string, err error) {
			t.Helper()
			situation.Store(name)
			<-time.After(2 * time.Minute)
			got := w.Errors.Current(0)
			if err != nil || (len(got) == 0) != (want == "") || !strings.Contains(fmt.Sprint(got), want) {
				t.Fatalf("%s: the errors are %+v, want %q (%v)", name, got, want, err)
			}
		}
		expect("not created yet", "", nil)
		expect("created", "", os.Mkdir(dir, 0o700))
		expect("removed", "no longer exists", os.Remove(dir))
		stop()
		synctest.Wait()
		go func() { _ = w.Run(t.Context()) }()
		expect("restarted", "no longer exists", nil)
		expect("created again", "", os.Mkdir(dir, 0o700))
		expect("no leader", "", nil)
		expect("refused", "cannot submit", nil)
		expect("hung", "has not responded", nil)
		close(responds)
		expect("responding", "", nil)
		expect("unreadable", "permission denied", nil)
		state.Put(2, fsmtest.Spec("a"))
		expect("unreadable", "", nil)
	})
}

// faultyWatcher returns a watcher that fails as the situation says. A hung poll ends when responds is closed.
func faultyWatcher(state *fsmtest.State, situation *atomic.Value) (w *Watcher, responds chan struct{}) {
	responds = make(chan struct{})
	return &Watcher{
		State: nodestate.Full{Store: state.Store, NodeID: "n1"}, NodeID: "n1", Logger: slog.New(slog.DiscardHandler), Errors: nodeerrors.NewBoard(func() model.Time { return 1 }),
		InContact: func() bool { return situation.Load() != "no leader" },
		Report: func(context.Context, model.NoteTrigger) error {
			if s := situation.Load(); s == "no leader" || s == "refused" {
				return model.ErrInvalid
			}
			return nil // the mark is not stored, so every poll reports again
		},
		As: func(_ string, read func()) error {
			switch situation.Load() {
			case "unreadable":
				return fs.ErrPermission
			case "hung":
				<-responds
			}
			read()
			return nil
		},
	}, responds
}

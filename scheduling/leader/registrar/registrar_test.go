package registrar

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// desk is a registrar over a log in memory.
type desk struct {
	*Registrar
	store  *fsm.Store
	index  uint64
	tries  atomic.Int32
	refuse atomic.Bool
}

func atDesk(t *testing.T, test func(t *testing.T, d *desk)) {
	synctest.Test(t, func(t *testing.T) {
		d := &desk{store: fsm.NewStore(func(err error) { t.Error(err) })}
		d.Registrar = New(d.store, func() model.Time { return 1 }, slog.New(slog.DiscardHandler), nil)
		d.propose = func(_ context.Context, op model.Opcode, command any) (any, uint64, error) {
			d.tries.Add(1)
			if d.refuse.Load() {
				return nil, 0, errors.New("no leader")
			}
			d.index++
			res := d.store.Apply(&raft.Log{Index: d.index, Type: raft.LogCommand, Data: fsm.Encode(op, command)}).(fsm.Result)
			return res.Value, d.index, res.Err
		}
		ctx, cancel := context.WithCancel(context.Background())
		done := make(chan struct{})
		go func() {
			defer close(done)
			if err := d.Run(ctx); err != nil {
				t.Error(err)
			}
		}()
		test(t, d)
		cancel()
		<-done
	})
}

func TestANodeIsRegisteredOnceForEachChange(t *testing.T) {
	atDesk(t, func(t *testing.T, d *desk) {
		n := model.Node{ID: "id", Name: "n1", Incarnation: 1, Capacity: 100, Status: model.NodeReady}
		want := int32(0)
		for name, change := range map[string]func(){
			"incarnation": func() { n.Incarnation++ },
			"address":     func() { n.HTTPAddr += "1" },
			"capacity":    func() { n.Capacity++ },
			"os":          func() { n.OS = "plan9" },
			"arch":        func() { n.Arch = "arm64" },
			"labels":      func() { n.Labels = map[string]string{"a": "b"} },
			"region":      func() { n.Region += "r" },
		} {
			change()
			want++
			for range 3 {
				d.See(n, false)
				synctest.Wait()
			}
			if got := d.tries.Load(); got != want {
				t.Fatalf("%s: %d registrations, want %d", name, got, want)
			}
		}
	})
}

func TestWhatTheClusterSaidOfANodeEndsWhenItIsHeardOf(t *testing.T) {
	atDesk(t, func(t *testing.T, d *desk) {
		n := model.Node{ID: "id", Name: "n1", Incarnation: 1, Capacity: 100, Status: model.NodeReady}
		for status, want := range map[model.NodeStatus]model.NodeStatus{
			model.NodeLeft: model.NodeReady, model.NodeDown: model.NodeReady,
			model.NodeDraining: model.NodeDraining, model.NodeMaintenance: model.NodeMaintenance,
		} {
			d.See(n, false)
			synctest.Wait()
			if _, _, err := d.propose(context.Background(), model.OpSetNodeStatus, fsm.SetNodeStatus{ID: n.ID, Status: status}); err != nil {
				t.Fatal(err)
			}
			d.See(n, false)
			synctest.Wait()
			if got := d.store.Read().Node(n.ID).Status; got != want {
				t.Errorf("%s became %s, want %s", status, got, want)
			}
			_, _, _ = d.propose(context.Background(), model.OpSetNodeStatus, fsm.SetNodeStatus{ID: n.ID, Status: model.NodeReady})
		}
	})
}

func TestARegistrationThatFailsIsTriedAgain(t *testing.T) {
	atDesk(t, func(t *testing.T, d *desk) {
		n := model.Node{ID: "id", Name: "n1", Incarnation: 1, Capacity: 100}
		d.refuse.Store(true)
		d.See(n, false)
		synctest.Wait()
		d.refuse.Store(false)
		d.See(n, false)
		synctest.Wait()
		if d.store.Read().Node("id") == nil || d.tries.Load() != 2 {
			t.Errorf("%d tries", d.tries.Load())
		}
		if len(d.queued) != 0 {
			t.Errorf("%d nodes are still queued", len(d.queued))
		}
	})
}

func TestRegistrationsShareLogEntries(t *testing.T) {
	atDesk(t, func(t *testing.T, d *desk) {
		const nodes = 2000
		committed := make(chan struct{})
		d.propose = func(context.Context, model.Opcode, any) (any, uint64, error) {
			d.tries.Add(1)
			<-committed
			return nil, 0, nil
		}
		for i := range nodes {
			d.See(model.Node{ID: fmt.Sprint("id", i), Name: fmt.Sprint("n", i)}, false)
		}
		synctest.Wait()
		if got := d.tries.Load(); got != maxInFlight {
			t.Errorf("%d registrations are in flight, want %d", got, maxInFlight)
		}
		close(committed)
		synctest.Wait()
		if got := d.tries.Load(); got != nodes {
			t.Errorf("%d of %d nodes were registered after one heartbeat each", got, nodes)
		}
	})
}

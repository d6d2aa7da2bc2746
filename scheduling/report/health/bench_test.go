package health

import (
	"fmt"
	"os"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// BenchmarkConditions makes all checks, as the leader does once a minute. A million jobs take several GiB, and need
// ROTA_BENCH=million.
func BenchmarkConditions(b *testing.B) {
	const now = 20_000 * model.Time(model.Day)
	sizes := []int{10_000, 100_000}
	if os.Getenv("ROTA_BENCH") == "million" {
		sizes = append(sizes, 1_000_000)
	}
	for _, jobs := range sizes {
		b.Run(fmt.Sprint("jobs=", jobs), func(b *testing.B) {
			view := fsmtest.Large(b, fsmtest.Size{Jobs: jobs, Days: 10, Runs: 1}, now).Read()
			h := &Health{View: view, Now: now, Cache: new(Cache), Nodes: []api.Node{{Measured: &api.NodeLoad{}}}}
			for b.Loop() {
				clear(h.Cache.recent)
				h.Conditions()
			}
		})
	}
}

// BenchmarkCheck makes the checks of rota health. The state's failures are on a node that also has successes.
func BenchmarkCheck(b *testing.B) {
	const now = 20_000 * model.Time(model.Day)
	state := fsmtest.New(b)
	state.Store = fsmtest.Large(b, fsmtest.Size{Jobs: 100_000, Days: 10, Runs: 1}, now)
	h := &Health{Now: now, Leader: "n1", Overdue: api.DefaultOverdue, Cache: new(Cache)}
	for _, name := range []string{"n1", "n2", "n3"} {
		node := model.Node{ID: "00000000-0000-4000-8000-0000000000" + name, Name: name, Incarnation: 1, Capacity: 10, Status: model.NodeReady}
		state.Do(model.OpRegisterNode, fsm.RegisterNode{At: 1, Node: node})
		h.Nodes = append(h.Nodes, api.Node{Node: node, Measured: &api.NodeLoad{}})
	}
	h.View = state.Store.Read()
	if h.View.NodeByName("n1") == nil {
		b.Fatal("the nodes were not registered")
	}
	h.Check() // this fills the cache
	b.Run("all", func(b *testing.B) {
		for b.Loop() {
			h.Check()
		}
	})
	b.Run("nodes", func(b *testing.B) {
		for b.Loop() {
			h.checkNodes()
		}
	})
}

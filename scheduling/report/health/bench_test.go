package health

import (
	"fmt"
	"os"
	"testing"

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

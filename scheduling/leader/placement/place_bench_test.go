package placement

import (
	"fmt"
	"slices"
	"syscall"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

// benchStore holds nodes with a lot of room, and a run of so many pending shards
// of which the first are held already.
func benchStore(b *testing.B, nodes, pending, held int, change func(*model.JobSpec)) *fsm.Store {
	b.Helper()
	state := fsmtest.New(b)
	for i := range nodes {
		state.Do(model.OpRegisterNode, fsm.RegisterNode{Node: model.Node{
			ID: fmt.Sprintf("node-%02d", i), Name: fmt.Sprintf("node-%02d", i), Incarnation: 1, Capacity: 1000,
			Zone: fmt.Sprint("zone-", i%3), Labels: map[string]string{"disk": []string{"ssd", "hdd"}[i%2], "v": fmt.Sprintf("1.%d", i)},
		}})
	}
	// A task puts up 2,048 shards at a time: several make the whole.
	spec := fsmtest.Spec("big")
	spec.Tasks = nil
	for left, i := pending+held, 0; left > 0; i++ {
		spec.Tasks = append(spec.Tasks, model.Task{Name: fmt.Sprint("t", i), Driver: model.DriverNoop, Shards: &model.Shards{Count: min(left, 2000)}})
		left -= 2000
	}
	if change != nil {
		change(&spec)
	}
	state.Do(model.OpPutJobs, model.PutJobs{At: 1, Jobs: []model.PutJob{{Spec: spec}}})
	state.Do(model.OpStartRun, fsm.StartRun{At: 1, ID: "RUN", Job: spec.Key()})
	for len(slices.Collect(state.Store.Read().Backlog())) > 0 {
		state.Do(model.OpContinueBacklog, fsm.ContinueBacklog{At: 1})
	}
	n := 0
	for s := range state.Store.Read().Pending() {
		if n++; n > held {
			break
		}
		state.Do(model.OpArmShards, fsm.ArmShards{At: 1, Placements: []fsm.Placement{{AttemptRef: s.Ref(), Node: fmt.Sprintf("node-%02d", n%nodes), Incarnation: 1}}})
	}
	return state.Store
}

// cpuPerOp reports the processor time of a benchmark's loop, which other work on the
// machine changes less than the time on the wall.
func cpuPerOp(b *testing.B) (done func()) {
	used := func() int64 {
		var r syscall.Rusage
		if err := syscall.Getrusage(syscall.RUSAGE_SELF, &r); err != nil {
			b.Fatal(err)
		}
		return r.Utime.Nano() + r.Stime.Nano()
	}
	before := used()
	return func() { b.ReportMetric(float64(used()-before)/1e6/float64(b.N), "cpu-ms/op") }
}

func allReady(string) (uint64, bool) { return 1, true }

// BenchmarkPlace is what it takes to place all the shards of a run on all nodes:
// the snapshots and the decisions, without the log. Its result should grow in
// proportion to the shards, and slower than the nodes.
func BenchmarkPlace(b *testing.B) {
	rules := func(s *model.JobSpec) {
		s.Constraints = []model.Constraint{{Attribute: "label.v", Operator: model.OpVersion, Value: ">= 1.0"}, {Attribute: "name", Operator: model.OpRegexp, Value: "^node-[0-9]+$"}}
		s.Affinities = []model.Affinity{{Constraint: model.Constraint{Attribute: "label.disk", Value: "ssd"}}}
		s.Spreads = []model.Spread{{Attribute: "zone"}, {Attribute: "name"}}
		for i := range s.Tasks {
			s.Tasks[i].MaxPerNode = 1000
		}
	}
	zones := func(s *model.JobSpec) { s.Spreads = []model.Spread{{Attribute: "zone"}} }
	for _, nodes := range []int{5, 50, 200, 2000} {
		for _, shards := range []int{1_000, 10_000} {
			for name, change := range map[string]func(*model.JobSpec){"plain": nil, "rules": rules, "zones": zones} {
				b.Run(fmt.Sprintf("nodes=%d/shards=%d/%s", nodes, shards, name), func(b *testing.B) {
					if shards > nodes*1000 {
						b.Skip("more than fit")
					}
					store := benchStore(b, nodes, shards, 0, change)
					rules := NewRuleBook()
					defer cpuPerOp(b)()
					for b.Loop() {
						v := store.Read()
						c := NewCluster(v, Facts{Ready: allReady}, 2)
						placed := 0
						for s := range v.Pending() {
							run := v.Run(s.RunID)
							if c.Place(c.requestFor(v, run, s, rules.Of(v, s.JobKey(), s.Version, s.Task), 2)) != nil {
								placed++
							}
						}
						if placed != shards {
							b.Fatalf("%d of %d placed", placed, shards)
						}
					}
				})
			}
		}
	}
}

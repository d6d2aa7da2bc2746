package leader

import (
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
)

// plan makes one pass over what waits, as the placing loop does.
func (w *world) plan() (*placement.Plan, *placement.Cluster) {
	planner := w.leader().planner
	_, cluster, release := planner.Remainder()
	release()
	return planner.Plan(), cluster
}

// heavyNow puts a heavy run that has waited for so long.
func (w *world) heavyNow(name string, waited time.Duration) {
	s := specOf(name)
	s.Tasks[0].Weight = 60
	w.put(s)
	w.apply(model.OpStartRun, fsm.StartRun{At: w.now().Add(-model.Duration(waited)), ID: name + "-1", Job: s.Key()})
}

// TestAFullClusterHidesNoGate: when nothing has room, what waits is not looked at one
// by one, except for what must not wait in silence.
func TestAFullClusterHidesNoGate(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 50)
		w.open("n1")
		w.heavyNow("first", time.Minute)
		late := every(10 * time.Second)
		late.StartDeadline = model.Duration(time.Second)
		s := specOf("late", late)
		s.Tasks[0].Weight = 60
		w.put(s)
		cur := cursorOf(w, s.Key())
		w.apply(model.OpDecideFires, fsm.DecideFires{At: w.now(), Decisions: []fsm.FireDecision{{Job: s.Key(), Version: 1, Instant: cur.Next, Next: cur.Next + 10e9}}})
		w.after(cur.Next.Sub(w.now()) + 2*time.Second)
		w.beat("n1")
		if p, _ := w.plan(); len(p.Miss) != 1 || p.Wake == 0 {
			t.Errorf("missed %v, next look %v; want the one that is past its deadline, and another look for the other", p.Miss, p.Wake)
		}
	})
}

func cursorOf(w *world, job model.JobKey) *model.Cursor {
	for cur := range w.store.Read().Cursors(job) {
		return cur
	}
	w.t.Fatalf("job %s has no cursor", job)
	return nil
}

// TestAFullClusterKeepsRoomForEachThatIsOverdue: what has waited for long has a node
// kept for it even if another before it found no room either.
func TestAFullClusterKeepsRoomForEachThatIsOverdue(t *testing.T) {
	for waited, want := range map[time.Duration]int{time.Minute: 0, 305 * time.Second: 2} {
		bubble(t, func(w *world) {
			for _, id := range []string{"n1", "n2", "n3"} {
				w.register(id, 1, 100)
			}
			w.open("n1", "n2", "n3")
			for _, id := range []string{"a", "b", "c"} {
				w.heavyNow(id, 0)
			}
			p, _ := w.plan()
			w.apply(model.OpArmShards, fsm.ArmShards{At: w.now(), Placements: p.Placements})
			w.heavyNow("d", waited+time.Second)
			w.heavyNow("e", waited)
			_, cluster := w.plan()
			kept := 0
			for _, id := range []string{"n1", "n2", "n3"} {
				if why := cluster.WhyNot(&placement.Request{Only: id, Weight: 1, Start: w.now(), Line: w.now()}); strings.Contains(why, "reserved for work") {
					kept++
				}
			}
			if kept != want {
				t.Errorf("%d nodes are kept for two runs that wait for %s, want %d", kept, waited, want)
			}
		})
	}
}

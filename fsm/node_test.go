package fsm

import (
	"errors"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestDrainLasts: what was said of a node holds through its restarts, and ends
// with the operator's next word, or with the life that it was meant for.
func TestDrainLasts(t *testing.T) {
	l := newLab(t)
	l.node("n1", 3)
	l.must(model.OpDrainNode, DrainNode{At: l.now, ID: "n1", Status: model.NodeMaintenance, By: "ann@ops", EvictAt: l.now + second})
	l.node("n1", 4)
	if n := l.view().Node("n1"); n.Status != model.NodeMaintenance || n.StatusSetBy != "ann@ops" || n.EvictAt != l.now+second {
		t.Errorf("after a restart: %+v", n)
	}
	l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "n1", Status: model.NodeDraining, By: "ann@ops"})
	if n := l.view().Node("n1"); n.EvictAt != 0 {
		t.Errorf("a drain without a deadline keeps that of the last one: %+v", n)
	}
	l.must(model.OpDrainNode, DrainNode{At: l.now, ID: "n1", Status: model.NodeDraining, By: "n1", Life: 4})
	l.node("n1", 4) // it says something new of itself
	if n := l.view().Node("n1"); n.Status != model.NodeDraining {
		t.Errorf("the same life: %s", n.Status)
	}
	l.node("n1", 5)
	if n := l.view().Node("n1"); n.Status != model.NodeReady || n.StatusLife != 0 || n.EvictAt != 0 {
		t.Errorf("the next life: %+v", n)
	}
	if r := l.apply(model.OpDrainNode, DrainNode{At: l.now, ID: "n1", Status: model.NodeDraining, By: "n1", Life: 4}); !errors.Is(r.Err, model.ErrStale) {
		t.Errorf("drained for a life that has ended: %v", r.Err)
	}
	if n := l.view().Node("n1"); n.Status != model.NodeReady {
		t.Errorf("after a drain for a life that has ended: %+v", n)
	}
	for _, bad := range []model.NodeStatus{model.NodeReady, model.NodeDown, model.NodeLeft, model.NodeSuspect, "tired"} {
		if r := l.apply(model.OpDrainNode, DrainNode{At: l.now, ID: "n1", Status: bad}); !errors.Is(r.Err, model.ErrInvalid) {
			t.Errorf("drained by %q: %v", bad, r.Err)
		}
	}
}

// TestAStatusThatIsConcludedComesSecond: what the leader concludes of a node gives
// way to what a person has said of it in the meantime.
func TestAStatusThatIsConcludedComesSecond(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	seen := l.view().Node("n1").ModifyIndex
	l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "n1", Status: model.NodeMaintenance, By: "ann"})
	down := SetNodeStatus{At: l.now, ID: "n1", Status: model.NodeDown, By: "cluster", Seen: seen}
	if r := l.apply(model.OpSetNodeStatus, down); !errors.Is(r.Err, model.ErrStale) {
		t.Errorf("concluded from what was before: %v", r.Err)
	}
	if n := l.view().Node("n1"); n.Status != model.NodeMaintenance {
		t.Errorf("it is %s", n.Status)
	}
	down.Seen = l.view().Node("n1").ModifyIndex
	l.must(model.OpSetNodeStatus, down)
}

// TestEviction: a running attempt that is evicted stays where it is until its node
// says that it has ended; then it starts elsewhere, or fails if its task says so.
func TestEviction(t *testing.T) {
	for _, loss := range []string{model.OnLossRestart, model.OnLossFail} {
		t.Run(loss, func(t *testing.T) {
			l := newLab(t)
			l.node("n1", 1)
			s := spec("j", 1)
			s.Tasks[0].OnNodeLoss = loss
			l.put(s)
			run := l.fired("j", on("n1"))
			evict := func() error {
				return l.one(model.OpEvictShards, EvictShards{l.now, []model.AttemptRef{l.gate(run).Ref()}})
			}
			if err := evict(); !errors.Is(err, model.ErrStale) {
				t.Errorf("evicting what is only armed: %v", err)
			}
			l.took(l.report(l.gate(run), ReportStarted, ""))
			l.took(evict())
			if err := evict(); !errors.Is(err, model.ErrStale) {
				t.Errorf("evicting it again: %v", err)
			}
			if g := l.gate(run); g.State != model.ShardRunning || g.Current.Node != "n1" {
				t.Fatalf("%s on %q before its end is known", g.State, g.Current.Node)
			}
			l.took(l.report(l.gate(run), ReportKilled, ""))
			g, want := l.gate(run), model.ShardPending
			if loss == model.OnLossFail {
				want = model.ShardFailed
			}
			if g.State != want || g.Losses != 0 {
				t.Errorf("%s (%s) with %d losses, want %s", g.State, g.Reason, g.Losses, want)
			}
		})
	}
}

// TestRetiredSinceThen: a node whose name another takes is gone from that moment on.
func TestRetiredSinceThen(t *testing.T) {
	l := newLab(t)
	l.node("old", 1)
	l.now += 1000 * second
	l.must(model.OpRegisterNode, RegisterNode{At: l.now, Node: model.Node{ID: "new", Name: "old", Incarnation: 1, Capacity: 1}})
	if n := l.view().Node("old"); !n.Gone() || n.StatusSetAt != l.now {
		t.Errorf("%s since %s", n.Status, n.StatusSetAt)
	}
}

// TestForgetNodes: the row of a machine that is gone for good goes, and that of no other.
func TestForgetNodes(t *testing.T) {
	l := newLab(t)
	for _, n := range []string{"here", "gone", "drained", "lost"} {
		l.node(n, 1)
	}
	status := func(id string, s model.NodeStatus) {
		l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: id, Status: s, By: "t"})
	}
	l.put(spec("j", 1))
	l.fired("j", on("lost"))
	status("gone", model.NodeLeft)
	status("drained", model.NodeMaintenance)
	status("lost", model.NodeDown)
	answers := l.must(model.OpForgetNodes, ForgetNodes{[]string{"here", "gone", "drained", "lost", "nobody"}}).([]error)
	for i, want := range []error{model.ErrStale, nil, model.ErrStale, model.ErrStale, model.ErrStale} {
		if !errors.Is(answers[i], want) {
			t.Errorf("node %d: %v, want %v", i, answers[i], want)
		}
	}
	var left []string
	for n := range l.view().Nodes() {
		left = append(left, n.ID)
	}
	if !slices.Equal(left, []string{"drained", "here", "lost"}) {
		t.Errorf("left are %v", left)
	}
}

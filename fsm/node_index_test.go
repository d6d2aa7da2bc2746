package fsm

import (
	"fmt"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestNodeCommandsDoNotVisitOtherNodes(t *testing.T) {
	reads := func(nodes int) int {
		l := newLab(t)
		for i := range nodes {
			l.node(fmt.Sprint("n", i), 1)
		}
		before := l.work().Reads
		l.node("n1", 2)
		l.node("new", 1)
		l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "n1", Status: model.NodeDown})
		return l.work().Reads - before
	}
	if few, many := reads(3), reads(300); many > few {
		t.Errorf("%d reads among 300 nodes, %d among 3", many, few)
	}
}

func TestNodeIndexes(t *testing.T) {
	l := newLab(t)
	for _, n := range []model.Node{{ID: "a", Name: "one"}, {ID: "b", Name: "two", Worker: true}, {ID: "c", Name: "one"}} {
		l.must(model.OpRegisterNode, RegisterNode{At: l.now, Node: n})
	}
	v := l.view()
	for name, want := range map[string]*model.Node{"one": v.Node("c"), "one.a": v.Node("a"), "two": v.Node("b"), "on": nil, "two\x00b": nil} {
		if got := v.NodeByName(name); got != want {
			t.Errorf("NodeByName(%q) = %+v, want %+v", name, got, want)
		}
	}
	if got := slices.Collect(v.Servers()); !slices.Equal(got, []*model.Node{v.Node("a"), v.Node("c")}) {
		t.Errorf("servers: %+v", got)
	}
	if ready, left := v.CountNodes(model.NodeReady), v.CountNodes(model.NodeLeft); ready != 2 || left != 1 {
		t.Errorf("%d nodes are ready and %d have left, want 2 and 1", ready, left)
	}
}

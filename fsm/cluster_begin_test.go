package fsm

import (
	"bytes"
	"io"
	"testing"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestBeginCluster: a survivor keeps everything but the company, and what comes after has
// indexes that the lost nodes cannot have given.
func TestBeginCluster(t *testing.T) {
	l := newLab(t)
	l.must(model.OpNameCluster, NameCluster{Cluster: "old"})
	l.node("n1", 1)
	l.node("n2", 1)
	l.put(spec("j", 1))
	l.put(spec("own", 1))
	l.fired("j", on("n2"))
	l.fired("own", on("n1"))
	before := l.view()
	l.store.BeginCluster("new", "n1", l.now)
	if s := l.view().Settings(); s.Cluster != "new" {
		t.Errorf("the store still shows cluster %s", s.Cluster)
	}
	snapshot, err := l.store.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	next := NewStore(func(err error) { t.Error(err) })
	if err := next.Restore(io.NopCloser(bytes.NewReader(snapshotBytes(t, snapshot)))); err != nil {
		t.Fatal(err)
	}
	v := next.Read()
	checkInvariants(t, v)
	if s := v.Settings(); s.Cluster != "new" || s.RecoveredFrom != "old" || s.Format != model.Format {
		t.Errorf("settings %+v", s)
	}
	if n := v.Node("n1"); n.Status != model.NodeReady || n.Name != "n1" {
		t.Errorf("the survivor is %s, %s", n.Name, n.Status)
	}
	gone := v.Node("n2")
	if gone.Status != model.NodeLeft || v.NodeByName("n2") != nil {
		t.Errorf("the other node is %s, %s", gone.Name, gone.Status)
	}
	if count(v.HeldBy("n2")) != 0 || count(v.Pending()) != 1 || count(v.AllRuns("")) != count(before.AllRuns("")) {
		t.Error("what the other node held does not wait for another place")
	}
	for s := range v.Pending() {
		if !s.Maybe {
			t.Error("it counts as never started there, which nobody knows")
		}
	}
	if count(v.HeldBy("n1")) != 1 {
		t.Error("what the survivor held is not left to its own report")
	}
	if v.index < before.index+restoreGap || next.IndexOf(l.index) != v.index {
		t.Errorf("the index went from %d to %d; raft's %d is shown as %d", before.index, v.index, l.index, next.IndexOf(l.index))
	}
	next.Apply(&raft.Log{Index: l.index + 1, Type: raft.LogCommand, Data: Encode(model.OpCheckState, CheckState{})})
	if next.Index() != v.index+1 {
		t.Errorf("the next entry has the index %d after %d", next.Index(), v.index)
	}
}

package fsm

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

func (l *lab) markRows() int {
	return count(scan[model.JobMark](l.view(), tableMarks, indexID, nil))
}

// labOfWatchers has a job "j" with triggers, on which each of the nodes has reported an old boot.
func labOfWatchers(tb testing.TB, format, nodes int) *lab {
	l := emptyLab(tb)
	l.must(model.OpRaiseFormat, RaiseFormat{Format: format})
	l.put(watching("j", model.OverlapForbid))
	for i := range nodes {
		id := fmt.Sprint("n", i)
		l.node(id, 1)
		l.must(model.OpNoteTrigger, model.NoteTrigger{At: l.now, Job: key("j"), Epoch: l.view().watchRow(key("j")).Epoch, Node: id, Trigger: "boot", Seen: "old"})
	}
	return l
}

func TestAnEventDoesNotVisitTheMarksOfOtherNodes(t *testing.T) {
	reads := func(nodes int) int {
		l := labOfWatchers(t, model.Format, nodes)
		before := l.work().Reads
		l.node("n2", 2)
		l.happens("j", "n1", "boot")
		l.succeedAtOrigin(l.wantActive("j", "boot on n1")[0])
		return l.work().Reads - before
	}
	if few, many := reads(3), reads(300); many > few {
		t.Errorf("%d reads among 300 nodes, %d among 3", many, few)
	}
}

func TestMarksSurviveTheUpgradeToRows(t *testing.T) {
	l := labOfWatchers(t, int(model.FeatureMarkRows)-1, 3)
	l.happens("j", "n0", "boot")
	l.happens("j", "n1", "boot") // waits for the run on n0
	all, own := l.view().Watch(key("j")), l.view().WatchOn(key("j"), "n1")
	if l.markRows() != 0 || len(all.Marks) != 3 || len(own.Marks) != 1 {
		t.Fatalf("before the upgrade: %d rows, marks %+v, of n1 %+v", l.markRows(), all.Marks, own.Marks)
	}
	l.must(model.OpRaiseFormat, RaiseFormat{Format: model.Format})
	v := l.view()
	if diff := cmp.Diff([]*model.Watch{all, all, own}, []*model.Watch{v.Watch(key("j")), First(v.Watches()), v.WatchOn(key("j"), "n1")}); diff != "" {
		t.Errorf("the upgrade changed the marks:\n%s", diff)
	}
	if inline := v.watchRow(key("j")).Marks; l.markRows() != 3 || len(inline) != 0 {
		t.Errorf("after the upgrade: %d rows, and %+v in the job's row", l.markRows(), inline)
	}
	l.succeedAtOrigin(l.wantActive("j", "boot on n0")[0])
	l.wantActive("j", "boot on n1")
}

func TestTheOldestDueMarkStartsFirst(t *testing.T) {
	l := labOfWatchers(t, model.Format, 3)
	for _, node := range []string{"n0", "n2", "n1", "n2"} {
		l.happens("j", node, inbox)
	}
	l.succeedAtOrigin(l.wantActive("j", "path on n0")[0])
	l.wantActive("j", "path on n2")
}

func TestMarksAreRemovedWithTheirNodeOrJob(t *testing.T) {
	l := labOfWatchers(t, model.Format, 3)
	l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "n0", Status: model.NodeLeft})
	if l.must(model.OpForgetNodes, ForgetNodes{IDs: []string{"n0"}}); l.markRows() != 2 {
		t.Errorf("%d marks remain of 2 nodes", l.markRows())
	}
	if l.must(model.OpDeleteJob, DeleteJob{At: l.now, Job: key("j")}); l.markRows() != 0 {
		t.Errorf("%d marks remain of a deleted job", l.markRows())
	}
}

func BenchmarkNoteTrigger(b *testing.B) {
	for _, format := range []int{int(model.FeatureMarkRows) - 1, model.Format} {
		for _, nodes := range []int{200, 2000} {
			b.Run(fmt.Sprintf("format=%d/nodes=%d", format, nodes), func(b *testing.B) {
				l := labOfWatchers(b, format, nodes)
				note := model.NoteTrigger{At: l.now, Job: key("j"), Epoch: l.view().watchRow(key("j")).Epoch, Node: "n1", Trigger: "boot", Was: "new", Seen: "old"}
				for b.Loop() {
					note.Was, note.Seen = note.Seen, note.Was
					l.must(model.OpNoteTrigger, note)
				}
			})
		}
	}
}

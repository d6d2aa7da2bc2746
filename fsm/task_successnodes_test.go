package fsm

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestWorkWithoutADrainedNodeIsNoTaskSuccess(t *testing.T) {
	main := loader("main")
	main.Shards = &model.Shards{PerNode: true}
	l := loaderLab(t, main)
	load := func(id string, omitsDrained bool, failing string) model.Time {
		at := l.startLoad(id, "")
		cut := Cut{AttemptRef: l.view().Shard(id, "main", 0).Ref(), Nodes: []string{"n1"}, OmitsDrained: omitsDrained}
		l.took(l.one(model.OpCutTasks, CutTasks{At: l.now, Cuts: []Cut{cut}}))
		work(l, id, map[string]bool{failing: true})
		return at
	}
	first := load("first", false, "")
	load("drained", true, "")
	l.wantStates("drained", "succeeded: main=succeeded")
	load("retried", true, "main/0")
	l.took(l.retry("retried", 1))
	work(l, "retried", nil)
	l.wantStates("retried", "succeeded: main=succeeded")
	back := load("back", false, "")
	l.wantTaskSuccess("back", "main", first)
	l.startLoad("next", "")
	l.wantTaskSuccess("next", "main", back)
}

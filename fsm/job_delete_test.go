package fsm

import (
	"fmt"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestDeletedJobKeepsItsHistory(t *testing.T) {
	l, k := newLab(t), key("a")
	l.node("n1", 1)
	l.put(spec("a", 1))
	l.now = l.fired("a", nil).ScheduledAt
	l.endOldest(model.AttemptSucceeded)
	ahead := l.fired("a", nil)
	l.must(model.OpDeleteJob, DeleteJob{l.now, k})
	if put := l.put(spec("a", 1)); !put.Created || put.Version != 2 {
		t.Errorf("applied again: %+v", put)
	}
	if again := l.fired("a", nil); again.ScheduledAt != ahead.ScheduledAt {
		t.Errorf("what the deleted job had committed ahead does not fire: %+v", again)
	}
	l.must(model.OpDeleteJob, DeleteJob{l.now, k})
	for _, c := range []struct {
		days model.Duration
		want string
	}{{6, "false 1 2 1"}, {8, "true 0 0 1"}, {400, "false 0 0 1"}, {408, "true 0 0 0"}} {
		at := l.now.Add(c.days * model.Day)
		due := l.view().Prunable(l.view().Stats(k), at)
		l.must(model.OpPruneHistory, PruneHistory{At: at, Jobs: []model.JobKey{k}})
		v := l.view()
		if got := fmt.Sprint(due, count(v.Fires(k)), count(v.Versions(k)), count(v.AllStats())); got != c.want {
			t.Errorf("after %d days: pruned, fires, versions, sums: %s, want %s", c.days, got, c.want)
		}
		checkInvariants(t, v)
	}
}

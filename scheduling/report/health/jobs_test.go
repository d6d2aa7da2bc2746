package health

import (
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestHealthReportsBlockedBackfillQueues(t *testing.T) {
	const hour = model.Time(anHour)
	w := newClinic(t)
	for _, name := range []string{"a", "a-b", "draining", "paused"} {
		w.Put(w.now, fsmtest.Spec(name))
		times := []fsm.BackfillTime{{Time: hour}, {Time: 2 * hour}, {Time: 3 * hour}}
		w.Do(model.OpQueueBackfills, fsm.QueueBackfills{At: w.now, Trigger: model.TriggerBackfill, Jobs: []fsm.BackfillJob{{Job: fsmtest.Key(name), Times: times}}})
	}
	check := func(jobs model.Selector, want ...string) {
		t.Helper()
		h := Health{View: w.Store.Read(), Now: w.now, Jobs: jobs, Overdue: time.Minute}
		f := h.checkWaiting()
		var got []string
		for _, p := range f.Problems {
			got = append(got, p.Job)
		}
		same(t, "blocked jobs", got, want)
		if blocked := len(want) > 0; blocked != (f.Status == api.HealthDegraded) || blocked != strings.Contains(f.Text, `param "p" has no default`) || f.Count != len(want) {
			t.Errorf("the finding is %+v", f)
		}
	}
	check(model.Selector{})

	for _, name := range []string{"a", "a-b", "no-queue", "paused"} {
		spec := fsmtest.Spec(name)
		spec.Params = []model.Param{{Name: "p"}}
		w.Put(w.now, spec)
	}
	w.Do(model.OpSetPaused, fsm.SetPaused{At: w.now, Job: fsmtest.Key("paused"), Paused: true})
	check(model.Selector{}, "a", "a-b")
	check(model.Selector{Namespace: "other"})

	w.Put(w.now, fsmtest.Spec("a"))
	check(model.Selector{}, "a-b")
}

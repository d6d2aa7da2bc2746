package health

import (
	"strconv"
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

func TestHealthReportsDroppedTaskSuccessesForAWeek(t *testing.T) {
	const tasks = 100
	c := newClinic(t)
	c.job("load", func(spec *model.JobSpec, _ *model.Task) {
		spec.Params = []model.Param{{Name: "id"}}
		for i := range tasks { // a task without items succeeds at once
			spec.Tasks = append(spec.Tasks, model.Task{
				Name: "t" + strconv.Itoa(i), Command: "load", Args: []string{"${run.task_last_success}"}, Shards: &model.Shards{NoItems: true},
			})
		}
	})
	load := func(id string) {
		c.Do(model.OpStartRun, fsm.StartRun{At: c.now, ID: id, Job: fsmtest.Key("load"), Params: map[string]string{"id": id}})
		c.start(id, "main", 0)(model.AttemptSucceeded, "")
	}
	for i := range model.MaxTaskSuccesses / tasks {
		load("r" + strconv.Itoa(i))
	}
	c.want(0)
	load("excess")
	c.want(model.Day, "warning successes_dropped load")
	c.want(7 * model.Day)
}

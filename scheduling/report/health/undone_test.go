package health

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestALargeIncidentHidesNoNamespace(t *testing.T) {
	const began, minute = 20_000 * model.Time(model.Day), model.Time(60e9)
	state := fsmtest.New(t)
	miss := func(namespace string, job, times int, from model.Time) {
		spec := fsmtest.Spec(fmt.Sprint("job", job), model.Schedule{Cron: "* * * * *"})
		spec.Namespace = namespace
		state.Do(model.OpPutJobs, model.PutJobs{At: from - 1, Jobs: []model.PutJob{{Spec: spec, Next: []model.Time{from}}}})
		for at := from; at < from+model.Time(times)*minute; at += minute {
			state.Do(model.OpDecideFires, fsm.DecideFires{At: at, Decisions: []fsm.FireDecision{{Job: spec.Key(), Version: 1, Instant: at, Next: at + minute, Skip: model.ReasonMissed}}})
		}
	}
	miss("early", 0, 1, began)
	for job := range 20 {
		miss("large", job, 30, began+minute)
	}
	h := &Health{View: state.Store.Read(), Now: began + 60*minute}
	found := h.checkUndone().Problems
	if len(found) != 2 || !strings.HasSuffix(found[0].Text, "early: 1 missed") || !strings.Contains(found[1].Text, "large: at least") {
		t.Errorf("the problems are %+v", found)
	}
	h.Now += 2 * model.Time(model.Day)
	if found := h.checkUndone().Problems; len(found) != 0 {
		t.Errorf("after two days, the problems are %+v", found)
	}
}

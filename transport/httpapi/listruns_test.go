package httpapi

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
)

func TestAPageExaminesOnlyItsOwnRuns(t *testing.T) {
	const runs, size = 100, 5
	w := newWorld(t)
	w.putJob(spec("a"), 0)
	var ids []string
	for i := range runs {
		ids = append(ids, w.manual("a", i))
	}
	v, examined := w.store.Read(), 0
	count := func(*model.Run) bool {
		examined++
		return true
	}
	page := lookup.NewestRuns(v, catalog.RunQuery{Jobs: model.Selector{Namespace: "default", Name: "a"}, After: v.Run(ids[10]), Only: count}, size)
	if len(page) != size || page[0].ID != ids[9] || examined > size+1 {
		t.Errorf("a late page of a job has %d runs, after examining %d", len(page), examined)
	}
	examined = 0
	if page := lookup.NewestRuns(v, catalog.RunQuery{Jobs: model.Selector{Namespace: "other"}, Only: count}, size); len(page) > 0 || examined > 0 {
		t.Errorf("a page of an empty namespace has %d runs, after examining %d", len(page), examined)
	}
}

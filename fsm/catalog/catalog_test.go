package catalog

import (
	"fmt"
	"maps"
	"testing"

	"pgregory.net/rapid"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestPublishedJobsNeverChange: the writer changes entries in place only while no catalog has them.
func TestPublishedJobsNeverChange(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w, rows := NewWriter(), map[string]*model.Job{}
		published := map[*Catalog]map[string]*model.Job{}
		for range rapid.IntRange(1, 40).Draw(t, "steps") {
			name := fmt.Sprint(rapid.IntRange(0, 3).Draw(t, "job"))
			switch action := rapid.IntRange(0, 3).Draw(t, "action"); {
			case action == 3:
				w.Compact()
			case action == 0:
				published[w.Publish()] = maps.Clone(rows)
			case action == 1 && rows[name] != nil:
				w.Update(rows[name], nil)
				delete(rows, name)
			default:
				rows[name] = &model.Job{Namespace: "ns", Name: name}
				w.Update(nil, rows[name])
			}
		}
		published[w.Publish()] = rows
		for c, want := range published {
			got := map[string]*model.Job{}
			for j := range c.Jobs(model.Selector{}, model.JobKey{}) {
				got[j.Key.Name] = j.Row
			}
			if !maps.Equal(got, want) {
				t.Fatalf("a catalog has %v, and had %v", got, want)
			}
		}
	})
}

package fsm

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestUsageOfManyReports: the reports of one command share one copy of the job's usage list. The result is the same as
// with a command for each report, and a view from before the command does not change.
func TestUsageOfManyReports(t *testing.T) {
	usageAfter := func(perCommand int) []model.TaskUse {
		l := newLab(t)
		l.node("n1", 1)
		for version := range 3 { // each version drops the first task of the version before
			s := spec("j", 0)
			s.Strategy, s.Tasks = model.PlaceLeastLoaded, nil
			for i := range 2 * smallGraph {
				s.Tasks = append(s.Tasks, task(fmt.Sprint("t", version+i)))
			}
			l.put(s)
			l.took(l.start("j", fmt.Sprint("r", version)))
			l.armAll("n1")
			before, digest := l.view(), l.hash()
			for l.view().HoldsAny("n1") {
				cmd := l.reportsOf("n1", perCommand, model.AttemptSucceeded)
				for i := range cmd.Reports {
					cmd.Reports[i].Used = &model.Use{MilliCores: int64(100 * version), Memory: 1 << 20}
				}
				l.must(model.OpReportAttempts, cmd)
			}
			if digestOf(t, before) != digest {
				t.Error("an older view has changed")
			}
		}
		return l.view().Stats(key("j")).Use
	}
	single, many := usageAfter(1), usageAfter(10)
	if diff := cmp.Diff(single, many); diff != "" || len(many) != 2*smallGraph {
		t.Errorf("%d tasks have a usage, want %d (-one by one +together):\n%s", len(many), 2*smallGraph, diff)
	}
}

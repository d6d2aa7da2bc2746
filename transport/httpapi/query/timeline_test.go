package query

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// night has a job that failed at 1, missed 2 to 5, and is started by hand; and one that succeeded at 1.
func night(t *testing.T) *State {
	a := hourly("a")
	a.Labels = map[string]string{"team": "data"}
	w := newWorld(t, a, hourly("b"), fsmtest.Spec("c"))
	w.run("b", fsm.AttemptSucceeded, 9)
	w.run("a", fsm.AttemptFailed, 5)
	w.skip("a", fsm.ReasonMissed, 4)
	w.Do(fsm.OpStartRun, fsm.StartRun{At: w.now + 1, ID: "manual", Job: a.Key()})
	return w.state()
}

func TestTimeline(t *testing.T) {
	s := night(t)
	for want, q := range map[string]TimelineQuery{
		"default/a failed, default/a skipped, default/a pending, default/b succeeded": {Group: "job"},
		"default/b succeeded": {Group: "job", Offset: 1},
		" succeeded, data failed, data skipped, data pending": {Group: "label:team"},
		"n1 failed": {Group: "node", Jobs: model.Selector{Text: "A"}},
		"all succeeded, all skipped, all pending": {Group: "all", Range: model.Range{From: midnight + hour + 7e9}},
		"default skipped, default pending":        {Group: "ns", Range: model.Range{From: midnight + 4*hour}},
	} {
		q.To, q.Limit, q.Bins = s.Now, 10, 10
		line, err := s.Timeline(q)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for i, row := range line.Items.Row {
			got = append(got, line.Rows[row].Key+" "+line.Items.State[i])
		}
		same(t, q.Group, strings.Join(got, ", "), want)
	}
}

func TestTimelineOfManyItems(t *testing.T) {
	s := &State{View: fsmtest.Large(t, 50, 202, midnight).Read(), Now: midnight}
	line, err := s.Timeline(TimelineQuery{Range: model.Range{From: midnight - 202*day, To: midnight}, Group: "all", Limit: 1, Bins: 2})
	if err != nil || line.Items != nil {
		t.Fatalf("want bins alone: %v", err)
	}
	same(t, "bins", *line.Rows[0].Bins, api.Bins{All: []int{5050, 5050}, Failed: []int{101, 101}, Skipped: []int{101, 101}})
}

func TestSummary(t *testing.T) {
	sum := night(t).Summary(model.Selector{}, fsm.Duration(60*hour))
	same(t, "jobs", sum.Jobs, map[string]int{"active": 3, "paused": 0, "failing": 1, "missed": 1, "late": 1})
	same(t, "the last hours", [][]int{sum.Bins.All[54:], sum.Bins.Skipped[54:]}, [][]int{{0, 2, 1, 1, 1, 2}, {0, 0, 1, 1, 1, 1}})
	if sum.Waiting != 1 || len(sum.Attention) != 1 || sum.Attention[0].Job.Name != "a" {
		t.Errorf("%+v", sum)
	}
}

func TestGrid(t *testing.T) {
	s := night(t)
	var got []string
	for _, c := range s.Grid(s.Catalog().Job(fsmtest.Key("a")), 3).Columns {
		got = append(got, fmt.Sprint(c.State, " ", c.Count, c.Cells))
	}
	same(t, "columns", got, []string{"pending 1 [pending]", "skipped 4 []", "failed 1 [failed]"})
}

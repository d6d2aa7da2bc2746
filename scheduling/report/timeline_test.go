package report

import (
	"fmt"
	"slices"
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
	w.run("b", model.AttemptSucceeded, 9)
	w.run("a", model.AttemptFailed, 5)
	w.skip("a", model.ReasonMissed, 4)
	w.Do(model.OpStartRun, fsm.StartRun{At: w.now + 1, ID: "manual", Job: a.Key()})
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

func TestTimelineByNodeHasTheRunsOfAllBatches(t *testing.T) {
	const runs = 2*nodeBatch + 1
	w := newWorld(t, hourly("a"))
	for range runs {
		w.run("a", model.AttemptSucceeded, 1)
	}
	s := w.state()
	line, err := s.Timeline(TimelineQuery{Range: model.Range{To: s.Now}, Group: "node", Limit: 10, Bins: 10})
	if err != nil {
		t.Fatal(err)
	}
	if ids := line.Items.Run; len(ids) != runs || len(slices.Compact(ids)) != runs {
		t.Errorf("got %d items, want one for each of %d runs", len(ids), runs)
	}
}

func TestBinsCountActiveRuns(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.run("a", model.AttemptSucceeded, 1)
	w.skip("a", "", 1) // without a reason, the time gets a run
	s := w.state()
	for _, group := range []string{"job", "all"} {
		line, err := s.Timeline(TimelineQuery{Range: model.Range{From: midnight + hour, To: midnight + 3*hour}, Group: group, Limit: 1, Bins: 2, OnlyBins: true})
		if err != nil {
			t.Fatal(err)
		}
		same(t, group, *line.Rows[0].Bins, api.Bins{All: []int{1, 1}, Failed: []int{0, 0}, Skipped: []int{0, 0}, Active: []int{0, 1}})
	}
}

func TestTimelineOfManyItems(t *testing.T) {
	s := &State{View: fsmtest.Large(t, fsmtest.Size{Jobs: 50, Days: 202, Runs: 1}, midnight).Read(), Now: midnight}
	line, err := s.Timeline(TimelineQuery{Range: model.Range{From: midnight - 202*day, To: midnight}, Group: "all", Limit: 1, Bins: 2})
	if err != nil || line.Items != nil {
		t.Fatalf("want bins alone: %v", err)
	}
	same(t, "bins", *line.Rows[0].Bins, api.Bins{All: []int{5050, 5050}, Failed: []int{101, 101}, Skipped: []int{101, 101}})
}

// TestTimelineReadsFewJobsAlike: a row alone is read from its job's own fires and runs, all rows by a pass.
func TestTimelineReadsFewJobsAlike(t *testing.T) {
	w := newWorld(t)
	for i := range 20 {
		spec := hourly(fmt.Sprintf("j%02d", i))
		spec.RunOverlap = "allow"
		w.Put(w.now, spec)
	}
	for i := range 20 {
		name := fmt.Sprintf("j%02d", i)
		w.run(name, model.AttemptFailed, 5000)
		w.skip(name, model.ReasonMissed, 1+i%4)
		w.run(name, model.AttemptSucceeded, model.Time(1+i*400))
		for n := range i % 4 { // runs of one time, in several states
			id := fmt.Sprint(name, "-", n)
			w.Do(model.OpStartRun, fsm.StartRun{At: w.now, ID: id, Job: fsmtest.Key(name)})
			if n != 1 {
				w.Do(model.OpCancelRun, fsm.CancelRun{At: w.now + hour, ID: id})
			}
		}
	}
	w.Do(model.OpDeleteJob, fsm.DeleteJob{At: w.now, Job: fsmtest.Key("j04")})
	s := w.state()
	if c := s.Catalog(); !c.Few(1) || c.Few(20) {
		t.Fatal("both are read in the same way")
	}
	for from := midnight; from < midnight+8*hour; from += hour / 2 {
		q := TimelineQuery{Range: model.Range{From: from, To: from + 2*hour}, Group: "job", Limit: 20, Bins: 7}
		for _, q.OnlyBins = range []bool{false, true} {
			var alone []string
			for one := q; one.Offset < 20; one.Offset++ {
				one.Limit = 1
				alone = append(alone, linesOf(t, s, one)...)
			}
			same(t, fmt.Sprint("from ", from), alone, linesOf(t, s, q))
		}
	}
}

// linesOf returns the rows of a timeline, each with its bins or its items.
func linesOf(t *testing.T, s *State, q TimelineQuery) (lines []string) {
	line, err := s.Timeline(q)
	if err != nil || (line.Items == nil) != q.OnlyBins {
		t.Fatalf("%+v: %+v, %v", q, line, err)
	}
	for _, row := range line.Rows {
		lines = append(lines, fmt.Sprint(row.Key, line.Total, row.KeptFrom, row.Bins))
	}
	if c := line.Items; c != nil {
		for i, row := range c.Row {
			lines[row] += fmt.Sprintln(c.Job[i], c.Due[i], c.Start[i], c.End[i], c.State[i], c.Reason[i], c.Run[i], c.Count[i])
		}
	}
	return lines
}

// TestTimelineOfAll: with one namespace, its row is that of all.
func TestTimelineOfAll(t *testing.T) {
	s := night(t)
	for _, q := range []TimelineQuery{{}, {OnlyBins: true}, {Offset: 1}, {Jobs: model.Selector{Labels: []string{"team"}}}, {Jobs: model.Selector{Text: "none"}}} {
		q.Range, q.Limit, q.Bins, q.Group = model.Range{From: midnight, To: s.Now}, 10, 10, "ns"
		want := strings.Replace(strings.Join(linesOf(t, s, q), ""), "default", "all", 1)
		q.Group = "all"
		same(t, fmt.Sprint(q), strings.Join(linesOf(t, s, q), ""), want)
	}
}

func TestSummary(t *testing.T) {
	sum := night(t).Summary(model.Selector{}, model.Duration(60*hour))
	same(t, "jobs", sum.Jobs, map[string]int{"active": 3, "paused": 0, "shadow": 0, "failing": 1, "missed": 1, "late": 1})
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

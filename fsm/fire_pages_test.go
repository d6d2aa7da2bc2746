package fsm

import (
	"bytes"
	"maps"
	"reflect"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/ledger"
	"github.com/rota-scheduler/rota/fsm/model"
)

// The name of one is the beginning of another's.
var pagedJobs = []model.JobKey{key("a"), key("a-b"), key("b")}

const pagedTimes = 4 * ledger.PageRows

type pagedKey struct {
	job model.JobKey
	at  model.Time
}

// pagedLedger is a state, and beside it its ledger as a plain map.
type pagedLedger struct {
	st   *state
	rows map[pagedKey]*model.Fire
}

func pagedRow(job model.JobKey, at model.Time, kind int) *model.Fire {
	f := &model.Fire{Namespace: job.Namespace, Job: job.Name, ScheduledAt: at, Version: 1}
	switch kind {
	case 0:
		f.Outcome, f.Reason, f.Until, f.Count, f.Cause = model.OutcomeSkipped, model.ReasonMissed, at+90, 3, &model.Cause{Kind: model.CauseNoLeader}
	case 1:
		f.Outcome, f.Reason = model.OutcomeSkipped, model.SkipReasons()[int(at)%len(model.SkipReasons())]
	case 2:
		f.Outcome, f.RunID, f.Result, f.StartedAt, f.EndedAt = model.OutcomeRan, FireRunID(job, 1, at), model.RunFailed, at+1, at+2
		f.Version, f.Schedule, f.Failure = uint64(at)<<(at%64), int(at%3), &model.Cause{Kind: model.CauseExit, ExitCode: 1}
	default:
		f.Outcome, f.RunID, f.Result, f.StartedAt, f.EndedAt = model.OutcomeRan, FireRunID(job, 1, at), model.RunSucceeded, at+1, at+model.Time(kind)
	}
	return f
}

// write is an entry that puts or removes stretches of rows, upwards or downwards.
func (m *pagedLedger) write(t *rapid.T) {
	c := m.st.change(0)
	for range rapid.IntRange(1, 3).Draw(t, "stretches") {
		job, first := rapid.SampledFrom(pagedJobs).Draw(t, "job"), rapid.IntRange(1, pagedTimes).Draw(t, "first")
		step, kind := rapid.SampledFrom([]int{1, 1, 2, -1, -3}).Draw(t, "step"), rapid.IntRange(-2, 5).Draw(t, "kind")
		for i := range rapid.SampledFrom([]int{1, 5, ledger.PageRows, 150}).Draw(t, "rows") {
			f := pagedRow(job, model.Time(max(first+i*step, 1)), kind)
			if kind < 0 {
				c.deleteFire(f)
				delete(m.rows, pagedKey{job, f.ScheduledAt})
			} else {
				c.putFire(f)
				m.rows[pagedKey{job, f.ScheduledAt}] = f
			}
		}
	}
	m.checkJob(t, &c.View)
	m.st.draft.Keep()
	m.st.commit(1)
}

// sorted returns the rows that are kept, in the order of the catalog.
func (m *pagedLedger) sorted(keep func(*model.Fire) bool) []*model.Fire {
	return slices.SortedFunc(func(yield func(*model.Fire) bool) {
		for f := range maps.Values(m.rows) {
			if keep(f) && !yield(f) {
				return
			}
		}
	}, catalog.CompareFires)
}

func requireRows(t *rapid.T, what string, got, want []*model.Fire) {
	t.Helper()
	if len(got)+len(want) > 0 && !reflect.DeepEqual(got, want) {
		t.Fatalf("%s: %d rows that are not the %d wanted", what, len(got), len(want))
	}
}

func (m *pagedLedger) checkJob(t *rapid.T, v *View) {
	job, at := rapid.SampledFrom(pagedJobs).Draw(t, "job"), model.Time(rapid.IntRange(0, pagedTimes).Draw(t, "at"))
	if got := v.Fire(job, at); !reflect.DeepEqual(got, m.rows[pagedKey{job, at}]) {
		t.Fatalf("the row at %d is %+v", at, got)
	}
	later := m.sorted(func(f *model.Fire) bool { return f.JobKey() == job && f.ScheduledAt >= at })
	slices.Reverse(later)
	requireRows(t, "from a time on", slices.Collect(v.FiresFrom(job, at)), later)
	if v.draft == nil {
		requireRows(t, "back from a time", slices.Collect(v.FiresBack(job, at)), m.sorted(func(f *model.Fire) bool { return f.JobKey() == job && f.ScheduledAt <= at }))
	}
}

func (m *pagedLedger) checkCatalog(t *rapid.T, v *View) {
	draw := func(name string) model.Time { return model.Time(rapid.IntRange(0, pagedTimes).Draw(t, name)) }
	q := catalog.FireQuery{Range: model.Range{From: draw("from")}}
	if rapid.Bool().Draw(t, "bounded") {
		q.To = q.From + 1 + draw("length")
	}
	var own []*model.Fire
	for f := range catalog.FiresOf(v, []*catalog.Job{{Key: pagedJobs[0]}}, q.Range) {
		own = append(own, f.Row())
	}
	slices.SortFunc(own, catalog.CompareFires)
	requireRows(t, "of one job", own, m.sorted(func(f *model.Fire) bool { return f.JobKey() == pagedJobs[0] && q.Matches(f) }))
	if rapid.Bool().Draw(t, "paged") {
		q.After = pagedRow(rapid.SampledFrom(pagedJobs).Draw(t, "after job"), draw("after"), 1)
	}
	if rapid.Bool().Draw(t, "skipped") {
		reason := rapid.SampledFrom(model.SkipReasons()).Draw(t, "reason")
		q.Class = func(c model.Class) bool { return c.Reason() == reason }
	}
	q.Many = rapid.IntRange(0, 4).Draw(t, "many") == 0
	want := m.sorted(func(f *model.Fire) bool { return q.Matches(f) && (!q.Many || f.Count > 1) })
	n := rapid.SampledFrom([]int{1, 2, 7, 100, 10_000}).Draw(t, "n")
	requireRows(t, "the newest", v.Catalog().NewestFires(q, n), want[:min(n, len(want))])
	if got := len(slices.Collect(v.Catalog().Fires(q))); got != len(want) {
		t.Fatalf("the catalog yields %d rows, want %d", got, len(want))
	}
}

// TestPagedLedger: wherever pages begin and end, the store and the catalog answer as a plain map does.
func TestPagedLedger(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := &pagedLedger{newState(), map[pagedKey]*model.Fire{}}
		for range rapid.IntRange(1, 8).Draw(t, "entries") {
			m.write(t)
			if rapid.IntRange(0, 3).Draw(t, "restart") == 0 {
				m.restart(t)
			}
			m.checkJob(t, m.st.view())
			m.checkCatalog(t, m.st.view())
		}
	})
}

func (m *pagedLedger) restart(t *rapid.T) {
	var data bytes.Buffer
	if err := writeState(&data, m.st.view(), snapshotHeader{Version: snapshotVersion}); err != nil {
		t.Fatal(err)
	}
	m.st = newState()
	if err := readSnapshot(&data, m.st); err != nil {
		t.Fatal(err)
	}
}

// TestLedgerLoadsInAnyOrder: no rota writes such a snapshot, but a backup is a file that may have been put together.
func TestLedgerLoadsInAnyOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := &pagedLedger{newState(), map[pagedKey]*model.Fire{}}
		for range rapid.IntRange(1, 8).Draw(t, "stretches") {
			job, first := rapid.SampledFrom(pagedJobs).Draw(t, "job"), rapid.IntRange(1, pagedTimes).Draw(t, "first")
			step, kind := rapid.IntRange(-1, 2).Draw(t, "step"), rapid.IntRange(0, 5).Draw(t, "kind")
			for i := range rapid.SampledFrom([]int{1, 5, 100}).Draw(t, "rows") {
				f := pagedRow(job, model.Time(max(first+i*step, 1)), kind)
				m.st.load(tableFires, f)
				m.rows[pagedKey{job, f.ScheduledAt}] = f
			}
		}
		m.st.finishLoading()
		m.checkJob(t, m.st.view())
		m.checkCatalog(t, m.st.view())
	})
}

// Every field, including any that is added later, must survive packing in each kind of row.
func TestEveryFieldOfAFireIsKept(t *testing.T) {
	all := reflect.ValueOf(filled(new(model.Fire))).Elem()
	for i := range all.NumField() {
		for kind := range 4 {
			f := pagedRow(key("a"), start, kind)
			reflect.ValueOf(f).Elem().Field(i).Set(all.Field(i))
			page, _ := (*ledger.Page)(nil).With(f)
			if got := page.Row(0); !reflect.DeepEqual(got, f) {
				t.Errorf("kind %d with %s: %+v, want %+v", kind, all.Type().Field(i).Name, got, f)
			}
		}
	}
}

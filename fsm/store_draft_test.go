package fsm

import (
	"bytes"
	"fmt"
	"io"
	"iter"
	"maps"
	"runtime"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// draftModel holds what the runs of a state should be.
type draftModel struct {
	st      *state
	c       *change
	now     map[string]*model.Run // as the command at work sees it
	settled map[string]*model.Run // without what that command wrote
}

func newDraftModel() *draftModel {
	m := &draftModel{st: newState(), now: map[string]*model.Run{}, settled: map[string]*model.Run{}}
	m.begin()
	return m
}

func (m *draftModel) begin() {
	m.c = m.st.change(1)
}

func (m *draftModel) commit() {
	m.st.draft.commit(m.st.db, 0, func(_, _ any) {})
	m.st.db.Commit()
}

// drawRun draws one of a few runs, so that most are written more than once, in a
// state that moves it in and out of indexes. Two jobs share a namespace.
func drawRun(t *rapid.T) *model.Run {
	n := rapid.IntRange(0, 9).Draw(t, "run")
	return &model.Run{
		ID: fmt.Sprint("r", n), Namespace: "ns", Job: fmt.Sprint("job", n%2), CreateIndex: uint64(9 - n),
		State:    rapid.SampledFrom([]model.RunState{model.RunPending, model.RunRunning, model.RunSucceeded}).Draw(t, "state"),
		Deadline: model.Time(rapid.IntRange(0, 3).Draw(t, "deadline")),
		Reason:   rapid.StringN(0, 3, 3).Draw(t, "reason"),
	}
}

// TestDraft: whatever is written, undone and committed, every read of the draft, and
// of the database after the entry, sees the same as a plain map.
func TestDraft(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := newDraftModel()
		t.Repeat(map[string]func(*rapid.T){
			"put": func(t *rapid.T) {
				r := drawRun(t)
				m.c.put(tableRuns, r)
				m.now[r.ID] = r
			},
			"remove": func(t *rapid.T) {
				r := drawRun(t)
				m.c.remove(tableRuns, r)
				delete(m.now, r.ID)
			},
			"take": func(*rapid.T) {
				m.st.draft.Keep()
				m.settled = maps.Clone(m.now)
			},
			"refuse": func(*rapid.T) {
				m.st.draft.Drop()
				m.now = maps.Clone(m.settled)
			},
			"commit": func(t *rapid.T) {
				m.st.draft.Drop()
				m.now = maps.Clone(m.settled)
				m.commit()
				m.check(t, m.st.view())
				m.begin()
			},
			"": func(t *rapid.T) { m.check(t, &m.c.View) },
		})
	})
}

// TestRowsOfAnEntryFillTheTrees: rows that come in the order of their keys, as the jobs of an import do, take
// hardly more room in one entry than after the trees are rebuilt.
func TestRowsOfAnEntryFillTheTrees(t *testing.T) {
	const rows = 20_000
	m := newDraftModel()
	for i := range rows {
		m.c.put(tableRuns, &model.Run{ID: fmt.Sprintf("r%06d", i), Namespace: "ns", Job: "job", CreateIndex: uint64(i), State: model.RunRunning})
	}
	m.commit()
	written := live()
	m.st.db.Compact()
	m.st.db.Commit()
	// In the order of their keys it is 118.
	if unused := (int64(written) - int64(live())) / rows; unused > 40 {
		t.Errorf("%d bytes for each row are unused", unused)
	}
	runtime.KeepAlive(m)
}

func (m *draftModel) check(t *rapid.T, v *View) {
	t.Helper()
	for n := range 10 {
		id := fmt.Sprint("r", n)
		if got := v.Run(id); got != m.now[id] {
			t.Fatalf("run %s is %+v, want %+v", id, got, m.now[id])
		}
	}
	for _, s := range []struct {
		name   string
		got    iter.Seq[*model.Run]
		index  string
		prefix []byte
	}{
		{"all", v.AllRuns(""), indexID, nil},
		{"after", v.AllRuns("r4"), indexID, nil},
		{"active", v.AllActiveRuns(), byActive, nil},
		{"deadlines", v.Deadlines(), byDeadline, nil},
		{"job0", v.Runs(model.JobKey{Namespace: "ns", Name: "job0"}), byJob, rowkey.Job(model.JobKey{Namespace: "ns", Name: "job0"})},
		{"job1", v.Runs(model.JobKey{Namespace: "ns", Name: "job1"}), byJob, rowkey.Job(model.JobKey{Namespace: "ns", Name: "job1"})},
		{"unopened of job1", v.unopenedRuns(model.JobKey{Namespace: "ns", Name: "job1"}), byUnopened, rowkey.Job(model.JobKey{Namespace: "ns", Name: "job1"})},
		{"active of job1", v.ActiveRuns(model.JobKey{Namespace: "ns", Name: "job1"}), byActive, rowkey.Job(model.JobKey{Namespace: "ns", Name: "job1"})},
	} {
		want := m.scan(s.index, s.prefix)
		if s.name == "after" {
			want = slices.DeleteFunc(want, func(r *model.Run) bool { return r.ID <= "r4" })
		}
		if got := slices.Collect(s.got); !slices.Equal(want, got) {
			t.Fatalf("%s (-want +got):\n%s", s.name, cmp.Diff(want, got))
		}
	}
	job := model.JobKey{Namespace: "ns", Name: "job1"}
	if got, want := v.activeRunCount(job), len(m.scan(byActive, rowkey.Job(job))); got != want {
		t.Fatalf("%d active runs are counted, want %d", got, want)
	}
}

// scan returns what an index should yield.
func (m *draftModel) scan(index string, prefix []byte) []*model.Run {
	type keyed struct {
		key []byte
		obj any
	}
	runs := layoutOf[tableRuns]
	var found []keyed
	for _, r := range m.now {
		if key := runs.Index(index).Key(r); key != nil && bytes.HasPrefix(key, prefix) {
			found = append(found, keyed{key, r})
		}
	}
	slices.SortFunc(found, func(a, b keyed) int { return bytes.Compare(a.key, b.key) })
	var out []*model.Run
	for _, f := range found {
		out = append(out, f.obj.(*model.Run))
	}
	return out
}

// TestScanSeesItsBeginning: what is written while a scan runs does not change what
// it yields, be it of the database or of the draft.
func TestScanSeesItsBeginning(t *testing.T) {
	m := newDraftModel()
	run := func(n int, state model.RunState) *model.Run {
		return &model.Run{ID: fmt.Sprint("r", n), Namespace: "ns", Job: "j", CreateIndex: uint64(n), State: state}
	}
	for n := range 6 {
		m.c.put(tableRuns, run(n, model.RunRunning))
	}
	m.st.draft.Keep()
	m.commit()
	m.begin()
	m.c.put(tableRuns, run(1, model.RunPending))
	var seen []string
	for r := range m.c.ActiveRuns(model.JobKey{Namespace: "ns", Name: "j"}) {
		seen = append(seen, r.ID+" "+string(r.State))
		for n := range 8 {
			m.c.put(tableRuns, run(n, model.RunSucceeded))
		}
	}
	want := []string{"r0 running", "r1 pending", "r2 running", "r3 running", "r4 running", "r5 running"}
	if diff := cmp.Diff(want, seen); diff != "" {
		t.Errorf("the scan saw (-want +got):\n%s", diff)
	}
	if m.c.hasActiveRuns(model.JobKey{Namespace: "ns", Name: "j"}) {
		t.Error("a scan that begins afterwards does not see what was written")
	}
}

// TestFamiliesLeadTheirIndexes: a scan of a family finds what was written to it only
// if the keys of its indexes begin with the family.
func TestFamiliesLeadTheirIndexes(t *testing.T) {
	objects := map[table]any{
		tableVersions:  &model.JobVersion{Namespace: "ns", Name: "j", Version: 3},
		tableCursors:   &model.Cursor{Namespace: "ns", Job: "j", Schedule: 2},
		tableFires:     &model.Fire{Namespace: "ns", Job: "j", ScheduledAt: 5},
		tableRuns:      &model.Run{ID: "r", Namespace: "ns", Job: "j", CreateIndex: 4, State: model.RunPending, Overlap: model.OverlapAllow, OverlapGroup: "g"},
		tableTasks:     &model.RunTask{RunID: "r", Name: "t"},
		tableShards:    &model.Shard{RunID: "r", Task: "t", Index: 1},
		tableBackfills: &model.Backfill{Namespace: "ns", Job: "j", Time: 5, Queued: true},
		tableFollows:   &Follow{Namespace: "ns", Upstream: "u", Job: "j"},
		tableNotifications: &model.Notification{
			Event: model.Event{Namespace: "ns", Job: "j"}, Seq: 7, Status: model.NotificationPending,
		},
	}
	for _, l := range layouts {
		obj := objects[table(l.Table)]
		if l.Family == nil {
			continue
		}
		if obj == nil {
			t.Errorf("table %s has families: add an object of it here", l.Name)
			continue
		}
		for _, index := range l.ByFamily {
			obj := obj
			if index == byEnded {
				obj = &model.Run{ID: "r", Namespace: "ns", Job: "j", State: model.RunFailed}
			}
			if index == byDelayed || index == byRepeat {
				obj = &model.Run{ID: "r", Namespace: "ns", Job: "j", State: model.RunPending, WakeAt: 5, Trigger: model.TriggerRepeat}
			}
			if got := l.FamilyIn(index, l.Index(index).Key(obj)); !bytes.Equal(got, l.Family(obj)) {
				t.Errorf("index %s of %s: a scan looks in the family %q, what is written stands in %q", index, l.Name, got, l.Family(obj))
			}
		}
	}
}

// TestScansOverlap: a scan that ends does not let writes into the rows of another that
// began after such a write.
func TestScansOverlap(t *testing.T) {
	m := newDraftModel()
	put := func(n int, state model.RunState) {
		m.c.put(tableRuns, &model.Run{ID: fmt.Sprint("r", n), Namespace: "ns", Job: "j", CreateIndex: uint64(n), State: state})
	}
	for n := range 4 {
		put(n, model.RunRunning)
	}
	nextFirst, endFirst := iter.Pull(m.c.ActiveRuns(model.JobKey{Namespace: "ns", Name: "j"}))
	nextFirst()
	put(0, model.RunSucceeded)
	next, end := iter.Pull(m.c.ActiveRuns(model.JobKey{Namespace: "ns", Name: "j"}))
	defer end()
	r, _ := next()
	got := []*model.Run{r}
	endFirst()
	put(1, model.RunSucceeded)
	put(2, model.RunSucceeded)
	for r, more := next(); more; r, more = next() {
		got = append(got, r)
	}
	if len(got) != 3 || got[1].State != model.RunRunning {
		t.Fatalf("the second scan found %v, want the three that were active when it began", got)
	}
}

// TestRestoreLeavesNothingToUndo: the first command after a restore does what it would on a node that has the
// same state from a snapshot.
func TestRestoreLeavesNothingToUndo(t *testing.T) {
	source := busy(t)
	source.put(spec("a", 0))
	backup := source.backedUp()
	for name, jobs := range map[string][]model.PutJob{
		"refused":   {{Spec: spec("job-1", 0), Version: 999}, {Spec: spec("job-1", 0)}},
		"unchanged": {{Spec: spec("a", 0)}},
	} {
		var digests []string
		for _, fromSnapshot := range []bool{false, true} {
			l := founded(t)
			if l.mustRestore(backup, model.RestoreOptions{}); fromSnapshot {
				snapshot, _ := l.store.Snapshot()
				if err := l.store.Restore(io.NopCloser(bytes.NewReader(snapshotBytes(t, snapshot)))); err != nil {
					t.Fatal(err)
				}
			}
			var batch Batch
			l.actor = &model.Actor{Kind: model.ActorToken, Name: "ci", At: l.now}
			for _, job := range jobs {
				batch.Commands = append(batch.Commands, l.encode(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{job}}))
			}
			l.entry(Encode(model.OpBatch, batch))
			digests = append(digests, l.hash())
		}
		if digests[0] != digests[1] {
			t.Errorf("%s: the two nodes differ", name)
		}
	}
}

// TestQueueIsReadOnce: an entry that takes the first row of an index again and again does not revisit the rows that it
// has removed.
func TestQueueIsReadOnce(t *testing.T) {
	const rows = 500
	m := newDraftModel()
	for i := range rows {
		m.c.put(tableRuns, &model.Run{ID: fmt.Sprint("r", i), Namespace: "ns", Job: "j", CreateIndex: uint64(i)})
	}
	m.commit()
	m.begin()
	for range rows {
		m.c.remove(tableRuns, First(m.c.ActiveRuns(model.JobKey{Namespace: "ns", Name: "j"})))
	}
	if reads := m.st.draft.Work().Reads; reads > 4*rows {
		t.Errorf("%d rows were read to remove %d", reads, rows)
	}
}

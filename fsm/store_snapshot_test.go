package fsm

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"sync"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// busy makes a state with rows in every table.
func busy(t testing.TB) *lab {
	l := newLab(t)
	l.node("n1", 1)
	l.node("n2", 1)
	l.must(model.OpRaiseFormat, RaiseFormat{Format: 2})
	for i := range 5 {
		name := fmt.Sprint("job-", i)
		l.put(telling(spec(name, 1, task("a"), task("b", "a"))))
		run := l.fired(name, on("n1"))
		if i > 0 {
			l.took(l.report(l.gate(run), ReportStarted, ""))
		}
		if i > 1 {
			l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded))
		}
		if i > 2 {
			l.took(l.displace(l.armed(run.ID, "b", "n2"), DisplaceLose))
		}
	}
	l.must(model.OpApplyFile, model.ApplyFile{Pools: []model.PutPool{{Name: "db", Limit: 3}}})
	l.must(model.OpStartScaling, StartScaling{Event: model.ScaleEvent{Kind: model.ScaleUp, Steps: make([]model.ScaleStep, 1)}})
	l.must(model.OpStageBackup, StageBackup{ID: "restore", Data: []byte("piece")})
	l.actor = &model.Actor{Kind: model.ActorToken, Name: "ann", At: l.now}
	l.must(model.OpPutToken, PutToken{l.now, newToken("ci", model.RoleOperator, "default")})
	l.actor = nil
	l.must(model.OpPutSecret, PutSecret{At: l.now, Namespace: "default", Name: "db", Sealed: []byte("sealed")})
	follower := spec("follower", 0)
	follower.After = []string{"job-1"}
	l.put(follower)
	return l
}

func (l *lab) armed(run, task, node string) *model.Shard {
	l.took(l.arm(l.view().Shard(run, task, 0), node))
	return l.view().Shard(run, task, 0)
}

func TestSnapshotRoundTrip(t *testing.T) {
	l := busy(t)
	l.must(model.OpDeleteJob, DeleteJob{l.now, key("follower")})
	l.must(model.OpQueueBackfills, QueueBackfills{At: l.now, Trigger: model.TriggerBackfill, Jobs: []BackfillJob{{key("job-1"), []BackfillTime{{Time: second}}}}})
	follower := spec("another", 0)
	follower.After = []string{"job-1"}
	l.put(follower)
	l.putReceivers(receiver("ops", model.ReceiverPagerDuty))
	l.runTo("failing", model.AttemptFailed)
	l.silence(jobScope("failing"), 60*minute)
	declared := l.declaring([]model.WorkCalendar{calendar("cn")}, model.PutJob{Spec: watching("watcher", "")})
	declared.Defaults = []model.NamespaceDefaults{{Namespace: "web", Defaults: model.Defaults{User: "deploy"}}}
	l.must(model.OpApplyDeclared, declared)
	l.happens("watcher", "n1", inbox)
	l.failOn("n1", model.FaultOfTask)
	l.failOn("n1", model.FaultOfNode)
	l.putRow(tableBacklog, &BacklogItem{Kind: backlogTrim, Job: key("failing"), Index: l.index})
	l.must(model.OpEndSessions, EndSessions{At: l.now, Name: "ci"})
	l.quota(model.QuotaLimits{MaxWeight: new(100)})
	l.declareApp("app", 1)
	l.must(model.OpNoteConditions, NoteConditions{At: l.now, Raised: []model.Condition{{Event: model.EventDiskFull, Subject: "n1"}}})
	l.putRow(tableJobGenerations, &model.JobGenerations{App: key("app"), Changed: []model.JobGeneration{{Key: 1 << 63, Generation: 1}}})
	l.putRow(tableKeyPages, (&model.KeyPage{Namespace: "default"}).With(model.KeyUse{At: l.now}))
	l.putRow(tableTaskSuccesses, &taskSuccess{Namespace: "default", Job: "job-1", Task: "a", Params: []byte{1}, For: l.now})
	snap, err := l.store.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	copied := restored(t, snapshotBytes(t, snap))
	if i, want := copied.store.Index(), l.store.Index(); i != want {
		t.Errorf("index %d after the restore, %d before", i, want)
	}
	if copied.hash() != l.hash() {
		t.Error("the restored state hashes differently")
	}
	checkInvariants(t, copied.view())
	for _, row := range rowTypes {
		if len(maps.Collect(l.view().rows.Ascend(primaryOf(row.table), nil, nil))) == 0 {
			t.Errorf("the test has no row in %s", row.table)
		}
	}
}

// TestSnapshotIsOfItsMoment: what is applied after Snapshot and before or during
// Persist is not in it.
//
//rota:race
func TestSnapshotIsOfItsMoment(t *testing.T) {
	l := busy(t)
	want, index := l.hash(), l.index
	snap, err := l.store.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	step := func(i int) {
		l.put(spec(fmt.Sprint("new-", i), 1))
		run := l.fired(fmt.Sprint("new-", i), on("n1"))
		l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded))
	}
	step(0)
	var data []byte
	var wait sync.WaitGroup
	wait.Go(func() { data = snapshotBytes(t, snap) })
	for i := range 200 {
		step(i + 1)
	}
	wait.Wait()
	copied := restored(t, data)
	if got := copied.hash(); got != want || copied.index != index {
		t.Errorf("the snapshot of index %d holds index %d, its hash is %s, want %s", index, copied.index, got, want)
	}
	if l.hash() == want {
		t.Error("the test applied nothing")
	}
}

// TestHashWhileApplying: a digest always belongs to the index beside it.
//
//rota:race
func TestHashWhileApplying(t *testing.T) {
	const jobs = 200
	want := map[uint64]string{}
	ref := newLab(t)
	entry := func(i int) []byte {
		one := func(name string) []byte {
			return Encode(model.OpPutJobs, model.PutJobs{At: start, Jobs: []model.PutJob{{Spec: spec(name, 0)}}})
		}
		return Encode(model.OpBatch, Batch{[][]byte{one(fmt.Sprint("a", i)), one(fmt.Sprint("b", i))}})
	}
	for i := range jobs {
		ref.entry(entry(i))
		want[ref.index] = ref.hash()
	}
	l := newLab(t)
	want[l.index] = l.hash()
	done := make(chan struct{})
	var wait sync.WaitGroup
	wait.Go(func() {
		defer close(done)
		for i := range jobs {
			l.entry(entry(i))
		}
	})
	for over := false; !over; {
		select {
		case <-done:
			over = true
		default:
		}
		if index, digest := l.store.Hash(); digest != want[index] {
			t.Errorf("at index %d the digest is %s, want %s", index, digest, want[index])
		}
	}
	wait.Wait()
}

func TestPersistReportsAFullDisk(t *testing.T) {
	l := busy(t)
	snap, err := l.store.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	full := errors.New("no space left")
	sink := &memorySink{fail: full}
	if err := snap.Persist(sink); !errors.Is(err, full) {
		t.Errorf("Persist returned %v", err)
	}
	if !sink.cancelled || sink.closed {
		t.Error("a snapshot that could not be written was not cancelled")
	}
}

// TestRestoreRefuses: a broken snapshot is an error, and the state is as it was.
func TestRestoreRefuses(t *testing.T) {
	l := busy(t)
	snap, err := l.store.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	whole := snapshotBytes(t, snap)
	framed := func(v any, more ...byte) []byte {
		b := model.Marshal(v)
		return append(append([]byte{byte(len(b))}, b...), more...)
	}
	header := framed(snapshotHeader{Version: snapshotVersion, Index: 7})
	with := func(more ...byte) []byte { return append(bytes.Clone(header), more...) }
	cases := map[string][]byte{
		"empty":         nil,
		"half":          whole[:len(whole)/2],
		"without end":   whole[:len(whole)-1],
		"newer":         framed(snapshotHeader{Version: snapshotVersion + 1, Index: 7}, 0),
		"no version":    framed(snapshotHeader{Index: 7}, 0),
		"unknown table": with(append([]byte{99}, framed(model.Job{}, 0)...)...),
		"row of text":   with(append([]byte{3}, framed("job", 0)...)...),
		"a huge row":    with(3, 0xff, 0xff, 0xff, 0xff, 0x7f),
		"a cut row":     with(3, 100, 0x80),
		"a long number": with(bytes.Repeat([]byte{0xff}, 20)...),
	}
	before := l.hash()
	for name, data := range cases {
		t.Run(name, func(t *testing.T) {
			if err := l.store.Restore(io.NopCloser(bytes.NewReader(data))); err == nil {
				t.Error("restored")
			}
			if l.hash() != before {
				t.Error("the state changed")
			}
		})
	}
}

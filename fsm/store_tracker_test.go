package fsm_test

import (
	"bytes"
	"fmt"
	"io"
	"maps"
	"testing"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

// jobMirror is a copy of the job rows that is kept up to date by a Tracker.
type jobMirror struct {
	t       *testing.T
	tracker *fsm.Tracker
	jobs    map[string]*model.Job
}

func jobsOf(v *fsm.View) map[string]*model.Job {
	jobs := map[string]*model.Job{}
	for job := range v.Jobs(model.JobKey{}) {
		jobs[job.Name] = job
	}
	return jobs
}

// follow applies changes, and checks that they lead to v.
func (m *jobMirror) follow(v *fsm.View, deltas []fsm.Delta) {
	m.t.Helper()
	for _, d := range deltas {
		if before, ok := d.Before.(*model.Job); ok {
			delete(m.jobs, before.Name)
		}
		if after, ok := d.After.(*model.Job); ok {
			m.jobs[after.Name] = after
		}
	}
	if want := jobsOf(v); !maps.Equal(m.jobs, want) {
		m.t.Errorf("the changes lead to %d jobs, which differ from the %d of the view", len(m.jobs), len(want))
	}
}

func (m *jobMirror) next(wantComplete bool) {
	m.t.Helper()
	v, deltas, complete := m.tracker.Next()
	if complete != wantComplete {
		m.t.Errorf("complete is %t", complete)
	}
	if complete {
		m.follow(v, deltas)
	} else {
		m.jobs = jobsOf(v)
	}
}

func putJobs(prefix string, n int) (put model.PutJobs) {
	for i := range n {
		put.Jobs = append(put.Jobs, model.PutJob{Spec: fsmtest.Spec(fmt.Sprint(prefix, i))})
	}
	return put
}

type snapshotBuffer struct {
	raft.SnapshotSink
	bytes.Buffer
}

func (b *snapshotBuffer) Write(p []byte) (int, error) { return b.Buffer.Write(p) }
func (*snapshotBuffer) Close() error                  { return nil }

func TestATrackerReportsEveryChange(t *testing.T) {
	state := fsmtest.New(t)
	m := &jobMirror{t: t, tracker: state.Store.Track()}
	m.next(false)
	state.PutJobs(putJobs("a", 2))
	state.Do(model.OpSetPaused, fsm.SetPaused{At: 1, Job: fsmtest.Key("a0"), Paused: true})
	m.next(true)

	v, deltas, err := m.tracker.Preview(fsm.Encode(model.OpPutJobs, putJobs("previewed", 2)))
	if err != nil || v.Job(fsmtest.Key("previewed1")) == nil || state.Store.Read().Job(fsmtest.Key("previewed1")) != nil {
		t.Fatalf("a preview must show the command's effects, and only there: %v", err)
	}
	m.follow(v, deltas)
	state.PutJobs(putJobs("previewed", 1))
	m.next(true)

	// Readers do not wait for a large entry.
	state.Store.StallApply(func() { m.next(true) })
	state.PutJobs(putJobs("large", 300))
	state.Store.StallApply(func() {})
	m.next(true)

	snapshot, err := state.Store.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	var saved snapshotBuffer
	if err := snapshot.Persist(&saved); err != nil {
		t.Fatal(err)
	}
	if err := state.Store.Restore(io.NopCloser(&saved.Buffer)); err != nil {
		t.Fatal(err)
	}
	m.next(false)
	state.PutJobs(putJobs("b", 1))
	m.next(true)

	m.tracker.Close()
	state.PutJobs(putJobs("c", 1))
	m.next(false)
}

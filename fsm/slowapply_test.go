package fsm

import (
	"fmt"
	"testing"

	"golang.org/x/sync/errgroup"

	"github.com/rota-scheduler/rota/fsm/model"
)

// putMany applies one entry with n new jobs.
func (l *lab) putMany(prefix string, n int) {
	cmd := model.PutJobs{At: l.now}
	for i := range n {
		cmd.Jobs = append(cmd.Jobs, model.PutJob{Spec: spec(fmt.Sprintf("%s%06d", prefix, i), 0)})
	}
	l.must(model.OpPutJobs, cmd)
}

// TestReadersDoNotWaitForApply reads in the middle of a large entry. A reader gets the state before the entry, and its
// watch is woken by the entry.
func TestReadersDoNotWaitForApply(t *testing.T) {
	l := newLab(t)
	before := l.store.Index()
	var watched []*View
	l.store.StallApply(func() {
		mu := &l.store.state.Load().mu
		if !mu.TryLock() {
			t.Fatal("a reader would wait for the entry")
		}
		mu.Unlock()
		v := l.store.Watch()
		if jobs := count(v.Jobs(model.JobKey{})); v.Index() != before || jobs != 0 || v.Watched().Changed() {
			t.Errorf("a reader sees index %d with %d jobs, want %d with none", v.Index(), jobs, before)
		}
		watched = append(watched, v)
	})
	l.putMany("j", smallCommit)
	if len(watched) != 2 {
		t.Fatalf("Apply stalled %d times, want once before the commit and once during it", len(watched))
	}
	for _, v := range watched {
		if !v.Watched().Changed() {
			t.Error("the entry did not wake a reader")
		}
	}
}

// TestConcurrentReadersSeeWholeEntries also lets the race detector check reads during small and large entries.
//
//rota:race
func TestConcurrentReadersSeeWholeEntries(t *testing.T) {
	l := newLab(t)
	first := l.store.Index()
	jobsAt := []int{0}
	for i := range 20 {
		jobsAt = append(jobsAt, jobsAt[i]+1+i%2*smallCommit)
	}
	var readers errgroup.Group
	for range 2 {
		readers.Go(func() error {
			for done := false; !done && t.Context().Err() == nil; {
				c := l.store.ChangesFrom(first + 1)
				want := jobsAt[c.View.Index()-first]
				if jobs := count(c.View.Jobs(model.JobKey{})); jobs != want || len(c.Rows) != want || c.View.Catalog().Len() != want {
					return fmt.Errorf("index %d shows %d jobs and %d changes, want %d", c.View.Index(), jobs, len(c.Rows), want)
				}
				done = want == jobsAt[len(jobsAt)-1]
			}
			return nil
		})
	}
	for i, jobs := range jobsAt[1:] {
		l.putMany(fmt.Sprintf("e%d-", i), jobs-jobsAt[i])
	}
	if err := readers.Wait(); err != nil {
		t.Error(err)
	}
}

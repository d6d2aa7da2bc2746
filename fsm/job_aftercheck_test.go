package fsm

import (
	"fmt"
	"testing"

	"pgregory.net/rapid"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestAfterGraphFindsEveryCycle compares the shared search with a separate search from each job.
func TestAfterGraphFindsEveryCycle(t *testing.T) {
	v := newLab(t).view()
	rapid.Check(t, func(t *rapid.T) {
		const jobs = 8
		specs := map[model.JobKey]*model.JobSpec{}
		for i := range jobs {
			s := spec(fmt.Sprint("j", i), 0)
			for _, n := range rapid.SliceOfN(rapid.IntRange(0, jobs-1), 0, 2).Draw(t, s.Name) {
				s.After = append(s.After, fmt.Sprint("j", n))
			}
			specs[s.Key()] = &s
		}
		g := newAfterGraph(v, specs)
		for i := range jobs {
			s := specs[key(fmt.Sprint("j", i))]
			if err, cycle := g.check(s), g.cycleOf(s); (err != nil) != (cycle != nil) {
				t.Fatalf("job %s has the cycle %v, and the check returns %v", s.Name, cycle, err)
			}
		}
	})
}

// TestAfterListsAreSearchedOnce: a request with many followers of a long chain walks the chain once.
func TestAfterListsAreSearchedOnce(t *testing.T) {
	const n = 200
	l := newLab(t)
	chain, followers := model.PutJobs{At: l.now}, model.PutJobs{At: l.now}
	for i := range n {
		link, follower := spec(fmt.Sprint("link", i), 0), spec(fmt.Sprint("follower", i), 0)
		if i > 0 {
			link.After = []string{fmt.Sprint("link", i-1)}
		}
		follower.After = []string{fmt.Sprint("link", n-1)}
		chain.Jobs, followers.Jobs = append(chain.Jobs, model.PutJob{Spec: link}), append(followers.Jobs, model.PutJob{Spec: follower})
	}
	l.must(model.OpPutJobs, chain)
	before := l.work().Reads
	l.must(model.OpPutJobs, followers)
	if reads := l.work().Reads - before; reads > 30*n {
		t.Errorf("%d followers of a chain of %d jobs read %d rows", n, n, reads)
	}
}

package metrics

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

func processorTime() time.Duration {
	var r unix.Rusage
	unix.Getrusage(unix.RUSAGE_SELF, &r)
	return time.Duration(r.Utime.Nano() + r.Stime.Nano())
}

// BenchmarkScrape has every job's success overdue, which is the most work.
func BenchmarkScrape(b *testing.B) {
	now := at("03-02 12:00")
	for _, jobs := range []int{DefaultMaxJobs, 100_000} {
		store := fsmtest.Large(b, fsmtest.Size{Jobs: jobs, Days: 3, Runs: 1}, now)
		for _, leader := range []bool{true, false} {
			b.Run(fmt.Sprintf("jobs=%d/leader=%v", jobs, leader), func(b *testing.B) {
				n := newNode(b, store, func() model.Time { return now }, Settings{DefaultMaxJobs, "team"})
				n.leading.Store(leader)
				series, before := len(n.scrape()), processorTime()
				for b.Loop() {
					n.ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, "/metrics", http.NoBody))
				}
				b.ReportMetric((processorTime()-before).Seconds()*1000/float64(b.N), "cpu-ms/op")
				b.ReportMetric(float64(series), "series")
			})
		}
	}
}

// BenchmarkCount is what the leader spends on the events of one run, beside what every node spends to apply them.
func BenchmarkCount(b *testing.B) {
	const runs = 1000
	l := newLab(b)
	l.put(hourly("a"))
	first, before := l.Store.Index()+1, processorTime()
	for range runs {
		l.end(l.start(l.fire("a", "")), time.Second, model.AttemptSucceeded)
	}
	applying := processorTime() - before
	n := l.node(byJob)
	n.leading.Store(true)
	before = processorTime()
	for b.Loop() {
		n.term = &term{next: first}
		n.countChanges()
	}
	if got := n.tallies.jobs[series{model.DefaultNamespace, "", "a"}].duration.count; got != uint64(runs*b.N) {
		b.Fatalf("%d runs were counted", got)
	}
	b.ReportMetric(float64(processorTime()-before)/float64(runs*b.N), "count-ns/run")
	b.ReportMetric(float64(applying)/runs, "apply-ns/run")
}

package metrics

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	fires  = "rota_job_fires_total"
	missed = `reason="missed"`
)

var byJob = Settings{MaxJobs: DefaultMaxJobs}

func hourly(name string) model.JobSpec {
	return fsmtest.Spec(name, model.Schedule{Every: model.Duration(time.Hour), Overlap: "allow"})
}

func TestSeriesOfAJob(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLab(t)
		l.put(hourly("a"))
		n := l.node(byJob)
		n.lead()
		n.scrape().lacks(t, "rota_job_last_success_timestamp_seconds")

		run := l.fire("a", "")
		l.now = l.now.Add(model.Duration(2 * time.Second))
		n.scrape().want(t, 1, "rota_job_runs_waiting", `rota_job="a"`, `namespace="default"`)
		l.start(run)
		n.scrape().want(t, 1, "rota_job_runs_active")
		l.end(run, 30*time.Second, model.AttemptSucceeded)
		succeeded := l.now
		l.end(l.start(l.fire("a", "")), 10*time.Second, model.AttemptFailed)
		l.fire("a", model.ReasonMissed)

		p := n.scrape()
		p.want(t, 2, fires, `outcome="ran"`, `reason=""`)
		p.want(t, 1, fires, `outcome="skipped"`, missed)
		p.want(t, 1, "rota_job_runs_total", `result="succeeded"`)
		p.want(t, 1, "rota_job_runs_total", `result="failed"`)
		p.want(t, 40, "rota_job_duration_seconds_sum")
		p.want(t, 1, "rota_job_duration_seconds_bucket", `le="15"`)
		p.want(t, 2, "rota_job_lateness_seconds_sum")
		p.want(t, timestamp(succeeded), "rota_job_last_success_timestamp_seconds")
		p.want(t, timestamp(at("03-02 04:00")), "rota_job_next_due_timestamp_seconds")
		for name, want := range map[string]float64{"rota_jobs": 1, "rota_job_failing": 1, "rota_job_missed": 1, "rota_job_runs_active": 0, "rota_job_runs_waiting": 0} {
			p.want(t, want, name)
		}
		p.want(t, 1, "rota_health_problems", `check="missed"`)

		l.Do(model.OpSetPaused, fsm.SetPaused{At: l.now, Job: fsmtest.Key("a"), Paused: true})
		p = n.scrape()
		p.want(t, 1, "rota_job_paused")
		p.want(t, 0, "rota_job_missed")
		p.lacks(t, "rota_job_next_due_timestamp_seconds")
	})
}

// TestCountedOnce: the sum over the nodes has each event once, across changes of leader and replays of the log.
func TestCountedOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLab(t)
		l.put(hourly("a"))
		l.fire("a", model.ReasonMissed) // before these processes
		first, second := l.node(byJob), l.node(byJob)
		first.scrape()
		follower := second.scrape()
		follower.want(t, 0, fires, missed)
		follower.lacks(t, "rota_jobs")
		follower.lacks(t, "rota_job_duration_seconds_count")
		for _, n := range []*node{first, second, first} {
			stepDown := n.lead()
			l.fire("a", model.ReasonMissed)
			synctest.Wait()
			<-time.After(2 * countEvery)
			stepDown()
		}
		// A leader that was frozen applies the entries of its successor before its term is ended.
		second.lead()
		second.leading.Store(false)
		l.fire("a", model.ReasonMissed)
		first.scrape().want(t, 2, fires, missed)
		second.scrape().want(t, 1, fires, missed)
	})
}

func TestTheFirstScrapeShowsEarlierEvents(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLab(t)
		n := l.node(byJob)
		n.lead()
		l.put(hourly("a"))
		l.end(l.start(l.fire("a", "")), time.Second, model.AttemptFailed)
		p := n.scrape()
		p.want(t, 1, "rota_job_runs_total", `result="failed"`)
		p.want(t, 1, "rota_job_duration_seconds_count")
	})
}

// TestFirstEventIsAnIncrease: also if it comes before the first scrape of its job.
func TestFirstEventIsAnIncrease(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLab(t)
		n := l.node(byJob)
		n.lead()
		n.scrape()
		l.put(hourly("new"))
		l.end(l.start(l.fire("new", "")), time.Second, model.AttemptFailed)
		l.fire("new", model.ReasonMissed)
		for _, want := range []float64{0, 1} {
			p := n.scrape()
			p.want(t, want, fires, missed)
			p.want(t, want, "rota_job_runs_total", `result="failed"`)
			p.want(t, want, "rota_job_duration_seconds_count")
			p.want(t, 1, "rota_job_missed")
		}
	})
}

// TestModes: a change of mode repeats no event, and the deletion of a job lowers no counter.
func TestModes(t *testing.T) {
	for label, mode := range map[string]string{"": `mode="namespace"`, "team": `mode="label"`} {
		synctest.Test(t, func(t *testing.T) {
			l := newLab(t)
			n := l.node(Settings{MaxJobs: 2, GroupLabel: label})
			n.lead()
			put := func(name, team string) {
				spec := hourly(name)
				spec.Labels = map[string]string{"team": team}
				l.put(spec)
			}
			put("a", "web")
			put("b", "web")
			l.fire("a", model.ReasonMissed)
			n.scrape().want(t, 1, "rota_job_metrics_mode", `mode="job"`)

			put("c", "data")
			put("d", "data")
			l.fire("b", model.ReasonMissed)
			n.scrape().want(t, 1, "rota_job_metrics_mode", mode)
			p := n.scrape()
			p.lacks(t, "rota_jobs", `rota_job="a"`)
			p.want(t, 4, "rota_jobs", `rota_job=""`)
			p.want(t, 2, "rota_job_missed")
			p.want(t, 1, fires, missed)
			if label != "" {
				p.want(t, 2, "rota_jobs", `group="data"`)
				p.want(t, 1, fires, missed, `group="web"`)
			}

			l.Do(model.OpDeleteJob, fsm.DeleteJob{At: l.now, Job: fsmtest.Key("b")})
			n.scrape().want(t, 1, fires, missed)
			l.Do(model.OpDeleteJob, fsm.DeleteJob{At: l.now, Job: fsmtest.Key("c")})
			n.scrape().want(t, 1, "rota_job_metrics_mode", `mode="job"`)
			n.scrape().want(t, 0, fires, missed)
		})
	}
}

func TestGroupsAreBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLab(t)
		n := l.node(Settings{MaxJobs: 1, GroupLabel: "id"})
		n.lead()
		specs := make([]model.JobSpec, maxGroups+20)
		for i := range specs {
			specs[i] = hourly(fmt.Sprintf("j%04d", i))
			specs[i].Labels = map[string]string{"id": specs[i].Name}
		}
		l.put(specs...)
		n.scrape()
		l.fire(specs[maxGroups].Name, model.ReasonMissed)
		p := n.scrape()
		if jobs, found := p.find("rota_jobs"); int(jobs) != len(specs) || found != maxGroups+1 {
			t.Errorf("%v jobs in %d series", jobs, found)
		}
		p.want(t, 1, fires, missed, `namespace="(other)"`)
		p.want(t, 1, "rota_job_missed", `namespace="(other)"`)
	})
}

// TestTimeout: when a part takes all the time, the page still comes, and reports what it lacks.
func TestTimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLab(t)
		l.put(hourly("a"))
		n := l.node(byJob)
		n.lead()
		n.cfg.Node = func(ctx context.Context, _ Page) { <-ctx.Done() }
		p := n.scrape()
		p.want(t, 0, "rota_job_metrics_complete")
		p.want(t, 1, "rota_leader")
		p.lacks(t, "rota_jobs")
	})
}

func TestHistogramOfSecondTerm(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLab(t)
		l.put(hourly("a"))
		n := l.node(byJob)
		stepDown := n.lead()
		n.scrape()
		stepDown()
		n.scrape().lacks(t, "rota_job_duration_seconds_count")
		n.lead()
		l.end(l.start(l.fire("a", "")), time.Second, model.AttemptSucceeded)
		n.scrape().want(t, 0, "rota_job_duration_seconds_count")
	})
}

package chaos

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// What is lost with a node is tried again soon, so that a scenario need not wait
// for it.
const (
	stopAfter = 5 * time.Second
	grace     = time.Second
	startBy   = 2 * time.Second
)

// kind is a sort of job in the load.
type kind struct {
	name  string
	count int
	step  time.Duration
	terms cluster.Terms
	// skips are the reasons for which an instant may be skipped.
	skips []string
	// spec is what differs from an ordinary job.
	spec func(s *model.JobSpec, records *cluster.Records)
}

// kinds are the load. After an outage "tick" makes up for everything, the others
// for what their misfire policy says.
func kinds() []kind {
	again := cluster.Terms{Again: true}
	late := []string{model.ReasonSuperseded, model.ReasonMissed}
	// Slow jobs live for longer than what is lost with a node waits.
	step, live := 20*time.Second, 15*time.Second
	if hurried() {
		step, live = 10*time.Second, 9*time.Second
	}
	return []kind{
		{"tick", 8, time.Second, again, nil, func(*model.JobSpec, *cluster.Records) {}},
		{"crunch", 2, time.Second, again, nil, func(s *model.JobSpec, _ *cluster.Records) {
			s.Tasks[0].Shards = &model.Shards{Count: 3}
		}},
		{"flaky", 2, time.Second, again, nil, func(s *model.JobSpec, r *cluster.Records) {
			s.Tasks[0].Args = r.Watched("main", 0, 1).Args
			s.Tasks[0].Retry = model.Retry{Attempts: 3, Backoff: model.Duration(200 * time.Millisecond)}
		}},
		{"twice", 2, time.Second, cluster.Terms{Again: true, Beside: true}, nil, func(s *model.JobSpec, r *cluster.Records) {
			s.Tasks[0].Args, s.Tasks[0].Idempotent = r.Watched("main", 300*time.Millisecond, 0).Args, true
		}},
		{"forbid", 2, time.Second, cluster.Terms{Again: true, Alone: true}, append(late, model.ReasonOverlap), func(s *model.JobSpec, r *cluster.Records) {
			s.Tasks[0].Args = r.Watched("main", 1400*time.Millisecond, 0).Args
			s.Schedules[0].Overlap, s.Schedules[0].Misfire = model.OverlapForbid, model.MisfireLast
		}},
		{"queue", 1, time.Second, cluster.Terms{Again: true, Alone: true}, append(late, model.ReasonOverlap), func(s *model.JobSpec, r *cluster.Records) {
			s.Tasks[0].Args = r.Watched("main", 200*time.Millisecond, 0).Args
			s.Schedules[0].Overlap, s.Schedules[0].Misfire = model.OverlapQueue, model.MisfireLast
		}},
		{"replace", 1, time.Second, cluster.Terms{Again: true, Alone: true, Cut: true}, append(late, model.ReasonOverlap), func(s *model.JobSpec, r *cluster.Records) {
			s.Tasks[0].Args = r.Watched("main", 2500*time.Millisecond, 0).Args
			s.Schedules[0].Overlap, s.Schedules[0].Misfire = model.OverlapReplace, model.MisfireLast
		}},
		{"by", 2, time.Second, cluster.Terms{Again: true, Within: startBy}, late, func(s *model.JobSpec, _ *cluster.Records) {
			s.Schedules[0].StartDeadline = model.Duration(startBy)
		}},
		{"slow", 3, step, again, nil, func(s *model.JobSpec, r *cluster.Records) {
			s.Tasks[0].Args = r.Watched("main", live, 0).Args
		}},
	}
}

// load are the jobs that are due all the time.
type load struct {
	records *cluster.Records
	kinds   map[model.JobKey]kind
	since   map[model.JobKey]model.Time
	// brief has the records of briefJob, which is not among the kinds.
	brief *cluster.Records
}

// startLoad applies the jobs.
func startLoad(t *testing.T, c *cluster.Cluster) *load {
	t.Helper()
	l := &load{records: cluster.NewRecords(t), kinds: map[model.JobKey]kind{}, since: map[model.JobKey]model.Time{}}
	l.records.StandApart(c)
	l.brief = cluster.NewRecords(t)
	specs := []model.JobSpec{briefJob(l.brief)}
	for _, k := range kinds() {
		for i := range k.count {
			spec := everySecond(fmt.Sprintf("%s-%d", k.name, i), l.records)
			spec.Schedules[0].Cron = fmt.Sprintf("*/%d * * * * *", k.step/time.Second)
			k.spec(&spec, l.records)
			specs = append(specs, spec)
			l.kinds[spec.Key()] = k
		}
	}
	// A busy machine may change its leader just now; to apply again is harmless.
	cluster.Eventually(t, patience, "the load", func() error {
		client := c.Leader().Client()
		if _, err := client.PutJobs(t.Context(), specs, false); err != nil {
			return err
		}
		for key := range l.kinds {
			job, err := client.Job(t.Context(), key, 0)
			if err != nil {
				return err
			}
			l.since[key] = job.CreatedAt
		}
		return nil
	})
	return l
}

// everySecond is a job whose instants may overlap and are all made up for.
func everySecond(name string, records *cluster.Records) model.JobSpec {
	task := records.Watched("main", 0, 0)
	task.StopAfter, task.Grace = model.Duration(stopAfter), model.Duration(grace)
	return model.JobSpec{
		Namespace: model.DefaultNamespace, Name: name, Tasks: []model.Task{task}, History: model.History{Runs: 1000},
		Schedules: []model.Schedule{{
			Cron: "* * * * * *", Overlap: model.OverlapAllow, Misfire: model.MisfireAll, MisfireLimit: 1000,
		}},
	}
}

// due returns what a job owes up to an instant.
func (l *load) due(key model.JobKey, to model.Time) cluster.Due {
	due := cluster.Every(key, l.kinds[key].step, 0, l.since[key], to)
	due.Terms = l.kinds[key].terms
	return due
}

// allows reports whether a job's file allows an instant to be skipped for a reason.
func (l *load) allows(key model.JobKey, reason string) bool {
	return slices.Contains(l.kinds[key].skips, reason)
}

package bench

import (
	"fmt"
	"io/fs"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/oklog/ulid/v2"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/archive"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestArchive: one server with 1,000 jobs, first without an archive, and then with a year of ten million scheduled runs
// and their outcomes. The runs are copies of a real one.
func TestArchive(t *testing.T) {
	skipIfShort(t)
	jobs, runs := size(1000, 20), size(10_000_000, 20_000)
	c, past := startForPast(t, jobs)
	n, client := c.Nodes[0], c.Client(0)
	for range 3 {
		current.recordTime(t, "empty archive: restart", restart(t, c, n))
		current.record(t, "empty archive: private memory", privateAtRest(t, c.Nodes), mebibytes)
		n.Stop()
	}
	dir, name := filepath.Join(n.Dir, "history"), fmt.Sprintf("%d archived runs: ", runs)
	began := time.Now()
	past.write(t, dir, runs)
	t.Logf("written in %s, %d bytes for a run and its outcome", time.Since(began), sizeOf(t, dir)/int64(runs))
	for range 3 {
		current.recordTime(t, name+"restart", restart(t, c, n))
		for what, ask := range past.questions(t, client) {
			began := time.Now()
			if found, err := ask(); err != nil || found == 0 {
				t.Errorf("%s: %d found, %v", what, found, err)
			}
			current.recordTime(t, name+what, time.Since(began))
		}
		current.record(t, name+"private memory", privateAtRest(t, c.Nodes), mebibytes)
		n.Stop()
	}
}

// startForPast returns a stopped server with some jobs. A restore has made room for the log indexes of their past.
func startForPast(t *testing.T, jobs int, args ...string) (*cluster.Cluster, *past) {
	c := current.start(t, cluster.Options{Nodes: 1, Args: args})
	past := newPast(t, c.Client(0), jobs)
	backup := filepath.Join(t.TempDir(), "backup")
	for _, args := range [][]string{{"backup", "save", backup}, {"backup", "restore", "--force", backup}} {
		if r := c.CLI(c.Nodes[0], args...); r.Code != 0 {
			t.Fatalf("%+v", r)
		}
	}
	past.index = 1 << 30
	c.Nodes[0].Stop()
	return c, past
}

// past makes up the records of a year.
type past struct {
	cluster string
	// index is a log index that the cluster has reached.
	index   uint64
	jobs    []model.JobSpec
	example api.Run
	rng     *rand.Rand
	// sample has some IDs from all parts of the year.
	sample []string
}

func newPast(t *testing.T, client *api.Client, jobs int) *past {
	p := &past{rng: rand.New(rand.NewPCG(1, 1))}
	p.jobs = specs(jobs, "archived", model.Schedule{Cron: "0 0 29 2 *"}, model.Task{Name: "main", Driver: model.DriverExec, Command: "/bin/true"})
	put(t, client, p.jobs)
	run, err := client.RunJob(t.Context(), p.jobs[0].Key(), "")
	if err != nil {
		t.Fatal(err)
	}
	cluster.Eventually(t, settle, "the end of the example", func() error {
		p.example, _, err = client.Run(t.Context(), run.ID, api.Read{})
		settings, _ := client.Settings(t.Context(), api.Read{})
		p.cluster = settings.Cluster
		if err == nil && (!p.example.State.Ended() || p.cluster == "") {
			return fmt.Errorf("it is %s", p.example.State)
		}
		return err
	})
	return p
}

// write replaces the files of an archive. Each transaction has the runs of about an hour.
func (p *past) write(t *testing.T, dir string, runs int) {
	if err := os.RemoveAll(dir); err != nil {
		t.Fatal(err)
	}
	now, step := model.At(time.Now()), model.Time(365*model.Day)/model.Time(runs)
	a := archive.Open(archive.Config{Dir: dir, Store: fsmtest.New(t).Store, Now: func() model.Time { return now }, Logger: slog.New(slog.DiscardHandler), NoSync: true})
	versions := make([]*model.JobVersion, len(p.jobs))
	for i := range p.jobs {
		versions[i] = &model.JobVersion{Namespace: p.jobs[i].Namespace, Name: p.jobs[i].Name, Version: 1, CreatedAt: now}
		versions[i].SetSpec(&p.jobs[i])
	}
	const first, perRun, perHour = 1000, 4, 1141
	part := model.LogRange{Cluster: p.cluster}
	for i := range runs {
		part.After, part.Last = part.Last, uint64(first+perRun*i)
		records := p.records(versions[i%len(versions)], part.Last, now-model.Time(runs-i+1)*step)
		a.Add(part, records)
		if i%(runs/100) == 0 {
			p.sample = append(p.sample, records[0].Run.ID)
		}
		if i%perHour == 0 {
			a.Sync()
		}
	}
	part.After, part.Last = part.Last, p.index
	a.Add(part, nil)
	if err := a.Close(t.Context()); err != nil || a.Err() != nil {
		t.Fatal(err, a.Err())
	}
}

// records returns a run that was due at a time, and its outcome. One run in 50 has failed.
func (p *past) records(v *model.JobVersion, index uint64, due model.Time) []fsm.Record {
	run, task, shard := p.example.Run, p.example.Tasks[0].RunTask, p.example.Tasks[0].Items[0].Shard
	due = due.WholeSeconds()
	started := due + model.Time(p.rng.Int64N(2e7))
	ended := started + model.Time(p.rng.Int64N(3e10))
	run.ID, run.Job, run.Trigger, run.StartedBy = ulid.MustNewDefault(due.Time()).String(), v.Name, model.TriggerSchedule, ""
	run.CreateIndex, run.ModifyIndex, run.CreatedAt = index-3, index-1, due-model.Time(p.rng.Int64N(5e9))
	run.ScheduledAt, run.NotBefore, run.StartedAt, run.EndedAt = due, due, started, ended
	task.RunID, task.StartedAt, task.EndedAt = run.ID, started, ended
	shard.RunID, shard.Job, shard.ModifyIndex, shard.Line = run.ID, v.Name, index-1, due
	shard.Current.Fence, shard.Current.ArmedAt, shard.Current.StartedAt, shard.Current.EndedAt = index-3, run.CreatedAt, started, ended
	if p.rng.IntN(50) == 0 {
		run.State, task.State, shard.State = model.RunFailed, model.TaskFailed, model.ShardFailed
		run.Failure = &model.Cause{Kind: model.CauseExit, Task: "main", Text: "task main on n1: exit code 3"}
	}
	fire := &model.Fire{
		Namespace: v.Namespace, Job: v.Name, ScheduledAt: due, Version: 1, Outcome: model.OutcomeRan, RunID: run.ID,
		StartedAt: started, EndedAt: ended, Result: run.State, Failure: run.Failure,
	}
	return []fsm.Record{{Index: index, Run: &run, Tasks: []*model.RunTask{&task}, Shards: []*model.Shard{&shard}, Version: v}, {Index: index, Fire: fire}}
}

// questions returns requests by their names. Each returns how many items it has found.
func (p *past) questions(t *testing.T, client *api.Client) map[string]func() (int, error) {
	ctx, job := t.Context(), p.jobs[p.rng.IntN(len(p.jobs))].Key()
	list := func(q api.RunQuery) func() (int, error) {
		return func() (int, error) {
			runs, err := client.FindRuns(ctx, q, api.Page{}, api.Read{})
			return len(runs.Items), err
		}
	}
	failed, month := []string{string(model.RunFailed)}, api.Period{From: fmt.Sprintf("-%dd", size(30, 300))}
	return map[string]func() (int, error){
		"one run": func() (int, error) {
			run, _, err := client.Run(ctx, p.sample[p.rng.IntN(len(p.sample))], api.Read{})
			return len(run.Tasks), err
		},
		"a job's failures of 30 days":       list(api.RunQuery{Selection: api.Selection{Namespace: job.Namespace, Job: job.Name}, States: failed, Period: month}),
		"the newest failures of all jobs":   list(api.RunQuery{States: failed}),
		"the runs of a day half a year ago": list(api.RunQuery{Period: api.Period{From: "-181d", To: "-180d"}}),
		"the failures of all jobs by cause": func() (int, error) {
			failures, err := client.Failures(ctx, api.Selection{}, api.Period{From: fmt.Sprintf("-%dd", size(1, 30))})
			return failures.Runs, err
		},
		"a job's trend over a year": func() (int, error) {
			trend, err := client.Trend(ctx, job, api.TrendQuery{Period: api.Period{From: "-365d"}})
			return len(trend.Days), err
		},
	}
}

func sizeOf(t *testing.T, dir string) (bytes int64) {
	err := filepath.WalkDir(dir, func(_ string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := entry.Info()
		if err == nil {
			bytes += info.Size()
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return bytes
}

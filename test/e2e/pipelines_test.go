package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

const pipelineExamples = "../../docs/examples/pipelines"

// heldSleep replaces the sleep of the examples. It records that its job has come that far, and returns once the test
// has created the file "go". Its argument is a directory.
const heldSleep = `#!/bin/sh
: > "%[1]s/sleeping-$ROTA_JOB"
for i in $(seq 1200); do [ -e "%[1]s/go" ] && exit 0; /bin/sleep 0.1; done
exit 1
`

// pipelineBench runs the examples on one cluster.
type pipelineBench struct {
	t   *testing.T
	c   *cluster.Cluster
	dir string
	// hosts has the names of the nodes that run jobs.
	hosts []string
}

// A pipelineScene starts an example and returns once it is midway. The function that it returns finishes and checks it.
type pipelineScene func(b *pipelineBench) (finish func())

var pipelineScenes = map[string]pipelineScene{
	"yesterday.hcl": func(b *pipelineBench) func() {
		id := b.start("load-orders", "--time", "2026-02-28T15:30:00Z") // it is already March in Tokyo
		return b.midway("load-orders", func() { b.wantOutput(id, "load", "loaded orders/day=2026-02-28") })
	},
	"backfill.hcl": func(b *pipelineBench) func() {
		b.rota("backfill", "daily-totals", "--from", "2026-03-05T00:00:00-05:00", "--to", "2026-03-12T00:00:00-04:00", "--parallel", "4")
		return b.midway("daily-totals", func() {
			for i, run := range b.backfilled("daily-totals", 7) {
				hours := map[bool]int{true: 23, false: 24}[4+i == 8]
				b.wantOutput(run.ID, "sum", fmt.Sprintf("2026-03-%02d has %d hours", 4+i, hours))
			}
		})
	},
	"skip-build.hcl": func(b *pipelineBench) func() {
		changed, same := b.start("build-site"), b.start("build-site", "--param", "published=ab12")
		return b.midway("build-site", func() {
			b.wantOutput(changed, "build", "built 42 pages of ab12")
			b.wantOutput(same, "report", "the site is at ab12")
			b.awaitText("its condition is false", "status", same)
		})
	},
	"wait-for-file.hcl": func(b *pipelineBench) func() {
		id, file := b.start("import-prices", "--time", "2026-03-01", "--param", "inbox="+b.dir), filepath.Join(b.dir, "prices-20260301.csv")
		b.awaitText("the next poll is at", "why", id)
		return func() {
			b.write(file, "")
			b.wantOutput(id, "import", "imported "+file)
		}
	},
	"workspace.hcl": func(b *pipelineBench) func() {
		id := b.start("consolidate")
		return b.midway("consolidate", func() { b.wantOutput(id, "upload", "coffee,4", "tea,8") })
	},
	"call-job.hcl": func(b *pipelineBench) func() {
		id := b.start("release")
		return b.midway("test-suite", func() {
			if b.wantOutput(id, "announce", "shop:1.4 passed 128 tests"); len(b.runs("test-suite")) != 1 {
				b.t.Errorf("the called job has the runs %+v", b.runs("test-suite"))
			}
		})
	},
	"previous-run.hcl": func(b *pipelineBench) func() {
		b.rota("backfill", "running-balance", "--from", "2026-03-01T00:00:00Z", "--to", "2026-03-04T00:00:00Z", "--parallel", "3")
		return b.midway("running-balance", func() {
			var previous model.Time
			for _, run := range b.backfilled("running-balance", 3) {
				update := b.task(run.ID, "update")
				if update.StartedAt < previous {
					b.t.Errorf("run %s has updated the balance before the run of the day before", run.ID)
				}
				previous = update.EndedAt
			}
		})
	},
	"approval.hcl": func(b *pipelineBench) func() {
		id := b.start("deploy", "--param", "version=1.4.2")
		b.awaitText("Deploy 1.4.2 to production?", "why", id)
		return func() {
			b.rota("approve", id, "confirm")
			b.wantOutput(id, "production", "deployed 1.4.2 to production")
		}
	},
	"fix-and-resume.hcl": func(b *pipelineBench) func() {
		id := b.start("invoices")
		if run := waitRun(b.t, b.c.Client(0), id); run.State != model.RunFailed {
			b.t.Fatal(b.c.DescribeRun(id))
		}
		return func() {
			text, err := os.ReadFile(filepath.Join(pipelineExamples, "fix-and-resume.hcl"))
			if err != nil {
				b.t.Fatal(err)
			}
			apply(b.t, b.c, strings.ReplaceAll(string(text), "< row.txt", "< rows.txt"))
			b.rota("retry", id, "--update")
			b.wantOutput(id, "send", "4 invoices") // the first tasks append, so repeating them would count more
		}
	},
	"fan-out.hcl": func(b *pipelineBench) func() {
		id := b.start("compact", "--param", "full=true", "--in", "1s")
		return b.midway("compact", func() { b.wantOutput(id, "compact", "compacted shop.orders --full", "compacted shop.customers --full") })
	},
	"incremental-load.hcl": func(b *pipelineBench) func() {
		b.rota("backfill", "sync-customers", "--from", "2026-03-06T00:00:00Z", "--to", "2026-03-10T00:00:00Z")
		return b.midway("sync-customers", func() {
			since := []string{"1970-01-01", "2026-03-06 02:00:00", "1970-01-01", "2026-03-08 02:00:00"} // March 8 is a Sunday
			for i, run := range b.backfilled("sync-customers", len(since)) {
				b.wantOutput(run.ID, "load", fmt.Sprintf("loaded from %s to 2026-03-%02dT02:00:00Z", since[i], 6+i))
			}
		})
	},
	"rolling-upgrade.hcl": rollingUpgrade,
}

func rollingUpgrade(b *pipelineBench) func() {
	broken := filepath.Join(b.dir, "broken-"+b.hosts[1])
	b.write(broken, "")
	id := b.start("rolling-upgrade", "--param", "flags="+b.dir)
	return b.midway("upgrade-host", func() {
		if run := waitRun(b.t, b.c.Client(0), id); run.State != model.RunFailed || len(b.runs("upgrade-host")) != 2 {
			b.t.Fatalf("the upgrade has not stopped at the second host: %s", b.c.DescribeRun(id))
		}
		if err := os.Remove(broken); err != nil {
			b.t.Fatal(err)
		}
		b.rota("retry", id)
		shards := b.task(id, "hosts").Items
		if logs := ask(b.t, b.c, b.c.Nodes[0], "logs", id, "hosts", "--shard", b.hosts[1]); !strings.Contains(logs.Stderr, shards[1].Child) {
			b.t.Errorf("rota logs does not name the called run: %+v", logs)
		}
		for i, host := range b.hosts {
			b.wantOutput(shards[i].Child, "stop", "stopped the shop on "+host)
			b.wantOutput(shards[i].Child, "check", "the shop works on "+host)
		}
		if len(b.runs("upgrade-host")) != len(b.hosts) || b.task(shards[1].Child, "install").Items[0].Current.Number != 1 {
			b.t.Errorf("the retry has repeated work: %s", b.c.DescribeRun(shards[1].Child))
		}
	})
}

// TestExamplePipelines runs all examples at once on three servers, and kills the leader when each of them is midway.
func TestExamplePipelines(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob(filepath.Join(pipelineExamples, "*.hcl"))
	if err != nil || len(files) != len(pipelineScenes) {
		t.Fatalf("%d examples and %d scenes: %v", len(files), len(pipelineScenes), err)
	}
	for _, where := range []string{"servers", "workers"} {
		t.Run(where, func(t *testing.T) {
			t.Parallel()
			b := newPipelineBench(t, where == "workers")
			var rest []func()
			for _, file := range files {
				rest = append(rest, pipelineScenes[filepath.Base(file)](b))
			}
			wantNoNewAlert(t, b.c)
			leader := b.c.Leader()
			leader.Kill()
			b.c.Leader()
			leader.Start() // it may have a workspace
			b.c.WaitReady()
			b.write(filepath.Join(b.dir, "go"), "")
			for _, finish := range rest {
				finish()
			}
		})
	}
}

func newPipelineBench(t *testing.T, onWorkers bool) *pipelineBench {
	b := &pipelineBench{t: t, dir: t.TempDir(), hosts: []string{"n1", "n2", "n3"}}
	b.write(filepath.Join(b.dir, "sleep"), fmt.Sprintf(heldSleep, b.dir))
	opts := cluster.Options{KeyFile: cluster.NewKeyFile(t), Env: []string{"PATH=" + b.dir + ":" + os.Getenv("PATH")}}
	if onWorkers {
		opts.Args = []string{"--no-jobs"}
	}
	b.c = cluster.Start(t, opts)
	awaitFormat(t, b.c.Nodes[0])
	if onWorkers {
		token := b.c.JoinToken("edge", "--namespace", "default")
		b.hosts = []string{"w1", "w2", "w3"}
		for _, name := range b.hosts {
			b.c.StartWorker(name, token)
		}
	}
	b.rota("apply", pipelineExamples)
	return b
}

func (b *pipelineBench) write(path, text string) {
	b.t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o700); err != nil {
		b.t.Fatal(err)
	}
}

func (b *pipelineBench) rota(args ...string) string {
	b.t.Helper()
	return ask(b.t, b.c, b.c.Nodes[0], args...).Stdout
}

func (b *pipelineBench) start(args ...string) string {
	b.t.Helper()
	return strings.TrimSpace(b.rota(append([]string{"run", "-q"}, args...)...))
}

// midway returns its argument once a task of the job is in heldSleep.
func (b *pipelineBench) midway(job string, finish func()) func() {
	b.t.Helper()
	cluster.Eventually(b.t, settleWithin, "the middle of "+job, func() error {
		_, err := os.Stat(filepath.Join(b.dir, "sleeping-"+job))
		return err
	})
	return finish
}

func (b *pipelineBench) awaitText(want string, args ...string) {
	b.t.Helper()
	cluster.Eventually(b.t, settleWithin, fmt.Sprintf("%q in the output of %q", want, args), func() error {
		if got := b.c.CLI(b.c.Nodes[0], args...).Stdout; !strings.Contains(got, want) {
			return fmt.Errorf("it is:\n%s", got)
		}
		return nil
	})
}

// wantOutput waits for the success of a run, and checks the lines that the shards of one task have printed.
func (b *pipelineBench) wantOutput(run, task string, want ...string) {
	b.t.Helper()
	awaitSuccess(b.t, b.c, run)
	got := slices.DeleteFunc(strings.Split(b.rota("logs", run, task), "\n"), func(line string) bool { return line == "" || strings.HasPrefix(line, "==") })
	if diff := cmp.Diff(want, got); diff != "" {
		b.t.Errorf("the output of task %s (-want +got):\n%s", task, diff)
	}
}

func (b *pipelineBench) runs(job string) []model.Run {
	b.t.Helper()
	list, err := b.c.Client(0).Runs(b.t.Context(), api.RunFilter{Job: job}, api.Page{}, api.Read{})
	if err != nil {
		b.t.Fatal(err)
	}
	return list.Items
}

// backfilled returns the runs of a backfill in the order of their times, once there are n.
func (b *pipelineBench) backfilled(job string, n int) (runs []model.Run) {
	b.t.Helper()
	cluster.Eventually(b.t, settleWithin, "the backfill of "+job, func() error {
		if runs = slices.DeleteFunc(b.runs(job), func(r model.Run) bool { return r.Trigger != model.TriggerBackfill }); len(runs) != n {
			return errCount{len(runs), n}
		}
		return nil
	})
	slices.SortFunc(runs, func(x, y model.Run) int { return x.For.Time().Compare(y.For.Time()) })
	return runs
}

// task returns a task of a run, once that run has succeeded.
func (b *pipelineBench) task(run, name string) api.Task {
	b.t.Helper()
	awaitSuccess(b.t, b.c, run)
	tasks := waitRun(b.t, b.c.Client(0), run).Tasks
	return tasks[slices.IndexFunc(tasks, func(t api.Task) bool { return t.Name == name })]
}

// wantNoNewAlert fails the test if the cluster has a problem that would cause the event problem. It skips the checks
// that the load of other tests can trip.
func wantNoNewAlert(t *testing.T, c *cluster.Cluster) {
	t.Helper()
	health, err := c.Client(0).ClusterHealth(t.Context(), api.HealthQuery{Skip: []string{api.CheckLogWrite, api.CheckElections}})
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range health.Findings {
		for _, p := range f.Problems {
			if p.NeedsAlert(model.At(time.Now())) && model.EventOfProblem(p.Kind) == model.EventProblem {
				t.Errorf("false alarm: %+v", p)
			}
		}
	}
}

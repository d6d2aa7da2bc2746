package e2e

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// TestTutorial follows docs/tutorials/nightly-pipeline.md with the job files of that page.
func TestTutorial(t *testing.T) {
	t.Parallel()
	b := &pipelineBench{t: t, c: cluster.Start(t, cluster.Options{Nodes: 1}), dir: t.TempDir()}
	awaitFormat(t, b.c.Nodes[0])
	try := func(job, want string, flags ...string) {
		t.Helper()
		file := filepath.Join(b.dir, "sales.hcl")
		b.write(file, job)
		r := cluster.StartProgram(t, nil, append([]string{"try", file, "--time", "2026-03-02"}, flags...)...).Wait()
		if r.Code != 0 || !strings.Contains(r.Stdout+r.Stderr, want) {
			t.Errorf("rota try %v lacks %q: %+v", flags, want, r)
		}
	}
	try(example(t, "tutorials/nightly-pipeline.md", `task "greet"`), "working on 2026-03-01")

	for day, rows := range map[string]string{"01": "tea,3\ncoffee,4\n", "02": "tea,9\n", "03": ""} {
		b.write(filepath.Join(b.dir, "sales-2026-03-"+day+".csv"), rows)
	}
	job := strings.ReplaceAll(example(t, "tutorials/nightly-pipeline.md", `task "arrived"`), "/tmp", b.dir)
	try(job, "test -e "+b.dir+"/sales-2026-03-01.csv", "--dry-run")
	try(job, "==> fetch")
	job = strings.TrimSuffix(job, "}\n") + example(t, "tutorials/nightly-pipeline.md", `task "publish"`) + "}\n"
	try(job, "its condition is false", "--stub", `sum={"rows": 0}`)
	apply(t, b.c, job)
	id := b.start("sales", "--time", "2026-03-02")
	waitRun(t, b.c.Client(0), id)
	b.awaitText(`There is no key "totl"`, "why", id)

	apply(t, b.c, strings.ReplaceAll(job, "totl", "total"))
	b.rota("retry", id, "--update")
	b.wantOutput(id, "publish", "sales of 2026-03-01: 7")

	b.rota("backfill", "sales", "--from", "2026-03-03", "--to", "2026-03-05")
	runs := b.backfilled("sales", 2)
	b.wantOutput(runs[0].ID, "publish", "sales of 2026-03-02: 9")
	if task := b.task(runs[1].ID, "publish"); !strings.Contains(task.Reason, "its condition is false") {
		t.Errorf("the task for the empty file is %s: %s", task.State, task.Reason)
	}
}

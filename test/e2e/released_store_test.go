package e2e

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// estate is a cluster of the released program in which there is one of everything
// that a user can store.
type estate struct {
	t *testing.T
	c *cluster.Cluster
	// release is the version that the cluster starts with.
	release release
	// released is the program, bin the folder with the one of each node.
	released, bin string
	load          *load
	notes         *notes
	hook          *hookServer
	// out is the server in maintenance, or nil if there is only one server. holder executes the run named by long, whose
	// task waits for the gate in notes. last was the leader when these servers were chosen.
	out, holder, last *cluster.Node
	long              string
	// greeted was started with the idempotency key greetKey.
	greeted string
	// token and backup are set if the release is extended: a viewer's token, and the path of a backup.
	token, backup string
	// worker is set if the release has workers, and archived is the ID of an archived run if it has an archive.
	worker   *cluster.Node
	archived string
}

const greetKey = "greet-once"

func newEstate(t *testing.T, r release, released string, servers int) *estate {
	t.Helper()
	e := &estate{t: t, release: r, released: released, bin: t.TempDir(), notes: newNotes(t), hook: newHookServer(t, 0)}
	var keyFile string
	if r.extended() {
		keyFile = cluster.NewKeyFile(t)
	}
	e.c = cluster.New(t, cluster.Options{Nodes: servers, KeyFile: keyFile, NodeArgs: func(i int) []string {
		return []string{"--region", "eu", "--zone", fmt.Sprintf("z%d", i), "--label", "disk=ssd", "--label", "cuda=12.4"}
	}})
	for _, n := range e.c.Nodes {
		cluster.Install(t, e.released, e.program(n))
		n.Use(e.program(n))
		n.Start()
	}
	e.c.WaitReady()
	e.waitFormat(r.format)
	e.last = e.c.Leader()
	others := slices.DeleteFunc(slices.Clone(e.c.Nodes), func(n *cluster.Node) bool { return n == e.last })
	e.holder = e.last
	if servers > 1 {
		e.out, e.holder = others[0], others[1]
	}
	e.storeJobs()
	e.storeRuns()
	if r.extended() {
		e.storeExtended()
	}
	if r.has(model.FeatureWorkers) {
		e.enrollWorker()
	}
	if r.has(model.FeatureArchive) {
		e.archiveRun()
	}
	return e
}

// program is where a node's own program is installed.
func (e *estate) program(n *cluster.Node) string { return filepath.Join(e.bin, n.Name) }

// waitFormat returns once the cluster may write a log format, by itself.
func (e *estate) waitFormat(want int) {
	e.t.Helper()
	cluster.Eventually(e.t, settleWithin, fmt.Sprintf("log format %d", want), func() error {
		s, err := e.c.Up()[0].Client().Settings(e.t.Context(), api.Read{Consistent: true})
		if err == nil && s.Format != want {
			err = fmt.Errorf("it is %d", s.Format)
		}
		return err
	})
}

// rota runs the released command line, which must end with the code, and returns what
// it printed.
func (e *estate) rota(code int, args ...string) string {
	e.t.Helper()
	r := e.c.CLIOf(e.released, e.c.Leader(), args...)
	if r.Code != code {
		e.t.Fatalf("the released rota %s: exit code %d, want %d\n%s%s", strings.Join(args, " "), r.Code, code, r.Stdout, r.Stderr)
	}
	return strings.TrimSpace(r.Stdout)
}

// storeJobs stores what waits: jobs, some in two versions, pools, settings, statuses.
func (e *estate) storeJobs() {
	e.t.Helper()
	for _, note := range []string{"first", "second"} {
		e.apply(e.released, note)
	}
	e.rota(0, "pause", "paused")
	e.changeSettings("settings", "latency", "eu", "us", "120ms")
	e.changeSettings("settings", "remove-dead-after", "1h")
	e.changeSettings("autoscale", "set", "--provider", "standby", "--min", "1", "--max", "3", "--window", "30m")
	if e.out != nil {
		e.rota(0, "node", "maintenance", e.out.Name, "--wait")
	}
	e.load = startLoad(e.t, e.c, 3)
}

// changeSettings runs a released command that changes the settings. Such a command fails if the leader of the new
// cluster changes them at the same time.
func (e *estate) changeSettings(args ...string) {
	e.t.Helper()
	cluster.Eventually(e.t, settleWithin, "rota "+strings.Join(args, " "), func() error {
		if r := e.c.CLIOf(e.released, e.c.Leader(), args...); r.Code != 0 {
			return fmt.Errorf("exit code %d: %s", r.Code, r.Stderr)
		}
		return nil
	})
}

// apply applies the file that says everything, and returns what became of its jobs.
func (e *estate) apply(program, note string) api.PutAnswer {
	e.t.Helper()
	return e.applyFile(program, "--var", "note="+note, "--var", "hook="+e.hook.URL+"/failing", "--var", "secret="+hookSecret, "testdata/everything.hcl")
}

// applyFile runs "rota apply" with the arguments and returns its result.
func (e *estate) applyFile(program string, args ...string) api.PutAnswer {
	e.t.Helper()
	r := e.c.CLIOf(program, e.c.Leader(), append([]string{"apply", "-o", "json"}, args...)...)
	var answer api.PutAnswer
	if err := json.Unmarshal([]byte(r.Stdout), &answer); err != nil || r.Code != 0 || len(answer.Items) == 0 {
		e.t.Fatalf("apply: exit code %d, %v\n%s%s", r.Code, err, r.Stdout, r.Stderr)
	}
	return answer
}

// storeRuns stores what has happened and what is going on.
func (e *estate) storeRuns() {
	e.t.Helper()
	talk := oneTask("talk", e.notes.task("main", talkScript))
	talk.Constraints = []model.Constraint{{Attribute: "name", Operator: "=", Value: e.holder.Name}}
	put(e.t, e.c.Leader().Client(), talk)
	e.long = runJob(e.t, e.c.Leader().Client(), "talk")
	waitRunning(e.t, e.c.Leader().Client(), e.long)
	talk.Schedules = []model.Schedule{{Cron: "* * * * * *", Overlap: model.OverlapForbid, Misfire: model.MisfireSkip}}
	put(e.t, e.c.Leader().Client(), talk)

	e.greeted = e.greet(e.released)
	e.rota(0, "run", "slices", "--wait")
	e.rota(0, "run", "placed", "--wait")
	e.hook.broken.Store(true) // what the job tells waits for another program
	e.rota(1, "run", "failing", "--wait")
	cluster.Eventually(e.t, settleWithin, "the run that follows", func() error {
		list, err := e.c.Leader().Client().Runs(e.t.Context(), api.RunFilter{Namespace: "team-a", Job: "follower", State: model.RunSucceeded}, api.Page{}, api.Read{})
		if err == nil && len(list.Items) != 1 {
			err = fmt.Errorf("%d runs of it have succeeded", len(list.Items))
		}
		return err
	})
	cluster.Eventually(e.t, settleWithin, "an instant that is skipped", func() error {
		list, err := e.c.Leader().Client().Fires(e.t.Context(), talk.Key(), api.Page{}, api.Read{})
		if err == nil && !slices.ContainsFunc(list.Items, func(f model.Fire) bool { return f.Reason == model.ReasonOverlap }) {
			err = fmt.Errorf("none is: %v", list.Items)
		}
		return err
	})
}

// greet starts a run by its idempotency key and returns its ID.
func (e *estate) greet(program string) string {
	e.t.Helper()
	r := e.c.CLIOf(program, e.c.Leader(), "run", "greet", "--namespace", "team-a", "--param", "who=ann", "--param", "times=2",
		"--idempotency-key", greetKey, "--wait", "-q")
	if r.Code != 0 {
		e.t.Fatalf("run greet: exit code %d\n%s%s", r.Code, r.Stdout, r.Stderr)
	}
	return strings.TrimSpace(r.Stdout)
}

// getsNewDefaults reports whether a job changes when its file is applied again, because it relies on a default that has
// changed since the release.
func (e *estate) getsNewDefaults(job string) bool {
	return job == "follower" || !e.release.has(model.FeatureScripts) && slices.Contains([]string{"slices", "failing", "deploy", "unseal"}, job)
}

// finish has everything that was going on come to its end, and judges it.
func (e *estate) finish() {
	e.t.Helper()
	e.hook.broken.Store(false)
	if again := e.greet(cluster.Binary(e.t)); again != e.greeted {
		e.t.Errorf("the idempotency key of run %s started run %s", e.greeted, again)
	}
	for _, job := range e.apply(cluster.Binary(e.t), "second").Items {
		if job.Changed && !e.getsNewDefaults(job.Job.Name) {
			e.t.Errorf("the same file, applied again, changes the job %s", job.Job)
		}
	}
	if r := e.c.CLI(e.c.Leader(), "run", "slices", "--wait"); r.Code != 0 {
		e.t.Errorf("run slices: exit code %d\n%s%s", r.Code, r.Stdout, r.Stderr)
	}
	if e.release.extended() {
		e.checkExtended()
	}
	if e.worker != nil {
		e.expect(0, "succeeded", "run", workerJob, "--namespace", workerNamespace, "--wait")
	}
	e.notes.open()
	if run := waitRun(e.t, e.c.Leader().Client(), e.long); run.State != model.RunSucceeded {
		e.t.Errorf("run %s, which was going on, is %s: %s", e.long, run.State, run.Reason)
	}
	e.load.verifyAllRan()
	waitDelivered(e.t, e.c, "failing")
	told := map[string]bool{}
	for _, messages := range e.hook.requests() {
		told[messages[0].Name] = true
	}
	if !told[model.EventFailure] || !told[model.EventRetry] {
		e.t.Errorf("the receiver was told of %v, want a failure and a retry", told)
	}
}

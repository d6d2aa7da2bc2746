package e2e

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// TestTryUpgrade upgrades every node of the latest release under a hold, goes back, and then
// upgrades for good.
//
//rota:suite long
func TestTryUpgrade(t *testing.T) {
	t.Parallel()
	r := latest
	// Compiling can take minutes. If the cluster ran meanwhile, the pauses between its refused notifications would grow
	// beyond the time for which the test waits for their delivery.
	trial := cluster.Snapshotter(t)
	e := newEstate(t, r, r.Program(t), 3)
	notes := newNotes(t)
	job := oneTask("trial", notes.task("main", talkScript))
	job.Constraints = []model.Constraint{{Attribute: "name", Operator: "=", Value: e.out.Name}}
	put(t, e.c.Leader().Client(), job)
	before := e.remember()
	for i := range before.questions { // the trial takes a node out of maintenance for a moment
		before.questions[i].moving = append(slices.Clone(before.questions[i].moving), "status_set_at", "omitted")
	}
	for _, n := range e.c.Nodes {
		e.expect(0, fmt.Sprintf("holds log format %d", r.format), "upgrade", "hold", "--data-dir", n.Dir)
	}

	e.restartWith(e.out, trial) // this node also gets the new supervisor
	e.reloadWith(e.holder, trial)
	e.reloadWith(e.last, trial)
	e.expect(0, "is held by n1, n2, n3", "health", "--all", "--skip", "failing,missed,waiting,receivers,pauses")
	e.expect(0, fmt.Sprintf("HOLDS FORMAT %d", r.format), "nodes")
	underNewSupervisor := e.startTrial(e.out, notes)
	e.expect(0, "", "run", "slices", "--wait")
	e.expect(1, "", "run", "failing", "--wait")
	e.waitSnapshots()

	e.reloadWith(e.last, e.released)
	e.reloadWith(e.out, e.released)
	e.reloadWith(e.holder, e.released)
	underNewSupervisor()
	e.restartWith(e.out, e.released)
	e.waitFormat(r.format)
	before.check()

	for _, n := range e.c.Nodes {
		e.reload(n)
	}
	for _, n := range e.c.Nodes {
		e.waitFormat(r.format)
		e.expect(0, "no longer holds", "upgrade", "release", "--data-dir", n.Dir)
	}
	e.waitFormat(model.Format)
	e.finish()
	cluster.Install(t, e.released, e.program(e.last))
	e.last.Signal(syscall.SIGHUP)
	e.expect(1, "needs a newer version of rota", "health")
	e.restoreUpgradeBackup()
}

// expect runs the current CLI until it exits with the code and prints the text.
func (e *estate) expect(code int, text string, args ...string) {
	e.t.Helper()
	cluster.Eventually(e.t, settleWithin, fmt.Sprintf("rota %q to exit with %d and print %q", args, code, text), func() error {
		if r := e.c.CLI(e.c.Leader(), args...); r.Code != code || !strings.Contains(r.Stdout+r.Stderr, text) {
			return fmt.Errorf("exit code %d\n%s%s", r.Code, r.Stdout, r.Stderr)
		}
		return nil
	})
}

// startWith stops a node, and starts it with another program.
func (e *estate) startWith(n *cluster.Node, program string) {
	e.t.Helper()
	cluster.Install(e.t, program, e.program(n))
	n.Stop()
	n.Start()
}

// restartWith replaces both the agent and the supervisor of a server, and waits until it is ready.
func (e *estate) restartWith(n *cluster.Node, program string) {
	e.t.Helper()
	e.startWith(n, program)
	e.c.WaitReady()
}

// startTrial runs the job trial on a node that is in maintenance. The returned function lets the run end, and checks that it
// succeeded with a single start.
func (e *estate) startTrial(n *cluster.Node, notes *notes) (finish func()) {
	e.t.Helper()
	e.rota(0, "node", "ready", n.Name)
	id := runJob(e.t, e.c.Leader().Client(), "trial")
	waitRunning(e.t, e.c.Leader().Client(), id)
	e.rota(0, "node", "maintenance", n.Name)
	return func() {
		e.t.Helper()
		notes.open()
		if run := waitRun(e.t, e.c.Leader().Client(), id); run.State != model.RunSucceeded || len(notes.lines()) > 2 {
			e.t.Errorf("the run under the new supervisor is %s (%s), and noted %q", run.State, run.Reason, notes.lines())
		}
		e.rota(0, "logs", id)
	}
}

// restoreUpgradeBackup restores the backup that preceded the new format into a new cluster of the release.
func (e *estate) restoreUpgradeBackup() {
	e.t.Helper()
	var backups []string
	for _, n := range e.c.Nodes {
		found, _ := filepath.Glob(filepath.Join(n.Dir, "before-upgrade", "*.backup")) // the pattern is valid
		backups = append(backups, found...)
		n.Kill()
	}
	if len(backups) == 0 {
		e.t.Fatal("no backup was written before the format was raised")
	}
	e.c = cluster.New(e.t, cluster.Options{Nodes: 1})
	e.c.Nodes[0].Use(e.released)
	e.c.Nodes[0].Start()
	e.c.WaitReady()
	e.waitFormat(e.release.format)
	e.rota(0, "backup", "restore", backups[0])
	e.rota(0, "job", "trial")
}

package bench

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/leader"
	"github.com/rota-scheduler/rota/test/cluster"
)

// TestSimulatedWorkers measures three real servers with simulated workers. ROTA_WORKERS overrides their number.
//
// The heartbeats of about 5,000 workers fill two cores. To find what else limits a cluster on such a machine, the second
// round has more workers, whose heartbeats and leases are four times as long. Each worker takes three file descriptors.
func TestSimulatedWorkers(t *testing.T) {
	given, _ := strconv.Atoi(os.Getenv("ROTA_WORKERS"))
	t.Run("default timing", func(t *testing.T) { measureWorkers(t, cmp.Or(given, size(2500, 20)), 1) })
	if full() {
		t.Run("slow heartbeats", func(t *testing.T) { measureWorkers(t, cmp.Or(given, 5000), 4) })
	}
}

// slowBinary returns a program whose default timing is the given one.
func slowBinary(t *testing.T, timing leader.Timing) string {
	original, err := filepath.Abs("../../scheduling/leader/timing.go")
	if err != nil {
		t.Fatal(err)
	}
	source, err := os.ReadFile(original)
	if err != nil {
		t.Fatal(err)
	}
	const declaration = "func DefaultTiming() Timing"
	body := fmt.Sprintf(" { return %s }\n\nfunc usualTiming() Timing", strings.TrimPrefix(fmt.Sprintf("%#v", timing), "leader."))
	changed, overlay := filepath.Join(t.TempDir(), "timing.go"), filepath.Join(t.TempDir(), "overlay.json")
	if err := errors.Join(
		os.WriteFile(changed, bytes.Replace(source, []byte(declaration), []byte(declaration+body), 1), 0o600),
		os.WriteFile(overlay, fmt.Appendf(nil, `{"Replace": {%q: %q}}`, original, changed), 0o600),
	); err != nil {
		t.Fatal(err)
	}
	return cluster.OverlaidBinary(t, "rota-slow", overlay)
}

// measureWorkers runs the scenario with heartbeats and leases that are slowdown times as long as usual. Every fourth worker
// is in the site that is cut off later.
func measureWorkers(t *testing.T, workers int, slowdown time.Duration) {
	opts, timing := cluster.Options{KeyFile: cluster.NewKeyFile(t), Args: []string{"--no-jobs"}}, leader.DefaultTiming()
	if slowdown > 1 {
		timing.Heartbeat, timing.Lease = slowdown*timing.Heartbeat, slowdown*timing.Lease
		opts.Program = slowBinary(t, timing)
	}
	c := cluster.Start(t, opts)
	near, far := c.JoinToken("near", "--namespace", "*", "--label", "site=near"), c.JoinToken("far", "--namespace", "*", "--label", "site=far")
	f := newFleet(t, c)
	f.timing = timing
	for _, n := range []int{workers / 2, workers}[size(0, 1):] {
		began := time.Now()
		f.grow(n, func(i int) string { return []string{far, near, near, near}[i%4] })
		f.awaitContact(f.workers, 0)
		current.recordTime(t, f.label("enrolling the new ones"), time.Since(began))
		f.measureIdle()
		f.recordRegistrations("enrolled")
	}
	run := f.measurePerNode()
	f.recordRegistrations("after the per_node tasks")
	f.measureLoss("leader", c.Leader())
	f.measureLoss("relay", c.Followers()[0])
	f.recordRegistrations("after two servers were killed")
	if starts := len(f.startsOf("long")); starts != workers {
		t.Errorf("the running job was started %d times on %d workers", starts, workers)
	}
	f.measureRestart()
	f.recordRegistrations("all restarted at once")
	if _, err := c.Client(0).CancelRun(t.Context(), run); err != nil {
		t.Fatal(err)
	}
	gently(t, "the run has ended", func() error { return idle(t.Context(), c.Client(0), "long") })
	f.measureCut()
}

func (f *fleet) label(what string) string {
	return fmt.Sprintf("%d simulated workers, a heartbeat every %s: %s", len(f.workers), f.timing.Heartbeat, what)
}

var repeatedRegistration = regexp.MustCompile(`msg="node registered".* peer=sim-`)

// recordRegistrations records how often workers have had to register again since the previous call, because their leases
// were revoked.
func (f *fleet) recordRegistrations(when string) {
	total := 0
	for _, n := range f.cluster.Nodes {
		total += len(repeatedRegistration.FindAllString(n.Log(), -1))
	}
	current.record(f.t, f.label(when+", repeated registrations"), float64(total-f.registrations), whole)
	f.registrations = total
}

// awaitSessions returns when every worker has a primary and a standby.
func (f *fleet) awaitSessions() {
	cluster.Eventually(f.t, 3*time.Minute, "two sessions for every worker", func() error {
		for _, w := range f.workers {
			if _, standby := w.agent.Servers(); standby == "" {
				return fmt.Errorf("%s has no standby", w.name)
			}
		}
		return nil
	})
}

func (f *fleet) measureIdle() {
	f.awaitSessions()
	used := shareOfCore(f.t, f.cluster.Nodes, time.Duration(size(10_000, 200))*time.Millisecond)
	current.record(f.t, f.label("three idle servers"), used.agents+used.supervisors, ofCore)
	current.record(f.t, f.label("private memory of a server"), mostPrivate(f.t, f.cluster.Nodes), mebibytes)
}

func simTask(runsFor time.Duration) model.Task {
	return model.Task{Name: "t", Driver: model.DriverExec, Command: "/simulated", Args: []string{strconv.FormatInt(runsFor.Milliseconds(), 10)}}
}

// measurePerNode runs a task on every worker several times. The last run continues, and its ID is returned.
func (f *fleet) measurePerNode() string {
	var times []time.Duration
	for i := range size(4, 1) {
		_, took := f.runPerNode(fmt.Sprintf("short-%d", i), 0)
		times = append(times, took)
	}
	run, took := f.runPerNode("long", time.Hour)
	current.recordSpread(f.t, f.label("last start of a per_node task"), append(times, took))
	return run
}

// TestCommandOnSimulatedWorkers compares an ad hoc command, including its output, with a plain per_node run whose output is not
// read.
func TestCommandOnSimulatedWorkers(t *testing.T) {
	c := cluster.Start(t, cluster.Options{KeyFile: cluster.NewKeyFile(t), Args: []string{"--no-jobs"}})
	f, token := newFleet(t, c), c.JoinToken("all", "--namespace", "*")
	f.grow(size(2000, 20), func(int) string { return token })
	f.awaitContact(f.workers, 0)
	f.awaitSessions()
	task := simTask(0)
	task.Shards = &model.Shards{PerNode: true}
	put(t, c.Leader().Client(), []model.JobSpec{{Namespace: model.DefaultNamespace, Name: "plain", Tasks: []model.Task{task}}})
	timed := func(lines int, args ...string) time.Duration {
		began := time.Now()
		r := c.StartCLI(c.Leader(), "", args...).WaitWithin(5 * time.Minute)
		if got := strings.Count(r.Stdout, simOutput); r.Code != 0 || got != lines {
			t.Fatalf("rota %s has printed %d of %d lines: %s", strings.Join(args, " "), got, lines, r.Stderr)
		}
		return time.Since(began)
	}
	var plain, command []time.Duration
	for range size(5, 1) {
		plain = append(plain, timed(0, "run", "plain", "--wait"))
		command = append(command, timed(len(f.workers), "run", "--all-nodes", "--", task.Command, task.Args[0]))
	}
	current.recordSpread(t, f.label("a per_node run, until its end"), plain)
	current.recordSpread(t, f.label("an ad hoc command, with its output"), command)
}

// runPerNode runs a task on every worker. It returns the ID of the run, and the time until the last start.
func (f *fleet) runPerNode(name string, runsFor time.Duration) (string, time.Duration) {
	t, client := f.t, f.cluster.Leader().Client()
	task := simTask(runsFor)
	task.Shards = &model.Shards{PerNode: true, AbsentNodes: model.AbsentWait}
	spec := model.JobSpec{Namespace: model.DefaultNamespace, Name: name, Tasks: []model.Task{task}}
	put(t, client, []model.JobSpec{spec})
	began := time.Now()
	run, err := client.RunJob(t.Context(), spec.Key(), "")
	if err != nil {
		t.Fatal(err)
	}
	var starts []simStart
	gently(t, "a start on every worker", func() error {
		if starts = f.startsOf(name); len(starts) < len(f.workers) {
			return fmt.Errorf("%d so far", len(starts))
		}
		return nil
	})
	if runsFor == 0 {
		gently(t, "the run has ended", func() error { return idle(t.Context(), client, name) })
	}
	return run.ID, starts[len(starts)-1].at.Sub(began)
}

// checkNoLoss fails if a worker has killed a job, or was without contact for so long that its supervisor would have.
func (f *fleet) checkNoLoss() (longestGap time.Duration) {
	for _, w := range f.workers {
		longestGap = max(longestGap, time.Duration(w.processes.longestGap.Swap(0)))
		if w.processes.kills.Swap(0) > 0 {
			f.t.Errorf("%s has killed its job", w.name)
		}
	}
	if longestGap >= leader.DefaultTiming().StopAfter {
		f.t.Errorf("a worker was without contact for %s", longestGap)
	}
	return longestGap.Round(time.Millisecond)
}

func (f *fleet) measureLoss(role string, server *cluster.Node) {
	f.awaitSessions()
	f.checkNoLoss()
	server.Kill()
	f.awaitContact(f.workers, proc.Mono())
	f.awaitSessions()
	current.recordTime(f.t, f.label(role+" killed, longest time without contact"), f.checkNoLoss())
	server.Start()
	f.cluster.WaitReady()
}

func (f *fleet) measureRestart() {
	f.each(f.workers, (*simWorker).crash)
	began := proc.Mono()
	f.each(f.workers, (*simWorker).start)
	f.awaitContact(f.workers, began)
	took, late := time.Duration(proc.Mono()-began).Round(time.Millisecond), 0
	for _, w := range f.workers {
		if time.Duration(w.processes.longestGap.Load()) >= leader.DefaultTiming().StopAfter {
			late++
		}
	}
	current.recordTime(f.t, f.label("all restarted at once, last one back"), took)
	current.record(f.t, f.label("all restarted at once, too late to keep their job"), float64(late), count)
	f.awaitSessions()
}

// measureCut compares the fires of the near site before and while the far site is cut off with work running on it.
func (f *fleet) measureCut() {
	t, client := f.t, f.cluster.Leader().Client()
	jobs, span := size(50, 2), time.Duration(size(50, 2))*time.Second
	everySecond := model.Schedule{Cron: "* * * * * *", Overlap: model.OverlapAllow, Jitter: model.Duration(time.Second)}
	site := func(list []model.JobSpec, name string) []model.JobSpec {
		for i := range list {
			list[i].Constraints = []model.Constraint{{Attribute: "label.site", Value: name}}
		}
		return list
	}
	busy := site(specs(1, "busy", model.Schedule{At: []model.Time{model.At(time.Now().Add(time.Second))}}, simTask(time.Hour)), "far")
	busy[0].Tasks[0].Shards = &model.Shards{PerNode: true}
	put(t, client, slices.Concat(busy, site(specs(jobs, "near", everySecond, simTask(0)), "near"), site(specs(jobs/2, "far", everySecond, simTask(0)), "far")))
	start := time.Now().Add(span / 5)
	cluster.Until(t, start.Add(span/5))
	var cut []*simWorker
	for w := range slices.Chunk(f.workers, 4) {
		w[0].cut.Store(true)
		cut = append(cut, w[0])
	}
	cutAt := time.Now()
	used := shareOfCore(t, f.cluster.Nodes, span)
	healed := time.Now()
	for _, w := range cut {
		w.cut.Store(false)
	}
	f.awaitContact(cut, proc.Mono())
	back := time.Since(healed)
	var before, during []time.Duration
	for _, s := range f.startsOf("near") {
		if late := s.at.Sub(s.scheduled); s.scheduled.After(cutAt) && s.scheduled.Before(healed) {
			during = append(during, late)
		} else if s.scheduled.After(start) && s.scheduled.Before(cutAt) {
			before = append(before, late)
		}
	}
	if want := jobs * (int(span.Seconds()) - 1); len(during) < want {
		t.Errorf("%d fires have started in the other site, want at least %d", len(during), want)
	}
	current.recordSpread(t, f.label("delay of fires"), before)
	current.recordSpread(t, f.label("a quarter cut off, delay of the other fires"), during)
	current.record(t, f.label("a quarter cut off, three servers"), used.agents+used.supervisors, ofCore)
	current.recordTime(t, f.label("a quarter reconnected, last one back"), back)
}

// TestIdleWorker compares a real worker with an idle server, first without jobs and then with many that are not due.
func TestIdleWorker(t *testing.T) {
	skipIfShort(t)
	c := cluster.Start(t, cluster.Options{KeyFile: cluster.NewKeyFile(t)})
	w := c.StartWorker("w1", c.JoinToken("all", "--namespace", "*"))
	span := time.Duration(size(30_000, 200)) * time.Millisecond
	for _, jobs := range []int{0, size(50_000, 10)} {
		put(t, c.Client(0), specs(jobs, "idle", model.Schedule{Cron: "0 3 1 1 *"}, model.Task{Name: "t", Driver: model.DriverExec, Command: "/bin/true"}))
		cluster.Until(t, time.Now().Add(span/2)) // it has settled
		var worker share
		measured := make(chan struct{})
		go func() {
			defer close(measured)
			worker = shareOfCore(t, []*cluster.Node{w}, span)
		}()
		servers := shareOfCore(t, c.Nodes, span)
		<-measured
		own, server := worker.agents+worker.supervisors, (servers.agents+servers.supervisors)/float64(len(c.Nodes))
		name := fmt.Sprintf("an idle worker, %d jobs in the cluster: ", jobs)
		current.record(t, name+"private memory", memoryOf(t, w).private, mebibytes)
		current.record(t, name+"processor time", own, ofCore)
		current.record(t, name+"processor time against a server", own/server, factor)
	}
}

package e2e

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/test/cluster"
)

// watchedJobs are healthy until the file "broken" is in their folder. The last three never succeed, and need not.
// The period of "steady" is longer than the step by which the test sets the clock, so that step cannot make it overdue.
const watchedJobs = `
receiver "webhook" "ops" {
  url       = %[2]q
  on        = ["failure"]
  group_for = "1s"
}
job "report" {
  labels = { team = "data" }
  schedule {
    every   = "1s"
    overlap = "allow"
  }
  task "t" {
    driver  = "shell"
    command = "test ! -e %[1]s/broken"
  }
}
job "export" {
  labels            = { team = "data" }
  expected_duration = "1s"
  task "t" {
    driver  = "shell"
    command = "until [ -e %[1]s/done ]; do sleep 0.1; done"
  }
}
job "announce" {
  task "t" { driver = "noop" }
  notify "webhook" {
    on  = ["success"]
    url = %[2]q
  }
}
job "steady" {
  schedule {
    every   = "10s"
    overlap = "allow"
  }
  task "t" { driver = "noop" }
}
job "paused" {
  schedule { every = "2s" }
  task "t" { command = "false" }
}
job "frozen" {
  schedule {
    every = "2s"
    blackout {
      from = "2020-01-01T00:00:00Z"
      to   = "2120-01-01T00:00:00Z"
    }
  }
  task "t" { command = "false" }
}
job "manual" {
  task "t" { command = "false" }
}`

// unplaceable needs a node that there is not, and so misses its very first time.
const unplaceable = `
job "train" {
  labels = { team = "data" }
  schedule {
    every          = "1s"
    start_deadline = "1s"
  }
  constraint {
    attribute = "label.gpu"
    value     = "yes"
  }
  task "t" { driver = "noop" }
}`

// watched is a secured cluster that Prometheus scrapes.
type watched struct {
	*cluster.Cluster
	t          *testing.T
	prometheus *cluster.Prometheus
	// dir has the files that jobs look for, and a folder of backups for each node.
	dir          string
	receiverDown atomic.Bool
	// caused selects the alerts whose fault has been made.
	caused []string
}

// TestAlertsUnderFaults: each shipped rule fires after its fault, for the job or node that has it, and resolves after
// the cure. Before each fault, nothing has ever fired but the alerts of earlier faults.
//
// All nodes have one kernel, so no clock of a machine is wrong: cluster time is set away from all of them.
//
//rota:suite long
func TestAlertsUnderFaults(t *testing.T) {
	t.Parallel()
	w := startWatched(t)
	w.await("the first scrapes", `count(up == 1) == 3 and on () sum(rota_job_runs_total{result="succeeded"}) > 0`)
	transferLeader(t, w.Client(0))
	w.await("the counts of two leaders", `count(rota_job_runs_total{rota_job="report", result="succeeded"} > 0) >= 2`)

	w.breakWork()
	w.breakStarts()
	if !testing.Short() {
		w.ageBackup()
	}
	w.loseNodes()
	if rules := strings.Count(shipped(t, "rules.yml"), "- alert: "); len(w.query(`count by (alertname) (`+everFired+`)`)) != rules {
		t.Errorf("not all %d rules have fired", rules)
	}
	checkPanels(t, w.prometheus)
}

func startWatched(t *testing.T) *watched {
	cluster.Tool(t, "prometheus")
	w, key := &watched{t: t, dir: t.TempDir()}, cluster.NewKeyFile(t)
	receiver := httptest.NewServer(http.HandlerFunc(func(rw http.ResponseWriter, _ *http.Request) {
		if w.receiverDown.Load() {
			rw.Header().Set("Retry-After", "1")
			rw.WriteHeader(http.StatusServiceUnavailable)
		}
	}))
	t.Cleanup(receiver.Close)
	w.Cluster = cluster.New(t, cluster.Options{KeyFile: key, Dirs: []string{cluster.SmallDisk(t, "size=64m")}})
	for _, n := range w.Nodes {
		n.Set(fmt.Sprintf("key_file = %q\nmetrics_max_jobs = 8\nmetrics_group_label = \"team\"\nbackup {\nevery = \"1m\"\ndir = %q\n}\n", key, filepath.Join(w.dir, n.Name)))
		n.Start()
	}
	w.WaitReady()
	w.prometheus = scrape(t, w.Cluster)
	apply(t, w.Cluster, fmt.Sprintf(watchedJobs, w.dir, receiver.URL))
	outputOf(t, w.Cluster, "pause", "paused")
	waitRun(t, w.Client(0), runJob(t, w.Client(0), "announce"))
	return w
}

// breakWork makes the faults that leave all nodes up, and cures them.
func (w *watched) breakWork() {
	t, full := w.t, w.Nodes[0]
	filler := filepath.Join(full.Dir, "filler")
	w.fault(`alertname="RotaDiskNearlyFull", instance="`+instanceOf(w.Cluster, full)+`"`, func() { w.write(filler, 55<<20) })
	receiver := w.fault(`alertname="RotaReceiverFailing"`, func() {
		w.receiverDown.Store(true)
		runJob(t, w.Client(0), "announce")
	})
	w.awaitFiring(w.fault(`alertname="RotaJobFailing"`, func() { runJob(t, w.Client(0), "manual") }) + `, rota_job="manual"`)
	outputOf(t, w.Cluster, "pause", "manual")
	w.fault(`alertname="RotaJobNoSuccess", rota_job="report"`, func() { w.write(filepath.Join(w.dir, "broken"), 0) })
	w.fault(`alertname="RotaClockOff"`, func() {
		outputOf(t, w.Cluster, "clock", "set", "--yes", time.Now().Add(6*time.Second).UTC().Format(time.RFC3339))
	})
	w.fault(`alertname="RotaJobSlow", rota_job="export"`, func() { runJob(t, w.Client(0), "export") })
	w.caused = append(w.caused, `alertname="RotaProblem", kind="no_node"`)
	w.fault(`alertname="RotaJobMissed", rota_job="train"`, func() { apply(t, w.Cluster, unplaceable) })
	alerts := slices.Clone(w.caused)
	w.caused = append(w.caused, `alertname="RotaJobNoSuccess", rota_job="train"`) // which follows in time
	w.awaitFiring(receiver+`, receiver=""`, receiver+`, receiver="ops"`)          // of the notify block, and of the failure of report
	w.receiverDown.Store(false)                                                   // early, since the pauses between tries double
	w.awaitFiring(slices.DeleteFunc(alerts, func(alert string) bool { return alert == receiver })...)

	// One job more than have series of their own.
	grouped := `alertname=~"RotaJob.*", rota_job="", group="data"`
	w.fault(grouped, func() { apply(t, w.Cluster, `job "ninth" {`+"\n"+`task "t" { driver = "noop" }`+"\n}") })
	w.await("the three alerts of jobs, for their group", `count(ALERTS{alertstate="firing", `+grouped+`}) == 3`)

	w.write(filepath.Join(w.dir, "done"), 0)
	w.must(errors.Join(os.Remove(filler), os.Remove(filepath.Join(w.dir, "broken"))))
	outputOf(t, w.Cluster, "pause", "train")
	// Setting the clock back leaves a few seconds of spent times, which a periodic check may find.
	w.caused = append(w.caused, `alertname="RotaProblem", kind="spent_times"`)
	outputOf(t, w.Cluster, "clock", "set", "--yes")
	w.await("the alerts to resolve", `absent(ALERTS{alertname!~"RotaJobMissed|RotaReceiverFailing"})`) // these two take longer
}

// breakStarts leaves the supervisor of a node no file descriptor for the pipes of a process.
func (w *watched) breakStarts() {
	n := w.Nodes[1]
	var limit unix.Rlimit
	w.must(unix.Prlimit(n.PID(), unix.RLIMIT_NOFILE, nil, &limit))
	w.awaitFiring(w.fault(`alertname="RotaNodeFaulty", node="`+n.Name+`"`, func() {
		w.must(unix.Prlimit(n.PID(), unix.RLIMIT_NOFILE, &unix.Rlimit{Cur: 3, Max: limit.Max}, nil))
	}))
	w.must(unix.Prlimit(n.PID(), unix.RLIMIT_NOFILE, &limit, nil))
	outputOf(w.t, w.Cluster, "node", "ready", n.Name)
}

// ageBackup takes the folder of backups from a node that runs on. The shortest interval is a minute.
func (w *watched) ageBackup() {
	n := w.Nodes[2]
	of := `instance="` + instanceOf(w.Cluster, n) + `"`
	alert := w.fault(`alertname="RotaBackupTooOld", `+of, func() { w.breakBackups(n) })
	for _, age := range []string{"40", "80", "110"} {
		w.await("the backup to age", `time() - rota_backup_last_success_timestamp_seconds{`+of+`} > `+age+` unless on () ALERTS{`+alert+`}`)
	}
	w.awaitFiring(alert)
	w.mendBackups(n)
}

// breakBackups puts a file in the place of a node's folder of backups.
func (w *watched) breakBackups(n *cluster.Node) {
	w.caused = append(w.caused, `alertname="RotaProblem", kind="backup"`)
	w.must(os.RemoveAll(filepath.Join(w.dir, n.Name)))
	w.write(filepath.Join(w.dir, n.Name), 0)
}

func (w *watched) mendBackups(n *cluster.Node) {
	w.must(os.Remove(filepath.Join(w.dir, n.Name)))
	n.KillAgent() // it would try again after a minute
	w.await("new backups", `count(time() - rota_backup_last_success_timestamp_seconds < 90) == 3`)
	w.WaitReady()
}

// loseNodes kills a follower, which comes back without its folder of backups, and the leader.
func (w *watched) loseNodes() {
	leader, lost := w.Leader(), w.Followers()[0]
	nodeLost := w.fault(`alertname="RotaNodeLost", node="`+lost.Name+`"`, lost.Kill)
	// Runs that were assigned to the node wait for it, which can take longer than the scaled rule allows.
	w.caused = append(w.caused, `alertname="RotaJobNoSuccess"`)
	w.awaitFiring(nodeLost)
	noLeader := w.fault(`alertname="RotaNoLeader"`, leader.Kill)
	w.awaitFiring(noLeader)
	w.await("the last node to report the outage", `rota_health_status == 2 and rota_voters_reachable == 1`)
	// The outage is a fault of the other killed node too.
	w.caused = append(w.caused, `alertname="RotaNodeLost", node="`+leader.Name+`"`)

	w.awaitFiring(w.fault(`alertname="RotaBackupTooOld", instance="`+instanceOf(w.Cluster, lost)+`"`, func() {
		w.breakBackups(lost)
		leader.Start()
		lost.Start()
	}))
	w.mendBackups(lost)
	w.await("all alerts to resolve", `absent(ALERTS) and on () count(up == 1) == 3`)
	w.checkFired()
}

const everFired = `max_over_time(ALERTS{alertstate="firing"}[1h])`

// fault checks what has fired so far, and makes a fault. It returns the selector of the alert, which it is given.
func (w *watched) fault(alert string, cause func()) string {
	w.t.Helper()
	w.await("a time at which the alert is not even pending", `absent(ALERTS{`+alert+`})`)
	w.checkFired()
	w.caused = append(w.caused, alert)
	cause()
	return alert
}

// checkFired fails the test if an alert has ever fired whose fault has not been made.
func (w *watched) checkFired() {
	w.t.Helper()
	expr := everFired
	for _, alert := range w.caused {
		expr += ` unless max_over_time(ALERTS{` + alert + `}[1h])`
	}
	if early := w.query(expr); len(early) > 0 {
		w.t.Fatalf("fired without a fault: %v", early)
	}
}

func (w *watched) awaitFiring(alerts ...string) {
	w.t.Helper()
	for _, alert := range alerts {
		w.await("an alert", `ALERTS{alertstate="firing", `+alert+`}`)
	}
}

// await returns when an expression has a series.
func (w *watched) await(what, expr string) {
	w.t.Helper()
	cluster.Eventually(w.t, settleWithin, what, func() error {
		if len(w.query(expr)) > 0 {
			return nil
		}
		cluster.Until(w.t, time.Now().Add(200*time.Millisecond)) // spares the machine: there is a sample a second
		return fmt.Errorf("no %s; there are %v", expr, w.query(`ALERTS or up == 0`))
	})
	w.t.Logf("%s %s: %s", time.Now().Format(time.TimeOnly), what, expr)
}

func (w *watched) query(expr string) []cluster.Series {
	w.t.Helper()
	found, err := w.prometheus.Query(w.t.Context(), expr)
	w.must(err)
	return found
}

func (w *watched) write(path string, bytes int) {
	w.t.Helper()
	w.must(os.WriteFile(path, make([]byte, bytes), 0o600))
}

func (w *watched) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

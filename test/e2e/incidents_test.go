package e2e

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// night asks a node of a cluster on which incidents are staged.
type night struct {
	*testing.T
	c    *cluster.Cluster
	node *cluster.Node
}

func (n *night) do(command string) string {
	n.Helper()
	return ask(n.T, n.c, n.node, strings.Fields(command)...).Stdout
}

// answers waits until one command has the cause, a regular expression, in its first three lines.
func (n *night) answers(incident, command, cause string) {
	n.Helper()
	var lines []string
	cluster.Eventually(n.T, settleWithin, incident+": "+cause, func() error {
		r := n.c.CLI(n.node, strings.Fields(command)...)
		lines = strings.Split(strings.TrimSpace(r.Stdout), "\n")
		if r.Code != 0 || !regexp.MustCompile(cause).MatchString(strings.Join(lines[:min(3, len(lines))], " ")) {
			return fmt.Errorf("rota %s:\n%s%s", command, r.Stdout, r.Stderr)
		}
		return nil
	})
	out := strings.Join(lines, "\n")
	n.Logf("%s: rota %s\n%s", incident, command, out)
	if strings.HasPrefix(command, "why") && len(lines) > 10 || strings.Contains(out, "\x1b") {
		n.Error("that is more than ten lines, or not plain text")
	}
}

func soon(in time.Duration) model.Time { return model.At(time.Now().Add(in).Truncate(time.Second)) }

// TestIncidentsOfJobs checks that an operator's questions get truthful answers when jobs fail in a healthy cluster.
//
//rota:suite long
func TestIncidentsOfJobs(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{})
	n := &night{t, c, c.Followers()[0]}
	hook := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusBadGateway) }))
	defer hook.Close()
	awaitFormat(t, n.node)
	apply := "apply testdata/incidents.hcl --var hook=" + hook.URL + " --var at="
	n.do("node drain n3")
	n.do("pause --label team=web")
	n.do("pause --all")
	n.do(apply + "2099-01-01T00:00:00Z")
	n.do("pause paused")
	hog := runJob(t, n.node.Client(), "hog")
	n.answers("on that node", "why -o wide "+hog, "The node for task main is n1, the only eligible node")
	n.do("resume --all")
	at := soon(7 * time.Second).String()
	n.do(apply + at)
	for _, run := range []string{"polls", "calls", "undecided --param config=x", "later --in 1h"} {
		n.do("run " + run)
	}
	for _, incident := range incidentsOfJobs(at, hog) {
		n.answers(incident[0], incident[1], incident[2])
	}
	if strings.Contains(n.do("nodes -o json"), "memory,") {
		n.answers("killed for memory", "why greedy", "failed.*out of memory")
	}

	n.do("cancel " + hog)
	n.answers("cancelled", "why hog", "was cancelled.*on request by ")
	n.answers("late", "why waits", "succeeded.*late: waiting for pool db.*held by hog")
	n.answers("a cause that is over", "why no-pool", "missed.*waiting for pool db.*held by hog")
	put(t, n.node.Client(), oneTask("waits", model.Task{Name: "main", Driver: model.DriverExec, Command: "false"}))
	n.do("run waits")
	n.answers("broken by a change", "why waits", "exit code 1.*version 3 was applied by .*after the last success")
	n.answers("schedule changed", "why dark --at 2099-01-01T00:00:00Z", "not due.*version 2 was applied by .*the schedule changed from at 2099")
	n.do("delete no-gpu")
	n.answers("deleted", "why no-gpu", "it was deleted by ")
	n.answers("outcome of a deleted job", "why no-gpu --at "+at, "no available node has the label gpu=yes")
	n.answers("the account", "account --since 1h", "0 unaccounted for.*1 blackout, 3 missed")
	n.answers("a pause of what waits", "pause --all", "Skipped, because they had not started: 3 runs")
	n.answers("paused while it waited", "why too-heavy --at "+at, "paused by .*before the pause, the run was waiting: .*will never fit")
}

func incidentsOfJobs(at, hog string) [][3]string {
	return [][3]string{
		{"missed for want of room", "why no-room", "missed.*no eligible node has more than 0 free .1 node checked.; held by hog .run " + hog},
		{"missed for a pool", "why no-pool --at " + at, "missed.*pool db.*1 of 1 are in use; held by hog"},
		{"missed for a constraint", "why no-gpu", "missed.*no available node has the label gpu=yes .0 of 2 match"},
		{"waits for a pool", "why waits", "has been waiting.*pool db.*held by hog"},
		{"a later task waits", "why second-waits", "task second: waiting for pool db"},
		{"no such region", "why no-region", "not in region mars"},
		{"too heavy", "why too-heavy", "weight 500.*will never fit"},
		{"node drained", "why on-drained", "node n3 could run it, but is set to draining"},
		{"blackout", "why dark", "blackout from 2020-01-01T00:00:00Z to 2100"},
		{"pause", "why paused --at " + at, "skipped .paused.*paused by "},
		{"pause of many", "why frozen", "is paused.*--label team=web"},
		{"overlap", "why overlaps", `skipped \(overlap\).*blocked by run \w+, running since`},
		{"exit code", "why default/fails", "task main on n2: exit code 3"},
		{"after never met", "why follows", "waiting for a successful run of fails.*exit code 3"},
		{"no program", "why no-program", "/no/such/program.*no such file"},
		{"timeout", "why times-out", "task main on n2: timed out"},
		{"between tries", "why retries", "exit code 1.*will be retried at"},
		{"slow", "why slow", "expected_duration is 1s; task main has taken"},
		{"a poll", "why polls", "task main: not ready at the last poll .exit code 1.; the next poll is at"},
		{"an approval", "why asks", "task main: waiting for approval .ship it"},
		{"a called job", "why calls", `task main: waiting for run \w+ of job asks`},
		{"a condition that fails", "why undecided", "failed.*task main: .*jsondecode"},
		{"a delayed run", "why later", "starts in .*it was requested for"},
		{"receiver failing", "why unheard", "Notification failed: webhook.*502"},
		{"wrong zone", "why in-utc --at 2099-01-01T02:00:00+08:00", "uses the time zone UTC, where 02:00 corresponds to 10:00 at .08:00"},
		{"schedule ended", "why expired", "not_after 2020-01-01"},
		{"applied too late", "why in-utc --at 2020-01-01T02:00:00Z", "did not exist.*version 1 was applied"},
		{"what a team missed", "fires --reason missed --label team=data --since 1h", "no-pool +skipped +missed.*pool db"},
		{"what failed on a node", "runs --failed --node n2 --since 1h --reason timeout", "times-out.*timed out"},
	}
}

func awaitFormat(t *testing.T, n *cluster.Node) {
	t.Helper()
	cluster.Eventually(t, settleWithin, "the newest format", func() error {
		s, err := n.Client().Settings(t.Context(), api.Read{})
		if err == nil && s.Format != model.Format {
			err = errCount{s.Format, model.Format}
		}
		return err
	})
}

// punctual returns a job for each second that starts at once or not at all.
func punctual(name string, task model.Task) model.JobSpec {
	spec := oneTask(name, task)
	spec.Schedules = []model.Schedule{{Every: model.Duration(time.Second), StartDeadline: model.Duration(time.Second), Overlap: model.OverlapAllow}}
	return spec
}

func pinned(spec model.JobSpec, node string) model.JobSpec {
	spec.Constraints = []model.Constraint{{Attribute: "name", Value: node}}
	return spec
}

// TestIncidentsOfNodes loses a node, the quorum, and then all. What was missed meanwhile is healed, once.
//
//rota:suite long
func TestIncidentsOfNodes(t *testing.T) {
	t.Parallel()
	c, records := cluster.Start(t, cluster.Options{}), cluster.NewRecords(t)
	leader, lost := c.Leader(), c.Followers()[1]
	n := &night{t, c, c.Followers()[0]}
	awaitFormat(t, n.node)
	put(t, n.node.Client(), pinned(punctual("tick", records.Task("main", 0, 0)), n.node.Name))
	put(t, n.node.Client(), pinned(punctual("there", model.Task{Name: "main", Driver: model.DriverNoop}), lost.Name))
	put(t, n.node.Client(), pinned(oneTask("long", model.Task{Name: "main", Driver: model.DriverExec, Command: "sleep", Args: []string{"300"}}), lost.Name))
	n.do("run long")
	n.answers("all is well", "why long", "has been running")

	lost.Kill()
	n.answers("node lost under a run", "why long", "node "+lost.Name+" is unreachable")
	n.answers("node lost", "why there --at "+soon(3*time.Second).String(), "missed.*node "+lost.Name+" could run it, but is unreachable")

	leader.Kill()
	from, to := soon(5*time.Second), soon(5*time.Second).Add(model.Duration(3*time.Second)) // past the lease, and past the horizon
	n.answers("quorum lost", "why tick", "has had no leader since")
	cluster.Until(t, to.Time().Add(time.Second))
	leader.Start()
	for at := from; at < to; at = at.Add(model.Duration(time.Second)) {
		n.answers("quorum was lost", "why tick --at "+at.String(), `missed.*no leader from \S+ to \S+ \(`)
	}
	healsOnce(n, records, model.Range{From: from, To: to})

	leader.Kill()
	n.node.Kill()
	down := soon(3 * time.Second)
	cluster.Until(t, down.Time().Add(2*time.Second))
	leader.Start()
	n.node.Start()
	n.answers("all were down", "why tick --at "+down.String(), "missed.*no leader from.*nodes were down")
	n.answers("the account", "account", " 0 unaccounted for.*3 of them healed")
}

func healsOnce(n *night, records *cluster.Records, r model.Range) {
	n.Helper()
	period := fmt.Sprintf(" tick --from %s --to %s", r.From, r.To)
	for _, step := range [][2]string{{"heal --dry-run", "Would queue 3 times"}, {"heal --reason missed", "Queued 3 times"}, {"heal", "Queued 0 times"}, {"backfill", "Queued 0 times"}} {
		if out := n.do(step[0] + period); !strings.HasPrefix(out, step[1]) {
			n.Errorf("%s: %s, want %s", step[0], out, step[1])
		}
	}
	n.answers("healed", "fires -n 1"+period, "missed +heal succeeded")
	var ran []time.Duration
	for _, begin := range records.Begins("tick") {
		if r.Has(model.At(begin.ScheduledAt)) {
			ran = append(ran, begin.ScheduledAt.Sub(r.From.Time()))
		}
	}
	if fmt.Sprint(ran) != "[0s 1s 2s]" {
		n.Errorf("processes ran for the times %v of the range, want each once and in order", ran)
	}
}

// TestIncidentOfADisk fills the disk of the one node that may take a job, until its agent ends.
//
//rota:suite long
func TestIncidentOfADisk(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Dirs: []string{cluster.SmallDisk(t, "size=16m,nr_inodes=400")}})
	n, full := &night{t, c, c.Nodes[1]}, c.Nodes[0]
	awaitFormat(t, n.node)
	if c.Leader() == full {
		n.do("leader transfer")
	}
	foreign := filepath.Join(full.Dir, "foreign")
	if err := os.Mkdir(foreign, 0o700); err != nil {
		t.Fatal(err)
	}
	fillInodes(t, foreign)
	// A report from the time when the disk was still filling up can also say that output is not stored.
	n.answers("disk nearly full", "nodes", "(9.|100)% of inodes, OUTPUT NOT STORED")
	full.KillAgent() // it makes no files while it runs
	n.answers("agent gone", "nodes", "n1 .*(suspect|down)")
	put(t, n.node.Client(), pinned(punctual("there", model.Task{Name: "main", Driver: model.DriverNoop}), full.Name))
	n.answers("disk full", "why there --at "+soon(2*time.Second).String(), "missed.*node n1.*reporting a full disk")
}

// TestIncidentsOfTime sets cluster time to the morning after Berlin's clocks have sprung forward.
//
//rota:suite long
func TestIncidentsOfTime(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	n := &night{t, c, c.Nodes[0]}
	awaitFormat(t, n.node)
	n.do("clock set --yes 2040-03-24T12:00:00Z")
	for name, s := range map[string]model.Schedule{
		"gap":    {Cron: "30 2 * * *", Timezone: "Europe/Berlin", DSTGap: "skip"},
		"passed": {Cron: "0 22 * * *", Misfire: model.MisfireSkip},
	} {
		spec := oneTask(name, model.Task{Name: "main", Driver: model.DriverNoop})
		spec.Schedules = []model.Schedule{s}
		put(t, n.node.Client(), spec)
	}
	n.do("clock set --yes 2040-03-25T05:00:00Z")
	n.answers("daylight saving gap", "why gap --at 02:30", `no 2040-03-25 02:30 in Europe/Berlin.*dst_gap = "skip"`)
	n.answers("the same, without a time", "why gap", "daylight saving time skipped")
	n.answers("clock set", "why passed", "missed.*cluster time was set from 2040-03-24T12.* to 2040-03-25T05.* by ")
}

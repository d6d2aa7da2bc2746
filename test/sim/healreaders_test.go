package sim

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// fixedFiles simulates jobs that each write their day to a file at a fixed path.
type fixedFiles struct {
	mu      sync.Mutex
	content map[string]string
	// failing has "JOB DAY" for the processes that fail.
	failing []string
	// reports has "DAY read DAY" for each file that a task "read" has read.
	reports []string
}

func (f *fixedFiles) perform(req proc.StartRequest) Outcome {
	f.mu.Lock()
	defer f.mu.Unlock()
	job, day := variable(req, "ROTA_JOB"), variable(req, "ROTA_RUN_TIME")[8:10]
	switch task := variable(req, "ROTA_TASK"); {
	case slices.Contains(f.failing, job+" "+day):
		return Outcome{ExitCode: 1}
	case task == "slow":
		return Outcome{After: 10 * time.Second}
	case task == "read":
		f.reports = append(f.reports, day+" read "+f.content[req.Argv[1]])
	default:
		f.content[job] = day
	}
	return Outcome{After: time.Second}
}

// chainOf returns a job whose tasks run one after the other. Each is "NAME" or "NAME ATTRIBUTES".
func chainOf(name, head string, tasks ...string) string {
	lines, previous := []string{head}, ""
	for _, task := range tasks {
		task, attributes, _ := strings.Cut(task, " ")
		if !strings.Contains(attributes, "driver") {
			attributes += "\ncommand = \"/bin/work\""
		}
		lines, previous = append(lines, block(fmt.Sprintf("task %q", task), attributes, previous)), fmt.Sprintf("depends_on = [%q]", task)
	}
	return block(fmt.Sprintf("job %q", name), lines...)
}

// TestAHealLetsReadersUseEachResult heals jobs and their slow readers with one command.
func TestAHealLetsReadersUseEachResult(t *testing.T) {
	nightly := func(hour int) string {
		return block("schedule", fmt.Sprintf(`cron = "0 %d * * *"`, hour), `not_before = "1999-12-01T00:00:00Z"`, `not_after = "1999-12-31T00:00:00Z"`)
	}
	wait := func(job, more string) string {
		return fmt.Sprintf("for_%s driver = \"wait\"\njob = %[1]q\ntimeout = \"1h\"\n%s", job, more)
	}
	const readA, afterA = `read args = ["a"]`, `after = ["a"]`
	a, b := chainOf("a", nightly(3), "write"), chainOf("b", nightly(2), "slow", "write")
	follower, waiter := chainOf("report", afterA, "slow", readA), chainOf("report", nightly(3), wait("a", ""), "slow", readA)
	allNights := []string{"01 read 01", "02 read 02", "03 read 03"}
	for name, c := range map[string]struct {
		jobs    string
		failing []string
		want    []string
	}{
		"a follower":              {jobs: follower},
		"a waiter":                {jobs: waiter},
		"a waiter for last night": {waiter, []string{"a 03"}, []string{"03 read 03"}},
		"a waiter that is due first": {
			jobs: chainOf("report", nightly(1), wait("a", `time = timeadd(run.time, "2h")`), readA), failing: []string{"a 02", "a 03"}, want: allNights[1:],
		},
		"a waiter for two jobs":       {jobs: b + chainOf("report", nightly(3), wait("a", ""), wait("b", `time = timeadd(run.time, "-1h")`), readA)},
		"a follower of two jobs":      {jobs: b + chainOf("report", "after = [\"a\", \"b\"]\nafter_when = \"same_day\"", readA)},
		"a follower of a follower":    {jobs: chainOf("middle", afterA, "write") + chainOf("report", `after = ["middle"]`, "slow", `read args = ["middle"]`)},
		"a follower that calls a job": {jobs: chainOf("sub", "", "slow", readA) + chainOf("report", afterA, "call driver = \"job\"\njob = \"sub\"")},
		"a called job that waits for the next night": {
			jobs:    chainOf("sub", "", wait("a", `time = timeadd(run.time, "24h")`), readA) + chainOf("report", afterA, "call driver = \"job\"\njob = \"sub\""),
			failing: []string{"a 01", "a 02"}, want: []string{"01 read 02", "02 read 02"},
		},
		"a frequent waiter": {
			jobs: follower + chainOf("probe", "schedule {\nevery = \"5s\"\noverlap = \"allow\"\n}", "slow", wait("a", `time = "1999-12-01T03:00:00Z"`)),
		},
		// The earlier day replaces the file, so the later one needs an answer.
		"a follower with a later day": {follower, []string{"a 01", "report 03"}, []string{"01 read 01"}},
		"a waiter with a later day":   {waiter, []string{"a 01", "report 03"}, []string{"01 read 01"}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				files := &fixedFiles{content: map[string]string{}, failing: c.failing}
				if c.failing == nil {
					files.failing, c.want = []string{"a 01", "a 02", "a 03", "b 01", "b 02", "b 03"}, allNights
				}
				cluster := NewCluster(t, Options{Nodes: 1, Stretch: 15, Work: files.perform})
				cluster.Wait("the format", time.Hour, func() bool { return cluster.settings().Format == model.Format })
				if out, code := cluster.commandLine(a+c.jobs, "apply", "-"); code != 0 {
					t.Fatal(out)
				}
				for _, day := range []string{"1999-12-01", "1999-12-02", "1999-12-03"} {
					for _, job := range []string{"b", "a", "report"} { // not every case has each of them
						cluster.commandLine("", "backfill", job, "--from", day+"T00:00:00Z", "--to", day+"T12:00:00Z")
						cluster.Run(20 * time.Second)
					}
				}
				files.failing, files.reports = nil, nil
				out, _ := cluster.commandLine("", "heal", "--undone", "--from", "1999-12-01T00:00:00Z", "--to", "1999-12-04T00:00:00Z", "--yes")
				cluster.Run(3 * time.Minute)
				if !slices.Equal(files.reports, c.want) {
					t.Errorf("the reports are %q, want %q, after:\n%s", files.reports, c.want, out)
				}
			})
		})
	}
}

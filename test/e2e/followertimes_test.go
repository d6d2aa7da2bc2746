package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// tokyoJobs has two daily jobs, whose times fall on different days in UTC, and their followers. Its argument ends job both.
const tokyoJobs = `
job "early" {
  timezone = "Asia/Tokyo"
  schedule { cron = "30 2 1,2 3 *" }
  task "t" { driver = "noop" }
}
job "late" {
  timezone = "Asia/Tokyo"
  schedule { cron = "30 11 1,2 3 *" }
  task "t" { driver = "noop" }
}
job "report" {
  after = ["early"]
  task "t" {
    driver = "job"
    job    = "print"
  }
}
job "print" {
  task "t" {
    driver  = "shell"
    command = "echo time=$ROTA_RUN_TIME scheduled=$ROTA_SCHEDULED_AT."
  }
}
job "both" {
  after = ["early", "late"]
  task "t" { driver = "noop" }
  %s
}
`

// followerCLI runs commands on a single server.
type followerCLI struct {
	t *testing.T
	c *cluster.Cluster
}

func (f followerCLI) try(stdin, command string, code int, texts ...string) (string, error) {
	r := f.c.StartCLI(f.c.Nodes[0], stdin, strings.Fields(command)...).Wait()
	for _, text := range append(texts, "") {
		if r.Code != code || !strings.Contains(r.Stdout+r.Stderr, text) {
			return "", fmt.Errorf("rota %s: want exit code %d and %q, got %+v", command, code, text, r)
		}
	}
	return r.Stdout, nil
}

func (f followerCLI) run(stdin, command string, code int, texts ...string) string {
	f.t.Helper()
	out, err := f.try(stdin, command, code, texts...)
	if err != nil {
		f.t.Fatal(err)
	}
	return out
}

func (f followerCLI) await(command string, texts ...string) {
	f.t.Helper()
	cluster.Eventually(f.t, settleWithin, command, func() error {
		_, err := f.try("", command, 0, texts...)
		return err
	})
}

func TestFollowersUseTheZoneOfTheirUpstreamJobs(t *testing.T) {
	t.Parallel()
	f := followerCLI{t, cluster.Start(t, cluster.Options{Nodes: 1})}
	awaitFormat(t, f.c.Nodes[0])
	files := fmt.Sprintf(tokyoJobs, `after_when = "same_day"`)
	f.run(fmt.Sprintf(tokyoJobs, ""), "validate -", 2, "must set after_when")
	f.run(fmt.Sprintf(tokyoJobs, `schedule { cron = "@daily" }`), "validate -", 2, "schedule does not wait", `"wait"`)
	f.run(strings.Replace(files, "Asia/Tokyo", "Europe/Paris", 1), "apply -", 2, "set after_timezone")
	f.run(files, "apply --fail-on-warning -", 0)
	f.run(files, "plan -", 0)
	f.run(f.run("", "export", 0, `after_timezone = "Asia/Tokyo"`), "plan -", 0)

	const day = " --from 2026-03-01 --to 2026-03-02"
	f.run("", "backfill early --wait"+day, 0, "Queued 1 time")
	f.run("", "backfill late --wait"+day, 0, "Queued 1 time")
	f.await("logs print", "time=2026-03-01T02:30:00+09:00 scheduled=.")
	f.await("fires both -o json"+day, `"2026-03-01"`, "succeeded")
	f.await("fires report"+day, "succeeded")
	f.run("", "why report --at 2026-03-01T02:30", 0, "succeeded")
	f.run("", "backfill report --wait"+day, 0, "Queued 0 times")
	f.run("", "backfill report --again --dry-run --tz UTC"+day, 0, "Would queue 0 times")
	f.run("", "backfill report --again --wait"+day, 0, "Queued 1 time")
	f.run("", "logs print", 0, "time=2026-03-01T02:30:00+09:00")
	f.run("", "run report --wait --time 2026-02-10", 0)
	f.run("", "logs print", 0, "time=2026-02-10T00:00:00+09:00")
	f.run("", "run report --wait --time 2026-02-10 --tz UTC", 0)
	f.run("", "logs print", 0, "time=2026-02-10T09:00:00+09:00")
}

// upgradedWith applies a job file and runs some commands with version 0.5.0, and then upgrades its server.
func upgradedWith(t *testing.T, jobs string, commands ...string) followerCLI {
	t.Helper()
	released, program := release050.Program(t), filepath.Join(t.TempDir(), "rota")
	cluster.Install(t, released, program)
	f := followerCLI{t, cluster.Start(t, cluster.Options{Nodes: 1, Program: program})}
	node, file := f.c.Nodes[0], filepath.Join(t.TempDir(), "jobs.hcl")
	cluster.Eventually(t, settleWithin, "the release's format", func() error {
		s, err := node.Client().Settings(t.Context(), api.Read{})
		if err == nil && s.Format != release050.format {
			err = errCount{s.Format, release050.format}
		}
		return err
	})
	if err := os.WriteFile(file, []byte(jobs), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, command := range append([]string{"apply " + file}, commands...) {
		if r := f.c.CLIOf(released, node, strings.Fields(command)...); r.Code != 0 {
			t.Fatalf("rota %s: %+v", command, r)
		}
	}
	node.Signal(syscall.SIGTERM)
	node.Gone()
	cluster.Install(t, cluster.Binary(t), program)
	node.Start()
	f.c.WaitReady()
	awaitFormat(t, node)
	return f
}

// Followers that version 0.5.0 has stored keep their noted successes and their behavior until their files are applied.
//
//rota:suite long
func TestFollowersOfVersion050SurviveTheUpgrade(t *testing.T) {
	t.Parallel()
	f := upgradedWith(t, fmt.Sprintf(tokyoJobs, ""), "pause report", "run early --wait --time 2026-03-01")
	exported := f.run("", "export", 0, `after_when = "all"`, `"UTC"`)
	f.run(exported, "plan -", 0)
	if out := f.run(exported, "apply -", 0); strings.Contains(out, "updated") {
		t.Errorf("applying the export has changed jobs:\n%s", out)
	}
	f.run("", "run late --wait", 0)
	f.await("fires both", "succeeded")
	f.run("", "run early --wait --time 2026-03-02T00:00", 0)
	f.run("", "resume report", 0)
	for _, day := range []string{"2026-02-28T15:00:00Z", "2026-03-01T15:00:00Z"} {
		f.await("why report --at "+day, "report succeeded")
	}
	f.run("", "logs print", 0, "T15:00:00Z")

	files := fmt.Sprintf(tokyoJobs, `after_when = "all"`)
	f.run(files, "plan -", 3, "timezone")
	f.run(files, "apply -", 0)
	f.run("", "run report --wait --time 2026-02-10", 0)
	f.run("", "logs print", 0, "time=2026-02-10T00:00:00+09:00")
	f.run("", "rollback print", 0)
	f.run("", "run report --wait --time 2026-02-10", 0)
	f.run("", "logs print", 0, "time=2026-02-09T15:00:00Z")
}

//rota:suite long
func TestWhyKnowsWhatStartsAFollower(t *testing.T) {
	t.Parallel()
	f := followerCLI{t, cluster.Start(t, cluster.Options{Nodes: 1})}
	awaitFormat(t, f.c.Nodes[0])
	f.run(`
job "load" {
  task "t" { driver = "noop" }
  notify "job" {
    on     = ["success"]
    job    = "bill"
    params = { customer = "acme" }
  }
}
job "bill" {
  param "customer" { default = "all" }
  task "t" { command = "false" }
}
job "report" {
  after      = ["load"]
  after_when = "any"
  schedule { cron = "@yearly" }
  task "t" { driver = "noop" }
}
`, "apply -", 0)
	if out := f.run("", "why report", 0, "schedule does not wait for load"); strings.Contains(out, "is waiting") {
		t.Errorf("the scheduled job is said to wait:\n%s", out)
	}
	f.run("", "run load --wait", 0)
	f.await("fires bill", "failed")
	f.run("", "why bill", 0, "rota retry")
	f.run("", "heal bill --undone --since 1h --yes", 0, "Queued 0 times", "rota retry")
}

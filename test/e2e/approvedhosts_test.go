package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// guardedJobs has an approval before a per_node task, and before a call of a job that has one. Each task leaves a file in a directory.
func guardedJobs(dir, approver, label string) string {
	return fmt.Sprintf(`
task_template "restart" {
  driver  = "shell"
  command = "touch %s/$ROTA_RUN_ID-$ROTA_NODE"
  shards { per_node = true }
  constraint {
    attribute = "label.%s"
    value     = "yes"
  }
}
job "restart" {
  task "confirm" {
    driver    = "approval"
    timeout   = "1h"
    approvers = [%q]
  }
  task "restart" {
    use        = "restart"
    depends_on = ["confirm"]
  }
  task "call" {
    driver     = "job"
    job        = "called"
    depends_on = ["confirm"]
  }
}
job "called" {
  task "restart" { use = "restart" }
}`, dir, label, approver)
}

// await repeats a command until it prints all of the texts.
func (f *hostFarm) await(args string, texts ...string) {
	f.t.Helper()
	cluster.Eventually(f.t, settleWithin, "rota "+args, func() error {
		r := f.CLI(f.Nodes[0], strings.Fields(args)...)
		for _, text := range texts {
			if !strings.Contains(strings.Join(strings.Fields(r.Stdout), " "), text) {
				return errOf(r)
			}
		}
		return nil
	})
}

// restarted returns the hosts that have left a file, and removes the files.
func restarted(t *testing.T, dir string) (hosts string) {
	t.Helper()
	files, _ := filepath.Glob(dir + "/*")
	for _, file := range files {
		_, host, _ := strings.Cut(filepath.Base(file), "-")
		hosts += " " + host
		if err := os.Remove(file); err != nil {
			t.Fatal(err)
		}
	}
	return strings.TrimSpace(hosts)
}

func TestAnApprovalCoversOnlyItsHosts(t *testing.T) {
	t.Parallel()
	f, words, dir := newHostFarm(t, 3), strings.Fields, t.TempDir()
	admin := func(args string, texts ...string) string {
		return strings.TrimSpace(f.rota("", "", words(args), 0, texts...).Stdout)
	}
	f.rota("", guardedJobs(dir, "group:helpdesk", "old"), words("apply -"), 0)
	kim := f.token("kim --role viewer --group support")
	admin("node label web1 new=yes")
	admin("node label web3 old=yes")

	id := admin("run restart -q")
	f.await("status "+id, "Hosts that task confirm covers: 1 (web3)")
	f.await("why restart", "Nobody can approve task confirm", "group:helpdesk", "rota cancel "+id)
	f.await("health", "nobody can approve task confirm of job restart")
	f.rota("", guardedJobs(dir, "group:support", "new"), words("apply -"), 0)
	admin("cancel " + id)
	f.await("status "+id, "State cancelled")
	admin("retry --update " + id)
	f.await("status "+id, "Hosts that task confirm covers: 1 (web1)")
	f.await("why restart", "To decide: rota approve "+id)

	admin("node label web2 new=yes")
	f.rota(kim, "", words("approve restart"), 1, "covers: 1 (web1)", "nothing was approved", "rota approve "+id+" confirm")
	f.rota(kim, "", words("approve "+id), 0)
	f.await("status "+id, "State succeeded")
	f.await("why "+id, "web2", "not among the hosts of the approval")
	if hosts := restarted(t, dir); hosts != "web1 web1" {
		t.Errorf("the approval of web1 has restarted %s", hosts)
	}

	admin("node label web1 canary=yes")
	id = admin("run restart -q --node-label canary=yes")
	f.await("status "+id, "covers: 1 (web1)")
	admin("node label web2 canary=yes")
	f.rota(kim, "", words("reject restart"), 0)
	f.await("status "+id, "State failed")
	admin("retry " + id)
	f.await("status "+id, "covers: 2 (web1, web2)")
	admin("node label web3 canary=yes new=yes")
	f.rota(kim, "", words("approve "+id), 0)
	f.await("status "+id, "State succeeded")
	if hosts := restarted(t, dir); hosts != "web1 web2 web1 web2" {
		t.Errorf("the approval of web1 and web2 has restarted %s", hosts)
	}
}

func TestARunnerHarmsNoOtherRun(t *testing.T) {
	t.Parallel()
	f, words, gate := newHostFarm(t, 0), strings.Fields, filepath.Join(t.TempDir(), "gate")
	f.rota("", fmt.Sprintf(`job "deploy" {
  overlap = "replace"
  param "password" { default = "" }
  task "t" {
    driver  = "shell"
    command = "for i in $(seq 1200); do if [ -e %s ]; then exit 0; fi; sleep 0.1; done; exit 1"
  }
}`, gate), words("apply -"), 0)
	sam := f.token("sam --role runner --job deploy")
	f.rota(sam, "hunter2\n", words("run deploy --ask-param password"), 1, `no sensitive param "password"`)

	first := strings.TrimSpace(f.rota("", "", words("run deploy -q"), 0).Stdout)
	f.await("status "+first, "State running")
	second := strings.TrimSpace(f.rota(sam, "", words("run deploy -q"), 0).Stdout)
	if err := os.WriteFile(gate, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	f.await("status "+second, "State succeeded")
	f.rota("", "", words("status "+first), 0, "succeeded")
}

func TestAnApprovalWithoutASelectedHostFails(t *testing.T) {
	t.Parallel()
	f, words := newHostFarm(t, 1), strings.Fields
	ask := func(name, more string) string {
		return fmt.Sprintf("task %q {\n driver = \"approval\"\n timeout = \"1h\"\n %s\n}\n", name, more)
	}
	job := "job \"j\" {\n" + ask("first", "") + ask("second", `depends_on = ["first"]`) + "task \"t\" {\n command = \"true\"\n depends_on = [\"second\"]\n}\n}"
	f.rota("", job, words("apply -"), 0)
	f.rota("", "", words("node label web1 canary=yes"), 0)
	id := strings.TrimSpace(f.rota("", "", words("run j -q --node-label canary=yes"), 0).Stdout)
	f.await("status "+id, "covers: 1 (web1)")
	f.rota("", "", words("node label web1 canary=no"), 0)
	f.rota("", "", words("approve "+id), 0)
	f.await("status "+id, "State failed", "there is no host to approve")
}

func TestEachTaskKeepsTheHostsOfItsLatestApproval(t *testing.T) {
	t.Parallel()
	f, words, dir := newHostFarm(t, 2), strings.Fields, t.TempDir()
	task := func(name, after string) string {
		return fmt.Sprintf("task %q {\n use = \"touch\"\n depends_on = [%q]\n constraint {\n attribute = \"label.%[1]s\"\n value = \"yes\"\n }\n}\n", name, after)
	}
	f.rota("", fmt.Sprintf(`task_template "touch" {
  driver  = "shell"
  command = "touch %s/run-$ROTA_TASK.$ROTA_NODE"
  shards { per_node = true }
}
task_template "ask" {
  driver  = "approval"
  timeout = "1h"
}
job "rollout" {
  task "first" { use = "ask" }
  task "second" {
    use        = "ask"
    depends_on = ["first"]
  }
%s}`, dir, task("app", "first")+task("db", "first")+task("late", "second")+task("none", "first")), words("apply -"), 0)
	f.rota("", "", words("node label web1 app=yes"), 0)
	f.rota("", "", words("node label web2 db=yes"), 0)
	id := strings.TrimSpace(f.rota("", "", words("run rollout -q"), 0).Stdout)
	f.await("status "+id, "Hosts that task first covers: 2 (web1, web2)")

	f.rota("", "", words("node label web1 db=yes late=yes none=yes"), 0)
	f.rota("", "", words("approve "+id+" first"), 0)
	f.await("status "+id, "Hosts that task second covers: 1 (web1)")
	f.rota("", "", words("approve "+id+" second"), 0)
	f.await("status "+id, "State failed")
	f.await("why "+id, "none of the hosts that approval first has listed")
	if hosts := restarted(t, dir); hosts != "app.web1 db.web2 late.web1" {
		t.Errorf("the tasks have run on %s", hosts)
	}
}

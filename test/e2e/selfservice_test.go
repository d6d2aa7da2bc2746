package e2e

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

const selfServiceJobs = `
job "restart" {
  namespace   = "web"
  shared_with = ["qa"]
  param "password" {
    required  = true
    sensitive = true
  }
  task "hosts" {
    driver = "job"
    job    = "host"
    params = { password = params.password }
    shards { per_node = true }
    constraint {
      attribute = "label.role"
      value     = "web"
    }
  }
}

job "host" {
  namespace = "web"
  param "password" { required = true }
  task "confirm" {
    driver          = "approval"
    timeout         = "1h"
    approvers       = ["group:support"]
    exclude_starter = true
  }
  task "restart" {
    depends_on = ["confirm"]
    driver     = "shell"
    command    = "echo restarted with $ROTA_PARAM_PASSWORD of $${#ROTA_PARAM_PASSWORD} bytes"
  }
}

job "smoke-test" {
  namespace = "qa"
  after     = ["web/restart"]
  task "main" { command = "true" }
}
`

// hostFarm is a secured cluster with one server and some workers that have the label role=web.
type hostFarm struct {
	*cluster.Cluster
	t *testing.T
	// seen collects everything that the commands have printed.
	seen strings.Builder
}

func newHostFarm(t *testing.T, workers int) *hostFarm {
	f := &hostFarm{t: t, Cluster: cluster.Start(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t)})}
	token := f.JoinToken("farm", "--namespace", "*", "--label", "role=web")
	var started []*cluster.Node
	for i := range workers {
		started = append(started, f.StartWorker(fmt.Sprint("web", i+1), token))
	}
	f.WaitWorkers(started...)
	return f
}

// rota runs a command with a token, or with the key file if that is empty. It fails the test unless the command exits with
// the given code, and prints all of the texts.
func (f *hostFarm) rota(token, stdin string, args []string, code int, texts ...string) cluster.Result {
	f.t.Helper()
	r := f.StartCLIWith(f.Nodes[0], []string{"ROTA_TOKEN=" + token}, stdin, args...).Wait()
	f.seen.WriteString(r.Stdout + r.Stderr)
	for _, text := range append(texts, "") {
		if r.Code != code || !strings.Contains(r.Stdout+r.Stderr, text) {
			f.t.Fatalf("rota %s: want exit code %d and %q, got %+v", strings.Join(args, " "), code, text, r)
		}
	}
	return r
}

func (f *hostFarm) token(args string) string {
	return strings.TrimSpace(f.rota("", "", strings.Fields("token create "+args), 0).Stdout)
}

// awaitApprovals returns the called runs of a run once each of them waits for its approval.
func (f *hostFarm) awaitApprovals(id string, want int) (called []string) {
	cluster.Eventually(f.t, settleWithin, "the approvals", func() error {
		called = nil
		run, _, err := f.Client(0).Run(f.t.Context(), id, api.Read{})
		for i := 0; err == nil && i < len(run.Tasks[0].Items); i++ {
			if child, _, _ := f.Client(0).Run(f.t.Context(), run.Tasks[0].Items[i].Child, api.Read{}); len(child.Tasks) > 0 && child.Tasks[0].Request != nil {
				called = append(called, child.ID)
			}
		}
		if len(called) != want {
			return fmt.Errorf("%d runs wait (%w)", len(called), err)
		}
		return nil
	})
	return called
}

func TestSupportRestartsTwoOfFiveHosts(t *testing.T) {
	t.Parallel()
	const password = "correct-horse"
	f, words := newHostFarm(t, 5), strings.Fields
	f.rota("", selfServiceJobs, words("apply -"), 0)
	sam, kim := f.token("sam --role runner --job web/restart --group support"), f.token("kim --role runner --job web/restart --group support")
	auditor := f.token("auditor --role viewer")

	f.rota(sam, password, words("run web/restart --ask-param password --node "+f.Nodes[0].Name), 2, "constraint label.role = web is not met")
	id := strings.TrimSpace(f.rota(sam, password+"\n", words("run web/restart --ask-param password --node web2,web4 -q"), 0).Stdout)
	for _, called := range f.awaitApprovals(id, 2) {
		f.rota(sam, "", words("approve "+called), 1, "another person")
		f.rota(kim, "", words("approve "+called), 0)
	}
	masked := " | restarted with (redacted) of 13 bytes"
	if r := f.rota(sam, "", words("logs --follow "+id), 0, "web2"+masked, "web4"+masked); strings.Count(r.Stdout, masked) != 2 {
		t.Errorf("other hosts were restarted too:\n%s", r.Stdout)
	}
	cluster.Eventually(t, settleWithin, "the other team's job", func() error {
		if r := f.CLI(f.Nodes[0], "runs", "qa/smoke-test"); !strings.Contains(r.Stdout, "succeeded") {
			return errOf(r)
		}
		return nil
	})

	f.rota(auditor, "", words("audit --namespace web"), 0, "sam", "(on web2, web4)", "kim", "task confirm: approved")
	f.rota(auditor, "", words("runs -A --csv"), 0)
	f.rota(auditor, "", words("status "+id), 0, "started by sam", "web2, web4")
	if strings.Contains(f.seen.String(), password) {
		t.Errorf("a command has printed the password:\n%s", f.seen.String())
	}
	_ = filepath.WalkDir(f.Nodes[0].Dir, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Type().IsRegular() {
			if data, _ := os.ReadFile(path); bytes.Contains(data, []byte(password)) {
				t.Errorf("%s has the password", path)
			}
		}
		return nil
	})
}

//rota:suite long
func TestOneCommandOnManyHosts(t *testing.T) {
	t.Parallel()
	f, words := newHostFarm(t, 3), strings.Fields
	onWeb := func(flags string, command ...string) []string {
		return append(words("run --node-label role=web "+flags+" --"), command...)
	}
	f.rota("", "", onWeb("--dry-run", "false"), 0, "web1", "web3", "3 nodes")
	f.rota("", "", onWeb("", "echo", "a  b", "${1}"), 0, "web1 | a  b ${1}\n", "web3 | a  b ${1}\n", "Succeeded on 3 of 3 nodes.")
	f.rota("", "", onWeb("--parallel 1 --max-failures 0", `test "${ROTA_NODE}" != web2`), 1, "Succeeded on 1 of 3 nodes.", "failed (exit code 1): web2", "not started: web3")
	f.rota("", "", words("run --node web1 --timeout 1s -- sleep 60"), 1, "failed (timed out): web1")
	f.rota("", "", words("run -- uptime"), 2, "--all-nodes")
	f.rota("", "", onWeb("", `f() { echo "${1}_backup"; }; f orders`), 0, "web2 | orders_backup\n")

	const input = "\ufeffe\u0301 ${run.id} $${x}\r\n\x00 no line end"
	sum := fmt.Sprintf("web3 | %x", sha256.Sum256([]byte(input)))
	f.rota("", input, onWeb("", "sha256sum"), 2, "--stdin", "</dev/null")
	f.rota("", input, onWeb("--stdin", "sha256sum", "-"), 0, sum)
	f.rota("", input, onWeb("--stdin", "sha256sum; pwd"), 0, sum, "web1 | /\n")
	f.rota("", input, onWeb("--stdin", "#!/bin/sh -e\nsha256sum\necho ${PWD}"), 0, sum, "web1 | /\n")

	f.rota("", "", words("node label web3 role=db"), 0)
	var run api.Run
	if err := json.Unmarshal([]byte(f.rota("", "", onWeb("-o json", "seq 100000"), 0).Stdout), &run); err != nil || len(run.Nodes) != 2 {
		t.Fatalf("the run has the nodes %v: %v", run.Nodes, err)
	}
	if lines := strings.Count(f.rota("", "", words("logs "+run.ID), 0).Stdout, "\n"); lines != 200_000 {
		t.Errorf("the history has %d lines of output", lines)
	}
	f.rota("", "", words("runs"), 0, "seq 100000")
	f.rota("", "", words("audit"), 0, "on nodes with role=web as the node's job_user: seq 100000")
	if r := f.rota("", "", words("jobs -A"), 0); strings.Contains(r.Stdout, "command-") {
		t.Errorf("a job is left:\n%s", r.Stdout)
	}
}

//rota:suite long
func TestARollbackStaysOnTheChosenHosts(t *testing.T) {
	t.Parallel()
	f, words := newHostFarm(t, 2), strings.Fields
	f.rota("", `
job "deploy" {
  task "main" {
    command = "false"
    shards { per_node = true }
  }
  notify "job" {
    job = "rollback"
    on  = ["failure"]
  }
}
job "rollback" {
  task "main" {
    command = "true"
    shards { per_node = true }
  }
}`, words("apply -"), 0)
	f.rota("", "", words("run deploy --node web2 --wait"), 1)
	var runs api.List[model.Run]
	cluster.Eventually(t, settleWithin, "the rollback", func() (err error) {
		runs, err = f.Client(0).Runs(t.Context(), api.RunFilter{Namespace: model.DefaultNamespace, Job: "rollback"}, api.Page{}, api.Read{})
		if len(runs.Items) == 0 || !runs.Items[0].State.Ended() {
			return fmt.Errorf("it has not ended (%w)", err)
		}
		return nil
	})
	if nodes := runs.Items[0].Nodes; !slices.Equal(nodes, []string{"web2"}) {
		t.Errorf("the rollback ran on %v", nodes)
	}
}

//rota:suite long
func TestARunFailsWithoutANamedHost(t *testing.T) {
	t.Parallel()
	f, words := newHostFarm(t, 2), strings.Fields
	f.rota("", `
job "roll" {
  task "confirm" {
    driver  = "approval"
    timeout = "1h"
  }
  task "hosts" {
    depends_on = ["confirm"]
    driver     = "job"
    job        = "host"
    shards {
      per_node     = true
      max_parallel = 1
      max_failures = 0
    }
    constraint {
      attribute = "label.role"
      value     = "web"
    }
  }
}
job "host" {
  task "confirm" {
    driver  = "approval"
    timeout = "1h"
  }
}`, words("apply -"), 0)
	eventually := func(args, text string) {
		t.Helper()
		cluster.Eventually(t, settleWithin, args, func() error {
			if r := f.CLI(f.Nodes[0], words(args)...); !strings.Contains(r.Stdout, text) {
				return errOf(r)
			}
			return nil
		})
	}
	f.rota("", "", words("run roll --node web1,web2"), 0)
	f.rota("", "", words("node label web2 role=db"), 0)
	eventually("approve roll", "Approved")
	eventually("runs roll --state failed", "node web2 was selected for this run, but no longer meets")

	f.rota("", "", words("node label web2 role=web"), 0)
	f.rota("", "", words("retry roll"), 0)
	eventually("runs host", "running")
	f.rota("", "", words("node label web2 role=db"), 0) // while it is the turn of web1
	eventually("approve host", "Approved")
	eventually("runs roll --state failed", "node web2 no longer meets")
}

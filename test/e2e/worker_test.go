package e2e

import (
	"bytes"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
)

// onEdge restricts a job to the workers of the token that the tests create.
const onEdge = `constraint {
    attribute = "label.site"
    value     = "edge"
  }`

// workerJobs has the arguments directory and URL.
const workerJobs = `
job "graph" {
  ` + onEdge + `
  task "list" {
    driver  = "shell"
    command = "echo '[\"a\", \"b\", \"c\"]'"
  }
  task "each" {
    driver     = "shell"
    depends_on = ["list"]
    command    = "echo $ROTA_SHARD_ITEM $DB $REGION > %[1]s/$ROTA_SHARD_ITEM"
    env        = { DB = secret("db"), REGION = "${node.region}" }
    shards { items_from = "list" }
  }
  task "call" {
    driver     = "http"
    depends_on = ["each"]
    url        = "%[2]s/${secret("db")}"
  }
}

job "everywhere" {
  ` + onEdge + `
  task "main" {
    driver  = "shell"
    command = "touch %[1]s/on-$ROTA_NODE"
    shards { per_node = true }
  }
}

job "inbox" {
  constraint {
    attribute = "name"
    value     = "w1"
  }
  trigger "path" {
    path  = "%[1]s/inbox/*"
    delay = "1s"
  }
  task "main" {
    driver  = "shell"
    command = "touch %[1]s/triggered-$ROTA_NODE"
  }
}

job "long" {
  constraint {
    attribute = "name"
    value     = "w1"
  }
  task "main" {
    driver  = "shell"
    command = "echo begin >> %[1]s/long; until test -e %[1]s/gate; do sleep 0.05; done; echo end >> %[1]s/long"
  }
}
`

func awaitFile(t *testing.T, path, want string) {
	t.Helper()
	cluster.Eventually(t, settleWithin, path, func() error {
		got, err := os.ReadFile(path)
		if err == nil && string(got) != want {
			err = fmt.Errorf("it has %q, want %q", got, want)
		}
		return err
	})
}

// awaitLog waits until the log of one of the nodes contains a text.
func awaitLog(t *testing.T, text string, nodes ...*cluster.Node) {
	t.Helper()
	cluster.Eventually(t, settleWithin, "a line in the log", func() error {
		for _, n := range nodes {
			if strings.Contains(n.Log(), text) {
				return nil
			}
		}
		return fmt.Errorf("no log contains %q", text)
	})
}

// touch writes an empty file whose timestamp is not earlier than the call. The kernel stamps files with a clock that lags
// by up to one tick, so a file could otherwise seem older than a job that was applied just before.
func touch(t *testing.T, path string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		t.Fatal(err)
	}
	called := time.Now()
	cluster.Eventually(t, settleWithin, "a current timestamp", func() error {
		if err := os.WriteFile(path, nil, 0o600); err != nil {
			t.Fatal(err)
		}
		info, err := os.Stat(path)
		if err == nil && info.ModTime().Before(called) {
			return fmt.Errorf("%s has the time %s", path, info.ModTime())
		}
		return err
	})
}

func TestJobsRunOnWorkers(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{KeyFile: cluster.NewKeyFile(t), LogLevel: "debug"})
	token := c.JoinToken("edge", "--namespace", "default", "--region", "north", "--label", "site=edge")
	w1, w2 := c.StartWorker("w1", token), c.StartWorker("w2", token)
	calls := make(chan string, 1)
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { calls <- r.URL.Path }))
	defer server.Close()
	dir, n := t.TempDir(), c.Followers()[0]
	putSecret(t, c, n, "db", theSecret)
	if r := c.StartCLI(n, fmt.Sprintf(workerJobs, dir, server.URL), "apply", "-").Wait(); r.Code != 0 {
		t.Fatalf("%+v", r)
	}

	ask(t, c, n, "run", "--wait", "graph")
	for _, item := range []string{"a", "b", "c"} {
		awaitFile(t, filepath.Join(dir, item), item+" "+theSecret+" north\n")
	}
	if got := <-calls; got != "/"+theSecret {
		t.Errorf("the http driver has called %q", got)
	}
	ask(t, c, n, "run", "--wait", "everywhere")
	if ran, _ := filepath.Glob(filepath.Join(dir, "on-*")); len(ran) != 2 {
		t.Errorf("a per_node task ran as %v, want it on w1 and w2", ran)
	}
	touch(t, filepath.Join(dir, "inbox", "file"))
	awaitFile(t, filepath.Join(dir, "triggered-w1"), "")

	// One process outlasts an upgrade of its worker, a crash of that worker's agent, and the loss of each server in turn.
	run := runJob(t, n.Client(), "long")
	awaitFile(t, filepath.Join(dir, "long"), "begin\n")
	w1.Signal(syscall.SIGHUP)
	awaitLog(t, "incarnation=2", c.Nodes...)
	w1.KillAgent()
	awaitLog(t, "incarnation=3", c.Nodes...)
	for _, server := range c.Nodes {
		server.Restart()
		c.WaitReady()
	}
	touch(t, filepath.Join(dir, "gate"))
	cluster.Eventually(t, settleWithin, "the end of the run", func() error {
		if got := status(t, c, n, run); got.State != model.RunSucceeded {
			return fmt.Errorf("it is %s", got.State)
		}
		return nil
	})
	awaitFile(t, filepath.Join(dir, "long"), "begin\nend\n")

	for _, w := range []*cluster.Node{w1, w2} {
		w.Stop()
		checkNoSecretOnDisk(t, w)
	}
}

//rota:suite long
func TestAWorkerPollsForAnExpectedBody(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t)})
	c.StartWorker("w1", c.JoinToken("edge", "--namespace", "default", "--label", "site=edge"))
	var calls atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "step ", calls.Add(1)) }))
	defer server.Close()
	job := `job "export" {
		` + onEdge + `
		task "wait" {
			driver        = "http"
			url           = "` + server.URL + `"
			expected_body = "step [2-9]"
			poll {
				every   = "10s"
				timeout = "1m"
			}
		}
	}`
	if r := c.StartCLI(c.Nodes[0], job, "apply", "-").Wait(); r.Code != 0 {
		t.Fatalf("%+v", r)
	}
	ask(t, c, c.Nodes[0], "run", "--wait", "export")
	if calls.Load() != 2 {
		t.Errorf("the task has sent %d requests, want 2", calls.Load())
	}
}

func checkNoSecretOnDisk(t *testing.T, w *cluster.Node) {
	t.Helper()
	if strings.Contains(w.Log(), theSecret) {
		t.Errorf("the log of %s has the secret", w.Name)
	}
	err := filepath.WalkDir(w.Dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		data, err := os.ReadFile(path)
		if bytes.Contains(data, []byte(theSecret)) {
			t.Errorf("%s has the secret", path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

// TestWorkersAreRefused checks that both sides name the cause, and that the worker exits so that it is not restarted.
func TestWorkersAreRefused(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t)})
	other := cluster.Start(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t)})
	server := c.Nodes[0]
	refused := func(w *cluster.Node, cause string) {
		t.Helper()
		if err := w.Wait(settleWithin); err != nil {
			t.Fatal(err)
		}
		if w.ExitCode() != 3 || !strings.Contains(w.Log(), cause) {
			t.Errorf("%s has exited with %d, want 3 and %q:\n%s", w.Name, w.ExitCode(), cause, w.Log())
		}
		awaitLog(t, cause, server)
	}
	token := c.JoinToken("good", "--namespace", "*")
	original := c.StartWorker("original", token)

	revoked := c.JoinToken("revoked", "--namespace", "*")
	ask(t, c, server, "token", "revoke", "revoked")
	viewer := filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(viewer, []byte(ask(t, c, server, "token", "create", "viewer", "--role", "viewer").Stdout), 0o600); err != nil {
		t.Fatal(err)
	}
	for cause, w := range map[string]*cluster.Node{
		"join token expired expired at":           c.NewWorker("a", c.JoinToken("expired", "--namespace", "*", "--expires", "1ms")),
		"join token revoked was revoked":          c.NewWorker("b", revoked),
		"join token was made for another cluster": c.NewWorker("c", other.JoinToken("foreign", "--namespace", "*")),
		"has the role viewer":                     c.NewWorker("d", viewer),
		"the name n1 belongs to another node":     c.NewWorker("n1", token),
	} {
		w.Start()
		refused(w, cause)
	}

	clone := c.NewWorker("clone", token)
	identity, err := os.ReadFile(filepath.Join(original.Dir, "worker.json"))
	if err == nil {
		err = os.WriteFile(filepath.Join(clone.Dir, "worker.json"), identity, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	clone.Start()
	refused(clone, "is a copy of the directory of worker original")
	c.WaitWorkers(original)

	leaving := c.StartWorker("leaving", token, "--leave-on-stop")
	leaving.Stop()
	if log := leaving.Log(); strings.Contains(log, "was removed") {
		t.Errorf("a worker that leaves has logged its removal as a problem:\n%s", log)
	}
	leaving.Start()
	c.WaitWorkers(leaving)

	ask(t, c, server, "node", "remove", "original")
	refused(original, "worker original was removed")
}

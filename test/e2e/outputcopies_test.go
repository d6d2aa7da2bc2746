package e2e

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
	"github.com/rota-scheduler/rota/test/cluster"
)

const copiedJobs = `
job "copied" {
  ` + onEdge + `
  task "main" {
    driver  = "shell"
    env     = { KEY = secret("key") }
    command = "echo key=$KEY; seq 1 200000; echo 'an ERROR' >&2"
  }
}

job "private" {
  ` + onEdge + `
  copy_output = false
  task "main" {
    driver  = "shell"
    command = "echo confidential; seq 1 5000"
  }
}

job "endless" {
  ` + onEdge + `
  task "main" {
    driver  = "shell"
    command = "seq 1 5000; sleep 600"
  }
}
`

func sequence(n int) string {
	var b strings.Builder
	for i := 1; i <= n; i++ {
		fmt.Fprintln(&b, i)
	}
	return b.String()
}

// copiesOn returns the contents of the copies that servers hold, by path.
func copiesOn(nodes ...*cluster.Node) map[string]string {
	files := map[string]string{}
	for _, n := range nodes {
		_ = filepath.WalkDir(filepath.Join(n.Dir, "copies"), func(path string, _ fs.DirEntry, _ error) error {
			if text, err := os.ReadFile(path); err == nil {
				files[path] = string(text)
			}
			return nil
		})
	}
	return files
}

// holdersOf returns the servers that have a copy of a run's output.
func holdersOf(run string, nodes ...*cluster.Node) (holders []*cluster.Node) {
	for _, n := range nodes {
		copies := filepath.Join(n.Dir, "copies", "*", run+".*")
		segments, _ := filepath.Glob(filepath.Join(copies, "stdout.*"))
		packs, _ := filepath.Glob(copies + outputfs.PackSuffix)
		if len(segments)+len(packs) > 0 {
			holders = append(holders, n)
		}
	}
	return holders
}

func wantCLI(t *testing.T, r cluster.Result, code int, stdout, inStderr string) {
	t.Helper()
	if r.Code != code || r.Stdout != stdout || !strings.Contains(r.Stderr, inStderr) {
		t.Errorf("exit code %d, want %d; stdout has %d bytes, want %d: %.200q; stderr: %s", r.Code, code, len(r.Stdout), len(stdout), r.Stdout, r.Stderr)
	}
}

//rota:suite long
func TestOutputOutlivesItsWorker(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{KeyFile: cluster.NewKeyFile(t)})
	first := c.Nodes[0]
	w := c.StartWorker("w1", c.JoinToken("edge", "--namespace", "default", "--label", "site=edge"))
	for _, r := range []cluster.Result{c.StartCLI(first, "hunter2-hunter2", "secret", "put", "key").Wait(), c.StartCLI(first, copiedJobs, "apply", "-").Wait()} {
		if r.Code != 0 {
			t.Fatalf("%+v", r)
		}
	}
	endless := runJob(t, first.Client(), "endless")
	var runs []string
	for _, job := range []string{"private", "copied", "copied"} {
		runs = append(runs, runJob(t, first.Client(), job))
		ask(t, c, first, "logs", "-f", runs[len(runs)-1])
	}
	whole := ask(t, c, first, "logs", runs[2]).Stdout
	if !strings.HasSuffix(whole, sequence(200000)+"an ERROR\n") {
		t.Fatalf("the worker has %d bytes", len(whole))
	}
	search := func(n *cluster.Node) {
		t.Helper()
		wantCLI(t, c.CLI(n, "logs", runs[1], "--grep", "^12345.?$", "--lines", "100000"), 0, sequence(123459)[len(sequence(123449)):], "")
		wantCLI(t, c.CLI(n, "logs", "copied", "--grep", "error", "-i"), 0, runs[1]+" main/0 #1: an ERROR\n"+runs[2]+" main/0 #1: an ERROR\n", "")
		wantCLI(t, c.CLI(n, "logs", "copied", "--grep", "hunter2"), 1, "", "o line matches")
		wantCLI(t, c.CLI(n, "logs", runs[1], "--lines", "2", "--since", "1h"), 0, "199999\n200000\nan ERROR\n", "")
	}
	search(first)
	cluster.Eventually(t, settleWithin, "the copies", func() error {
		for path := range copiesOn(c.Nodes...) {
			if filepath.Base(path) == "partial" && !strings.Contains(path, endless) {
				return errors.New(path)
			}
		}
		if len(holdersOf(runs[2], c.Nodes...)) != 1 || len(holdersOf(endless, c.Nodes...)) != 1 {
			return errors.New("no server has them")
		}
		return nil
	})
	for path, text := range copiesOn(c.Nodes...) {
		if strings.Contains(text, "hunter2") || strings.Contains(text, "confidential") {
			t.Errorf("%s has output that must not be copied", path)
		}
	}

	w.Kill()
	w.Wipe()
	for _, n := range c.Nodes {
		wantCLI(t, c.CLI(n, "logs", runs[2]), 0, whole, "")
		search(n)
	}
	wantCLI(t, c.CLI(first, "logs", endless), 1, sequence(5000), "the last lines may be missing")
	if r := c.CLI(first, "logs", runs[0]); r.Code != 1 || !strings.Contains(r.Stderr, "last 4 KiB remain: its node is unreachable, and the job sets copy_output = false") {
		t.Errorf("the job that opts out: exit code %d: %s", r.Code, r.Stderr)
	}

	holder := holdersOf(runs[2], c.Nodes...)[0]
	ask(t, c, first, "node", "drain", "--wait", holder.Name)
	holder.Kill()
	wantCLI(t, c.CLI(c.Up()[0], "logs", runs[2]), 0, whole, "")
}

const storedJob = `
job "stored" {
  ` + onEdge + `
  overlap = "allow"
  task "main" {
    driver  = "shell"
    command = "seq 1 20000"
  }
}
`

//rota:suite long
func TestOutputStore(t *testing.T) {
	t.Parallel()
	store := cluster.StartS3(t)
	key := cluster.NewKeyFile(t)
	c := cluster.New(t, cluster.Options{Nodes: 1, KeyFile: key})
	server := c.Nodes[0]
	server.Set(fmt.Sprintf("key_file = %q\n%s", key, store.Settings()))
	server.Start()
	c.WaitReady()
	w := c.StartWorker("w1", c.JoinToken("edge", "--namespace", "default", "--label", "site=edge"))
	if r := c.StartCLI(server, storedJob, "apply", "-").Wait(); r.Code != 0 {
		t.Fatalf("%+v", r)
	}

	// Jobs and drains finish while the store responds to nothing.
	store.Freeze()
	const load = 50
	var runs []string
	for range load {
		runs = append(runs, runJob(t, server.Client(), "stored"))
	}
	for _, run := range runs[load-2:] {
		ask(t, c, server, "logs", "-f", run)
	}
	ask(t, c, server, "node", "drain", "--wait", "w1")
	w.Kill()
	w.Wipe()
	wantCLI(t, c.CLI(server, "logs", runs[0]), 0, sequence(20000), "")
	cluster.Eventually(t, 2*settleWithin, "health to report the store", func() error {
		if r := c.CLI(server, "health"); !strings.Contains(r.Stdout, "cannot use the output store") {
			return errors.New(r.Stdout)
		}
		return nil
	})

	store.Thaw()
	cluster.Eventually(t, 2*settleWithin, "the copies to move to the store", func() error {
		keys, err := store.Keys()
		if left := len(copiesOn(server)); err != nil || len(keys) != load || left > 0 {
			return errors.Join(err, fmt.Errorf("the store has %d objects, and the server %d files", len(keys), left))
		}
		return nil
	})
	wantCLI(t, c.CLI(server, "logs", runs[1]), 0, sequence(20000), "")
	if r := c.CLI(server, "logs", "stored", "--grep", "^777$", "--runs", "100"); r.Code != 0 || strings.Count(r.Stdout, ": 777\n") != load {
		t.Errorf("searching the store: %+v", r)
	}
}

//rota:suite long
func TestTheOutputOfARunThatLeavesMemoryAtOnceIsCopied(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t)})
	server := c.Nodes[0]
	w := c.StartWorker("w1", c.JoinToken("edge", "--namespace", "default", "--label", "site=edge"))
	apply(t, c, `job "brief" {
  `+onEdge+`
  history { runs = 1 }
  task "main" {
    command = "seq"
    args    = ["3000"]
  }
}`)
	var runs []string
	for range 5 {
		runs = append(runs, runJob(t, server.Client(), "brief"))
		waitRun(t, server.Client(), runs[len(runs)-1])
	}
	ask(t, c, server, "delete", "brief")
	ask(t, c, server, "node", "drain", "w1", "--wait")
	w.Kill()
	for _, id := range runs {
		wantCLI(t, c.CLI(server, "logs", id), 0, sequence(3000), "")
	}
}

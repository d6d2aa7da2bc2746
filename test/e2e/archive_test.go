package e2e

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

const archivedJobs = `
job "sync" {
  history { runs = 1 }
  param "customer" { default = "nobody" }
  task "pull" {
    driver  = "shell"
    env     = { KEY = secret("key") }
    command = "echo first line $KEY; seq 5000; echo $KEY; [ $ROTA_PARAM_CUSTOMER = nobody ]"
  }
}`

// past runs commands against one node.
type past struct {
	t *testing.T
	c *cluster.Cluster
	n *cluster.Node
}

// expect waits until a command has an exit code, and its output matches a pattern. It returns the standard output.
func (p past) expect(code int, pattern string, args ...string) (stdout string) {
	p.t.Helper()
	cluster.Eventually(p.t, settleWithin, "rota "+strings.Join(args, " "), func() error {
		r := p.c.CLI(p.n, args...)
		stdout = r.Stdout
		if output := r.Stdout + r.Stderr; r.Code != code || !regexp.MustCompile("(?s)"+pattern).MatchString(output) || strings.Contains(output, "hunter2") {
			return fmt.Errorf("exit code %d, want %d and %s:\n%.2000s", r.Code, code, pattern, output)
		}
		return nil
	})
	return stdout
}

// startWithPast starts a cluster with a failed run in its archive, and returns the ID of that run.
func startWithPast(t *testing.T, opts cluster.Options) (past, string) {
	c := cluster.Start(t, opts)
	p := past{t, c, c.Nodes[0]}
	clusterOf(t, c)
	if r := c.StartCLI(p.n, "hunter2-value", "secret", "put", "key").Wait(); r.Code != 0 {
		t.Fatalf("%+v", r)
	}
	apply(t, c, archivedJobs)
	id := strings.TrimSpace(p.expect(0, "", "run", "sync", "-q", "--param", "customer=acme"))
	waitRun(t, c.Client(0), id)
	p.expect(0, "", "run", "sync", "--wait")
	p.expect(0, "Archived", "status", id)
	return p, id
}

func TestAnArchivedRunIsReadLikeAnyOther(t *testing.T) {
	t.Parallel()
	p, id := startWithPast(t, cluster.Options{KeyFile: cluster.NewKeyFile(t)})
	p.c.Nodes[1].Restart() // it now reads from its file, and the others from their queues
	p.c.WaitReady()
	for _, n := range p.c.Nodes {
		p.n = n
		p.expect(0, "^RUN.*\n"+id+"[^\n]*failed[^\n]*\n$", "runs", "--failed", "--since", "24h")
		p.expect(0, "started by .*exit code 1", "status", id[:20])
		p.expect(0, `^first line \(redacted\)\n1\n.*5000\n`, "logs", id)
		p.expect(0, "failed", "shards", id, "pull")
		p.expect(0, "exit code 1.*rota run sync --time [^ ]+ --param customer=acme", "why", id)
	}
	p.expect(1, "archived.*rota run sync --time [^ ]+ --param customer=acme", "retry", id)
	p.expect(0, "does not read the archive", "runs", "-n", "0")
	p.expect(0, "2 runs that no schedule started: 1 succeeded, 1 failed", "account", "sync")
	p.expect(0, "pull.* 1 +0 ", "trend", "sync", "pull")
	// IDs begin with the time, and this prefix changes only every 17 minutes.
	if prefix := id[:api.MinRunID]; strings.Contains(p.expect(0, "", "runs", "-n", "1"), "\n"+prefix) {
		for _, command := range []string{"status", "retry", "erase"} {
			p.expect(2, "ambiguous", command, prefix)
		}
	}

	p.expect(0, "", "delete", "sync")
	rows, err := csv.NewReader(strings.NewReader(p.expect(0, id, "runs", "sync", "--param", "customer=acme", "--csv"))).ReadAll()
	if err != nil || len(rows) != 2 || rows[1][14] != `{"customer":"acme"}` {
		t.Fatalf("%q, %v", rows, err)
	}
	p.expect(0, id, "runs", "--started-by", rows[1][6])
	p.expect(0, "No runs match", "runs", "--started-by", "somebody else")

	token := strings.TrimSpace(p.expect(0, "", "token", "create", "team", "--role", "operator", "--namespace", "team", "--isolated"))
	for _, args := range [][]string{{"status", id}, {"logs", id}, {"why", id}, {"retry", id}, {"erase", id}, {"runs", "--namespace", "*", "--since", "1d"}} {
		r := p.c.StartCLIWith(p.n, []string{"ROTA_KEY_FILE=", "ROTA_TOKEN=" + token}, "", args...).Wait()
		if output := r.Stdout + r.Stderr; strings.Contains(output, "sync") || r.Stdout != "" && args[0] != "runs" || strings.Contains(output, "401") {
			t.Errorf("rota %s with an isolated token: %+v", args, r)
		}
	}

	p.expect(0, "would erase run "+id, "erase", id)
	p.expect(0, "Archived", "status", id)
	p.expect(0, "Erased 2 runs", "erase", "--job", "sync", "--yes")
	for _, n := range p.c.Nodes {
		p.n = n
		p.expect(1, "no run or job", "logs", id)
		p.expect(0, "may be incomplete", "runs", "sync")
	}
	p.expect(0, "erase_history +job sync", "audit")
}

// relatedJobs pass a parameter through a call and then a notify block. Each keeps one run in memory.
const relatedJobs = `
job "migrate" {
  history { runs = 1 }
  param "password" { default = "" }
  task "call" {
    driver = "job"
    job    = "login"
    params = { password = params.password }
  }
  task "check" {
    depends_on = ["call"]
    driver     = "shell"
    command    = "test $ROTA_PARAM_PASSWORD = other"
  }
}
job "login" {
  history { runs = 1 }
  param "password" { default = "" }
  task "main" { command = "true" }
  notify "job" {
    on     = ["success"]
    job    = "record"
    params = { password = params.password }
  }
}
job "record" {
  history { runs = 1 }
  param "password" { default = "" }
  task "main" { command = "true" }
}`

//rota:suite long
func TestEraseIncludesTheRunsThatReceivedTheParams(t *testing.T) {
	t.Parallel()
	const password = "pw-4711-c09d7e"
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	p := past{t, c, c.Nodes[0]}
	clusterOf(t, c)
	apply(t, c, relatedJobs)
	recorded := func(runs int) {
		p.expect(0, fmt.Sprintf("(record,.*succeeded.*){%d}", runs), "runs", "record", "--csv")
	}
	id := strings.TrimSpace(p.expect(0, "", "run", "migrate", "-q", "--param", "password="+password))
	waitRun(t, c.Client(0), id)
	recorded(1)
	p.expect(1, "failed", "retry", id, "--latest", "--wait")
	recorded(2)
	p.expect(0, "", "run", "migrate", "--wait", "--param", "password=other")
	recorded(3)
	p.expect(0, "", "run", "login", "--wait", "--param", "password=by-hand")
	recorded(4)
	p.n.Restart() // it writes the archive
	c.WaitReady()

	p.expect(0, "would erase run "+id+".* 5 related runs:.*job login.*job record.*job migrate.*Nothing was changed", "erase", id)
	p.expect(0, "Erased run "+id+".* 5 related runs", "erase", id, "--yes")
	if rows := p.expect(0, "", "runs", "--csv"); strings.Contains(rows, password) || strings.Count(rows, "other") != 3 {
		t.Errorf("after the erasure of a run:\n%s", rows)
	}
	cluster.Eventually(t, settleWithin, "the removal from the archive's files", func() error {
		for path, data := range contentsOf(filepath.Join(p.n.Dir, "history")) {
			if containsInAnyForm(slices.Concat(data, zstdFramesIn(data)), password) {
				return fmt.Errorf("the password is in %s", path)
			}
		}
		return nil
	})
	p.expect(0, "Erased 1 run of job migrate, and 2 related runs", "erase", "--job", "migrate", "--yes")
	if rows := p.expect(0, "", "runs", "--csv"); strings.Contains(rows, "other") || strings.Count(rows, "by-hand") != 2 {
		t.Errorf("after the erasure of a job:\n%s", rows)
	}
}

//rota:suite long
func TestTheArchiveOutlivesItsCluster(t *testing.T) {
	t.Parallel()
	keyFile := cluster.NewKeyFile(t)
	old, id := startWithPast(t, cluster.Options{KeyFile: keyFile})
	for _, n := range old.c.Nodes {
		n.Kill() // the run is only in its log
	}
	old.expect(0, "", "recover", "--data-dir", old.n.Dir, "--lost", "n2", "--lost", "n3", "--yes", "--others-are-off")
	old.n.Start()
	old.expect(0, "^RUN.*\n"+id+"[^\n]*\n$", "runs", "--failed")
	backup := filepath.Join(t.TempDir(), "backup")
	queued := strings.TrimSpace(old.expect(0, "", "run", "sync", "-q"))
	waitRun(t, old.n.Client(), queued)
	old.expect(0, "", "delete", "sync")
	old.expect(0, "Archived", "status", queued)
	old.expect(0, "", "backup", "save", backup)
	old.n.Kill()

	c := cluster.Start(t, cluster.Options{KeyFile: keyFile})
	clusterOf(t, c)
	p := past{t, c, c.Followers()[0]}
	p.expect(0, "secrets +1\n.*archive +3 runs, .*archive period", "backup", "inspect", backup)
	p.expect(2, "from another cluster", "backup", "restore", "--archive-only", backup)
	p.expect(0, "^Restored 0 jobs and 3 runs", "backup", "restore", backup)
	for _, n := range c.Nodes {
		p.n = n
		p.expect(0, "Archived", "status", id)
		p.expect(0, "Archived", "status", queued)
	}
	p.expect(0, "^OK[^\n]*\n", "health")
}

func TestAScheduledBackupBringsBackTheArchive(t *testing.T) {
	t.Parallel()
	keyFile, dir := cluster.NewKeyFile(t), t.TempDir()
	old, id := startWithPast(t, cluster.Options{Nodes: 1, KeyFile: keyFile})
	old.n.Set(fmt.Sprintf("key_file = %q\nbackup {\n  dir = %q\n}\n", keyFile, dir))
	old.n.Restart()
	var backups, parts []string
	cluster.Eventually(t, settleWithin, "a scheduled backup", func() error {
		backups, _ = filepath.Glob(filepath.Join(dir, "*.backup")) // the patterns are valid
		parts, _ = filepath.Glob(filepath.Join(dir, "*", "*.records"))
		if len(backups) != 1 || len(parts) != 1 {
			return fmt.Errorf("there are %q and %q", backups, parts)
		}
		return nil
	})
	old.expect(0, "archive +1 run, .*archive files +1 in", "backup", "inspect", backups[0])

	if err := os.RemoveAll(filepath.Join(old.n.Dir, "history")); err != nil {
		t.Fatal(err)
	}
	old.expect(1, "no server can fill.*--archive-only", "health")
	old.expect(0, "may lack runs", "backup", "save", filepath.Join(t.TempDir(), "incomplete"))
	old.expect(0, "^Added 1 run", "backup", "restore", "--archive-only", backups[0])
	old.expect(0, "Archived", "status", id)
	old.n.Kill()

	c := cluster.Start(t, cluster.Options{Nodes: 1, KeyFile: keyFile})
	clusterOf(t, c)
	p, away := past{t, c, c.Nodes[0]}, filepath.Join(t.TempDir(), "away")
	if err := os.Rename(parts[0], away); err != nil {
		t.Fatal(err)
	}
	for _, command := range []string{"inspect", "restore"} {
		p.expect(2, filepath.Base(parts[0])+" does not exist.*--partial", "backup", command, backups[0])
	}
	p.expect(0, "no jobs", "jobs")
	p.expect(0, "Restored 1 job.*some archived runs are missing", "backup", "restore", "--partial", backups[0])
	p.expect(0, "may be incomplete", "runs", "sync", "--since", "1d")
	if err := os.Rename(away, parts[0]); err != nil {
		t.Fatal(err)
	}
	p.expect(0, "^Added 1 run[^\n]*\n$", "backup", "restore", "--archive-only", backups[0])
	p.expect(0, "Archived", "status", id)
	p.expect(0, "^OK[^\n]*\n", "health")
}

func TestAnIdempotencyKeyOutlastsMemory(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	p, charges := past{t, c, c.Nodes[0]}, filepath.Join(t.TempDir(), "charges")
	job := fmt.Sprintf("job \"invoice\" {\n history { runs = 1 }\n task \"t\" {\n driver = \"shell\"\n command = \"echo $ROTA_RUN_ID >> %s\"\n }\n}", charges)
	if r := c.StartCLI(p.n, job, "apply", "-").Wait(); r.Code != 0 {
		t.Fatalf("%+v", r)
	}
	first := strings.TrimSpace(p.expect(0, "", "run", "invoice", "--idempotency-key", "42", "--wait", "-q"))
	for range 3 {
		p.expect(0, "", "run", "invoice", "--wait")
	}
	p.expect(0, `"archived": true`, "status", first, "-o", "json")
	p.expect(0, first+".*succeeded", "run", "invoice", "--idempotency-key", "42", "--wait")
	p.expect(2, "different request", "run", "invoice", "--idempotency-key", "42", "--in", "1h")
	delayed := []string{"run", "invoice", "--idempotency-key", "43", "--wait", "-q", "--tz", "UTC", "--at", time.Now().UTC().Add(15 * time.Second).Format(time.TimeOnly)}
	if once, again := c.CLI(p.n, delayed...), c.CLI(p.n, delayed...); once.Code != 0 || again.Code != 0 || again.Stdout != once.Stdout {
		t.Errorf("a time of day that has passed changes the request: %+v, and then %+v", once, again)
	}
	if text, _ := os.ReadFile(charges); strings.Count(string(text), "\n") != 5 {
		t.Errorf("the runs are:\n%s", text)
	}
}

func TestAFailedPushThatHasLeftMemoryStaysARepeat(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	p := past{t, c, c.Nodes[0]}
	const job = `job "deploy" {
  history { runs = 2 }
  param "ref" { required = true }
  param "after" { required = true }
  trigger "call" { params = ["ref", "after"] }
  task "t" {
    when    = params.ref == "refs/heads/main"
    command = "test"
    args    = [params.after, "!=", "aaa"]
  }
}`
	if r := c.StartCLI(p.n, job, "apply", "-").Wait(); r.Code != 0 {
		t.Fatalf("%+v", r)
	}
	push := func(branch, commit string) (called api.Called) {
		body := asJSON(map[string]string{"ref": "refs/heads/" + branch, "after": commit})
		req, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, p.n.Addr(c)+"/v1/jobs/deploy/call", strings.NewReader(body))
		req.Header = http.Header{"Content-Type": {"application/json"}, "X-Github-Event": {"push"}}
		resp, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		if err := json.NewDecoder(resp.Body).Decode(&called); err != nil {
			t.Fatal(err)
		}
		p.expect(0, `State +(succeeded|failed|skipped)`, "status", called.RunID)
		return called
	}
	failed, deployed := push("main", "aaa").RunID, push("main", "bbb").RunID
	for i := range 4 {
		push("feature", fmt.Sprint("ccc", i))
	}
	p.expect(0, `"archived": true`, "status", failed, "-o", "json")
	if again := push("main", "aaa"); !again.Repeated || again.RunID != failed {
		t.Errorf("the old commit has run after run %s: %+v", deployed, again)
	}
}

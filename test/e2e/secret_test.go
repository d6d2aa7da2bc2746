package e2e

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// theSecret is long enough to stand nowhere by chance.
const theSecret = "s3cret-6f1d0a9be2c74d55"

// showJob hands what it gets of a secret to a file outside of the data dirs.
const showJob = `
job "show" {
  task "main" {
    driver  = "shell"
    command = "printf '%%s\\n' \"$DB\" >> %[1]s"
    env     = { DB = secret("db") }
  }
`

// secretJobs hand it to servers as well.
const secretJobs = showJob + `
  notify "webhook" {
    on     = ["success"]
    url    = "%[2]s/${secret("path")}"
    secret = secret("sign")
  }
}

job "long" {
  task "main" {
    driver  = "shell"
    command = "until test -e %[1]s.gate; do sleep 0.05; done; printf 'long %%s\\n' \"$DB\" >> %[1]s"
    env     = { DB = secret("db") }
  }
}

job "call" {
  task "main" {
    driver  = "http"
    method  = "POST"
    url     = "%[3]s/x?key=${secret("db")}"
    headers = { Authorization = "Bearer ${secret("db")}" }
    body    = "body ${secret("db")}"
  }
}
`

func putSecret(t *testing.T, c *cluster.Cluster, n *cluster.Node, name, value string, flags ...string) {
	t.Helper()
	if r := c.StartCLI(n, value+"\n", append([]string{"secret", "put", name}, flags...)...).Wait(); r.Code != 0 {
		t.Fatalf("%+v", r)
	}
}

// showSecret runs the job on the cluster, and returns what it was given.
func showSecret(t *testing.T, c *cluster.Cluster, file string) string {
	t.Helper()
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	ask(t, c, c.Up()[0], "run", "--wait", "show")
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(string(text))
}

// TestSecretsReachJobsAlone: those of their namespace and its receivers, in plain; no file of any node has
// the value, and no log.
func TestSecretsReachJobsAlone(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{KeyFile: cluster.NewKeyFile(t), LogLevel: "debug"})
	calls := make(chan string, 1)
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body := new(bytes.Buffer)
		_, _ = body.ReadFrom(r.Body) // what is missing shows
		calls <- r.Header.Get("Authorization") + " " + r.FormValue("key") + " " + body.String()
	}))
	defer server.Close()
	hooks, file := newHookServer(t, 0), filepath.Join(t.TempDir(), "shown")
	follower := c.Followers()[0]
	jobs := fmt.Sprintf(secretJobs, file, hooks.URL, server.URL)
	if r := c.StartCLI(follower, jobs, "apply", "-").Wait(); r.Code != 0 || !strings.Contains(r.Stderr, "rota secret put db") {
		t.Fatalf("before the secrets are there: %+v", r)
	}
	for name, value := range map[string]string{"db": theSecret, "path": theSecret, "sign": hookSecret} {
		putSecret(t, c, follower, name, value)
	}
	if got := showSecret(t, c, file); got != theSecret {
		t.Errorf("the job got %q", got)
	}
	ask(t, c, follower, "run", "--wait", "call")
	if got, want := <-calls, fmt.Sprintf("Bearer %[1]s %[1]s body %[1]s", theSecret); got != want {
		t.Errorf("the server got %q", got)
	}

	ask(t, c, follower, "run", "long")
	cluster.Eventually(t, settleWithin, "the long job", func() error {
		if n := len(processesWith(file + ".gate")); n == 0 {
			return fmt.Errorf("no process of it")
		}
		return nil
	})
	for _, n := range c.Nodes {
		newAgent(t, n, n.KillAgent)
	}
	c.WaitReady()
	if got := showSecret(t, c, file); got != theSecret {
		t.Errorf("after a restart the job got %q", got)
	}
	if err := os.WriteFile(file+".gate", nil, 0o600); err != nil {
		t.Fatal(err)
	}
	cluster.Eventually(t, settleWithin, "the end of the long job", func() error {
		if text, err := os.ReadFile(file); !strings.Contains(string(text), "long "+theSecret) {
			return fmt.Errorf("%q, %v", text, err)
		}
		return nil
	})
	waitDelivered(t, c, "show")
	if n := len(hooks.requests()); n != 2 {
		t.Errorf("%d notifications arrived", n)
	}
	refusedElsewhere(t, c, jobs)
	for _, n := range c.Nodes {
		for _, value := range []string{theSecret, hookSecret} {
			if found := filesWith(t, n, value); len(found) > 0 {
				t.Errorf("%s is in %q", value, found)
			}
		}
		if found := filesWith(t, n, "${secrets.db}"); len(found) == 0 {
			t.Error("the search does not find what is there")
		}
	}
}

// refusedElsewhere runs a job in a namespace without the secret.
func refusedElsewhere(t *testing.T, c *cluster.Cluster, jobs string) {
	t.Helper()
	n := c.Up()[0]
	if r := c.StartCLI(n, jobs, "apply", "--namespace", "ops", "-").Wait(); r.Code != 0 || !strings.Contains(r.Stderr, "rota secret put --namespace ops db") {
		t.Errorf("%+v", r)
	}
	r := c.CLI(n, "run", "-q", "--wait", "--namespace", "ops", "show")
	if why := ask(t, c, n, "status", strings.TrimSpace(r.Stdout)).Stdout; r.Code == 0 || !strings.Contains(why, "secret db: not found in the namespace ops") {
		t.Errorf("%+v\n%s", r, why)
	}
}

// filesWith returns the files of a node's data dir that hold a text, or hold it as JSON writes bytes, and
// its log if that does.
func filesWith(t *testing.T, n *cluster.Node, text string) (found []string) {
	t.Helper()
	if containsInAnyForm([]byte(n.Log()), text) {
		found = append(found, "the log of "+n.Name)
	}
	for path, data := range contentsOf(n.Dir) {
		if containsInAnyForm(data, text) {
			found = append(found, path)
		}
	}
	return found
}

// TestSecretsAndTokensOutliveTheirKey: a rotation of the key file takes them along, and so does a backup.
//
//rota:suite long
func TestSecretsAndTokensOutliveTheirKey(t *testing.T) {
	t.Parallel()
	keyFile, file := cluster.NewKeyFile(t), filepath.Join(t.TempDir(), "shown")
	c := cluster.Start(t, cluster.Options{KeyFile: keyFile})
	putSecret(t, c, c.Nodes[0], "db", theSecret)
	apply(t, c, fmt.Sprintf(showJob+"}\n", file))
	token := "ROTA_TOKEN=" + strings.TrimSpace(c.CLI(c.Nodes[0], "token", "create", "ann", "--role", "admin").Stdout)

	old, err := os.ReadFile(keyFile)
	if err != nil {
		t.Fatal(err)
	}
	next := clusterkey.NewLine()
	for _, lines := range []string{string(old) + next, next + string(old), next} {
		if err := os.WriteFile(keyFile, []byte(lines), 0o600); err != nil {
			t.Fatal(err)
		}
		c.UseKeyFile(keyFile)
		for _, n := range c.Nodes {
			newAgent(t, n, func() { n.Signal(syscall.SIGHUP) })
			c.WaitReady()
		}
		sealedWith(t, c, lines)
		if got := showSecret(t, c, file); got != theSecret {
			t.Fatalf("the job got %q", got)
		}
		if r := c.StartCLIWith(c.Nodes[0], []string{token}, "", "nodes", "-o", "wide").Wait(); strings.Count(r.Stdout, keyID(t, lines)) != len(c.Nodes) {
			t.Fatalf("the nodes' keys, asked for with a token: %+v", r)
		}
	}

	saved := filepath.Join(t.TempDir(), "saved")
	ask(t, c, c.Followers()[0], "backup", "save", saved)
	for _, n := range c.Nodes {
		n.Kill()
	}
	c = cluster.Start(t, cluster.Options{KeyFile: keyFile})
	ask(t, c, c.Followers()[0], "backup", "restore", "--keep-tokens", saved)
	if got := showSecret(t, c, file); got != theSecret {
		t.Errorf("after a restore the job got %q", got)
	}
	cluster.Eventually(t, settleWithin, "the token in the new cluster", func() error {
		r := c.StartCLIWith(c.Followers()[1], []string{token}, "", "audit").Wait()
		if !auditHas(r.Stdout, "key file", "put_token", "token ann") || !auditHas(r.Stdout, "restore_backup") {
			return errOf(r)
		}
		return nil
	})
}

// keyID returns what names the first key of a key file.
func keyID(t *testing.T, keyFile string) string {
	t.Helper()
	keys, err := clusterkey.Parse([]byte(keyFile))
	if err != nil {
		t.Fatal(err)
	}
	return keys.ID()
}

// sealedWith waits until the secret is sealed with the first key of a key file.
func sealedWith(t *testing.T, c *cluster.Cluster, keyFile string) {
	t.Helper()
	id := keyID(t, keyFile)
	cluster.Eventually(t, settleWithin, "the secret under "+id, func() error {
		if r := c.CLI(c.Nodes[0], "secret", "list"); !strings.Contains(r.Stdout, id) {
			return errOf(r)
		}
		return nil
	})
}

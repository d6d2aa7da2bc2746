package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/scheduling/notifier/send"
	"github.com/rota-scheduler/rota/scheduling/notifier/send/sendtest"
	"github.com/rota-scheduler/rota/test/cluster"
)

// These tests run examples of the manual. That all of its job files can be applied is tested in
// scheduling/language/jobspec, that its command lines and settings are accepted in cmd/rota/dist.

// TestManualWebhook: a real request has the fields of the manual's message, and passes both of its checks of the
// signature.
func TestManualWebhook(t *testing.T) {
	needPrograms(t, "python3", "openssl")
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	url, next := receiveOne(t)
	job := example(t, "reference/receivers.md", "hook_secret")
	apply(t, c, strings.NewReplacer("https://alerts.example.com", url, "/usr/local/bin/extract", failingProgram(t)).Replace(job))
	ask(t, c, c.Nodes[0], "run", "nightly")
	header, body := next()

	if diff := cmp.Diff(jsonKeys(t, example(t, "reference/receivers.md", `"schema"`)), jsonKeys(t, body)); diff != "" {
		t.Errorf("fields of the message (-manual +sent):\n%s", diff)
	}
	signature := header.Get(send.HeaderSignature)
	env := []string{"secret=change me", "body=" + body, "timestamp=" + header.Get(send.HeaderTimestamp), "signature=" + signature}
	if got := runScript(t, "sh", example(t, "reference/receivers.md", "openssl"), env); !strings.HasSuffix(got, " "+strings.TrimPrefix(signature, "v1=")+"\n") {
		t.Errorf("openssl computes %q, the request has %q", got, signature)
	}
	const call = `
from os import environ as e
headers = {"Rota-Timestamp": e["timestamp"], "Rota-Signature": e["signature"]}
print(*(check(e["secret"].encode(), headers, body.encode()) for body in (e["body"], e["body"] + " ")))`
	if got := runScript(t, "python3", example(t, "reference/receivers.md", "def check")+call, env); got != "True False\n" {
		t.Errorf("the check in Python, of the body and of a changed one: %q", got)
	}
}

// TestManualChat: the manual's first receiver posts a failure as Slack wants it.
func TestManualChat(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t)})
	slack := sendtest.New("slack", sendtest.Options{})
	server := httptest.NewServer(slack)
	defer server.Close()
	awaitFormat(t, c.Nodes[0])
	putSecret(t, c, c.Nodes[0], "slack-url", server.URL+slack.Path())
	apply(t, c, example(t, "runs/alerts.md", "slack-url")+fmt.Sprintf("job \"nightly\" {\n task \"t\" { command = %q }\n}", failingProgram(t)))
	ask(t, c, c.Nodes[0], "run", "nightly")
	cluster.Eventually(t, settleWithin, "the message", func() error {
		if got := slack.Texts(); len(got) != 1 || !regexp.MustCompile(`(?s)nightly failed.*exit code 3.*no space left`).MatchString(got[0]) {
			return fmt.Errorf("the chat has taken %q, and refused %q", got, slack.Refused())
		}
		return nil
	})
}

// TestManualCron: rota cron prints what the manual shows.
func TestManualCron(t *testing.T) {
	t.Parallel()
	command, want, _ := strings.Cut(example(t, "jobs/schedules.md", "$ rota cron"), "\n")
	if got := runScript(t, "sh", strings.Replace(command, "$ rota", `"$rota"`, 1), []string{"rota=" + cluster.Binary(t)}); got != want {
		t.Errorf("%s\n%swant\n%s", command, got, want)
	}
}

var codeBlock = regexp.MustCompile("(?ms)^```\\w[^\n]*\n(.*?)^```")

// example returns the first block of code in a page of the manual that contains the text.
func example(t *testing.T, page, text string) string {
	t.Helper()
	src, err := os.ReadFile(filepath.Join("../../docs", page))
	if err != nil {
		t.Fatal(err)
	}
	for _, block := range codeBlock.FindAllStringSubmatch(string(src), -1) {
		if strings.Contains(block[1], text) {
			return block[1]
		}
	}
	t.Fatalf("%s has no example with %q", page, text)
	return ""
}

func needPrograms(t *testing.T, names ...string) {
	t.Helper()
	for _, name := range names {
		if _, err := exec.LookPath(name); err != nil {
			t.Skipf("the example is not run without %s, which \"make deps\" installs as root", name)
		}
	}
}

// failingProgram returns the path of a program that prints a line and exits with 3.
func failingProgram(t *testing.T) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "fail")
	if err := os.WriteFile(path, []byte("#!/bin/sh\necho no space left\nexit 3\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	return path
}

// receiveOne starts a server, and returns its URL and what waits for its first request.
func receiveOne(t *testing.T) (url string, next func() (http.Header, string)) {
	type request struct {
		header http.Header
		body   string
	}
	first := make(chan request, 1)
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // what is missing shows
		select {
		case first <- request{r.Header, string(body)}:
		default:
		}
	}))
	t.Cleanup(server.Close)
	return server.URL, func() (http.Header, string) {
		t.Helper()
		var r request
		select {
		case r = <-first:
		case <-time.After(settleWithin):
			t.Fatal("no request has come")
		}
		return r.header, r.body
	}
}

// runScript returns what an interpreter prints for a script.
func runScript(t *testing.T, interpreter, script string, env []string) string {
	t.Helper()
	var stderr bytes.Buffer
	cmd := exec.CommandContext(t.Context(), interpreter, "-c", script)
	cmd.Env, cmd.Stderr = append(os.Environ(), env...), &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s", script, err, &stderr)
	}
	return string(out)
}

func jsonKeys(t *testing.T, object string) []string {
	t.Helper()
	var fields map[string]any
	if err := json.Unmarshal([]byte(object), &fields); err != nil {
		t.Fatalf("%s: %v", object, err)
	}
	return slices.Sorted(maps.Keys(fields))
}

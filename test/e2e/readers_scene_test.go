package e2e

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/podman/podmantest"
	"github.com/rota-scheduler/rota/scheduling/executor/xxljob"
	"github.com/rota-scheduler/rota/scheduling/executor/xxljob/xxljobtest"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// awaitedTime is the run.time of the runs that wait tasks wait for.
	awaitedTime = "2026-01-01T00:00:00Z"
	// sceneWithin allows for many containers that start at once on a busy machine.
	sceneWithin = 2 * time.Minute
	// brokenCode stands for the exit code of a command that panics or hangs.
	brokenCode = -2
)

const sceneJobs = `
executor_app "app" { | token = secret("app") | networks = ["127.0.0.0/8"] | }
executor_app "empty" { | token = secret("empty") | networks = ["127.0.0.0/8"] | }
pool "full" { limit = 1 }
job "holder" { | task "hold" { | command = "sleep" | args = [900] | pool = "full" | } | }
job "other-succeeds" { | task "work" { driver = "noop" } | }
job "other-fails" { | task "work" { command = "/bin/false" } | }
job "other-hangs" { | task "work" { | command = "sleep" | args = [900] | } | }
`

// readerScene is a cluster whose commands run in the test's process, because thousands of processes would take minutes.
type readerScene struct {
	client   *api.Client
	addr     string
	commands atomic.Int64
}

func newReaderScene(t *testing.T) *readerScene {
	t.Helper()
	store := podmantest.New(t, 0)
	c := cluster.New(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t), Env: store.Env, Args: []string{"--capacity", "1000"}})
	node := c.Nodes[0]
	admin := c.ListenForExecutors(node)
	node.Start()
	// Podman takes seconds for each container that it must remove after the node has been killed.
	t.Cleanup(func() {
		kill := exec.CommandContext(context.WithoutCancel(t.Context()), "podman", "kill", "--all")
		kill.Env = append(os.Environ(), store.Env...) // only the containers of this test's store
		_ = kill.Run()                                // the store removes any container that is left
	})
	c.WaitReady()
	awaitFormat(t, node)
	s := &readerScene{client: node.Client(), addr: signedInProxy(t, c)}
	withKey := matchingCLI(t, c, node)
	withKey(xxljobtest.Token, "secret put app", "app")
	withKey("token-of-the-empty-app", "secret put empty", "empty")
	s.apply(t, sceneJobs)
	serveHandlers(t, admin)
	for _, job := range []string{"other-succeeds", "other-fails", "other-hangs"} {
		s.must(t, "", "run", job, "--time", awaitedTime)
	}
	holder := readerCase{readerScene: s, t: t, id: runJob(t, s.client, "holder")}
	holder.awaitTask("hold", "running")
	return s
}

// signedInProxy returns an address that adds an admin's token to each request. The commands would read a token from the
// environment, which parallel tests share.
func signedInProxy(t *testing.T, c *cluster.Cluster) string {
	t.Helper()
	node := c.Nodes[0]
	token := strings.TrimSpace(c.CLI(node, "token", "create", "reader", "--role", "admin").Stdout)
	transport := &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}} //nolint:gosec // the test's own agent
	server := httptest.NewServer(&httputil.ReverseProxy{Transport: transport, ErrorLog: slog.NewLogLogger(slog.DiscardHandler, slog.LevelError), Rewrite: func(r *httputil.ProxyRequest) {
		r.SetURL(&url.URL{Scheme: "https", Host: strings.TrimPrefix(node.Addr(c), "http://")})
		r.Out.Header.Set("Authorization", "Bearer "+token)
	}})
	t.Cleanup(transport.CloseIdleConnections)
	t.Cleanup(server.Close)
	return server.URL
}

// serveRequests returns the URL of a server for http tasks, whose paths are behaviors.
func serveRequests(t *testing.T) string {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/fail" {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		fmt.Fprintln(w, readerOutput)
		if r.URL.Path == "/hang" && http.NewResponseController(w).Flush() == nil {
			<-t.Context().Done()
		}
	}))
	t.Cleanup(server.Close)
	return server.URL
}

// serveHandlers registers an executor whose handler takes a behavior as its parameter.
func serveHandlers(t *testing.T, admin string) {
	t.Helper()
	executor := &xxljobtest.FakeExecutor{}
	executor.Behave(xxljobtest.Behavior{IgnoresKill: true})
	executor.Print(readerOutput)
	server := httptest.NewServer(executor)
	t.Cleanup(server.Close)
	results := map[string]string{"succeed": `"handleCode": 200`, "fail": `"handleCode": 500, "handleMsg": "out of stock"`}
	registration := fmt.Sprintf(`{"registryGroup": "EXECUTOR", "registryKey": "app", "registryValue": %q}`, server.URL)
	var background sync.WaitGroup
	t.Cleanup(background.Wait)
	background.Go(func() {
		var registered time.Time
		reported := map[int64]bool{}
		for tick.Sleep(t.Context(), 100*time.Millisecond) {
			if time.Since(registered) > 20*time.Second && postAsExecutor(t.Context(), admin+"/api/registry", registration) {
				registered = time.Now()
			}
			calls, _ := executor.Runs()
			for _, call := range calls {
				if result := results[call.Params]; result != "" && !reported[call.LogID] {
					reported[call.LogID] = postAsExecutor(t.Context(), admin+"/api/callback", fmt.Sprintf(`[{"logId": %d, %s}]`, call.LogID, result))
				}
			}
		}
	})
}

// postAsExecutor reports whether the request was accepted.
func postAsExecutor(ctx context.Context, address, body string) bool {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, address, strings.NewReader(body))
	if err != nil {
		return false
	}
	request.Header.Set(xxljob.TokenHeader, xxljobtest.Token)
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return false
	}
	defer response.Body.Close()
	var result struct{ Code int }
	return json.NewDecoder(response.Body).Decode(&result) == nil && result.Code == xxljob.CodeSuccess
}

// rota runs a command. Its context cannot end, so that the command stays in one goroutine and a panic can be reported.
func (s *readerScene) rota(stdin string, args ...string) cluster.Result {
	ended := make(chan cluster.Result, 1)
	go func() {
		defer func() {
			if p := recover(); p != nil {
				ended <- cluster.Result{Code: brokenCode, Stderr: fmt.Sprint("panic: ", p)}
			}
		}()
		var stdout, stderr bytes.Buffer
		code := s.execute(context.Background(), stdin, &stdout, &stderr, args...)
		ended <- cluster.Result{Stdout: stdout.String(), Stderr: stderr.String(), Code: code}
	}()
	select {
	case result := <-ended:
		return result
	case <-time.After(sceneWithin): // the command gives up after the cluster has stopped
		return cluster.Result{Code: brokenCode, Stderr: "the command hangs"}
	}
}

func (s *readerScene) execute(ctx context.Context, stdin string, stdout, stderr io.Writer, args ...string) int {
	s.commands.Add(1)
	root := cli.New(cli.Options{NoCompletion: true})
	return cli.Main(ctx, root, append([]string{"--addr", s.addr}, args...), strings.NewReader(stdin), stdout, stderr)
}

func (s *readerScene) must(t *testing.T, stdin string, args ...string) string {
	t.Helper()
	got := s.rota(stdin, args...)
	if got.Code != 0 {
		t.Fatalf("rota %s: %+v\n%s", strings.Join(args, " "), got, stdin)
	}
	return got.Stdout
}

func (s *readerScene) apply(t *testing.T, text string) {
	t.Helper()
	s.must(t, jobLines(text), "apply", "-")
}

func jobLines(text string) string { return strings.ReplaceAll(text, " | ", "\n") }

// readerCase is the run of one driver in one state. t is the subtest that is using it.
type readerCase struct {
	*readerScene
	readerState
	t                   *testing.T
	driver              *readerDriver
	jobName, source, id string
}

func (c *readerCase) applyJob(extra string) {
	attrs := c.driver.tasks[c.does] + " | " + c.attrs
	if c.driver.name != "noop" {
		attrs += fmt.Sprintf(" | timeout = %q", cmp.Or(c.timeout, "1h"))
	}
	c.source = fmt.Sprintf(`job %q { | labels = { case = %[1]q } | %s | %s | task "main" { | driver = %q | %s | } | }`, c.jobName, extra, c.job, c.driver.name, attrs)
	c.apply(c.t, c.source)
}

// create applies two versions of the job, so that there is a difference to show, and creates the run.
func (c *readerCase) create() {
	c.applyJob(`description = "draft"`)
	if c.start != nil {
		c.applyJob("")
		c.start(c)
		return
	}
	// A time that has passed before the job is stored is never due, so try again in that case.
	cluster.Eventually(c.t, sceneWithin, "a scheduled time", func() error {
		due := time.Now().Add(2 * time.Second).Truncate(time.Second)
		c.applyJob(fmt.Sprintf(`schedule { | at = %q | start_deadline = "1h" | }`, due.Format(time.RFC3339)))
		var job api.Job
		c.decode(&job, "job", c.jobName)
		if !job.UpdatedAt.Time().Before(due) {
			return fmt.Errorf("the job was stored after %s", due)
		}
		return nil
	})
}

// advance finds a scheduled run, and takes the remaining steps to the state.
func (c *readerCase) advance() {
	if c.id == "" {
		cluster.Eventually(c.t, sceneWithin, "the scheduled run", func() error {
			runs, err := c.client.Runs(c.t.Context(), api.RunFilter{Job: c.jobName}, api.Page{}, api.Read{})
			if err != nil || len(runs.Items) != 1 {
				return cmp.Or[error](err, errCount{len(runs.Items), 1})
			}
			c.id = runs.Items[0].ID
			return nil
		})
	}
	if c.then != nil {
		c.then(c)
	}
}

func (c *readerCase) decode(v any, args ...string) {
	if err := json.Unmarshal([]byte(c.must(c.t, "", append(args, "-o", "json")...)), v); err != nil {
		c.t.Fatal(err)
	}
}

func startWith(flags ...string) func(*readerCase) {
	return func(c *readerCase) {
		var run api.Run
		c.decode(&run, append([]string{"run", c.jobName}, flags...)...)
		c.id = run.ID
	}
}

func (c *readerCase) startSecond() {
	startWith()(c)
	c.awaitText("has been running", "why", c.id)
	startWith()(c)
}

func decideWith(command string) func(*readerCase) {
	return func(c *readerCase) {
		if c.driver.name == "approval" {
			c.decide(command, "main")
		}
	}
}

func (c *readerCase) decide(command, task string) {
	c.awaitText(readerQuestion, "status", c.id)
	c.must(c.t, "", command, c.id, task)
}

func (c *readerCase) cancel() { c.must(c.t, "", "cancel", c.id) }

func (c *readerCase) cancelBegun() {
	if c.driver.prints() {
		c.awaitText(readerOutput, "logs", c.id)
	} else {
		c.awaitText(c.driver.waitsFor+" ", "ready", c.jobName)
	}
	if c.driver.name == "job" {
		c.awaitText("has called run", "logs", c.id)
	}
	c.cancel()
}

// renewApproval changes an approved question while the task between it and main is active, and then lets that task end.
func (c *readerCase) renewApproval() {
	c.decide("approve", "first")
	c.awaitTask("between", "running")
	c.job = strings.Replace(c.job, readerQuestion, readerQuestion+" Really?", 1)
	c.applyJob("")
	if got := c.must(c.t, "", "update", c.id, "--latest"); !strings.Contains(got, "first is asked again") {
		c.t.Errorf("rota update does not mention the approval: %s", got)
	}
	var run api.Run
	c.decode(&run, "status", c.id)
	c.must(c.t, "", "run", "other-succeeds", "--time", run.Time.Seconds())
	c.awaitTask("between", "succeeded")
}

func (c *readerCase) awaitText(text string, args ...string) {
	cluster.Eventually(c.t, sceneWithin, text, func() error {
		if got := c.rota("", args...); !strings.Contains(got.Stdout+got.Stderr, text) {
			return fmt.Errorf("%+v", got)
		}
		return nil
	})
}

func (c *readerCase) awaitTask(name, state string) {
	cluster.Eventually(c.t, sceneWithin, "the state of task "+name, func() error {
		run, _, err := c.client.Run(c.t.Context(), c.id, api.Read{Brief: true})
		return cmp.Or(err, isOneOf(string(taskOfRun(&run, name).State), state))
	})
}

func taskOfRun(run *api.Run, name string) *api.Task {
	for i := range run.Tasks {
		if run.Tasks[i].Name == name {
			return &run.Tasks[i]
		}
	}
	return &api.Task{}
}

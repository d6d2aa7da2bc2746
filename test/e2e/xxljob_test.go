package e2e

import (
	"crypto/rand"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

const executorToken = "token-of-billing"

// handlerJobs takes the name of the node that makes the long calls, and a directory for the files that end them.
const handlerJobs = `
executor_app "billing" {
  token    = secret("xxl")
  networks = ["127.0.0.0/8"]
}
locals {
  long = { early = "", late = "", cancelled = "", overdue = "1s" }
}
dynamic "job" {
  for_each = local.long
  labels   = [job.key]
  content {
    task "main" {
      driver  = "xxl-job"
      app     = "billing"
      handler = "wait"
      params  = "%[2]s/${job.key}"
      timeout = job.value == "" ? null : job.value
      constraint {
        attribute = "name"
        value     = %[1]q
      }
    }
  }
}
job "pipeline" {
  task "count" {
    driver  = "xxl-job"
    app     = "billing"
    handler = "wait"
    params  = "%[2]s"
  }
  task "all" {
    depends_on = ["count"]
    driver     = "xxl-job"
    app        = "billing"
    handler    = "echo"
    params     = "rows=${tasks.count.output}"
    routing    = "broadcast"
  }
}
job "stubborn" {
  task "main" {
    driver  = "xxl-job"
    app     = "billing"
    handler = "stubborn"
    routing = "consistent_hash"
  }
}
job "thief" {
  task "main" {
    command = "/bin/true"
    env     = { TOKEN = secret("xxl") }
  }
}
`

// xxlJobs is an export of XXL-JOB with one job, which fails and is retried once.
const xxlJobs = `
INSERT INTO xxl_job_group (id, app_name, title, address_type) VALUES (1, 'billing', 'Billing', 0);
INSERT INTO xxl_job_info (id, job_group, job_desc, schedule_type, schedule_conf, executor_route_strategy, executor_handler, executor_param,
  executor_block_strategy, executor_fail_retry_count, glue_type, trigger_status)
VALUES (7, 1, 'imported', 'CRON', '0 0 2 1 1 ?', 'ROUND', 'fail', 'day=1', 'SERIAL_EXECUTION', 1, 'BEAN', 1);
`

// application is a Node.js process with the npm package xxl-job.
type application struct {
	*os.Process
	output string
}

func startApplication(t *testing.T, admin string) *application {
	t.Helper()
	script, _ := filepath.Abs("testdata/xxljob/app.mjs")
	if _, err := os.Stat("testdata/xxljob/node_modules/xxl-job"); err != nil {
		t.Skipf(`the npm package xxl-job is not installed (run "make deps"): %v`, err)
	}
	cmd := exec.CommandContext(t.Context(), "node", script, admin, executorToken)
	cmd.Dir, cmd.Env = t.TempDir(), []string{"PATH=" + os.Getenv("PATH")}
	output, err := os.Create(filepath.Join(cmd.Dir, "output"))
	if err != nil {
		t.Fatal(err)
	}
	defer output.Close()
	cmd.Stdout, cmd.Stderr = output, output
	cluster.StartProcess(t, cmd)
	app := &application{cmd.Process, output.Name()}
	t.Cleanup(func() {
		if _ = cmd.Wait(); t.Failed() { // the end of the test has killed it
			t.Logf("the application:\n%s", app.printed())
			files, _ := filepath.Glob(filepath.Join(cmd.Dir, "logs/*/*/*/*"))
			for _, file := range files {
				text, _ := os.ReadFile(file)
				t.Logf("%s:\n%s", file, text)
			}
		}
	})
	return app
}

func (a *application) printed() string {
	text, _ := os.ReadFile(a.output)
	return string(text)
}

// TestHandlersOfARealExecutor runs handlers in two applications, and kills the leader while it is following two calls.
//
//rota:suite long
func TestHandlersOfARealExecutor(t *testing.T) {
	t.Parallel()
	c, admins := cluster.New(t, cluster.Options{KeyFile: cluster.NewKeyFile(t)}), map[*cluster.Node]string{}
	for _, n := range c.Nodes {
		admins[n] = c.ListenForExecutors(n)
		n.Start()
	}
	c.WaitReady()
	leader, node, dir := c.Leader(), c.Followers()[0], t.TempDir()
	awaitFormat(t, node)
	rota := matchingCLI(t, c, node)
	start := func(job string) string { // rota repeats a command that an election has interrupted
		return rota("", "run -o json --idempotency-key "+rand.Text()+" "+job, `"id": "(\w+)"`)[1]
	}
	release := func(job string) {
		if err := os.WriteFile(filepath.Join(dir, job), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}

	rota(executorToken+"\n", "secret put xxl", "xxl")
	rota(fmt.Sprintf(handlerJobs, leader.Name, dir), "apply -", "executor app billing +created")
	rota("", "status "+start("thief"), "is the access token of executor app billing")
	early := start("early")
	rota("", "why early", "no executor of app billing is registered")
	rota("", "health", "app billing has no registered executor; job early is waiting")
	apps := []*application{startApplication(t, admins[node]), startApplication(t, admins[node])}
	rota("", "executors", `(billing +http://127.0.0.1:\d+/job +\d .*){2}`)
	rota("", "why early", `task main is running on executor http://\S+ of app billing`)

	pipeline := start("pipeline")
	rota("", "status "+pipeline, `succeeded.*count.*(all.*succeeded +http://\S+.*){2}`)
	rota("", "logs --shard 1 "+pipeline+" all", "shard 1 of 2 got rows=42")
	rota("", "status "+start("overdue"), "timed out")
	cancelled := start("cancelled")
	rota("", "logs "+cancelled, "waiting")
	rota("", "job cancelled", `wait in app billing \(round_robin\)`)
	rota("", "cancel "+cancelled, "")
	rota("", "status -o json "+cancelled, `"outcome": "cancelled"`)
	stubborn := start("stubborn")
	rota("", "why stubborn", "is running on executor")
	rota("", "cancel "+stubborn, "")
	rota("", "status -o json "+stubborn, `"outcome": "cancelled"`)
	rota("", "logs "+start("stubborn"), `\n"second"\n`)
	rota(xxlJobs, "import xxl-job --timezone UTC --apply -", "imported +created")
	imported := start("imported")

	late := start("late")
	follow := c.StartCLI(node, "", "logs", "-f", late)
	awaitFollowed(t, follow, "waiting")
	leader.Kill()
	release("early") // its callback arrives while there is no leader
	rota("", "status -o json "+late, "taken over from node "+leader.Name)
	release("late")
	awaitFollowed(t, follow, `^.*waiting\n.*released\n.*\n42\n$`)
	for _, run := range []string{early, late} {
		rota("", "status -o json "+run, `"outcome": "succeeded"`)
		rota("", "logs "+run, `waiting\n.*released\n.*\n42\n`)
	}
	rota("", "status "+imported, "the handler failed: no funds.*the handler failed: no funds")

	started := apps[0].printed() + apps[1].printed()
	for line, want := range map[string]int{"wait 0/1 " + dir + "/early": 1, "wait 0/1 " + dir + "/late": 1, "fail 0/1 day=1": 2} {
		if got := strings.Count(started, "started "+line+"\n"); got != want {
			t.Errorf("%q has started %d times, want %d", line, got, want)
		}
	}
	for _, app := range apps {
		if got := app.printed(); strings.Count(got, "started echo") != 1 {
			t.Errorf("the broadcast has not started exactly once in this application:\n%s", got)
		}
		_ = app.Signal(syscall.SIGTERM) // the next command shows whether it has arrived
	}
	rota("", "executors", "No executor is registered")
	rota("", "export", `executor_app "billing".*routing += "broadcast"`)
}

// TestFollowedHandlerLogSurvivesADrain drains the server that follows a call, and then reloads its successor. A forced
// drain kills a handler only on the last server.
//
//rota:suite long
func TestFollowedHandlerLogSurvivesADrain(t *testing.T) {
	t.Parallel()
	c := cluster.New(t, cluster.Options{KeyFile: cluster.NewKeyFile(t)})
	node, dir := c.Nodes[0], t.TempDir()
	admin := c.ListenForExecutors(node)
	for _, n := range c.Nodes {
		n.Start()
	}
	c.WaitReady()
	awaitFormat(t, node)
	rota := matchingCLI(t, c, node)
	rota(executorToken, "secret put xxl", "xxl")
	rota(fmt.Sprintf(handlerJobs, "n2", dir), "apply -", "created")
	startApplication(t, admin)
	rota("", "node drain n1", "")
	follow := c.StartCLI(node, "", "run", "--follow", "late")
	awaitFollowed(t, follow, "waiting")
	cancelled := rota("", "run -o json cancelled", `"id": "(\w+)"`)[1]
	rota("", "logs "+cancelled, "waiting")
	rota("", "node drain n2 --force", "")
	rota("", "status -o json late", "taken over from node n2")
	rota("", "logs late", "waiting")
	successor := c.Node("n3")
	agent := successor.AgentPID()
	successor.Signal(syscall.SIGHUP)
	cluster.Eventually(t, settleWithin, "the next agent", func() error {
		if pid := successor.AgentPID(); pid == agent || pid == 0 {
			return fmt.Errorf("the agent has the PID %d", pid)
		}
		return nil
	})
	if err := os.WriteFile(filepath.Join(dir, "late"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	awaitFollowed(t, follow, `^.*waiting\n.*released\n.*\n42\n`)
	rota("", "why cancelled", "is running on executor")
	rota("", "node drain n3 --force --wait", "")
	rota("", "status "+cancelled, "failed.*its node was drained")
}

// matchingCLI returns a function that repeats a command until its output matches a pattern, and returns the match.
func matchingCLI(t *testing.T, c *cluster.Cluster, node *cluster.Node) func(stdin, command, want string) []string {
	return func(stdin, command, want string) (match []string) {
		t.Helper()
		cluster.Eventually(t, settleWithin, "rota "+command, func() error {
			got := c.StartCLI(node, stdin, strings.Fields(command)...).Wait()
			if match = regexp.MustCompile("(?s)" + want).FindStringSubmatch(got.Stdout + got.Stderr); match == nil {
				return fmt.Errorf("%+v, want %q", got, want)
			}
			return nil
		})
		return match
	}
}

func awaitFollowed(t *testing.T, command *cluster.Command, want string) {
	t.Helper()
	cluster.Eventually(t, settleWithin, "the output "+want, func() error {
		if got := command.Stdout(); !regexp.MustCompile(want).MatchString(got) {
			return fmt.Errorf("%q, and on stderr %q", got, command.Stderr())
		}
		return nil
	})
}

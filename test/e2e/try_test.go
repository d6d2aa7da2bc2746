package e2e

import (
	"bufio"
	"context"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// tryCommand returns a "rota try" that reads its jobs from stdin. It must leave no process or file behind.
func tryCommand(t *testing.T, jobs string, args ...string) *exec.Cmd {
	t.Helper()
	temp, err := os.MkdirTemp("", "try-") // other users cannot enter the parent of t.TempDir
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		files, _ := filepath.Glob(temp + "/*")
		if left := append(files, processesIn(temp, "environ")...); len(left) > 0 {
			t.Errorf("left behind: %q", left)
		}
		_ = os.RemoveAll(temp)
	})
	program := cluster.Binary(t)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	t.Cleanup(cancel)
	cmd := exec.CommandContext(ctx, program, append([]string{"try", "-"}, args...)...)
	cmd.Dir, cmd.Stdin = temp, strings.NewReader(jobs)
	cmd.Env = []string{"TMPDIR=" + temp, "ROTA_ADDR=127.0.0.1:1", "ROTA_TOKEN=other", "ROTA_SECRET_DB_PASSWORD=hunter2222"}
	return cmd
}

// withoutRoot makes a command of tryCommand run as nobody if the test runs as root.
func withoutRoot(t *testing.T, cmd *exec.Cmd) {
	t.Helper()
	const nobody = 65534
	if os.Geteuid() != 0 {
		return
	}
	cmd.Path = filepath.Join(cmd.Dir, "rota")
	cmd.Args[0] = cmd.Path
	cluster.Install(t, cluster.Binary(t), cmd.Path)
	t.Cleanup(func() { _ = os.Remove(cmd.Path) })
	if err := os.Chown(cmd.Dir, nobody, nobody); err != nil {
		t.Fatal(err)
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: nobody}}
}

func TestTry(t *testing.T) {
	t.Parallel()
	jobs, err := os.ReadFile("testdata/try.hcl")
	if err != nil {
		t.Fatal(err)
	}
	const stubs = "--stub confirm --stub hosts=[\n\"a\",\n\"b\"\n] "
	for name, c := range map[string]struct {
		args, want string
		code       int
	}{
		"success": {stubs + "--param stage=live --var greeting=hi --time 2026-03-02",
			`^Trying release [^\n]*are real.*hi live 2026-03-02T00:00:00\+09:00 \(redacted\), 10 characters.*deploying b tested-a.*tested-deployed-a.*tested-deployed-b`, 0},
		"without root":        {stubs + "release", `\n==> suite/test[^\n]*\ntested-a\n`, 0},
		"stubbed call":        {stubs + "--stub qa=${x} --param stage=live", `deploying a \$\{x\}`, 0},
		"stubbed shards":      {stubs + "--stub verify=done --param stage=live", `shard 1 \(b\)[^\n]*\ndone\n`, 0},
		"skipped stubs":       {stubs + "--fail deploy --fail rollback", `deploy +skipped.*rollback +skipped`, 0},
		"failed request":      {"--stub confirm --fail hosts", `rolling back.*hosts +failed`, 1},
		"failed called job":   {stubs + "--fail suite/test", `suite/test, shard 0, attempt 2.*rolling back`, 1},
		"unstubbed approval":  {"release", `^Error: .*--stub confirm`, 2},
		"address of an agent": {stubs + "--addr 127.0.0.1:1", `--addr and --context cannot be used`, 2},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			cmd := tryCommand(t, string(jobs), strings.Split(c.args, " ")...)
			if name == "without root" {
				withoutRoot(t, cmd)
			}
			out, err := cmd.CombinedOutput()
			if cmd.ProcessState.ExitCode() != c.code || !regexp.MustCompile("(?s)"+c.want).Match(out) {
				t.Errorf("got %v, want exit code %d and %s in:\n%s", err, c.code, c.want, out)
			}
		})
	}
}

//rota:suite long
func TestTryWithALastSuccess(t *testing.T) {
	t.Parallel()
	const job = `job "load" {
  task "load" {
    when    = run.last_success != ""
    command = "/bin/echo"
    args    = ["since", run.last_success, formatdate("DD", run.task_last_success)]
  }
}`
	out, err := tryCommand(t, job, "--last-success", "2026-03-01").CombinedOutput()
	if want := "since 2026-03-01T00:00:00Z 01"; err != nil || !strings.Contains(string(out), want) {
		t.Errorf("got %v, want %q in:\n%s", err, want, out)
	}
}

// endlessJob ignores SIGTERM and has a detached process. Its first line has the file of its items, followed by the
// command line of its node.
const endlessJob = `job "endless" {
  workspace = true
  task "t" {
    driver     = "shell"
    kill_grace = "1s"
    command    = "trap '' TERM; setsid sleep 100 & echo $ROTA_SHARD_ITEMS_FILE $(xargs -0 </proc/$PPID/cmdline); while sleep 0.1; do seq 20000; done"
    shards { items = ["a"] }
  }
}`

// TestTryIsPrivateAndCleansUp interrupts "rota try" while nobody reads its output.
//
//rota:suite long
func TestTryIsPrivateAndCleansUp(t *testing.T) {
	t.Parallel()
	for _, signal := range []syscall.Signal{syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP, syscall.SIGPIPE} {
		t.Run(signal.String(), func(t *testing.T) {
			t.Parallel()
			cmd := tryCommand(t, endlessJob)
			stdout, words := firstWords(t, cmd)
			stranger, err := api.NewClient("127.0.0.1:" + words[slices.Index(words, "--http-port")+1])
			if err != nil {
				t.Fatal(err)
			}
			defer stranger.Close()
			if _, err := stranger.AllNodes(t.Context()); api.ErrorCode(err) != api.CodeTLSRequired {
				t.Errorf("a request without the key: %v", err)
			}
			if signal == syscall.SIGPIPE {
				_ = stdout.Close()
			} else {
				_ = cmd.Process.Signal(signal)
			}
			if err := cmd.Wait(); cmd.ProcessState.ExitCode() != 1 {
				t.Errorf("got %v, want exit code 1", err)
			}
			if _, err := os.Stat(words[0]); err == nil {
				t.Errorf("left behind: %s", words[0])
			}
		})
	}
}

// firstWords starts a command, and returns its standard output and the words of the first line.
func firstWords(t *testing.T, cmd *exec.Cmd) (io.Closer, []string) {
	t.Helper()
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	line, err := bufio.NewReader(stdout).ReadString('\n')
	if err != nil {
		t.Fatal(err)
	}
	return stdout, strings.Fields(line)
}

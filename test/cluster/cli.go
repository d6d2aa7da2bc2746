package cluster

import (
	"bytes"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
)

// commandTimeout bounds one command line.
const commandTimeout = 90 * time.Second

// Result is what a command line gave.
type Result struct {
	Stdout, Stderr string
	// Code is the exit code; -1 if a signal ended it.
	Code int
}

// Command is a command line of the program that is running.
type Command struct {
	t              testing.TB
	cmd            *exec.Cmd
	stdout, stderr syncBuffer
	ended          chan struct{}
	err            error
}

// CLI runs "rota ARGS" against a node and returns when it has ended.
func (c *Cluster) CLI(n *Node, args ...string) Result {
	c.t.Helper()
	return c.StartCLI(n, "", args...).Wait()
}

// CLIOf is CLI with the command line of another program.
func (c *Cluster) CLIOf(program string, n *Node, args ...string) Result {
	c.t.Helper()
	return startCommand(c.t, c.spawner, program, "", c.env(n), args...).Wait()
}

// StartCLI starts "rota ARGS" against a node, with that standard input.
func (c *Cluster) StartCLI(n *Node, stdin string, args ...string) *Command {
	c.t.Helper()
	return c.StartCLIWith(n, nil, stdin, args...)
}

// StartCLIWith is StartCLI with further variables of the environment.
func (c *Cluster) StartCLIWith(n *Node, env []string, stdin string, args ...string) *Command {
	c.t.Helper()
	return startCommand(c.t, c.spawner, Binary(c.t), stdin, append(c.env(n), env...), args...)
}

// env is what the commands for a node find in their environment.
func (c *Cluster) env(n *Node) []string {
	env := []string{"ROTA_ADDR=" + n.Addr(c)}
	if c.keyFile != "" {
		env = append(env, "ROTA_KEY_FILE="+c.keyFile)
	}
	return env
}

// StartProgram starts "rota ARGS" without a cluster.
func StartProgram(t testing.TB, env []string, args ...string) *Command {
	t.Helper()
	return startCommand(t, newSpawner(t), Binary(t), "", env, args...)
}

func startCommand(t testing.TB, s *spawner, program, stdin string, env []string, args ...string) *Command {
	t.Helper()
	c := &Command{t: t, cmd: exec.Command(program, args...), ended: make(chan struct{})}
	c.cmd.Env = append(append(os.Environ(), "ROTA_KEY_FILE=none"), env...)
	c.cmd.Stdin = strings.NewReader(stdin)
	c.cmd.Stdout, c.cmd.Stderr = &c.stdout, &c.stderr
	if err := s.start(c.cmd); err != nil {
		t.Fatalf("starting rota %s: %v", strings.Join(args, " "), err)
	}
	go func() {
		c.err = c.cmd.Wait()
		close(c.ended)
	}()
	t.Cleanup(c.end)
	return c
}

// PID returns the process id.
func (c *Command) PID() int { return c.cmd.Process.Pid }

// Stdout returns what it has printed so far.
func (c *Command) Stdout() string { return c.stdout.String() }

// Stderr returns what the command has written to its standard error so far.
func (c *Command) Stderr() string { return c.stderr.String() }

// Wait returns when the command has ended.
func (c *Command) Wait() Result {
	c.t.Helper()
	return c.WaitWithin(commandTimeout)
}

// WaitWithin is Wait for a command that may take up to the given time.
func (c *Command) WaitWithin(limit time.Duration) Result {
	c.t.Helper()
	timer := time.NewTimer(limit)
	defer timer.Stop()
	select {
	case <-c.ended:
	case <-timer.C:
		c.t.Fatalf("%v has not ended within %s; it printed:\n%s%s", c.cmd.Args, limit, c.stdout.String(), c.stderr.String())
	}
	code, ok := exitCode(c.err)
	if !ok {
		c.t.Fatalf("%v: %v", c.cmd.Args, c.err)
	}
	return Result{Stdout: c.stdout.String(), Stderr: c.stderr.String(), Code: code}
}

// end kills a command that a failed test left running.
func (c *Command) end() {
	select {
	case <-c.ended:
	default:
		_ = syscall.Kill(c.PID(), syscall.SIGKILL) // it may have ended meanwhile
		<-c.ended
	}
}

// syncBuffer may be read while a command still writes to it.
type syncBuffer struct {
	mu  sync.Mutex
	buf bytes.Buffer
}

func (b *syncBuffer) Write(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.buf.Write(p)
}

func (b *syncBuffer) String() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.buf.String()
}

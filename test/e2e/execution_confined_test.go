package e2e

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// output returns what the only task of a run wrote, once it has ended.
func output(t *testing.T, c *cluster.Cluster, run string) string {
	t.Helper()
	waitRun(t, c.Client(0), run)
	body, err := c.Client(0).Logs(context.Background(), run, api.LogQuery{Task: "main", Attempt: 1})
	if err != nil {
		t.Fatal(err)
	}
	defer body.Close()
	text, err := io.ReadAll(body)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// TestWhatAJobIsGiven: a shell with open files starts an agent. Its jobs have their standard
// files alone, also under an agent that was started anew, and what a task and the node's
// operator ask for.
func TestWhatAJobIsGiven(t *testing.T) {
	t.Parallel()
	if os.Geteuid() != 0 {
		t.Skip("needs root, to run jobs as others")
	}
	dir := t.TempDir()
	secret, shell := filepath.Join(dir, "secret"), filepath.Join(dir, "start")
	if err := os.WriteFile(secret, []byte("hunter2\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	start := fmt.Sprintf("#!/bin/bash\nexec 7<%s 33<%[1]s\nexec %s \"$@\"\n", secret, cluster.Binary(t))
	if err := os.WriteFile(shell, []byte(start), 0o700); err != nil { //nolint:gosec // a program
		t.Fatal(err)
	}
	c := cluster.Start(t, cluster.Options{Nodes: 1, Program: shell, Args: []string{"--job-user", "nobody"}})
	tasks := []struct {
		name, want string
		task       model.Task
	}{
		{"files", "0\n1\n2\n", model.Task{Command: `ls /proc/$$/fd; true`}},
		{"user", "nobody\n", model.Task{Command: `id -un`}},
		{"own-user", "root\n", model.Task{Command: `id -un`, User: "root"}},
		{"privileges", "NoNewPrivs:\t1\n", model.Task{Command: `grep NoNewPrivs /proc/self/status`, NoNewPrivs: true}},
		{"tmp", "mine\n", model.Task{Command: `touch /tmp/mine && ls -A /tmp`, PrivateTmp: true}},
	}
	check := func() {
		t.Helper()
		for _, tt := range tasks {
			tt.task.Name, tt.task.Driver = "main", model.DriverShell
			for _, task := range []model.Task{tt.task, isolated(tt.task)} {
				put(t, c.Client(0), oneTask(tt.name, task))
				if got := output(t, c, runJob(t, c.Client(0), tt.name)); got != tt.want {
					t.Errorf("%s, isolation %q: printed %q, want %q", tt.name, task.Isolation, got, tt.want)
				}
			}
		}
	}
	check()
	newAgent(t, c.Nodes[0], c.Nodes[0].KillAgent)
	c.WaitReady()
	check()
	if _, err := os.Stat("/tmp/mine"); err == nil {
		t.Error("the host has the file that a job made in its own /tmp")
	}
}

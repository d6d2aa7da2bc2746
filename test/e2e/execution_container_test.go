package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/podman/podmantest"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestContainerJobs: a container has its task's variables and none of the node's, and outlives its agent. What a
// reference makes of an image is no option of podman.
//
//rota:suite long
func TestContainerJobs(t *testing.T) {
	t.Parallel()
	store, shared := podmantest.New(t, 0), t.TempDir()
	c := cluster.Start(t, cluster.Options{Nodes: 1, Env: append(store.Env, "TZ=UTC")})
	node, client := c.Nodes[0], c.Client(0)
	task := model.Task{
		Name: "main", Driver: model.DriverPodman, Command: "sh", Dir: "/shared", Env: map[string]string{"OWN": "${run.job}"},
		Args:      []string{"-c", `echo "$OWN|$ROTA_TASK|$TZ" > began; for i in $(busybox seq 600); do [ -e gate ] && exit 7; sleep 0.1; done`},
		Container: &model.Container{Image: podmantest.Image, Pull: model.PullNever, Network: "none", Volumes: []string{shared + ":/shared"}},
	}
	put(t, client, oneTask("box", task))
	id := runJob(t, client, "box")
	cluster.Eventually(t, 30*time.Second, "the container runs", func() error {
		if began, err := os.ReadFile(filepath.Join(shared, "began")); string(began) != "box|main|\n" {
			return fmt.Errorf("its variables: %q, %w", began, err)
		}
		return nil
	})
	newAgent(t, node, node.KillAgent)
	c.WaitReady()
	if err := os.WriteFile(filepath.Join(shared, "gate"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	waitRun(t, client, id)
	if all := attemptsOf(onlyShard(t, status(t, c, node, id))); len(all) != 1 || all[0].ExitCode != 7 {
		t.Errorf("after the agent's crash: %+v", all)
	}

	task.Container.Image = "--${run.job}"
	put(t, client, oneTask("privileged", task))
	id = runJob(t, client, "privileged")
	waitRun(t, client, id)
	if a := attemptsOf(onlyShard(t, status(t, c, node, id)))[0]; a.Outcome != model.AttemptStartFailed || !strings.Contains(a.Error, `image "--privileged": want`) {
		t.Errorf("%+v", a)
	}
	if left := store.Left(); left != "" {
		t.Errorf("left: %s", left)
	}
}

// A process and a container share a workspace. Without one, a container of any user can run the job's files.
func TestContainersGetWorkspaceAndFiles(t *testing.T) {
	t.Parallel()
	store := podmantest.New(t, 0)
	client := cluster.Start(t, cluster.Options{Nodes: 1, Env: store.Env}).Client(0)
	container := func(user string) *model.Container {
		return &model.Container{Image: podmantest.Image, Pull: model.PullNever, Network: "none", User: user}
	}
	put(t, client, model.JobSpec{
		Namespace: model.DefaultNamespace, Name: "box", Workspace: true,
		Files: []model.File{{Name: "run.sh", Content: "#!/bin/sh\n[ -z \"$1\" ] || echo \"$PWD\" > \"$1\"\n"}},
		Tasks: []model.Task{
			{Name: "write", Driver: model.DriverPodman, Command: "./run.sh", Args: []string{"${run.workspace}/where"}, Container: container("")},
			{Name: "read", Command: "grep", Args: []string{"-x", "/run/rota/workspace", "where"}, DependsOn: []string{"write"}},
			{Name: "apart", Driver: model.DriverPodman, Command: "./run.sh", NoWorkspace: true, Container: container("1234:1234")},
		},
	})
	id := runJob(t, client, "box")
	waitRun(t, client, id)
	if run, _, err := client.Run(t.Context(), id, api.Read{}); err != nil || run.State != model.RunSucceeded {
		t.Errorf("run %+v: %v", run, err)
	}
}

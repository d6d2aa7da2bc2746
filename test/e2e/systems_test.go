package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// systems is a cluster of five nodes with the jobs of testdata/systems.hcl. n5, the only one in its region, is dead.
type systems struct {
	t *testing.T
	c *cluster.Cluster
}

// says runs a command, whose output has to hold each of the texts.
func (s systems) says(command string, texts ...string) string {
	s.t.Helper()
	out := ask(s.t, s.c, s.c.Nodes[0], strings.Fields(command)...).Stdout
	for _, text := range texts {
		if !strings.Contains(out, text) {
			s.t.Errorf("rota %s lacks %q:\n%s", command, text, out)
		}
	}
	return out
}

func (s systems) run(job string, want model.RunState) api.Run {
	s.t.Helper()
	run := waitRun(s.t, s.c.Client(0), runJob(s.t, s.c.Client(0), job))
	if run.State != want {
		s.t.Errorf("job %s: %s", job, s.c.DescribeRun(run.ID))
	}
	return run
}

// TestTheUsualWorkWithADeadNode: what clusters are founded for, and its edges.
//
//rota:suite long
func TestTheUsualWorkWithADeadNode(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 5, NodeArgs: func(i int) []string {
		return []string{"--region", []string{"eu", "eu", "eu", "us", "cn"}[i]}
	}})
	s, flag := systems{t, c}, filepath.Join(t.TempDir(), "mended")
	awaitFormat(t, c.Nodes[0])
	file, err := os.ReadFile("testdata/systems.hcl")
	if err != nil {
		t.Fatal(err)
	}
	atNoon := fmt.Sprintf("Etc/GMT%+d", time.Now().UTC().Hour()-12) // no day ends there during this test
	apply(t, c, strings.NewReplacer("/nonexistent", flag, "UTC", atNoon).Replace(string(file)))
	s.says("nodes", "n1", "n2", "n3", "n4", "n5")
	c.Nodes[4].Kill()
	awaitOutput(t, c, "down", "nodes")

	s.says("job backup", "T02:00:00Z")
	s.says("job report", "0 6 * * SUN")
	s.says("status "+s.run("least-loaded", model.RunSucceeded).ID, "load")
	s.says("logs "+s.run("near-data", model.RunSucceeded).ID, "n4")
	s.run("near-lost-data", model.RunSucceeded)
	s.says("autoscale set --provider standby --min 3 --max 9 --dry-run", "Would remove 1", "at most 0.30")
	s.says("autoscale set --provider standby --min 1 --max 1 --dry-run", "n4 stays: it ")

	s.shards(flag)
	s.dependencies()
}

func (s systems) shards(flag string) {
	five := s.run("five", model.RunSucceeded)
	if out := s.says("logs " + five.ID + " crunch"); strings.Count(out, "\n2000\n") != 5 {
		s.t.Errorf("the shards have counted:\n%s", out)
	}
	s.says("status "+s.run("nothing", model.RunSucceeded).ID, "its list is empty")
	if each := s.run("each", model.RunSucceeded).Tasks[0]; each.Done != 4 || !slices.Equal(each.LeftOut, []string{"n5"}) {
		s.t.Errorf("for each node: %+v", each.RunTask)
	}
	some := s.run("some-fail", model.RunFailed)
	s.says("status "+some.ID, "27 of 30 done, 3 failed", "3 with exit code 3: 6 (c7), 16 (c17), 26 (c27)")
	if err := os.WriteFile(flag, nil, 0o600); err != nil {
		s.t.Fatal(err)
	}
	s.says("retry " + some.ID + " --shard c7 --shard c17 --shard 26 --wait")
	if out := s.says("logs " + some.ID + " --attempt 2"); strings.Count(out, "==>") != 3 {
		s.t.Errorf("these ran again:\n%s", out)
	}
}

func (s systems) dependencies() {
	s.run("diamond", model.RunSucceeded)
	awaitOutput(s.t, s.c, "got from-d", "logs", "called")
	s.says("ready daily", "waiting for a successful run of")
	s.run("backup", model.RunSucceeded)
	awaitOutput(s.t, s.c, "day 20", "logs", "daily")

	stuck := runJob(s.t, s.c.Client(0), "stuck")
	s.says("ready stuck", "place", "label gpu=yes", "waiting for first")
	apply(s.t, s.c, "job \"stuck\" {\n task \"first\" { driver = \"noop\" }\n}")
	s.says("update "+stuck+" --latest", "continues with version 2")
	if run := waitRun(s.t, s.c.Client(0), stuck); run.State != model.RunSucceeded || len(run.Tasks) != 1 {
		s.t.Error(s.c.DescribeRun(stuck))
	}
}

package e2e

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// diskBackWithin is the promise: by then a node whose disk was full takes part again.
const diskBackWithin = 10 * time.Second

// TestOutputSparesTheDisk: a job that prints more than the disk holds neither ends nor stops
// the node, and every place says why its output is missing. Once it is over there is room
// for others'.
//
//rota:suite long
func TestOutputSparesTheDisk(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 1, Dirs: []string{cluster.SmallDisk(t, "size=16m")}})
	n, gate := c.Nodes[0], filepath.Join(t.TempDir(), "gate")
	job := oneTask("chatty", model.Task{
		Name: "main", Driver: model.DriverShell, OutputLimit: 1 << 30,
		Command: "head -c 60000000 /dev/zero; until [ -e " + gate + " ]; do sleep 0.05; done",
	})
	put(t, n.Client(), job)
	id := runJob(t, n.Client(), "chatty")
	cluster.Eventually(t, settleWithin, "the node to say that output is missing", func() error {
		logs, nodes := c.CLI(n, "logs", id, "--tail", "1"), c.CLI(n, "nodes")
		if !strings.Contains(logs.Stderr, "reserved for the cluster's log") || !strings.Contains(nodes.Stdout, "OUTPUT NOT STORED") {
			return fmt.Errorf("logs says %q, nodes %q", logs.Stderr, nodes.Stdout)
		}
		m, err := n.Metrics(t.Context())
		if err == nil && m["rota_output_cut"] != 1 {
			err = errors.New("rota_output_cut is not 1")
		}
		return err
	})
	if err := os.WriteFile(gate, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	run := waitRun(t, n.Client(), id)
	if why := run.Tasks[0].Items[0].Current.OutputError; run.State != model.RunSucceeded || !strings.Contains(why, "bytes are missing") {
		t.Errorf("the run is %s %s, and its output is missing because of %q", run.State, run.Reason, why)
	}
	put(t, n.Client(), oneTask("after", model.Task{Name: "main", Driver: model.DriverShell, Command: "echo stored"}))
	cluster.Eventually(t, settleWithin, "room for the output of others", func() error {
		id := runJob(t, n.Client(), "after")
		if why := waitRun(t, n.Client(), id).Tasks[0].Items[0].Current.OutputError; why != "" {
			return errors.New(why)
		}
		return nil
	})
	if log := n.Log(); strings.Contains(log, "no space left") || strings.Contains(log, "starting it again") {
		t.Error("the disk was full all the same, or the agent has ended")
	}
}

// TestFullDiskHeals: another program fills the disk, in bytes or in inodes. The agent waits
// for room and does not start again and again, the job that runs goes on, and the node is
// back soon after there is room.
//
//rota:suite long
func TestFullDiskHeals(t *testing.T) {
	t.Parallel()
	for name, full := range map[string]struct {
		fill func(t *testing.T, dir string)
		// end has the agent meet the full disk, and end.
		end func(t *testing.T, n *cluster.Node)
	}{
		"bytes": {fillBytes, func(t *testing.T, n *cluster.Node) {
			spec := oneTask("large", model.Task{Name: "main", Driver: model.DriverNoop})
			cluster.Eventually(t, settleWithin, "the log to have no room", func() error {
				spec.Description = strings.Repeat("x", 1000) + time.Now().String()
				if _, err := n.Client().PutJobs(t.Context(), []model.JobSpec{spec}, false); err == nil {
					return errors.New("it still has some")
				}
				return nil
			})
		}},
		// It makes no files while it runs.
		"inodes": {fillInodes, func(t *testing.T, n *cluster.Node) { n.KillAgent() }},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			fullDiskHeals(t, full.fill, full.end)
		})
	}
}

func fullDiskHeals(t *testing.T, fill func(*testing.T, string), end func(*testing.T, *cluster.Node)) {
	t.Helper()
	c := cluster.Start(t, cluster.Options{Nodes: 1, Dirs: []string{cluster.SmallDisk(t, "size=16m,nr_inodes=400")}})
	n, records := c.Nodes[0], cluster.NewRecords(t)
	put(t, n.Client(), oneTask("long", records.Task("main", 4*time.Second, 0)))
	id := runJob(t, n.Client(), "long")
	cluster.Eventually(t, settleWithin, "a process", func() error {
		if len(records.Begins("long")) == 0 {
			return errors.New("none")
		}
		return nil
	})
	foreign := filepath.Join(n.Dir, "foreign")
	if err := os.Mkdir(foreign, 0o700); err != nil {
		t.Fatal(err)
	}
	fill(t, foreign)
	end(t, n)
	cluster.Eventually(t, settleWithin, "the agent to wait for room", func() error {
		if !strings.Contains(n.Log(), "this node starts automatically") {
			return errors.New("it does not say so")
		}
		return nil
	})
	waiting := n.AgentPID()
	cluster.Until(t, time.Now().Add(time.Second)) // in which it would start again
	if pid := n.AgentPID(); pid != waiting {
		t.Errorf("the agent was %d and is %d: it does not wait", waiting, pid)
	}
	if err := os.RemoveAll(foreign); err != nil {
		t.Fatal(err)
	}
	cluster.Eventually(t, diskBackWithin, "the node to take part again", func() error {
		_, err := n.Client().Nodes(t.Context(), api.Page{}, api.Read{Consistent: true})
		return err
	})
	if run := waitRun(t, n.Client(), id); run.State != model.RunSucceeded || run.Tasks[0].Items[0].Current.Number != 1 {
		t.Errorf("the job that ran is %s %s, want success of the first attempt", run.State, run.Reason)
	}
}

// fillBytes takes all the room.
func fillBytes(t *testing.T, dir string) {
	t.Helper()
	f, err := os.Create(filepath.Join(dir, "file"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	zero, err := os.Open("/dev/zero")
	if err != nil {
		t.Fatal(err)
	}
	defer zero.Close()
	if _, err := io.Copy(f, zero); !errors.Is(err, syscall.ENOSPC) {
		t.Fatalf("filling the disk: %v", err)
	}
}

// fillInodes makes files until there can be no more.
func fillInodes(t *testing.T, dir string) {
	t.Helper()
	for i := 0; ; i++ {
		err := os.WriteFile(filepath.Join(dir, fmt.Sprint(i)), nil, 0o600)
		if errors.Is(err, syscall.ENOSPC) {
			return
		}
		if err != nil {
			t.Fatalf("making files: %v", err)
		}
	}
}

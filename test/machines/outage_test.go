package machines

import (
	"errors"
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/cluster/record"
	"github.com/rota-scheduler/rota/test/guest"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestTaskSurvivesAMinuteWithoutNetwork disconnects a worker that has the package's default settings. A task that is
// older than the outage is long continues. A task that has just started is replaced, which shows that the worker really
// lost contact.
func TestTaskSurvivesAMinuteWithoutNetwork(t *testing.T) {
	const (
		outage = time.Minute
		// age leaves an emulated guest 30 s to connect again.
		age = outage + 30*time.Second
		// longestGap is the longest time for which a busy host may stall the guest.
		longestGap = 10 * time.Second
	)
	long(t)
	deb, recorder := currentPackage(t), cluster.RecorderBinary(t)
	network := guest.NewNetwork(t, guest.Debian13)
	if network == nil {
		return
	}
	g := network.Add(guest.Debian13, 21)
	guest.Boot(t, g)
	client := joinServerOnHost(t, g, deb).Client(0)
	g.Copy(t, recorder, recorderPath)
	g.Run(t, "install -o rota -m 600 /dev/null "+recordsPath)

	old := startEndlessTask(t, client, g, "old")
	cluster.Until(t, time.Now().Add(age))
	young := startEndlessTask(t, client, g, "young")
	g.Disconnect(t)
	cluster.Until(t, time.Now().Add(outage))
	g.Reconnect(t)

	// If contact had not resumed, the old task would have been stopped before this time.
	end := time.Now().Add(age - outage + 20*time.Second)
	cluster.Until(t, end)
	var lives map[string][]cluster.Life
	guest.Eventually(t, timeout, "the young task is replaced", func() error {
		lives = cluster.Lives(readRecords(t, []*guest.Guest{g}))
		if len(lives[young]) < 2 {
			return fmt.Errorf("its processes are %v", lives[young])
		}
		return nil
	})
	t.Logf("the old task: %v; the young task: %v", lives[old], lives[young])
	if got := lives[old]; len(got) != 1 || got[0].LongestGap > longestGap || end.Sub(got[0].Last) > longestGap {
		t.Errorf("the old task ran as %v, want one process without a gap until %s", got, end)
	}
	if got := lives[young]; len(got) != 2 || got[0].Last.After(got[1].Begin.At) {
		t.Errorf("the young task ran as %v, want two processes, one after the other", got)
	}
}

// joinServerOnHost starts a server on the host that runs no jobs, and installs the package on the guest as its worker.
func joinServerOnHost(t *testing.T, g *guest.Guest, deb string) *cluster.Cluster {
	t.Helper()
	install(t, g, deb)
	c := cluster.New(t, cluster.Options{Nodes: 1, KeyFile: cluster.NewKeyFile(t), Args: []string{"--no-jobs"}})
	c.Move(map[int]string{0: guest.HostIP})
	c.Nodes[0].Start()
	c.WaitReady()
	token, err := os.Open(c.JoinToken("workers", "--namespace", "*"))
	if err != nil {
		t.Fatal(err)
	}
	defer token.Close()
	g.Pipe(t, token, "rota init --worker --token-file - --join "+c.HTTPAddrs()[0]+"; systemctl enable --now rota")
	return c
}

// startEndlessTask runs a new job with default settings, and returns the ID of its run once the process has begun.
func startEndlessTask(t *testing.T, client *api.Client, g *guest.Guest, name string) string {
	t.Helper()
	job := model.JobSpec{Namespace: model.DefaultNamespace, Name: name, Tasks: []model.Task{{
		Name: "main", Command: recorderPath, Args: []string{recordsPath, "24h"}, Env: map[string]string{record.AliveVariable: "1"},
	}}}
	if _, err := client.PutJobs(t.Context(), []model.JobSpec{job}, false); err != nil {
		t.Fatal(err)
	}
	run, err := client.RunJob(t.Context(), job.Key(), "")
	if err != nil {
		t.Fatal(err)
	}
	guest.Eventually(t, timeout, "the job "+name+" has started", func() error {
		if len(cluster.Lives(readRecords(t, []*guest.Guest{g}))[run.ID]) == 0 {
			return errors.New("it has written no record")
		}
		return nil
	})
	return run.ID
}

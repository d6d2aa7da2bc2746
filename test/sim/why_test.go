package sim

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestWhyOfAClock: the one node that may take a job has a wrong clock. The cause outlasts the fault and the leader.
func TestWhyOfAClock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{})
		clients := newClients(c)
		defer clients.close()
		odd := c.Nodes()[slices.IndexFunc(c.Nodes(), func(n *Node) bool { return n != c.Leader() })]
		odd.StepClock(-time.Minute)
		c.Run(3 * time.Second)
		spec, err := jobOf([]string{"there", "every=1s", "deadline=1s", "overlap=allow", "only=" + odd.Name})
		if err != nil {
			t.Fatal(err)
		}
		c.Apply(spec)
		at := time.Now().Add(2 * time.Second).Format(time.RFC3339)
		c.Run(5 * time.Second)
		odd.StepClock(time.Minute)
		c.Leader().Crash()
		c.Run(5 * time.Second)
		why, err := clients.apis[odd.Name].WhyJob(t.Context(), spec.Key(), at, "")
		if err != nil || !why.Cause.Is(model.CauseClockOff) || why.Cause.Node != odd.Name || !strings.Contains(why.Lines[1], "its clock is 1m0s behind the other clocks") {
			t.Errorf("%+v, %v", why, err)
		}
	})
}

// TestBackfillOverFailovers: each time runs once and in its order, though leaders die and the request is repeated.
func TestBackfillOverFailovers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{Work: func(proc.StartRequest) Outcome { return Outcome{After: time.Second} }})
		clients := newClients(c)
		defer clients.close()
		spec, err := jobOf([]string{"daily", "every=24h"})
		if err != nil {
			t.Fatal(err)
		}
		c.Apply(spec)
		c.Run(3 * time.Second)
		const days = 20
		queued := 0
		for range 4 {
			leader := c.Leader()
			done, err := clients.apis[leader.Name].Backfill(t.Context(), spec.Key(), false, api.BackfillOptions{Period: api.Period{From: "1999-12-01", To: "1999-12-21"}})
			if queued += done.Queued; err != nil || queued != days {
				t.Fatalf("%+v, %v", done, err)
			}
			c.Run(1500 * time.Millisecond)
			leader.Crash()
			c.Run(time.Second)
			leader.Start()
			c.Wait("the node is back", time.Minute, c.settled)
		}
		c.Run(30 * time.Second)
		var times []string
		for _, s := range c.Record.Starts() {
			times = append(times, s.ScheduledAt)
		}
		if len(times) != days || !slices.IsSorted(times) || len(slices.Compact(slices.Clone(times))) != days {
			t.Errorf("processes ran for %v", times)
		}
		c.CheckHashes()
	})
}

// Otherwise each round of repairs would reveal only one of the awaited times.
func TestWhyNamesWhatEachFailedWaitNeeds(t *testing.T) {
	const jobs = `
job "billing" {
  paused = true
  schedule { cron = "30 * * * *" }
  task "charge" { command = "/bin/work" }
}
job "audit" {
  schedule { cron = "50 * * * *" }
  task "billed" {
    driver  = "wait"
    job     = "billing"
    time    = timeadd(run.time, "-20m")
    timeout = "4m"
  }
}`
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{Nodes: 1, Stretch: 60})
		c.Wait("the format", time.Hour, func() bool { return c.settings().Format == model.Format })
		if out, code := c.commandLine(jobs, "apply", "-"); code != 0 {
			t.Fatal(out)
		}
		c.Run(3 * time.Hour)
		why, _ := c.commandLine("", "why", "audit")
		if n := strings.Count(why, "rota heal billing --reason paused"); n != 3 {
			t.Errorf("the explanation names %d of 3 skipped times:\n%s", n, why)
		}
	})
}

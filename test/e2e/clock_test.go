package e2e

import (
	"encoding/json"
	"errors"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// someTimes is a job that is due at fixed times; none is near.
func someTimes(hours ...time.Duration) string {
	var at []string
	for _, h := range hours {
		at = append(at, strconv.Quote(time.Now().Add(h*time.Hour).UTC().Format(time.RFC3339)))
	}
	return `job "times" {
  schedule { at = [` + strings.Join(at, ", ") + `] }
  task "t" { driver = "noop" }
}`
}

// TestClockCommand sets cluster time a day ahead, through a node that does not lead, and back to
// that of the machines, which is what it follows from then on.
//
//rota:suite long
func TestClockCommand(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{})
	apply(t, c, someTimes(2, 4, 6, 48))
	node := c.Followers()[0]
	set := func(args ...string) (change api.ClockChange) {
		t.Helper()
		r := c.CLI(node, append([]string{"clock", "set", "-o", "json"}, args...)...)
		if err := json.Unmarshal([]byte(r.Stdout), &change); err != nil || r.Code != 0 {
			t.Fatalf("rota clock set %s: exit code %d, %v: %s%s", strings.Join(args, " "), r.Code, err, r.Stdout, r.Stderr)
		}
		return change
	}
	clock := func() api.Clock {
		t.Helper()
		now, err := node.Client().Clock(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		return now
	}
	tomorrow := time.Now().Add(24 * time.Hour).UTC().Format(time.RFC3339)
	if plan := set(tomorrow); !plan.DryRun || plan.DueTimes != 3 || plan.Runs != 1 || clock().LastSet != nil {
		t.Errorf("without --yes: %+v", plan)
	}
	if done := set(tomorrow, "--yes"); done.DryRun || time.Until(done.To.Time()) < 23*time.Hour {
		t.Errorf("with --yes: %+v", done)
	}
	wantFires := func(what string, ran, superseded int) {
		t.Helper()
		cluster.Eventually(t, 10*time.Second, what, func() error {
			ledger := c.CLI(node, "fires", "times").Stdout
			if strings.Count(ledger, "ran") < ran || strings.Count(ledger, "superseded") != superseded {
				return errors.New(ledger)
			}
			return nil
		})
	}
	wantFires("the due times that were passed over have outcomes", 1, 2)
	if r := c.CLI(node, "nodes"); !strings.Contains(r.Stderr, "rota clock set") {
		t.Errorf("rota nodes does not name the way out: %s", r.Stderr)
	}
	if testing.Short() {
		return // the way back takes as long again, and test/sim goes it
	}
	set("--yes")
	if now := clock(); now.Wrong || now.Offset == nil || time.Until(now.Time.Time()).Abs() > time.Second {
		t.Errorf("back at the machines' time: %+v", now)
	}
}

// A new leader has not heard from the other nodes yet. That does not mean that their clocks disagree.
//
//rota:suite long
func TestClockCanBeSetRightAfterAnElection(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{})
	for range 3 {
		transferLeader(t, c.Client(0))
		if _, err := c.Client(0).SetClock(t.Context(), api.SetClock{DryRun: true}); err != nil {
			t.Fatal(err)
		}
	}
}

//rota:suite long
func TestSpentTimesCanBeReleased(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	apply(t, c, `job "tick" {
  schedule { cron = "* * * * * *" }
  task "t" { driver = "noop" }
}`)
	for _, to := range []model.Time{model.At(time.Now().Add(16 * time.Hour)), 0} {
		if _, err := c.Client(0).SetClock(t.Context(), api.SetClock{Time: to}); err != nil {
			t.Fatal(err)
		}
	}
	n := c.Nodes[0]
	awaitOutput(t, c, "job tick will not run before", "health")
	awaitOutput(t, c, "were spent", "next", "-o", "json")
	awaitOutput(t, c, "would be released", "clock", "release")
	cluster.Eventually(t, time.Minute, "the next time is after the spent times, once the committed runs have ended", func() error {
		job, err := n.Client().Job(t.Context(), model.JobKey{Namespace: model.DefaultNamespace, Name: "tick"}, 0)
		if err == nil && time.Until(job.Next.Time()) < 15*time.Hour {
			return errors.New(job.Next.String())
		}
		return err
	})

	released := model.At(time.Now())
	awaitOutput(t, c, "were released", "clock", "release", "--yes")
	cluster.Eventually(t, time.Minute, "the job runs again", func() error {
		runs, err := n.Client().Runs(t.Context(), api.RunFilter{State: model.RunSucceeded}, api.Page{}, api.Read{})
		for _, run := range runs.Items {
			if run.ScheduledAt > released && run.ScheduledAt.Sub(released) < time.Hour {
				return nil
			}
		}
		return errors.Join(errors.New("no released time has run"), err)
	})
	awaitOutput(t, c, "No scheduled times are spent", "clock", "release")
}

//rota:suite long
func TestReleasedRunsDoNotCountForOtherJobs(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{Nodes: 1})
	due := time.Now().Add(time.Hour).UTC().Format(time.RFC3339)
	jobs := `job "early" {
  schedule { at = ["` + due + `"] }
  task "t" { command = "true" }
}
job "waiter" {
  task "t" {
    driver  = "wait"
    job     = "early"
    time    = "` + due + `"
    timeout = "3s"
  }
}`
	apply(t, c, jobs)
	awaitOutput(t, c, "was set", "clock", "set", "--yes", due)
	awaitOutput(t, c, "succeeded", "jobs")
	awaitOutput(t, c, "was set", "clock", "set", "--yes")
	awaitOutput(t, c, "1 already ran", "clock", "release", "--yes")
	if run := waitRun(t, c.Client(0), runJob(t, c.Client(0), "waiter")); run.State == model.RunSucceeded {
		t.Error("a wait has accepted the run of a released time")
	}

	apply(t, c, strings.Replace(jobs, `"true"`, `"false"`, 1))
	waitRun(t, c.Client(0), runJob(t, c.Client(0), "early"))
	if list := c.CLI(c.Nodes[0], "jobs").Stdout; strings.Contains(list, "succeeded") {
		t.Errorf("the result from the future hides a later failure:\n%s", list)
	}
}

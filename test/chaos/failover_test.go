package chaos

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/cluster/record"
)

// These scenarios measure how the failure of the leader delays short jobs with default settings. Each fault has a new
// cluster, so the faults are independent, and they use only what every release supports.

const (
	// spreadJobs is the number of jobs. Each is due once in spreadPeriod, at a time of its own.
	spreadJobs   = 20
	spreadPeriod = 10 * time.Second
	// spreadRounds is the number of times that each job is due. The fault occurs during the first round, so the last
	// one has runs that the new leader assigns.
	spreadRounds = 2
	// spreadLead is the time from applying the jobs to the first run. It exceeds the time by which runs are assigned ahead.
	spreadLead = 7 * time.Second
)

// silentLeader cuts the leader's network. At least three quarters of the faults must delay no run by more than 6 s, and
// repeat none. The others hit a run that has started or has just been claimed.
func silentLeader(t *testing.T, r *rand.Rand) {
	const limit = 6 * time.Second
	faults := countOr(t, "CHAOS_FAULTS", 20)
	var harmless atomic.Int64
	repeatFault(t, r, faults, countOr(t, "CHAOS_CLUSTERS", 4), func(t *testing.T, r *rand.Rand) {
		result := failLeader(t, r, func(network *cluster.Network, i int, _ *cluster.Node) { network.Cut(i) })
		if result.delay <= limit && result.repeated == 0 && result.missing == 0 {
			harmless.Add(1)
		}
	})
	t.Logf("%d of %d faults delayed no run by more than %s, and repeated none", harmless.Load(), faults, limit)
	if least := faults * 3 / 4; int(harmless.Load()) < least {
		t.Errorf("want at least %d", least)
	}
}

// killedLeader kills the leader's process. The election must delay no run on another server by more than 1 s.
func killedLeader(t *testing.T, r *rand.Rand) {
	const limit = time.Second
	repeatFault(t, r, countOr(t, "CHAOS_FAULTS", 5), countOr(t, "CHAOS_CLUSTERS", 1), func(t *testing.T, r *rand.Rand) {
		result := failLeader(t, r, func(_ *cluster.Network, _ int, leader *cluster.Node) { leader.Kill() })
		if result.delayElsewhere > limit {
			t.Errorf("a run on another server started %s late, want at most %s", brief(result.delayElsewhere), limit)
		}
	})
}

// countOr returns the positive number in an environment variable, or otherwise if the variable is not set.
func countOr(t *testing.T, variable string, otherwise int) int {
	t.Helper()
	text := os.Getenv(variable)
	if text == "" {
		return otherwise
	}
	n, err := strconv.Atoi(text)
	if err != nil || n < 1 {
		t.Fatalf("%s=%s: want a positive number", variable, text)
	}
	return n
}

// repeatFault runs count subtests, at most atOnce at a time.
func repeatFault(t *testing.T, r *rand.Rand, count, atOnce int, play func(*testing.T, *rand.Rand)) {
	var group sync.WaitGroup
	slots := make(chan struct{}, atOnce)
	for i := range count {
		own := fork(r)
		slots <- struct{}{}
		group.Go(func() {
			defer func() { <-slots }()
			t.Run(fmt.Sprint("fault-", i+1), func(t *testing.T) { play(t, own) })
		})
	}
	group.Wait()
}

// failover is the effect of one fault, according to the records of the processes.
type failover struct {
	// delay is the longest delay of any run, and delayElsewhere that of the runs that were assigned to other servers.
	delay, delayElsewhere time.Duration
	// repeated and missing count the scheduled times with several starts and with none.
	repeated, missing int
}

// failLeader injects a fault into the leader of a new cluster at a random moment. The fault lasts until all runs have
// ended, because a leader that returned sooner could report its results and prevent a repetition.
func failLeader(t *testing.T, r *rand.Rand, fault func(network *cluster.Network, i int, leader *cluster.Node)) failover {
	network, records := cluster.NewNetwork(t, 3), cluster.NewRecords(t).Unsynced()
	c := cluster.Start(t, cluster.Options{Network: network, KeyFile: cluster.NewKeyFile(t)})
	task := records.Task("main", 0, 0)
	first := time.Now().Add(spreadLead).Truncate(time.Second)
	jobs := spreadOver(first, task)
	cluster.Eventually(t, spreadLead/2, "the jobs", func() error {
		_, err := c.Client(0).PutJobs(t.Context(), jobs, false)
		return err
	})

	moment := time.Duration(r.Int64N(int64(spreadPeriod)))
	cluster.Until(t, first.Add(moment-time.Second))
	servers := c.LeaderLast()
	survivor, leader := servers[0], servers[len(servers)-1]
	cluster.Until(t, first.Add(moment))
	fault(network, slices.Index(c.Nodes, leader), leader)

	end := first.Add(spreadRounds * spreadPeriod)
	cluster.Until(t, end)
	ctx, cancel := context.WithTimeout(t.Context(), 2*patience)
	defer cancel()
	for _, job := range jobs {
		if err := pollSlowly(ctx, func() error {
			_, _, err := cluster.Settled(ctx, survivor.Client(), job.Key(), job.Schedules[0].At, model.At(end))
			return err
		}); err != nil {
			t.Fatalf("waiting for the runs of %s: %v", job.Name, err)
		}
	}
	result := measureFailover(records.Read(), leader.Name)
	t.Logf("%s failed at %s: longest delay %s, on other servers %s; %d runs repeated, %d missing", leader.Name, brief(moment),
		brief(result.delay), brief(result.delayElsewhere), result.repeated, result.missing)
	return result
}

// spreadOver returns jobs whose scheduled times follow each other at equal distances, beginning with first.
func spreadOver(first time.Time, task model.Task) []model.JobSpec {
	var jobs []model.JobSpec
	for i := range time.Duration(spreadJobs) {
		var schedule model.Schedule
		for round := range time.Duration(spreadRounds) {
			schedule.At = append(schedule.At, model.At(first.Add(round*spreadPeriod+i*spreadPeriod/spreadJobs)))
		}
		jobs = append(jobs, model.JobSpec{
			Namespace: model.DefaultNamespace, Name: fmt.Sprintf("short-%d", i), Schedules: []model.Schedule{schedule}, Tasks: []model.Task{task},
		})
	}
	return jobs
}

func measureFailover(records []record.Record, failed string) failover {
	runs := cluster.Lives(records)
	result := failover{missing: spreadJobs*spreadRounds - len(runs)}
	for _, lives := range runs {
		begin := lives[0].Begin
		delay := begin.At.Sub(begin.ScheduledAt)
		result.delay = max(result.delay, delay)
		if begin.Attempt == 1 && begin.Node != failed { // a run that was moved has a later attempt
			result.delayElsewhere = max(result.delayElsewhere, delay)
		}
		if len(lives) > 1 {
			result.repeated++
		}
	}
	return result
}

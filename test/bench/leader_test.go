package bench

import (
	"fmt"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/cluster/record"
)

// TestLeaderKilled: jobs every second while leaders are killed with everything that
// they run. What starts late, and what never or twice; whether all of it keeps the
// promises is judged by TestFiveLeadersUnderLoad in test/e2e.
func TestLeaderKilled(t *testing.T) {
	onlyAtFullSize(t)
	inTurns(t, 1, leaderKilled)
}

func leaderKilled(t *testing.T, b build) {
	const jobs, kills = 50, 5
	c := b.start(t, cluster.Options{})
	records := cluster.NewRecords(t).Unsynced()
	sched := model.Schedule{Cron: "* * * * * *", Overlap: model.OverlapAllow, Jitter: model.Duration(300 * time.Millisecond)}
	put(t, c.Client(0), specs(jobs, "tick", sched, records.Task("t", 0, 0)))
	lateness(t, records, 2*jobs, time.Minute)
	begin := nextSecond()
	var outages []cluster.Outage
	for range kills {
		// What starts in the instant of the kill may have started for all that
		// anybody knows, and waits: between two seconds' fires there is none.
		cluster.Until(t, time.Now().Truncate(time.Second).Add(1700*time.Millisecond))
		old := c.Leader()
		killed := time.Now()
		old.Kill()
		outages = append(outages, cluster.Outage{From: killed, To: killed.Add(cluster.NextLeader(t, c, old.Name, killed).After)})
		cluster.Until(t, killed.Add(cluster.MoveWindow))
		old.Start()
		c.WaitReady()
	}
	end := nextSecond()
	cluster.Until(t, end.Add(cluster.MoveWindow))
	report(t, b, records.Read(), outages, begin, end, jobs)
}

// nextSecond begins with the fires of a second: each job has one in every second.
func nextSecond() time.Time { return time.Now().Truncate(time.Second).Add(time.Second) }

// report records the figures. A fire is known by its job and second: the jitter of a job
// is always the same.
func report(t *testing.T, b build, records []record.Record, outages []cluster.Outage, begin, end time.Time, jobs int) {
	t.Helper()
	starts := map[string]int{}
	var counted []record.Record
	for _, r := range records {
		if r.Event == record.Begin && !r.ScheduledAt.Before(begin) && r.ScheduledAt.Before(end) {
			starts[fmt.Sprint(r.Job, " ", r.ScheduledAt.Unix())]++
			counted = append(counted, r)
		}
	}
	during, moved := cluster.LateAround(outages, counted)
	twice := 0
	for _, n := range starts {
		twice += min(n-1, 1)
	}
	name := fmt.Sprintf("leader killed under %d jobs a second: ", jobs)
	b.record(t, name+"fires missed", float64(jobs*int(end.Unix()-begin.Unix())-len(starts)), count)
	b.record(t, name+"fires started twice", float64(twice), count)
	t.Logf("delay of the fires of other nodes during the elections: %s", cluster.Percentiles(during))
	b.recordSpread(t, name+"delay of the fires moved from it", moved)
}

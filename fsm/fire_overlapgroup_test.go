package fsm

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func byCustomer(overlap string, by ...string) model.JobSpec {
	s := spec("a", 1)
	s.RunOverlap, s.OverlapBy = overlap, by
	s.Params = []model.Param{{Name: "customer", Default: new("all")}, {Name: "mode", Default: new("quick")}}
	s.Schedules[0].Params = map[string]string{"customer": "acme"}
	return s
}

func (l *lab) startFor(customer string) error {
	cmd := StartRun{At: l.now, ID: fmt.Sprint("r", l.index), Job: key("a"), Params: map[string]string{"customer": customer, "mode": fmt.Sprint(l.index)}}
	return l.apply(model.OpStartRun, cmd).Err
}

func TestOverlapAppliesOnlyAmongEqualValues(t *testing.T) {
	l := labWithNodes(t)
	l.put(byCustomer(model.OverlapForbid, "customer"))
	var costs []int
	for i := range 3 * MaxQueuedRuns {
		before := l.work().Reads
		l.took(l.startFor(fmt.Sprint(i)))
		costs = append(costs, l.work().Reads-before)
	}
	if last := costs[len(costs)-1]; last > costs[10] {
		t.Errorf("a request reads %d rows beside 10 runs, and %d beside 300", costs[10], last)
	}
	l.wantRefusal(l.startFor("7"), "another run of this job is active")
	l.took(l.startFor("acme"))
	due := l.view().cursor(key("a"), 0).Next
	l.took(l.one(model.OpDecideFires, DecideFires{At: l.now, Decisions: []FireDecision{{Job: key("a"), Version: 1, Instant: due, Schedules: 1}}}))
	if fire := l.view().Run(l.view().Fire(key("a"), due).RunID); len(fire.Condition) != 1 || l.view().Run(fire.Condition[0]).Params["customer"] != "acme" {
		t.Errorf("the fire for %v waits for %v", fire.Params, fire.Condition)
	}
	l.put(byCustomer(model.OverlapForbid, "mode"))
	l.wantRefusal(l.startFor("new"), "another run of this job is active")
}

func TestQueuedBackfillsFollowEditedParamsButNotEditedTimes(t *testing.T) {
	l, s := labWithNodes(t), byCustomer(model.OverlapForbid)
	l.put(s)
	job := BackfillJob{Job: key("a")}
	for i := range model.Time(3) {
		job.Times = append(job.Times, BackfillTime{Time: (i + 1) * second, Schedules: 1, ScheduleDigest: s.ScheduleDigest()})
	}
	l.must(model.OpQueueBackfills, QueueBackfills{At: l.now, Trigger: model.TriggerBackfill, Jobs: []BackfillJob{job}})
	s.Schedules[0].Params["customer"] = "zenith"
	l.put(s)
	first := l.endOldest(model.AttemptSucceeded)
	s.Schedules[0].Every *= 2
	l.put(s)
	next, blocked := l.endOldest(model.AttemptSucceeded), l.view().BackfillsBlocked(key("a"))
	if first.Params["customer"] != "acme" || next.Params["customer"] != "zenith" || l.view().hasActiveRuns(key("a")) || !strings.Contains(blocked, "schedules have changed") {
		t.Errorf("the runs had %v and %v, and the queue is blocked by %q", first.Params, next.Params, blocked)
	}
}

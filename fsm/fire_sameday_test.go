package fsm

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// dayLab has jobs a and b, and c that follows them. Its days last 100 seconds.
type dayLab struct {
	*lab
	runs int
}

func newDayLab(t *testing.T, when, overlap string) *dayLab {
	l := &dayLab{lab: newLab(t)}
	l.node("n1", 1)
	l.put(spec("a", 0))
	l.put(spec("b", 0))
	l.follow(when, overlap, "a", "b")
	return l
}

func (l *dayLab) follow(when, overlap string, jobs ...string) {
	s := follower("c", jobs...)
	s.AfterWhen, s.RunOverlap = when, overlap
	l.put(s)
}

// succeedFor has a run of a job succeed that was made on a day, and ends on the 20th.
func (l *dayLab) succeedFor(job string, day int) {
	l.t.Helper()
	l.runs++
	id := fmt.Sprint("m", l.runs)
	l.now = model.Time(day) * 100 * second
	l.took(l.start(job, id))
	l.now = 2000*second + model.Time(l.runs)
	work(l.lab, id, nil)
	l.date()
}

// date does what the leader does.
func (l *dayLab) date() {
	cmd := DateSuccesses{At: l.now}
	for f := range l.view().Undated() {
		for _, s := range f.Days {
			cmd.Dates = append(cmd.Dates, Date{Job: f.JobKey(), Upstream: f.Upstream, For: s.For, Day: fmt.Sprintf("2026-03-%02d", s.For/100/second)})
		}
	}
	l.must(model.OpDateSuccesses, cmd)
	l.must(model.OpDateSuccesses, cmd) // a repeat changes nothing
}

func (l *dayLab) wantDays(want ...string) {
	l.t.Helper()
	var got []string
	for _, r := range l.runsOf("c") {
		got = append(got, r.UpstreamDay)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		l.t.Errorf("the runs of the follower (-want +got):\n%s", diff)
	}
	checkInvariants(l.t, l.view())
}

func TestAfterAny(t *testing.T) {
	l := newDayLab(t, model.AfterAny, model.OverlapForbid)
	l.succeedFor("b", 1)
	l.wantDays("")
	l.succeedFor("a", 1)
	l.succeedFor("b", 1)
	l.wantDays("")
	work(l.lab, l.runsOf("c")[0].ID, nil)
	work(l.lab, l.runsOf("c")[1].ID, nil)
	l.wantDays("", "") // one more for all that came while it was at work
}

func TestAfterSameDay(t *testing.T) {
	l := newDayLab(t, model.AfterSameDay, "")
	l.succeedFor("a", 1)
	l.succeedFor("b", 2)
	l.wantDays()
	spec := l.view().Version(key("c"), 1).Spec()
	if jobs, day := l.view().Awaited(spec); fmt.Sprint(jobs, day) != "[a]2026-03-02" {
		t.Errorf("it waits for %v of %s", jobs, day)
	}
	l.succeedFor("a", 2)
	l.succeedFor("a", 2)
	l.wantDays("2026-03-02")
	l.succeedFor("b", 1) // made up for
	l.wantDays("2026-03-02", "2026-03-01")
}

func TestDaysWaitForTheFollower(t *testing.T) {
	l := newDayLab(t, model.AfterSameDay, model.OverlapForbid)
	l.pause("c", true)
	for _, day := range []int{3, 1, 2} {
		l.succeedFor("a", day)
		l.succeedFor("b", day)
	}
	l.wantDays()
	l.pause("c", false)
	for i := range 3 {
		work(l.lab, l.runsOf("c")[i].ID, nil)
	}
	l.wantDays("2026-03-01", "2026-03-02", "2026-03-03")
}

// A job that runs after another counts for that one's day, whenever it starts.
func TestDayIsHandedDown(t *testing.T) {
	l := newDayLab(t, model.AfterSameDay, "")
	l.put(follower("b", "a"))
	l.succeedFor("a", 1)
	work(l.lab, l.runsOf("b")[0].ID, nil)
	l.date()
	l.wantDays("2026-03-01")
}

func TestSuccessesSurviveAChangeOfTheCondition(t *testing.T) {
	l := newDayLab(t, "", "")
	l.succeedFor("a", 1)
	l.follow(model.AfterSameDay, "", "a", "b")
	l.succeedFor("b", 1)
	l.wantDays("2026-03-01")
	l.succeedFor("a", 2)
	l.follow(model.AfterSameDay, "", "a") // fulfilled, but an apply starts no run
	l.follow(model.AfterSameDay, "", "a", "b")
	l.succeedFor("b", 2)
	l.follow(model.AfterAll, "", "a", "b")
	l.wantDays("2026-03-01")
	l.succeedFor("a", 5)
	l.wantDays("2026-03-01", "")
}

package leader

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// epoch is a round instant that schedules of these tests count from.
const epoch = model.Time(946_684_800e9) // 2000-01-01

func compiled(t interface{ Fatal(...any) }, s *model.Schedule) *cron.Schedule {
	c, err := CompileSchedule(key("a"), s)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// verdict is what a decision says, without the plumbing.
type verdict struct {
	Skip      string
	NotBefore model.Time
}

// naive decides every missed instant by reading the rules one after the other.
func naive(s *model.Schedule, c *cron.Schedule, instants []model.Time, now model.Time) map[model.Time]verdict {
	limit := map[string]int{model.MisfireSkip: 0, model.MisfireLast: 1, "": 1, model.MisfireAll: s.MisfireLimit}[s.Misfire]
	if s.Misfire == model.MisfireAll && limit == 0 {
		limit = 10
	}
	free := now
	for _, b := range s.Blackout {
		if free >= b.From && free < b.To {
			free = b.To
		}
	}
	out := map[model.Time]verdict{}
	var run []model.Time
	for _, at := range instants {
		_, black := c.Blackout(at.Time())
		switch {
		case black:
			out[at] = verdict{Skip: model.ReasonBlackout}
		case s.StartDeadline > 0 && free > at.Add(s.StartDeadline):
			out[at] = verdict{Skip: model.ReasonMissed}
		default:
			run = append(run, at)
		}
	}
	for i, at := range run {
		switch made := i - (len(run) - min(limit, len(run))); {
		case made >= 0:
			out[at] = verdict{NotBefore: free.Add(model.Duration(made) * 1e9)}
		case s.Misfire == model.MisfireSkip:
			out[at] = verdict{Skip: model.ReasonMissed}
		default:
			out[at] = verdict{Skip: model.ReasonSuperseded}
		}
	}
	return out
}

// checkChain checks that each decision leads to the next, and the last one out
// of what was missed.
func checkChain(t *rapid.T, c *cron.Schedule, first model.Time, decided []due) {
	if decided[0].instant != first {
		t.Fatalf("begins at %s, the cursor stands at %s", decided[0].instant, first)
	}
	for i, d := range decided {
		next, err := nextInstant(c, max(d.instant, d.until))
		if err != nil {
			t.Fatal(err)
		}
		if d.next != next {
			t.Fatalf("%s leads to %s, the schedule says %s", d.instant, d.next, next)
		}
		if i > 0 && decided[i-1].next != d.instant {
			t.Fatalf("%s leads to %s, then comes %s", decided[i-1].instant, decided[i-1].next, d.instant)
		}
	}
}

func TestMisfireAgainstNaiveEnumeration(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := &model.Schedule{
			Every:   model.Duration(rapid.IntRange(1, 90).Draw(t, "every")) * 1e9,
			Misfire: rapid.SampledFrom([]string{"", model.MisfireSkip, model.MisfireLast, model.MisfireAll}).Draw(t, "misfire"),
		}
		if s.Misfire == model.MisfireAll {
			s.MisfireLimit = rapid.IntRange(0, 30).Draw(t, "limit")
		}
		if rapid.Bool().Draw(t, "has a deadline") {
			s.StartDeadline = model.Duration(rapid.IntRange(1, 3600).Draw(t, "deadline")) * 1e9
		}
		if rapid.Bool().Draw(t, "has a blackout") {
			from := epoch + model.Time(rapid.IntRange(0, 3600).Draw(t, "blackout"))*1e9
			s.Blackout = []model.Blackout{{From: from, To: from.Add(600e9)}}
		}
		c := compiled(t, s)
		first, err := nextInstant(c, epoch+model.Time(rapid.IntRange(0, 100).Draw(t, "begin"))*1e9)
		if err != nil {
			t.Fatal(err)
		}
		late := time.Duration(rapid.IntRange(0, 50_000).Draw(t, "late")) * time.Second
		now := first.Add(model.Duration(late) + model.Duration(rapid.IntRange(-1, 1).Draw(t, "ns")))
		decided, err := (&decider{Block: &cronspec.Block{Spec: s, Schedule: c}}).decideInstant(&model.Cursor{Next: first}, now, DefaultTiming())
		if err != nil {
			t.Fatal(err)
		}
		checkChain(t, c, first, decided)
		if now.Sub(first) <= DefaultTiming().Misfire {
			want := due{instant: first, next: decided[0].next, skip: (&decider{Block: &cronspec.Block{Schedule: c}}).unwanted(first)}
			if len(decided) != 1 || decided[0] != want {
				t.Fatalf("decided %+v in time, want %+v", decided, want)
			}
			return
		}
		checkMissed(t, s, c, first, now, decided)
	})
}

func checkMissed(t *rapid.T, s *model.Schedule, c *cron.Schedule, first, now model.Time, decided []due) {
	var instants []model.Time
	for at := first; at != 0 && at <= now; {
		instants = append(instants, at)
		at, _ = nextInstant(c, at)
	}
	if extra := len(instants) - maxMissedRows; extra > 0 {
		row := due{instant: first, until: instants[extra-1], next: instants[extra], skip: model.ReasonMissed, count: extra}
		if decided[0] != row {
			t.Fatalf("summary %+v, want %+v", decided[0], row)
		}
		decided, instants = decided[1:], instants[extra:]
	}
	got := map[model.Time]verdict{}
	for _, d := range decided {
		got[d.instant] = verdict{d.skip, d.notBefore}
	}
	if diff := cmp.Diff(naive(s, c, instants, now), got); diff != "" {
		t.Fatalf("-naive +got: %s", diff)
	}
}

func TestMisfireOfAYearOfSeconds(t *testing.T) {
	s := &model.Schedule{Every: 1e9}
	c := compiled(t, s)
	const year = 366 * 86_400
	decided, err := (&decider{Block: &cronspec.Block{Spec: s, Schedule: c}}).decideInstant(&model.Cursor{Next: epoch}, epoch+(year-1)*1e9, DefaultTiming())
	if err != nil {
		t.Fatal(err)
	}
	total := 0
	for _, d := range decided {
		total += max(d.count, 1)
	}
	if total != year || len(decided) != maxMissedRows+1 {
		t.Errorf("%d instants in %d rows, want %d in %d", total, len(decided), year, maxMissedRows+1)
	}
}

// The rules of a zone change between two versions of the program, and the
// instant that the cursor stands on is none any more: it is decided all the same.
func TestMisfireOfAnInstantThatIsNoneAnyMore(t *testing.T) {
	s := &model.Schedule{Cron: "0 * * * *"}
	c := compiled(t, s)
	odd := epoch + 90e9
	for _, late := range []model.Duration{600e9, 2 * 3600e9, 2000 * 3600e9} {
		decided, err := (&decider{Block: &cronspec.Block{Spec: s, Schedule: c}}).decideInstant(&model.Cursor{Next: odd}, odd.Add(late), DefaultTiming())
		if err != nil {
			t.Fatal(err)
		}
		if len(decided) == 0 || decided[0].instant != odd {
			t.Fatalf("late by %s: decided %+v", late, decided)
		}
		if next := decided[0].next; next <= odd {
			t.Errorf("late by %s: leads to %s", late, next)
		}
	}
}

func TestMisfireOfAScheduleThatHasEnded(t *testing.T) {
	s := &model.Schedule{At: []model.Time{epoch, epoch + 60e9}}
	c := compiled(t, s)
	decided, err := (&decider{Block: &cronspec.Block{Spec: s, Schedule: c}}).decideInstant(&model.Cursor{Next: epoch}, epoch+3600e9, DefaultTiming())
	if err != nil {
		t.Fatal(err)
	}
	want := []due{
		{instant: epoch, next: epoch + 60e9, skip: model.ReasonSuperseded},
		{instant: epoch + 60e9, notBefore: epoch + 3600e9},
	}
	if diff := cmp.Diff(want, decided, cmp.AllowUnexported(due{})); diff != "" {
		t.Error(diff)
	}
}

// An outage in the middle of everything: every instant has its outcome, and the
// latest of each job runs.
func TestFiringAfterAnOutage(t *testing.T) {
	bubble(t, func(w *world) {
		defer w.nodes()()
		jobs := []model.JobSpec{specOf("last", every(30*time.Second)), specOf("all", every(time.Minute)), specOf("many", every(3*time.Second))}
		jobs[1].Schedules[0].Misfire = model.MisfireAll
		w.put(jobs...)
		began := w.now()
		stop := w.firing()
		w.after(time.Hour)
		stop()
		w.after(time.Hour)
		back := w.now()
		stop = w.firing()
		w.after(time.Minute)
		stop()
		until := w.now()
		w.checkFires(&jobs[0], began, until)
		w.checkFires(&jobs[1], began, until)
		spread := 0
		for r := range w.store.Read().Runs(jobs[1].Key()) {
			if r.NotBefore >= back && r.ScheduledAt < back && r.StartedAt >= r.NotBefore {
				spread++
			}
		}
		if spread < defaultMisfireLimit-1 {
			t.Errorf("%d missed runs were made up for", spread)
		}
		stats := w.store.Read().Stats(jobs[2].Key())
		if total := stats.Ran + stats.Skipped[model.ReasonMissed] + stats.Skipped[model.ReasonSuperseded]; total < 2420 || total > 2422 {
			t.Errorf("%d outcomes for 2420 instants: %+v", total, stats)
		}
	})
}

// TestRestoredGap: what was due between a backup and its restore is one row, and the first
// instant after it is decided as ever.
func TestRestoredGap(t *testing.T) {
	s := &model.Schedule{Every: 60e9, Misfire: model.MisfireAll}
	restored := epoch + 3600e9 + 1
	for _, tt := range []struct {
		name        string
		job         model.Job
		first       model.Time
		until, next model.Time
		count       int
		skip        string
	}{
		{"an hour", model.Job{RestoredAt: restored}, epoch + 60e9, epoch + 3600e9, epoch + 3660e9, 60, model.ReasonRestored},
		{"one instant", model.Job{RestoredAt: restored}, epoch + 3600e9, 0, epoch + 3660e9, 0, model.ReasonRestored},
		{"paused", model.Job{RestoredAt: restored, Paused: true}, epoch + 60e9, epoch + 3600e9, epoch + 3660e9, 60, model.ReasonRestored},
		{"after it", model.Job{RestoredAt: restored}, epoch + 3660e9, 0, epoch + 3720e9, 0, ""},
	} {
		table := decider{Block: &cronspec.Block{Spec: s, Schedule: compiled(t, s)}, job: &tt.job}
		got, err := table.decideInstant(&model.Cursor{Next: tt.first}, restored+60e9, DefaultTiming())
		want := []due{{instant: tt.first, until: tt.until, next: tt.next, count: tt.count, skip: tt.skip}}
		if diff := cmp.Diff(want, got, cmp.AllowUnexported(due{})); diff != "" || err != nil {
			t.Errorf("%s: %v\n%s", tt.name, err, diff)
		}
	}
}

package forecast

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/scheduling/leader"
)

const minute, hour = 60 * second, 3600 * second

var noon = model.At(time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC))

// lab is a cluster of n1, n2 and n3, with a capacity of 10 each, and a pool "db" of 1.
type lab struct {
	*fsmtest.State
	tb    testing.TB
	query model.ForecastQuery
}

func newLab(tb testing.TB) *lab {
	l := &lab{fsmtest.New(tb), tb, model.ForecastQuery{Now: noon, Limit: 100, Voters: map[string]bool{}}}
	for _, n := range []string{"n1", "n2", "n3"} {
		l.Register(noon, n, 1, 10)
		l.query.Voters[n] = true
	}
	l.Do(model.OpApplyFile, model.ApplyFile{Pools: []model.PutPool{{Name: "db", Limit: 1}}})
	return l
}

// apply takes a job file with semicolons for line ends. TASK begins a task.
func (l *lab) apply(file string) {
	l.tb.Helper()
	file = strings.NewReplacer("TASK", "task \"t\" {\ndriver = \"noop\"\n", ";", "\n", "{", "{\n", "}", "\n}\n").Replace(file)
	content, diags := jobspec.Decode([]jobspec.Source{{Bytes: []byte(file)}}, jobspec.Options{})
	if diags.HasErrors() {
		l.tb.Fatal(diags)
	}
	l.put(content.Jobs)
}

func (l *lab) put(specs []model.JobSpec) {
	put := model.PutJobs{At: noon - 1}
	for _, spec := range specs {
		next, err := leader.FirstInstants(&spec, put.At)
		if err != nil {
			l.tb.Fatal(err)
		}
		put.Jobs = append(put.Jobs, model.PutJob{Spec: spec, Next: next})
	}
	l.PutJobs(put)
}

// run starts jobs that are due every ten minutes, and ends their runs unless they last 0. Spaces separate names.
func (l *lab) run(jobs string, at model.Time, lasts model.Duration, code int) {
	l.decide(jobs, fsm.FireDecision{Instant: at, Arm: &fsm.Placement{Node: "n1", Incarnation: 1}})
	v, reports := l.Store.Read(), fsm.ReportAttempts{At: at.Add(lasts), Node: "n1", Incarnation: 1}
	for s := range v.Held() {
		r := fsm.AttemptReport{AttemptRef: s.Ref(), Kind: fsm.ReportStarted, StartedAt: at}
		if lasts > 0 {
			r.Kind, r.EndedAt, r.Outcome, r.ExitCode = fsm.ReportEnded, at.Add(lasts), model.AttemptSucceeded, code
		}
		if code != 0 {
			r.Outcome = model.AttemptFailed
		}
		reports.Reports = append(reports.Reports, r)
	}
	l.Do(model.OpReportAttempts, reports)
}

func (l *lab) decide(jobs string, d fsm.FireDecision) {
	cmd := fsm.DecideFires{At: d.Instant}
	for job := range strings.FieldsSeq(jobs) {
		d.Job, d.Version, d.Next = fsmtest.Key(job), 1, d.Instant.Add(10*minute)
		cmd.Decisions = append(cmd.Decisions, d)
	}
	l.Do(model.OpDecideFires, cmd)
}

func (l *lab) forecast() *model.Forecast {
	l.tb.Helper()
	f, err := Make(l.Store.Read(), l.query)
	if err != nil {
		l.tb.Fatal(err)
	}
	return f
}

// wantRows matches the beginnings of the rows with regular expressions.
func wantRows(t *testing.T, list *model.DueList, want ...string) {
	t.Helper()
	var rows []string
	for _, j := range list.Items {
		rows = append(rows, fmt.Sprintf("%s %s %d/%d %s %s", j.Job, j.Verdict, j.Affected, j.Count, j.At.Time().Format("15:04"), j.Cause))
	}
	if !slices.EqualFunc(rows, want, func(row, re string) bool { return regexp.MustCompile("^" + re).MatchString(row) }) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(rows, "\n"), strings.Join(want, "\n"))
	}
}

const (
	tenMinutes = `schedule { every = "10m" }`
	plainJob   = `job "a" { ` + tenMinutes + ` TASK } }`
	onN2       = `constraint { attribute = "name"; value = "n2" }`
	poolJobs   = `job "a" { expected_duration = "20m"; schedule { cron = "10 * * * *" } TASK pools = { db = 1 } } }
		job "b" { schedule { cron = "20,40 * * * *" } TASK pools = { db = 1 } } }`
)

func withoutN2(l *lab) { l.query.Without = map[string]bool{"n2": true} }

var futures = map[string]struct {
	file  string
	stage func(*lab)
	want  []string
}{
	"frequent jobs come last": {`job "a" { schedule { every = "1s" } TASK } } job "b" { schedule { cron = "30 * * * *" } TASK } }
		job "later" { schedule { cron = "0 13 * * *" } TASK } }`, nil, []string{"b runs 1/1 12:30", "a runs 3600/3600 12:00"}},
	"one job, to its next time": {`job "a" { schedule { cron = "@yearly" } TASK } }`,
		func(l *lab) { l.query.Jobs = model.Selector{Namespace: "default", Name: "a"} }, []string{"a runs 1/1 00:00"}},
	"coinciding schedules": {`job "a" { ` + tenMinutes + ` schedule { every = "15m" } TASK } }`, nil, []string{"a runs 8/8"}},
	"paused": {plainJob, func(l *lab) { l.Do(model.OpSetPaused, fsm.SetPaused{At: noon, Job: fsmtest.Key("a"), Paused: true}) },
		[]string{"a skipped 6/6 12:00 the job was paused"}},
	"paused for a while": {plainJob, func(l *lab) {
		l.Do(model.OpSetPaused, fsm.SetPaused{At: noon, Job: fsmtest.Key("a"), Paused: true, Until: noon.Add(model.Day / 96)})
	}, []string{"a skipped 2/6 12:00 the job was paused"}},
	"every second for a year, with blackouts": {`job "a" { schedule { every = "1s"
		blackout { cron = "0 3 * * *"; duration = "1h" } blackout { cron = "30 3 * * *"; duration = "1h" } } TASK } }`,
		func(l *lab) { l.query.To = noon.Add(365 * model.Day) }, []string{"a skipped 1971000/31536000 03:00 in a blackout"}},
	"without its node": {plainJob + `job "b" { ` + tenMinutes + onN2 + ` TASK } }`, withoutN2,
		[]string{`b waits 6/6 12:00 task "t" needs n2 \(left out\)`, "a runs"}},
	"past its deadline": {`job "a" { schedule { every = "10m"; start_deadline = "1m" } TASK ` + onN2 + `} }`, withoutN2, []string{"a skipped 6/6"}},
	"a later task": {`job "a" { schedule { every = "10m"; start_deadline = "1m" } task "u" { driver = "noop"; depends_on = ["t"]; weight = 11 } TASK } }`,
		nil, []string{`a waits 6/6 12:00 task "u" has no node: .*weight 11`}},
	"region": {`job "a" { region = "eu"; region_policy = "require"; ` + tenMinutes + ` TASK } } job "b" { region = "eu"; ` + tenMinutes + ` TASK } }`,
		nil, []string{"a waits .*not in region eu", "b runs"}},
	"quorum": {plainJob, func(l *lab) { withoutN2(l); l.query.Down = map[string]bool{"n3": true} },
		[]string{`a waits 6/6 12:00 no quorum without n2, n3 \(down\)`}},
	"overlap policies": {`job "a" { expected_duration = "15m"; ` + tenMinutes + ` TASK } }
		job "b" { expected_duration = "15m"; overlap = "queue"; ` + tenMinutes + ` TASK } }
		job "c" { expected_duration = "15m"; overlap = "replace"; ` + tenMinutes + ` TASK } }
		job "d" { expected_duration = "15m"; overlap = "allow"; ` + tenMinutes + ` TASK } }`,
		nil, []string{"a skipped 3/6 12:10 .*15m", "b waits 5/6", "c replaces 5/6", "d runs 6/6"}},
	"usual duration": {plainJob, func(l *lab) { l.run("a", noon, 25*minute, 0); l.query.Now = noon.Add(hour) }, []string{"a skipped 4/6 13:10 .*25m"}},
	"a job that has become slower": {plainJob, func(l *lab) {
		l.run("a", noon, minute, 0)
		l.run("a", noon.Add(10*minute), minute, 0)
		l.run("a", noon.Add(20*minute), 25*minute, 0)
		l.query.Now = noon.Add(hour)
	}, []string{"a skipped 4/6 13:10 .*25m"}},
	"a run that hangs": {plainJob, func(l *lab) {
		l.run("a", noon, minute, 0)
		l.run("a", noon.Add(10*minute), 0, 0)
		l.query.Now = noon.Add(15 * minute)
	}, []string{"a skipped 6/6 12:20 overlap if run"}},
	"timeouts that end runs in time": {`job "a" { expected_duration = "15m"; timeout = "5m"; ` + tenMinutes + ` TASK } }
		job "b" { expected_duration = "15m"; ` + tenMinutes + ` TASK timeout = "5m" } }`, nil, []string{"a runs", "b runs"}},
	"timeouts that add up": {`job "a" { expected_duration = "15m"; ` + tenMinutes + ` TASK timeout = "6m"; retry { attempts = 2 } } }
		job "b" { expected_duration = "15m"; ` + tenMinutes + ` TASK timeout = "6m" } task "u" { driver = "noop"; timeout = "6m"; depends_on = ["t"] } }
		job "c" { expected_duration = "15m"; ` + tenMinutes + ` TASK timeout = "6m" } task "u" { driver = "noop" } }`,
		nil, []string{"a skipped 3/6", "b skipped 3/6", "c skipped 3/6"}},
	"a timeout below the usual duration": {`job "a" { timeout = "5m"; ` + tenMinutes + ` TASK } }`,
		func(l *lab) { l.run("a", noon, 25*minute, 0); l.query.Now = noon.Add(hour) }, []string{"a runs"}},
	"a hung run that a timeout will end": {`job "a" { timeout = "8m"; ` + tenMinutes + ` TASK } } job "b" { ` + tenMinutes + ` TASK timeout = "8m" } }`,
		func(l *lab) { l.run("a b", noon, 0, 0); l.query.Now = noon.Add(5 * minute) }, []string{"a runs", "b runs"}},
	"a run that has outlasted its task's timeout": {`job "a" { ` + tenMinutes + ` TASK timeout = "1m" } }`,
		func(l *lab) { l.run("a", noon, 0, 0); l.query.Now = noon.Add(5 * minute) }, []string{"a skipped 6/6"}},
	"a timeout frees a pool": {strings.Replace(poolJobs, `"20m";`, `"20m"; timeout = "5m";`, 1), nil, []string{"a runs", "b runs"}},
	"a run that will end": {plainJob, func(l *lab) {
		l.run("a", noon, 6*minute, 0)
		l.run("a", noon.Add(10*minute), 0, 0)
		l.query.Now = noon.Add(15 * minute)
	}, []string{"a runs"}},
	"pool":                             {poolJobs, nil, []string{"b waits 1/2 12:20 pool db .* a run of a ends, at about .*12:30", "a runs"}},
	"pool, held by a job out of sight": {poolJobs, func(l *lab) { l.query.Jobs.Text, l.query.From = "b", noon.Add(15*minute) }, []string{"b waits 1/2 12:20 pool db"}},
	"pool, held now": {`job "a" { ` + tenMinutes + ` TASK pools = { db = 1 } } } job "b" { ` + tenMinutes + ` TASK pools = { db = 1 } } }`,
		func(l *lab) { l.run("a", noon, 0, 0); l.query.Jobs.Text, l.query.Now = "b", noon.Add(minute) }, []string{"b waits 6/6 12:10 pool db .* a run of a ends$"}},
	"quota": {`job "a" { expected_duration = "5m"; ` + tenMinutes + ` TASK weight = 2 } } job "b" { ` + tenMinutes + ` TASK } }
		job "c" { ` + tenMinutes + ` TASK weight = 3 } } job "d" { namespace = "other"; ` + tenMinutes + ` TASK } }`,
		func(l *lab) {
			l.Do(model.OpPutQuota, fsm.PutQuota{Namespace: "default", Limits: model.QuotaLimits{MaxWeight: new(2)}})
		},
		[]string{"c waits .*has weight 3, but the weight quota", "b waits 6/6 12:00 the weight quota of namespace default .* a run of a ends", "a runs", "other/d runs"}},
	"capacity": {`job "a" { expected_duration = "5m"; ` + tenMinutes + ` TASK weight = 10 } }
		job "b" { expected_duration = "5m"; ` + tenMinutes + ` TASK weight = 10 } } job "c" { ` + tenMinutes + ` TASK } }`,
		withoutN2, []string{"c waits 6/6 12:00 .*capacity 20", "a runs", "b runs"}},
	"waiting tasks take no capacity": {`job "a" { expected_duration = "5m"; ` + tenMinutes + ` TASK weight = 10 } }
		job "b" { expected_duration = "5m"; ` + tenMinutes + ` TASK weight = 10 } }
		job "c" { ` + tenMinutes + ` task "t" { driver = "approval"; timeout = "1m" } } job "d" { ` + tenMinutes + ` task "t" { driver = "job"; job = "a" } }
		job "e" { ` + tenMinutes + ` task "t" { driver = "wait"; job = "a"; timeout = "1m" } }`,
		withoutN2, []string{"a runs", "b runs", "c runs", "d runs", "e runs"}},
	"waiting tasks need no particular node": {`job "a" { ` + tenMinutes + onN2 + ` task "t" { driver = "approval"; timeout = "1m" } }
		job "b" { ` + tenMinutes + onN2 + ` task "ask" { driver = "approval"; timeout = "1m" } TASK depends_on = ["ask"] } }`,
		withoutN2, []string{`b waits 6/6 12:00 task "t" needs n2`, "a runs"}},
}

func TestFuture(t *testing.T) {
	for name, c := range futures {
		t.Run(name, func(t *testing.T) {
			l := newLab(t)
			if l.apply(c.file); c.stage != nil {
				c.stage(l)
			}
			f := l.forecast()
			if wantRows(t, f.Future, c.want...); len(f.Notes) > 0 {
				t.Error(f.Notes)
			}
		})
	}
}

// The jobs of other namespaces take room, but a limited view neither lists nor names them.
func TestFutureWithinAScope(t *testing.T) {
	l := newLab(t)
	l.apply(`job "a" { namespace = "another"; expected_duration = "5m"; ` + tenMinutes + ` TASK pools = { db = 1 } } } job "b" { ` + tenMinutes + ` TASK pools = { db = 1 } } }`)
	f, err := Make(l.Store.Read().Within(model.Scope{"default"}), l.query)
	if err != nil {
		t.Fatal(err)
	}
	wantRows(t, f.Future, "b waits 6/6 12:00 pool db .* a run of a job of another namespace ends")
}

// The note counts the delayed runs of the chosen jobs in the range, also of jobs without a schedule.
func TestDelayedRunsAreNoted(t *testing.T) {
	l := newLab(t)
	l.apply(`job "a" { TASK } } job "b" { TASK } } job "c" { namespace = "another"; TASK } }`)
	for i, run := range []struct {
		job model.JobKey
		in  model.Duration
	}{{fsmtest.Key("a"), minute}, {fsmtest.Key("a"), hour}, {fsmtest.Key("b"), minute}, {model.JobKey{Namespace: "another", Name: "c"}, minute}} {
		l.Do(model.OpStartRun, fsm.StartRun{At: noon, Job: run.job, ID: fmt.Sprintf("01JN%022d", i), NotBefore: noon.Add(run.in)})
	}
	l.query.Range = model.Range{From: noon, To: noon.Add(hour)}
	for name, want := range map[string]string{"": "range: 2;", "a": "range: 1;"} {
		l.query.Jobs.Name = name
		f, err := Make(l.Store.Read().Within(model.Scope{"default"}), l.query)
		if err != nil || len(f.Notes) != 1 || !strings.Contains(f.Notes[0], want) {
			t.Errorf("job %q: got %+v, %v; want a note with %q", name, f, err, want)
		}
	}
}

func TestPast(t *testing.T) {
	l := newLab(t)
	for _, name := range []string{"good", "bad", "missed", "silent"} {
		l.apply(strings.Replace(plainJob, `"a"`, strconv.Quote(name), 1))
	}
	for i := range 3 {
		at := noon.Add(model.Duration(i) * 10 * minute)
		l.run("good", at, second, 0)
		l.run("bad", at, second, 3*(i/2))
	}
	l.query.Now, l.query.From, l.query.To = noon.Add(hour), noon.Add(5*minute), noon.Add(30*minute)
	l.Do(model.OpDeleteJob, fsm.DeleteJob{At: l.query.Now, Job: fsmtest.Key("bad")})
	l.Do(model.OpDecideFires, fsm.DecideFires{At: l.query.Now, Decisions: []fsm.FireDecision{
		{Job: fsmtest.Key("missed"), Version: 1, Instant: noon, Until: noon.Add(50 * minute), Count: 6, Next: l.query.Now, Skip: model.ReasonMissed},
	}})
	wantRows(t, l.forecast().Past, "missed skipped 2/2 12:10", "bad failed 1/2 12:20 .*3", "silent unrecorded 2/2", "good succeeded 2/2")
}

// mixed returns jobs with about 1,500 distinct schedules, a tenth of them with jitter.
func mixed(i int) model.JobSpec {
	s := model.Schedule{Cron: fmt.Sprintf("%d %d * * *", i/10%60, i/600%24), Timezone: "Europe/Berlin"}
	switch i % 10 {
	case 0:
		s = model.Schedule{Cron: "@hourly", Jitter: 30 * minute}
	case 1, 2:
		s = model.Schedule{Cron: fmt.Sprintf("%d * * * *", i/10%60)}
	case 3:
		s = model.Schedule{Every: model.Duration(1+i/10%60) * second}
	}
	spec := fsmtest.Spec(fmt.Sprint("job-", i), s)
	spec.Labels = map[string]string{"team": fmt.Sprint(i % 7)}
	if i%9 == 0 {
		spec.ExpectedDuration, spec.Constraints = 20*second, []model.Constraint{{Attribute: "name", Value: fmt.Sprint("n", 1+i/9%3)}}
	}
	return spec
}

func (l *lab) fill(n int, job func(int) model.JobSpec) {
	specs := make([]model.JobSpec, n)
	for i := range specs {
		specs[i] = job(i)
	}
	for some := range slices.Chunk(specs, 5000) {
		l.put(some)
	}
}

// TestBinsAreThoseOfTheScheduler compares with each job's own schedule, over a change to summer time.
func TestBinsAreThoseOfTheScheduler(t *testing.T) {
	const jobs, bins, step = 1500, 50, 7 * minute
	l := newLab(t)
	l.fill(jobs, mixed)
	q := &l.query
	q.From = model.At(time.Date(2026, 3, 28, 22, 0, 0, 0, time.UTC))
	q.To, q.Step, q.Group = q.From.Add(bins*step), step, "label:team"
	all, team := make([]int, bins), make([]int, bins)
	for i := range jobs {
		spec := mixed(i)
		s, _ := leader.CompileSchedule(spec.Key(), &spec.Schedules[0])
		times, _, _ := s.Between((q.From - 1).Time(), (q.To - 1).Time(), math.MaxInt)
		for _, at := range times {
			bin := model.Duration(model.At(at)-q.From) / step
			if all[bin]++; i%7 == 3 {
				team[bin]++
			}
		}
	}
	got := l.forecast()
	if diff := cmp.Diff(all, got.Bins.Counts) + cmp.Diff(team, got.Bins.Groups[3].Counts); diff != "" {
		t.Error(diff)
	}
	q.Offset, q.Limit = 40, 5
	if diff := cmp.Diff(got.Future.Items[40:45], l.forecast().Future.Items); diff != "" {
		t.Errorf("a page: %s", diff)
	}
}

func TestBounds(t *testing.T) {
	l := newLab(t)
	l.fill(300, func(i int) model.JobSpec {
		return fsmtest.Spec(fmt.Sprint("j", i), model.Schedule{Every: second, Jitter: second, Blackout: []model.Blackout{{Cron: "* * * * *", Duration: second}}})
	})
	l.query.To, l.query.Step = noon.Add(maxRange), hour
	f, sum := l.forecast(), 0
	for _, n := range f.Bins.Counts {
		sum += n
	}
	if want := 300 * 400 * 86400; f.Future.Times != want || sum != want || len(f.Notes) != 2 {
		t.Errorf("%d times, %d in bins, want %d; notes %q", f.Future.Times, sum, want, f.Notes)
	}
	for _, q := range []model.ForecastQuery{{Step: 1}, {Range: model.Range{To: noon}}, {Range: model.Range{To: noon.Add(maxRange + 1)}}} {
		q.Now = noon
		if _, err := Make(l.Store.Read(), q); !errors.Is(err, model.ErrInvalid) {
			t.Errorf("%+v: %v", q, err)
		}
	}
}

// BenchmarkForecast: nothing is kept between calls, so each is like the first after a restart.
func BenchmarkForecast(b *testing.B) {
	kinds := map[string]func(int) model.JobSpec{
		"mixed": mixed,
		"distinct": func(i int) model.JobSpec {
			return fsmtest.Spec(fmt.Sprint("job-", i), model.Schedule{Cron: fmt.Sprintf("%d %d %d * * *", i%60, i/60%60, i/3600%24)})
		},
		"jitter": func(i int) model.JobSpec {
			return fsmtest.Spec(fmt.Sprint("job-", i), model.Schedule{Every: minute, Jitter: minute})
		},
	}
	for _, kind := range slices.Sorted(maps.Keys(kinds)) {
		for _, n := range []int{10_000, 100_000} {
			b.Run(fmt.Sprint(kind, "-", n), func(b *testing.B) {
				l := newLab(b)
				l.fill(n, kinds[kind])
				withoutN2(l)
				b.Run("hour", l.measure)
				l.query.To, l.query.Step, l.query.Group = noon.Add(model.Day), minute, "ns"
				b.Run("day-in-bins", l.measure)
			})
		}
	}
}

// BenchmarkWithHistory has one run and ten outcomes of each job.
func BenchmarkWithHistory(b *testing.B) {
	for _, n := range []int{10_000, 100_000} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			l := newLab(b)
			l.fill(n, func(i int) model.JobSpec {
				return fsmtest.Spec(fmt.Sprint("job-", i), model.Schedule{Every: 10 * minute})
			})
			l.query.Now = noon.Add(100 * minute)
			for batch := range n / 200 {
				var jobs strings.Builder
				for i := range 200 {
					fmt.Fprint(&jobs, " job-", 200*batch+i)
				}
				l.run(jobs.String(), noon, 2*second, 0)
				for t := noon.Add(10 * minute); t < l.query.Now; t = t.Add(10 * minute) {
					l.decide(jobs.String(), fsm.FireDecision{Instant: t, Skip: model.ReasonBlackout})
				}
			}
			b.Run("future", l.measure)
			l.query.Range = model.Range{From: noon, To: l.query.Now}
			b.Run("past", l.measure)
		})
	}
}

// BenchmarkRows asks for the hundred jobs that a timeline shows, of 100,000 with a million outcomes.
func BenchmarkRows(b *testing.B) {
	v := fsmtest.Large(b, fsmtest.Size{Jobs: 100_000, Days: 10, Runs: 1}, noon).Read()
	rows := model.Selector{First: fsmtest.Key("job-0050000"), Last: fsmtest.Key("job-0050099")}
	for name, r := range map[string]model.Range{"future": {From: noon, To: noon.Add(model.Day)}, "past": {From: noon.Add(-model.Day), To: noon}} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if _, err := Make(v, model.ForecastQuery{Jobs: rows, Range: r, Now: noon, Limit: 100, Step: 5 * minute, Group: "job"}); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}

// measure also reports processor time, which a busy machine distorts less.
func (l *lab) measure(b *testing.B) {
	used := func() float64 {
		var u syscall.Rusage
		if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
			b.Fatal(err)
		}
		return float64(u.Utime.Nano()+u.Stime.Nano()) / 1e6
	}
	b.ReportAllocs()
	before := used()
	for b.Loop() {
		l.forecast()
	}
	b.ReportMetric((used()-before)/float64(b.N), "cpu-ms/op")
}

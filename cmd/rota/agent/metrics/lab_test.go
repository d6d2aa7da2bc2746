package metrics

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// at returns a time of 2026, given as "01-31 15:04". 2 March is a Monday.
func at(text string) model.Time {
	t, err := time.Parse("2006-01-02 15:04", "2026-"+text)
	if err != nil {
		panic(err)
	}
	return model.At(t)
}

// lab is a state with one machine, and the time.
type lab struct {
	*fsmtest.State
	t    testing.TB
	now  model.Time
	runs int
}

func newLab(t testing.TB) *lab {
	l := &lab{State: fsmtest.New(t), t: t, now: at("03-02 00:30")}
	l.Register(l.now, "n1", 1, 100)
	return l
}

func (l *lab) put(specs ...model.JobSpec) {
	l.t.Helper()
	put := model.PutJobs{At: l.now}
	for _, spec := range specs {
		next, err := leader.FirstInstants(&spec, l.now)
		if err != nil {
			l.t.Fatal(err)
		}
		put.Jobs = append(put.Jobs, model.PutJob{Spec: spec, Next: next})
	}
	l.PutJobs(put)
}

// fire decides the next time of a job that has "every", and goes there. It returns the run, unless it skips.
func (l *lab) fire(job, skip string) (run string) {
	key := fsmtest.Key(job)
	v := l.Store.Read()
	for c := range v.Cursors(key) {
		l.now = c.Next
		next := c.Next.Add(v.Version(key, c.Version).Spec().Schedules[0].Every)
		l.Do(model.OpDecideFires, fsm.DecideFires{At: l.now, Decisions: []fsm.FireDecision{{Job: key, Version: c.Version, Instant: c.Next, Next: next, Skip: skip}}})
	}
	return l.Store.Read().Fire(key, l.now).RunID
}

// request makes a run by hand, which waits.
func (l *lab) request(job string) (run string) {
	l.runs++
	run = fmt.Sprintf("%026d", l.runs)
	l.Do(model.OpStartRun, fsm.StartRun{At: l.now, ID: run, Job: fsmtest.Key(job)})
	return run
}

func attemptOf(run string) model.AttemptRef {
	return model.AttemptRef{RunID: run, Task: "main", Attempt: 1}
}

func (l *lab) start(run string) string {
	l.Do(model.OpArmShards, fsm.ArmShards{At: l.now, Placements: []fsm.Placement{{AttemptRef: model.AttemptRef{RunID: run, Task: "main"}, Node: "n1", Incarnation: 1}}})
	l.report(fsm.AttemptReport{AttemptRef: attemptOf(run), Kind: fsm.ReportStarted, StartedAt: l.now})
	return run
}

// end ends a run after a time, with an outcome.
func (l *lab) end(run string, after time.Duration, outcome string) {
	l.t.Helper()
	r := fsm.AttemptReport{AttemptRef: attemptOf(run), Kind: fsm.ReportEnded, StartedAt: l.now, EndedAt: l.now.Add(model.Duration(after))}
	r.Outcome, l.now = outcome, r.EndedAt
	l.report(r)
	if state := l.Store.Read().Run(run).State; !state.Ended() {
		l.t.Fatalf("the run is %s", state)
	}
}

func (l *lab) report(r fsm.AttemptReport) {
	l.Do(model.OpReportAttempts, fsm.ReportAttempts{At: l.now, Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{r}})
}

// node is the exporter of a voter.
type node struct {
	*Exporter
	tb      testing.TB
	leading atomic.Bool
}

func (l *lab) node(s Settings) *node {
	return newNode(l.t, l.Store, func() model.Time { return l.now }, s)
}

func newNode(tb testing.TB, store *fsm.Store, now func() model.Time, s Settings) *node {
	n := &node{tb: tb}
	n.Exporter = New(Config{
		Settings: s, Store: store, Now: now, Node: func(context.Context, Page) {},
		Role: func() Role { return Role{Leader: n.leading.Load(), Voter: true, KnowsLeader: true} },
		Health: func(context.Context) *health.Health {
			return &health.Health{CalendarWarning: cronspec.CalendarWarning, View: store.Read(), Now: now(), Self: "n1", Leader: "n1", Overdue: time.Hour, Waiting: func(*model.Shard) string { return "" }}
		},
		Logger: slog.New(slog.NewTextHandler(failer{tb}, nil)),
	})
	return n
}

// failer fails the test with what is logged: the registry's errors.
type failer struct{ tb testing.TB }

func (f failer) Write(p []byte) (int, error) {
	f.tb.Errorf("logged: %s", p)
	return len(p), nil
}

// lead begins a term, and returns what ends it. It needs a bubble of synctest.
func (n *node) lead() (stepDown func()) {
	ctx, cancel := context.WithCancel(n.tb.Context())
	n.leading.Store(true)
	go n.Count(ctx, n.cfg.Store.Index())
	synctest.Wait()
	return func() {
		n.leading.Store(false)
		cancel()
		synctest.Wait()
	}
}

// page has the values by their names with labels.
type page map[string]float64

func (n *node) scrape() page {
	n.tb.Helper()
	answer := httptest.NewRecorder()
	n.ServeHTTP(answer, httptest.NewRequest(http.MethodGet, "/metrics", http.NoBody))
	if answer.Code != http.StatusOK {
		n.tb.Fatalf("%d %s", answer.Code, answer.Body)
	}
	p := page{}
	for line := range strings.Lines(answer.Body.String()) {
		if i := strings.LastIndexByte(line, ' '); line[0] != '#' {
			p[line[:i]], _ = strconv.ParseFloat(strings.TrimSpace(line[i:]), 64)
		}
	}
	return p
}

// find returns the sum and the number of the series of a name that have all those labels.
func (p page) find(name string, labels ...string) (sum float64, found int) {
series:
	for key, value := range p {
		if key != name && !strings.HasPrefix(key, name+"{") {
			continue
		}
		for _, label := range labels {
			if !strings.Contains(key, label) {
				continue series
			}
		}
		sum, found = sum+value, found+1
	}
	return sum, found
}

func (p page) want(t *testing.T, want float64, name string, labels ...string) {
	t.Helper()
	if got, found := p.find(name, labels...); got != want || found == 0 {
		t.Errorf("%s%v is %v in %d series, want %v", name, labels, got, found, want)
	}
}

func (p page) lacks(t *testing.T, name string, labels ...string) {
	t.Helper()
	if _, found := p.find(name, labels...); found > 0 {
		t.Errorf("%s%v has %d series, want none", name, labels, found)
	}
}

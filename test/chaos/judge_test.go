package chaos

import (
	"context"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/check"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/test/cluster/record"
	"github.com/rota-scheduler/rota/transport/api"
)

// askEvery is how often an API is asked while something is waited for.
const askEvery = 100 * time.Millisecond

// all is a page that holds everything that a scenario makes.
var all = api.Page{PerPage: 10_000}

// hurried reports whether the machine has other things to do, as in the test suites: then
// scenarios are cut down to what shows most, and promised times get some slack.
func hurried() bool { return os.Getenv("CHAOS") == "" }

// slack is what is added to times that are promised.
func slack() time.Duration {
	if hurried() {
		return 3 * recoverWithin
	}
	return 0
}

// judge ends the load's time, waits until everything that was due is decided and
// done, and compares what the processes wrote with what the API says.
func (w *world) judge() {
	w.t.Helper()
	w.wait(2 * time.Second)
	w.editors.stop()
	w.callers.judge()
	to := model.At(time.Now())
	began := time.Now()
	evidence := w.settled(to)
	w.t.Logf("everything due is decided and done after %s more", time.Since(began).Round(100*time.Millisecond))
	evidence.Records = w.untilStandstill(w.load.records.Read())
	evidence.Attempts = w.attempts(evidence.Records)
	for _, key := range slices.SortedFunc(maps.Keys(w.load.kinds), compareKeys) {
		evidence.Due = append(evidence.Due, w.load.due(key, to))
	}
	w.editors.tell(&evidence)
	verdict := cluster.Check(evidence)
	w.t.Logf("%s", verdict)
	verdict.Judge(w.t)
	w.judgeSkips(evidence.Fires)
	w.lateness(evidence.Records)
	w.judgeStates()
	w.judgeArchives()
}

func compareKeys(a, b model.JobKey) int { return strings.Compare(a.Name, b.Name) }

// settled returns the fires once every instant up to an instant has an outcome
// and its run has ended; or, when that takes too long, as they are: the checker
// then finds what is missing.
func (w *world) settled(to model.Time) cluster.Evidence {
	w.t.Helper()
	ctx, cancel := context.WithTimeout(w.t.Context(), patience)
	defer cancel()
	e := cluster.Evidence{Describe: w.c.DescribeRun}
	for _, key := range slices.SortedFunc(maps.Keys(w.load.kinds), compareKeys) {
		var fires []model.Fire
		var runs []model.Run
		due := w.load.due(key, to).Instants
		err := pollSlowly(ctx, func() error {
			found, of, err := w.c.Settled(ctx, key, due, to)
			if found != nil {
				fires, runs = found, of
			}
			return err
		})
		if err != nil {
			w.t.Errorf("%s has not settled within %s: %v", key, patience, err)
		} else {
			w.judgeRuns(key, runs, to)
		}
		e.Fires = append(e.Fires, fires...)
	}
	return e
}

// pollSlowly asks an API, which has others to serve.
func pollSlowly(ctx context.Context, cond func() error) error {
	next := time.Now()
	var last error
	return cluster.Poll(ctx, func() error {
		if time.Now().Before(next) {
			return last
		}
		next = time.Now().Add(askEvery)
		last = cond()
		return last
	})
}

// judgeRuns: each run of a job that was due by then has ended as its kind should.
func (w *world) judgeRuns(key model.JobKey, runs []model.Run, to model.Time) {
	for _, r := range runs {
		if r.ScheduledAt <= to && r.State != model.RunSucceeded && !w.load.kinds[key].terms.Cut {
			w.t.Errorf("run %s of %s, due at %s, ended as %s %s:\n%s", r.ID, key, r.ScheduledAt, r.State, r.Reason, w.c.DescribeRun(r.ID))
		}
	}
}

// judgeSkips: only what a job's file allows is a reason.
func (w *world) judgeSkips(fires []model.Fire) {
	for _, f := range fires {
		key := model.JobKey{Namespace: f.Namespace, Name: f.Job}
		if f.Outcome == model.OutcomeSkipped && !w.load.allows(key, f.Reason) {
			w.t.Errorf("the fire of %s at %s is skipped: %s", key, f.ScheduledAt, f.Reason)
		}
	}
}

// lateness tells how late the plain jobs were, and the latest of the others.
func (w *world) lateness(records []record.Record) {
	late := map[string][]time.Duration{}
	for _, r := range records {
		kind, ok := w.load.kinds[model.JobKey{Namespace: r.Namespace, Name: r.Job}]
		if ok && r.Event == record.Begin && r.Attempt == 1 {
			late[kind.name] = append(late[kind.name], r.At.Sub(r.ScheduledAt))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(late)) {
		slices.Sort(late[name])
		n := len(late[name])
		w.t.Logf("  first attempts of %-8s %4d, late p50 %s, p99 %s, most %s", name+":", n,
			brief(late[name][n/2]), brief(late[name][n*99/100]), brief(late[name][n-1]))
	}
}

func brief(d time.Duration) time.Duration { return d.Round(time.Millisecond / 10) }

// attempts returns what the API says of the attempts of every run of the load that
// had more than one: all of these jobs may be tried again, but not after an attempt
// that succeeded, and one of which the cluster said that it never started must not
// have begun. What people run by hand they may also delete, and all about it.
func (w *world) attempts(records []record.Record) []check.Attempt {
	w.t.Helper()
	list := []check.Attempt{}
	mine := slices.DeleteFunc(slices.Clone(records), func(r record.Record) bool {
		_, ok := w.load.kinds[model.JobKey{Namespace: r.Namespace, Name: r.Job}]
		return !ok
	})
	repeated := cluster.Repeated(mine) // a long scenario has thousands
	ctx, cancel := context.WithTimeout(w.t.Context(), patience+time.Duration(len(repeated))*askEvery)
	defer cancel()
	for _, id := range repeated {
		var run api.Run
		if err := pollSlowly(ctx, func() error { // it may lose its leader on a busy machine
			var err error
			run, _, err = w.c.Up()[0].Client().Run(ctx, id, api.Read{Consistent: true})
			return err
		}); err != nil {
			w.t.Errorf("the attempts of run %s: %v", id, err)
			continue
		}
		list = append(list, cluster.AttemptsOf(&run)...)
	}
	w.t.Logf("%d attempts of runs that had more than one", len(list))
	return list
}

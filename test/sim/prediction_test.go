package sim

import (
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// Every route that predicts scheduled times is asked about random jobs. The scheduler then runs them, and its ledger is
// the only oracle: this test evaluates no schedule.
func TestPredictionsComeTrue(t *testing.T) {
	forSeeds(t, func(s *predictionScene) {
		// Two seconds before a minute, the times of that minute are already committed.
		s.Run(time.Until(windowStart.Add(3*time.Minute + oneOf(s.rng, 20500*time.Millisecond, 58*time.Second+time.Millisecond))))
		s.activateSome()
		s.asked, s.metrics = model.At(time.Now()), string(s.get("/metrics"))
		checks := []func(){s.predictOrder()}
		for _, spec := range s.specs {
			for _, predict := range []func(*model.JobSpec) func(ledger){
				s.predictByNext, s.predictByJobs, s.predictByWhy, s.predictByPlan, s.predictByCalendar, s.predictByMetrics,
			} {
				check := predict(&spec)
				checks = append(checks, func() { check(s.ledgerOf(spec.Key())) })
			}
		}
		s.Run(time.Until(windowEnd.Add(time.Minute)))
		for _, check := range checks {
			check()
		}
		for i := range s.specs[:6] {
			s.checkParams(&s.specs[i])
		}
	})
}

// checkParams backfills a job's times, and compares the parameters of those runs with those of the scheduled runs.
func (s *predictionScene) checkParams(spec *model.JobSpec) {
	if s.freshest().Read().Job(spec.Key()).Idle() {
		return
	}
	period := api.Period{From: model.At(windowStart).Seconds(), To: model.At(windowEnd.Add(time.Minute)).Seconds()}
	s.must(s.client.Backfill(s.t.Context(), spec.Key(), true, api.BackfillOptions{Period: period, Parallel: 50}))
	s.Run(2 * time.Second)
	v := s.freshest().Read()
	for _, f := range s.ledgerOf(spec.Key()).with("") {
		params := v.Run(f.RunID).Params
		s.same("the winning schedule", spec.Name, fmt.Sprint("s", f.Schedule), params["first"])
		s.same("backfill: params", spec.Name, v.Run(v.Backfill(spec.Key(), f.ScheduledAt).RunID).Params, params)
	}
}

// Cluster time is set past all times of the jobs, and then back before them.
func TestClockPreviewsComeTrue(t *testing.T) {
	forSeeds(t, func(s *predictionScene) {
		s.activateSome()
		for _, set := range []api.SetClock{
			{Time: model.At(windowEnd.Add(time.Minute)), Skip: s.rng.IntN(4) == 0},
			{Time: model.At(windowStart.Add(-30 * time.Second)), Repeat: true},
		} {
			dry := set
			dry.DryRun = true
			preview, err := s.client.SetClock(s.t.Context(), dry)
			s.must(preview, err)
			s.must(s.client.SetClock(s.t.Context(), set))
			s.Run(14 * time.Minute)
			var recorded []api.ClockJob
			for _, spec := range s.specs {
				l := s.ledgerOf(spec.Key())
				recorded = append(recorded, api.ClockJob{Namespace: spec.Namespace, Job: spec.Name, First: l.head(3).times(), DueTimes: len(l), Runs: len(l.with(""))})
			}
			s.same(fmt.Sprintf("clock set %+v", set), "all jobs", preview.Jobs, recorded)
		}
	})
}

// predictionScene is a node with twenty random jobs, some of which are paused or in shadow mode.
type predictionScene struct {
	*Cluster
	rng    *rand.Rand
	client *api.Client
	specs  []model.JobSpec
	// asked is the time of the predictions, and metrics is the scrape at that time.
	asked   model.Time
	metrics string
}

func forSeeds(t *testing.T, play func(*predictionScene)) {
	for seed := range sized[uint64](1, 12) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				<-time.After(time.Until(windowStart.Add(-2 * time.Minute)))
				s := &predictionScene{Cluster: NewCluster(t, Options{Nodes: 1}), rng: rand.New(rand.NewPCG(seed, 1))}
				clients := newClients(s.Cluster)
				t.Cleanup(clients.close)
				s.client = clients.apis["n1"]
				s.applyJobs()
				play(s)
			})
		})
	}
}

func (s *predictionScene) applyJobs() {
	for i := range 20 {
		spec := randomTimedJob(s.rng, fmt.Sprintf("job%02d", i))
		put := api.PutJobs{Jobs: []model.JobSpec{spec}, Calendars: []model.WorkCalendar{shiftCalendar}, Shadow: s.rng.IntN(4) == 0}
		s.must(s.client.Put(s.t.Context(), put, false))
		if s.rng.IntN(4) == 0 {
			s.must(s.client.PauseJob(s.t.Context(), spec.Key(), 0))
		}
		s.specs = append(s.specs, spec)
	}
}

// activateSome ends about half of the pauses and shadow modes.
func (s *predictionScene) activateSome() {
	for job := range s.freshest().Read().Jobs(model.JobKey{}) {
		if job.Paused && s.rng.IntN(2) == 0 {
			s.must(s.client.ResumeJob(s.t.Context(), job.Key()))
		}
		if job.Shadow && s.rng.IntN(2) == 0 {
			s.must(s.client.ReleaseJob(s.t.Context(), job.Key()))
		}
	}
}

func (s *predictionScene) must(_ any, err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *predictionScene) same(what, job string, predicted, recorded any) {
	s.t.Helper()
	if diff := cmp.Diff(predicted, recorded, cmpopts.EquateEmpty()); diff != "" {
		s.t.Errorf("%s of %s (-predicted +recorded):\n%s", what, job, diff)
	}
}

// get reads a route for which the client has no method.
func (s *predictionScene) get(path string) []byte {
	transport := &http.Transport{DialContext: s.Net.dialer(clientIP, nil), DisableKeepAlives: true}
	request, err := http.NewRequestWithContext(s.t.Context(), http.MethodGet, "http://"+s.nodes[0].IP+":7700"+path, nil)
	s.must(request, err)
	response, err := transport.RoundTrip(request)
	s.must(response, err)
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	s.must(body, err)
	return body
}

// ledger holds outcomes of one job, oldest first.
type ledger []*model.Fire

func (s *predictionScene) ledgerOf(job model.JobKey) ledger {
	return slices.Collect(s.freshest().Read().Fires(job))
}

func (l ledger) where(keep func(*model.Fire) bool) ledger {
	return slices.DeleteFunc(slices.Clone(l), func(f *model.Fire) bool { return !keep(f) })
}

func (l ledger) after(t model.Time) ledger {
	return l.where(func(f *model.Fire) bool { return f.ScheduledAt > t })
}

// with selects outcomes by their reasons. A run has the reason "".
func (l ledger) with(reasons ...string) ledger {
	return l.where(func(f *model.Fire) bool { return slices.Contains(reasons, f.Reason) })
}

// wanted selects the times that ran, or would have run without a pause or shadow mode.
func (l ledger) wanted() ledger { return l.with("", model.ReasonPaused, model.ReasonShadow) }

func (l ledger) unwanted() ledger { return l.with(model.ReasonBlackout, model.ReasonCalendar) }

func (l ledger) head(n int) ledger { return l[:min(n, len(l))] }

func (l ledger) first() model.Time { return append(l.times(), 0)[0] }

func (l ledger) times() (times []model.Time) {
	for _, f := range l {
		times = append(times, f.ScheduledAt)
	}
	return times
}

func (s *predictionScene) predictByNext(spec *model.JobSpec) func(ledger) {
	forecast, err := s.client.Upcoming(s.t.Context(), api.UpcomingQuery{Selection: api.Selection{Job: spec.Name}, Within: "1h"})
	s.must(forecast, err)
	row := append(forecast.Future.Items, model.DueJob{})[0]
	return func(l ledger) {
		l = l.after(s.asked)
		s.same("next: times", spec.Name, []any{row.Count, row.Times, row.Skipped}, []any{len(l), l.head(10).times(), l.head(10).unwanted().times()})
		verdict, affected := model.VerdictSkipped, l.where(func(f *model.Fire) bool { return f.Outcome == model.OutcomeSkipped })
		if len(affected) == 0 {
			verdict, affected = model.VerdictRuns, l
		}
		if len(l) > 0 {
			s.same("next: verdict", spec.Name, []any{row.Verdict, row.Affected, row.At}, []any{verdict, len(affected), affected.first()})
		}
		if row.Cause != nil && !s.freshest().Read().Job(spec.Key()).Idle() {
			s.same("next: cause", spec.Name, row.Cause.Kind, affected[0].Reason)
		}
	}
}

func (s *predictionScene) predictByJobs(spec *model.JobSpec) func(ledger) {
	job, err := s.client.Job(s.t.Context(), spec.Key(), 0)
	s.must(job, err)
	return func(l ledger) { s.same("jobs", spec.Name, job.Next, l.after(s.asked).wanted().first()) }
}

func (s *predictionScene) predictOrder() func() {
	var list api.JobList
	s.must(nil, json.Unmarshal(s.get("/v1/jobs?sort=next&per_page=8"), &list))
	return func() {
		var predicted, recorded []model.Time
		for _, spec := range s.specs {
			recorded = append(recorded, s.ledgerOf(spec.Key()).after(s.asked).with("", model.ReasonShadow).head(1).times()...)
		}
		for _, job := range list.Items {
			predicted = append(predicted, job.Next)
		}
		slices.Sort(recorded)
		s.same("jobs --sort next", "all jobs", predicted, recorded[:8])
	}
}

func (s *predictionScene) predictByWhy(spec *model.JobSpec) func(ledger) {
	why, err := s.client.WhyJob(s.t.Context(), spec.Key(), "", "UTC")
	s.must(why, err)
	_, next, _ := strings.Cut(strings.Join(why.Lines, "\n"), "Next due at ")
	next = regexp.MustCompile(`\d[-\d]+T[:\d]+Z`).FindString(next)
	minute := model.At(windowEnd.Add(-time.Duration(s.rng.IntN(7)) * time.Minute))
	whyAt, err := s.client.WhyJob(s.t.Context(), spec.Key(), minute.Seconds(), "UTC")
	s.must(whyAt, err)
	return func(l ledger) {
		recorded := ""
		if t := l.after(s.asked).with("", model.ReasonShadow).first(); t != 0 {
			recorded = t.Seconds()
		}
		s.same("why", spec.Name, next, recorded)
		l = l.after(minute - 1).where(func(f *model.Fire) bool { return f.ScheduledAt.Sub(minute) < time.Minute })
		s.same("why --at: time", spec.Name, whyAt.ScheduledAt, l.first())
		if len(l) > 0 {
			reason := ""
			if whyAt.Cause != nil {
				reason = whyAt.Cause.Kind
			}
			s.same("why --at: reason", spec.Name, reason, l[0].Reason)
		}
	}
}

func (s *predictionScene) predictByPlan(spec *model.JobSpec) func(ledger) {
	file, err := s.client.PrintJob(s.t.Context(), *spec)
	s.must(file, err)
	plan, err := s.client.Plan(s.t.Context(), api.PlanRequest{Files: []api.JobFile{file}}, "")
	s.must(plan, err)
	var times []model.Time
	for _, t := range plan.Jobs[0].Next {
		times = append(times, model.At(t))
	}
	return func(l ledger) {
		s.same("plan", spec.Name, times, l.after(s.asked).wanted().head(api.PlanTimes).times())
	}
}

func (s *predictionScene) predictByCalendar(spec *model.JobSpec) func(ledger) {
	var calendar model.Calendar
	s.must(nil, json.Unmarshal(s.get("/v1/jobs/"+spec.Name+"/calendar?tz=UTC"), &calendar))
	return func(l ledger) {
		day := model.CalendarDay{Date: windowStart.Format(time.DateOnly), Count: len(l), Blackout: len(l.unwanted()), Excluded: len(l.with(model.ReasonCalendar))}
		for _, f := range l.head(12) {
			day.Times = append(day.Times, model.CalendarTime{Time: f.ScheduledAt.Time(), Blackout: slices.Contains(l.unwanted(), f), Excluded: f.Reason == model.ReasonCalendar})
		}
		s.same("calendar", spec.Name, calendar.Days[windowStart.YearDay()-1], day)
	}
}

func (s *predictionScene) predictByMetrics(spec *model.JobSpec) func(ledger) {
	valueOf := func(metric string) int64 {
		match := regexp.MustCompile(metric + `\{.*"` + spec.Name + `".*\} (\S+)`).FindStringSubmatch(s.metrics)
		if match == nil {
			return 0
		}
		value, err := strconv.ParseFloat(match[1], 64)
		s.must(value, err)
		return int64(value)
	}
	return func(l ledger) {
		s.same("metrics: next", spec.Name, valueOf("rota_job_next_due_timestamp_seconds"), int64(l.after(s.asked).with("").first())/1e9)
		s.same("metrics: overdue", spec.Name, valueOf("rota_job_success_overdue"), int64(0)) // no run fails
	}
}

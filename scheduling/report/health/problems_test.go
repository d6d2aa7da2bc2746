package health

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/api"
)

const anHour = model.Duration(time.Hour)

// clinic is a cluster of one node whose problems are examined. All checks share one cache, as they do in an agent.
type clinic struct {
	*fsmtest.State
	t        *testing.T
	now      model.Time
	cache    Cache
	findings model.NodeFindings
	crashes  []model.Time
	scope    model.Scope
}

func newClinic(t *testing.T) *clinic {
	c := &clinic{State: fsmtest.New(t), t: t, now: model.At(time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC))}
	c.Register(c.now, "n1", 1, 10)
	return c
}

func (c *clinic) health() *Health {
	h := &Health{View: c.Store.Read().Within(c.scope), Now: c.now, Leader: "n1", Overdue: api.DefaultOverdue, Cache: &c.cache}
	for n := range h.View.Nodes() {
		node := api.Node{Node: *n, Health: string(model.HealthOK), Measured: &api.NodeLoad{Findings: &c.findings}}
		node.Crashes = c.crashes
		h.Nodes = append(h.Nodes, node)
	}
	return h
}

// want lets time pass, and compares the problems, each as "SEVERITY KIND SUBJECT". It also checks that the status and
// the alerts agree with them.
func (c *clinic) want(after model.Duration, want ...string) []api.Problem {
	c.t.Helper()
	c.now = c.now.Add(after)
	result, status := c.health().Check(), api.HealthOK
	var problems []api.Problem
	var got, due, conditions []string
	for _, f := range result.Findings {
		problems = append(problems, f.Problems...)
	}
	for _, p := range problems {
		got = append(got, p.Severity+" "+p.Kind+" "+p.Subject)
		if p.Fix == "" || !slices.Contains(model.ProblemKinds(), p.Kind) {
			c.t.Errorf("incomplete problem: %+v", p)
		}
		if p.Severity == model.SeverityDegraded {
			status = api.HealthDegraded
		}
		if p.NeedsAlert(c.now) {
			due = append(due, p.Kind)
		}
	}
	clear(c.cache.recent)
	found, _ := c.health().Conditions()
	for _, cond := range found {
		conditions = append(conditions, cond.Key().Kind)
	}
	slices.Sort(due)
	slices.Sort(conditions)
	if diff := cmp.Diff(want, got); diff != "" || result.Status != status || !slices.Equal(due, conditions) {
		c.t.Fatalf("status %s, conditions %q, problems (-want +got):\n%s", result.Status, conditions, diff)
	}
	return problems
}

func (c *clinic) job(name string, change func(*model.JobSpec, *model.Task)) {
	c.t.Helper()
	spec := fsmtest.Spec(name)
	spec.Tasks[0].Driver, spec.Tasks[0].Command = model.DriverExec, "true"
	if change != nil {
		change(&spec, &spec.Tasks[0])
	}
	c.Put(c.now, spec)
}

func (c *clinic) pause(job string, paused bool) {
	c.Do(model.OpSetPaused, fsm.SetPaused{At: c.now, Job: fsmtest.Key(job), Paused: paused})
}

// start starts the first attempt of a shard, and returns the function that ends it.
func (c *clinic) start(run, task string, shard int) (end func(outcome, output string)) {
	return c.startOn("n1", run, task, shard)
}

// startOn is like start, on the given node.
func (c *clinic) startOn(node, run, task string, shard int) (end func(outcome, output string)) {
	ref := model.AttemptRef{RunID: run, Task: task, Shard: shard}
	c.Do(model.OpArmShards, fsm.ArmShards{At: c.now, Placements: []fsm.Placement{{AttemptRef: ref, Node: node, Incarnation: 1}}})
	ref.Attempt = 1
	report := fsm.AttemptReport{AttemptRef: ref, Kind: fsm.ReportStarted, StartedAt: c.now}
	send := func() {
		c.Do(model.OpReportAttempts, fsm.ReportAttempts{At: c.now, Node: node, Incarnation: 1, Reports: []fsm.AttemptReport{report}})
	}
	send()
	return func(outcome, output string) {
		report.Kind, report.EndedAt, report.Outcome, report.Tail = fsm.ReportEnded, c.now, outcome, []byte(output)
		if outcome == model.AttemptFailed {
			report.ExitCode = 1
		}
		send()
	}
}

func (c *clinic) run(job, id string) (end func(outcome, output string)) {
	c.Do(model.OpStartRun, fsm.StartRun{At: c.now, ID: id, Job: fsmtest.Key(job)})
	return c.start(id, "main", 0)
}

func (c *clinic) wantWhy(job, part string) {
	c.t.Helper()
	s := report.State{View: c.Store.Read(), Now: c.now, ProblemsOf: c.health().ProblemsOf}
	if lines := strings.Join(s.WhyJob(s.Catalog().Job(fsmtest.Key(job)), time.UTC).Lines, "\n"); !strings.Contains(lines, part) {
		c.t.Errorf("the explanation lacks %q:\n%s", part, lines)
	}
}

func same[T any](t *testing.T, what string, got, want T) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s (-want +got):\n%s", what, diff)
	}
}

func TestAMissingSecretIsOneProblem(t *testing.T) {
	c := newClinic(t)
	c.Do(model.OpPutSecret, fsm.PutSecret{At: c.now, Namespace: "default", Name: "pw", Sealed: []byte("x")})
	for i := range 1000 {
		c.job(fmt.Sprint("j", i), func(_ *model.JobSpec, t *model.Task) { t.Env = map[string]string{"P": "${secrets.pw}"} })
	}
	c.want(0)
	c.Do(model.OpDeleteSecret, fsm.DeleteSecret{At: c.now, Namespace: "default", Name: "pw"})
	if p := c.want(0, "warning no_secret pw")[0]; p.Affected.Count != 1000 || len(p.Affected.Names) != 5 {
		t.Errorf("affected: %+v", p.Affected)
	}
	c.wantWhy("j999", "Warning: secret pw does not exist, but is needed by job j999.")
	c.scope = model.Scope{"other"}
	c.want(0)
}

func TestNodesPoolsAndQuotasAreCheckedInAdvance(t *testing.T) {
	c := newClinic(t)
	pool := func(limit int) {
		c.Do(model.OpApplyFile, model.ApplyFile{Pools: []model.PutPool{{Name: "db", Limit: limit}}})
	}
	pool(5)
	c.job("big", func(_ *model.JobSpec, t *model.Task) {
		t.Weight, t.Pools = 20, []model.PoolUse{{Name: "db", Weight: 5}}
	})
	c.want(0, "warning no_node weight = 20")
	c.Register(c.now, "n2", 1, 20)
	c.want(0)
	pool(4)
	c.want(0, "warning pool_too_small db")
	pool(5)
	c.Do(model.OpSetNodeStatus, fsm.SetNodeStatus{At: c.now, ID: "n2", Status: model.NodeMaintenance})
	c.want(23*anHour, "info no_node weight = 20")
	c.want(anHour, "warning no_node weight = 20")
	c.Do(model.OpPutQuota, fsm.PutQuota{At: c.now, Namespace: "default", Limits: model.QuotaLimits{MaxWeight: new(19)}})
	c.want(0, "warning no_node weight = 20", "warning quota_too_small default")
	c.pause("big", true)
	c.Do(model.OpSetNodeStatus, fsm.SetNodeStatus{At: c.now, ID: "n2", Status: model.NodeStandby})
	c.want(6*model.Day, "info job_paused big")
	c.want(model.Day, "warning job_paused big")
	c.job("big", func(s *model.JobSpec, _ *model.Task) { s.Paused = true })
	if r, _ := c.Entry(model.OpSetPaused, fsm.SetPaused{At: c.now, Job: fsmtest.Key("big"), Paused: true, Until: c.now + 1}); !errors.Is(r.Err, model.ErrConflict) {
		t.Errorf("a time limit for a job that its file has paused: %v", r.Err)
	}
	c.want(30 * model.Day)
}

func TestOtherJobsAreCheckedInAdvance(t *testing.T) {
	c := newClinic(t)
	c.job("up", func(s *model.JobSpec, _ *model.Task) { s.Schedules = []model.Schedule{{Every: 2 * anHour}} })
	c.job("other", nil)
	c.job("down", func(s *model.JobSpec, _ *model.Task) { s.After = []string{"up"} })
	c.job("either", func(s *model.JobSpec, _ *model.Task) { s.After, s.AfterWhen = []string{"other", "up"}, model.AfterAny })
	c.pause("up", true)
	c.want(3*anHour-1, "info upstream_idle up", "info job_paused up")
	if p := c.want(1, "degraded upstream_idle up", "info job_paused up")[0]; p.Affected.Count != 1 || p.Job != "down" {
		t.Errorf("%+v", p)
	}
	c.Do(model.OpSetPaused, fsm.SetPaused{At: c.now, Job: fsmtest.Key("up"), Paused: true, Until: c.now.Add(9 * model.Day)})
	c.want(8*model.Day, "info upstream_idle up", "info job_paused up")
	c.pause("up", false)
	c.job("caller", func(_ *model.JobSpec, t *model.Task) {
		t.Driver, t.Command, t.Other = model.DriverJob, "", &model.OtherJob{Job: "other"}
	})
	c.want(0)
	c.job("other", func(s *model.JobSpec, _ *model.Task) { s.Params = []model.Param{{Name: "day"}} })
	c.want(0, "warning broken_link other")
	c.wantWhy("caller", `param "day" of job other has no default`)
}

func TestABulkPauseAlertsOnlyWhenItIsOverdue(t *testing.T) {
	c := newClinic(t)
	c.Do(model.OpPauseMany, fsm.PauseMany{At: c.now, Paused: true})
	for _, due := range []bool{false, true} {
		if p := c.want(12*anHour, "degraded bulk_pause --all")[0]; p.NeedsAlert(c.now) != due {
			t.Errorf("%+v: want an alert: %t", p, due)
		}
	}
}

func TestExpiriesAreReportedAhead(t *testing.T) {
	for lifetime, ahead := range map[model.Duration]model.Duration{365 * model.Day: 14 * model.Day, 8 * anHour: 2 * anHour} {
		c := newClinic(t)
		c.job("hooked", nil)
		put := func(token model.Token) {
			token.ID, token.Digest, token.ExpiresAt = token.Name, make([]byte, 32), model.Earliest(token.ExpiresAt, c.now.Add(lifetime))
			c.Do(model.OpPutToken, fsm.PutToken{At: c.now, Token: token})
		}
		put(model.Token{Name: "hook", Role: model.RoleCaller, Job: new(fsmtest.Key("hooked"))})
		put(model.Token{Name: "enrolled", Role: model.RoleWorker, Namespaces: []string{"*"}})
		put(model.Token{Name: "unused", Role: model.RoleViewer})
		c.Do(model.OpNoteTokenUse, fsm.NoteTokenUse{At: c.now, IDs: []string{"hook", "enrolled"}})
		c.findings.Expiries = []model.Validity{{Subject: "c.pem", From: c.now, Until: c.now.Add(lifetime)}}
		c.now++
		put(model.Token{Name: "trial", Role: model.RoleCaller, Job: new(fsmtest.Key("hooked")), ExpiresAt: c.now.Add(anHour)})
		c.want(lifetime - ahead - 2)
		c.want(1, "warning certificate c.pem", "warning token hook")
		c.want(ahead, "degraded certificate c.pem", "degraded token hook")
		c.scope = model.Scope{"other"}
		c.want(0, "degraded certificate c.pem")
		c.scope, c.findings.Expiries = nil, nil
		put(model.Token{Name: "replacement", Role: model.RoleCaller, Job: new(fsmtest.Key("hooked"))})
		c.want(0)
	}
}

func TestTheEndOfAScheduleIsReportedAhead(t *testing.T) {
	c := newClinic(t)
	c.job("campaign", func(s *model.JobSpec, _ *model.Task) {
		s.Schedules = []model.Schedule{{Every: anHour, NotAfter: c.now.Add(4 * model.Day)}}
	})
	c.Do(model.OpPutSecret, fsm.PutSecret{At: c.now, Namespace: "default", Name: "pw", Sealed: []byte("x")})
	c.job("same-end", func(s *model.JobSpec, t *model.Task) {
		s.Schedules, t.Env = []model.Schedule{{Every: anHour, NotAfter: c.now.Add(4 * model.Day)}}, map[string]string{"P": "${secrets.pw}"}
	})
	c.want(3*model.Day - 1)
	c.want(1, "warning schedule_ends 2027-01-05T00:00:00Z")
	c.want(15*model.Day, "warning schedule_ends 2027-01-05T00:00:00Z")
	c.want(1)
}

func TestSchedulesThatCannotWork(t *testing.T) {
	c := newClinic(t)
	upstream := func(schedules ...model.Schedule) {
		c.job("up", func(s *model.JobSpec, _ *model.Task) { s.Schedules = schedules })
	}
	upstream(model.Schedule{Every: anHour, Blackout: []model.Blackout{{Cron: "0 * * * *", Duration: anHour}}})
	c.want(0, "warning never_due up")
	upstream(model.Schedule{Every: anHour})
	c.job("down", func(s *model.JobSpec, _ *model.Task) { s.After = []string{"up"} })
	c.job("waits", func(s *model.JobSpec, t *model.Task) {
		s.Schedules = []model.Schedule{{Every: anHour}}
		t.Driver, t.Command, t.Timeout, t.Other = model.DriverWait, "", anHour, &model.OtherJob{Job: "up"}
	})
	c.want(0)
	upstream(model.Schedule{Every: 2 * anHour})
	c.want(0, "warning unscheduled_wait up")
	upstream()
	if p := c.want(0, "warning upstream_unscheduled up")[0]; p.Affected.Count != 2 {
		t.Errorf("affected: %+v", p.Affected)
	}
	c.run("up", "by-hand")
	c.want(0)
}

func TestStandbyNodesMeetOnlyTheNeedsOfTasks(t *testing.T) {
	c := newClinic(t)
	c.Do(model.OpPutSettings, fsm.PutSettings{At: c.now, Settings: model.ClusterSettings{Autoscale: model.Autoscale{Provider: model.ProviderStandby, Min: 1, Max: 5}}})
	pin := func(s *model.JobSpec, t *model.Task) {
		s.Constraints, t.Weight = []model.Constraint{{Attribute: "name", Value: "n2"}}, 2
	}
	c.job("weekly", pin)
	c.want(0, "warning no_node name = n2, weight = 2")
	c.Register(c.now, "n2", 1, 10)
	c.Do(model.OpSetNodeStatus, fsm.SetNodeStatus{At: c.now, ID: "n2", Status: model.NodeStandby})
	c.want(7*model.Day, "info no_node name = n2, weight = 2")
	c.job("weekly", func(s *model.JobSpec, t *model.Task) {
		pin(s, t)
		s.Triggers = []model.Trigger{{Kind: model.TriggerPath, Path: "/in"}}
	})
	c.want(0, "warning no_node name = n2, weight = 2")
}

func TestErrorsOfNodesAreProblems(t *testing.T) {
	c := newClinic(t)
	c.crashes = []model.Time{c.now - 28e9, c.now - 14e9}
	c.want(0)
	c.crashes = append(c.crashes, c.now)
	c.want(minStable-1, "degraded crash_loop n1")
	c.want(1)
	c.Register(c.now, "n2", 1, 10)
	c.job("ingest", nil)
	c.findings.Errors = []model.NodeError{{Kind: model.NodeErrorPathTrigger, Namespace: "default", Job: "ingest", Subject: "/in", Text: "permission denied", Fix: "allow it"}}
	c.want(0, "degraded path_trigger ingest /in")
	c.wantWhy("ingest", "Problem: job ingest on node n1: permission denied; this also fails on n2.\nTo fix it: allow it")
}

func TestARunIsBlockedOnlyWithoutProgress(t *testing.T) {
	c := newClinic(t)
	c.job("graph", func(s *model.JobSpec, _ *model.Task) {
		s.LateAfter = 5e9
		s.Tasks = append(s.Tasks, model.Task{Name: "next", Driver: model.DriverNoop, DependsOn: []string{"main"}, Shards: &model.Shards{Count: 2}})
	})
	c.run("graph", "r")(model.AttemptSucceeded, "")
	c.want(5e9)
	c.want(1e9, "warning run_blocked graph")
	c.want(anHour, "degraded run_blocked graph")
	end := c.start("r", "next", 0)
	c.want(anHour, "degraded run_waiting graph")
	end(model.AttemptSucceeded, "")
	c.want(1e9, "degraded run_waiting graph")
}

func TestWhyNamesTheExceptionOfATrace(t *testing.T) {
	c := newClinic(t)
	c.job("load", func(*model.JobSpec, *model.Task) {})
	c.run("load", "r1")(model.AttemptFailed, "java.io.IOException: disk full\n\tat A.main(A.java:2)\n\t... 23 more\n")
	c.wantWhy("load", "Failed with: java.io.IOException: disk full")
}

func TestWaitsAreInformationUntilTheyAreOverdue(t *testing.T) {
	c := newClinic(t)
	c.job("feed", func(_ *model.JobSpec, t *model.Task) { t.Poll = &model.Poll{Every: anHour, Timeout: 20 * anHour} })
	c.job("pay", func(s *model.JobSpec, _ *model.Task) {
		s.Tasks = append(s.Tasks, model.Task{Name: "ok", Driver: model.DriverApproval, DependsOn: []string{"main"}, Timeout: 3 * model.Day})
	})
	c.run("feed", "r1")(model.AttemptFailed, "login refused\n")
	c.run("pay", "r2")(model.AttemptSucceeded, "")
	c.want(14*anHour, "info poll feed", "info approval pay")
	c.wantWhy("feed", "Last output: login refused")
	poll := c.want(anHour, "degraded poll feed", "info approval pay")[0]
	if alerts, _ := c.health().Conditions(); !strings.Contains(poll.Text, "login refused") || strings.Contains(alerts[0].Text, "login refused") {
		t.Errorf("only the health check may quote output: %q, %q", poll.Text, alerts[0].Text)
	}
	c.want(9*anHour, "degraded poll feed", "degraded approval pay")
}

func TestATaskThatTakesFarLongerThanUsual(t *testing.T) {
	c := newClinic(t)
	c.job("monthly", nil)
	for i := range 3 {
		end := c.run("monthly", fmt.Sprint("r", i))
		c.want(anHour)
		end(model.AttemptSucceeded, "")
	}
	c.run("monthly", "hangs")
	c.want(9 * anHour)
	c.want(anHour, "warning long_task monthly")
}

func TestARepeatingJobThatHangsInItsFirstRun(t *testing.T) {
	c := newClinic(t)
	c.job("mirror", func(s *model.JobSpec, _ *model.Task) {
		s.Schedules, s.Triggers = nil, []model.Trigger{{Kind: model.TriggerRepeat, Delay: anHour / 6}}
	})
	id := c.Store.Read().NextRepeat(fsmtest.Key("mirror")).ID
	c.Do(model.OpTimeoutRuns, fsm.TimeoutRuns{At: c.now, IDs: []string{id}})
	c.start(id, "main", 0)
	c.want(anHour)
	c.want(anHour, "warning long_task mirror")
}

func TestRunsDoNotRepeatTheSurvey(t *testing.T) {
	c := newClinic(t)
	c.Do(model.OpApplyFile, model.ApplyFile{Pools: []model.PutPool{{Name: "db", Limit: 1}}})
	c.job("a", func(_ *model.JobSpec, t *model.Task) { t.Pools = []model.PoolUse{{Name: "db", Weight: 1}} })
	before := c.health().survey()
	c.run("a", "r")(model.AttemptSucceeded, "")
	if c.health().survey() != before {
		t.Error("a run has invalidated the survey")
	}
}

// BenchmarkSurveyOfPinnedJobs has five jobs for each node. Its time must grow linearly.
func BenchmarkSurveyOfPinnedJobs(b *testing.B) {
	for _, nodes := range []int{300, 3000} {
		s := fsmtest.New(b)
		for i := range 5 * nodes {
			name, spec := fmt.Sprint("w", i%nodes), fsmtest.Spec(fmt.Sprint("j", i))
			if i < nodes {
				s.Register(1, name, 1, 10)
			}
			spec.Tasks[0].Weight, spec.Constraints = 1+i/nodes, []model.Constraint{{Attribute: "name", Value: name}}
			s.Put(1, spec)
		}
		b.Run(fmt.Sprint(nodes), func(b *testing.B) {
			for b.Loop() {
				if unmet := (&Health{View: s.Store.Read()}).survey().Unmet; len(unmet) > 0 {
					b.Fatal(unmet[0])
				}
			}
		})
	}
}

package leader

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/runupdate"
	"github.com/rota-scheduler/rota/scheduling/report/warn"
)

// deployJob has the params given and other, and a task that runs as a user with few rights.
func deployJob() model.JobSpec {
	s := specOf("deploy")
	s.Params = []model.Param{{Name: "given", Default: new("a")}, {Name: "other", Default: new("old")}}
	s.Tasks = []model.Task{{Name: "main", Driver: model.DriverShell, Command: "true", User: "app"}}
	return s
}

func TestWaitingRunsFollowTheirJob(t *testing.T) {
	hourly := func(s *model.JobSpec) { s.Schedules = []model.Schedule{every(time.Hour)} }
	grouped := func(s *model.JobSpec) { s.RunOverlap, s.OverlapBy = model.OverlapQueue, []string{"other"} }
	perNode := func(s *model.JobSpec) { s.Tasks[0].Shards = &model.Shards{PerNode: true} }
	for name, c := range map[string]struct {
		both, edit func(*model.JobSpec)
		nodes      []string
		refusal    string
	}{
		"renamed task":  {edit: func(s *model.JobSpec) { s.Tasks[0].Name = "fixed" }},
		"same hosts":    {both: perNode, nodes: []string{"n1", "n2"}},
		"dropped param": {edit: func(s *model.JobSpec) { s.Params = s.Params[1:] }, refusal: `no longer has the param "given"`},
		"new param":     {edit: func(s *model.JobSpec) { s.Params = append(s.Params, model.Param{Name: "key"}) }, refusal: "must be given"},
		"other group":   {both: grouped, refusal: "another group"},
		"now side":      {edit: hourly, refusal: "would become a side run"},
		"no more side":  {both: hourly, edit: func(s *model.JobSpec) { s.Schedules = nil }, refusal: "no longer be a side run"},
		"more trusted": {refusal: "an operator may have chosen", edit: func(s *model.JobSpec) {
			s.Tasks[0].User, s.Tasks[0].Command = "root", "echo ${params.given}"
		}},
		"fewer hosts": {both: perNode, nodes: []string{"n1", "n2"}, refusal: "node n2", edit: func(s *model.JobSpec) {
			s.Tasks[0].Constraints = []model.Constraint{{Attribute: "name", Value: "n1"}}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(w *world) {
				w.register("n1", 1, 10)
				w.register("n2", 1, 10)
				old, now := deployJob(), deployJob()
				if c.both != nil {
					c.both(&old)
					c.both(&now)
				}
				now.Params[1].Default = new("new")
				if c.edit != nil {
					c.edit(&now)
				}
				w.put(old)
				defer w.lead(w.leader().updateWaitingRuns)()
				start := fsm.StartRun{At: w.now(), ID: "queued", Job: old.Key(), Params: map[string]string{"given": "b; c"}}
				if c.nodes != nil {
					start.Selection = &model.RunSelection{NodeSelection: model.NodeSelection{Names: c.nodes}}
				}
				w.apply(model.OpStartRun, start)
				start.ID, start.NotBefore = "delayed", w.now().Add(model.Day)
				w.apply(model.OpStartRun, start)

				_, warnings := warn.Review(w.store.Read(), &model.Edit{PutJobs: model.PutJobs{At: w.now(), Jobs: []model.PutJob{{Spec: now}}}})
				preview := strings.Join(warnings, "\n")
				if !strings.Contains(preview, c.refusal) || strings.Contains(preview, "2 of its 2 waiting runs") != (c.refusal != "") {
					t.Errorf("the plan says %q", preview)
				}

				w.put(now)
				w.after(time.Second)
				for _, id := range []string{"queued", "delayed"} {
					switch run := w.store.Read().Run(id); {
					case c.refusal != "":
						if run.State != model.RunFailed || !strings.Contains(run.Failure.String(), c.refusal) {
							t.Errorf("run %s is %s: %s", id, run.State, run.Failure)
						}
					case run.Version != 2 || fmt.Sprint(run.Params) != "map[given:b; c other:new]" || run.Delayed() != (id == "delayed"):
						t.Errorf("run %s is %+v", id, run)
					}
				}
			})
		})
	}
}

func TestRunsThatWaitedInTheOldFormatAreUpdated(t *testing.T) {
	bubble(t, func(w *world) {
		w.state = fsmtest.NewOf(t, model.FeatureWaitingRuns.Format()-1)
		w.store = w.state.Store
		job := deployJob()
		w.put(job)
		w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "r", Job: job.Key()})
		job.Description = "fixed"
		w.put(job)
		defer w.lead(w.leader().updateWaitingRuns)()
		w.after(time.Second)
		if n := w.proposed(model.OpUpdateWaitingRuns); n != 0 {
			t.Fatalf("%d updates were proposed before the format has risen", n)
		}
		w.apply(model.OpRaiseFormat, fsm.RaiseFormat{Format: model.Format})
		w.after(time.Second)
		if run := w.store.Read().Run("r"); run.Version != 2 {
			t.Errorf("the run has version %d", run.Version)
		}
	})
}

func TestAQueuedTimeGetsTheNewParamsOfItsSchedule(t *testing.T) {
	for _, c := range []struct{ cron, value, want string }{
		{"0 * * * *", "new", "new"},
		{"30 * * * *", "eu", "eu"},
		{"30 * * * *", "new", "no schedule has the run's time"},
	} {
		bubble(t, func(w *world) {
			job := deployJob()
			job.Schedules = []model.Schedule{{Cron: "0 * * * *", Params: map[string]string{"other": "eu"}}}
			w.put(job)
			due := fsm.First(w.store.Read().Cursors(job.Key())).Next
			w.apply(model.OpDecideFires, fsm.DecideFires{At: w.now(), Decisions: []fsm.FireDecision{
				{Job: job.Key(), Version: 1, Instant: due, Next: due.Add(model.Duration(time.Hour)), Schedules: 1},
			}})
			w.after(time.Hour)
			job.Schedules = []model.Schedule{{Cron: c.cron, Params: map[string]string{"other": c.value}}}
			w.put(job)
			v := w.store.Read()
			u := runupdate.Decide(v, fsm.First(v.ActiveRuns(job.Key())))
			if got := u.Refusal + job.WithScheduleParams(nil, u.Schedules)["other"]; !strings.Contains(got, c.want) {
				t.Errorf("%+v: got %q", c, got)
			}
		})
	}
}

func TestAFollowerInheritsAChoiceOfHosts(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 10)
		w.register("n2", 1, 10)
		each, once, elsewhere := specOf("each"), specOf("once"), specOf("elsewhere")
		for _, s := range []*model.JobSpec{&each, &once, &elsewhere} {
			s.After = []string{"install"}
		}
		each.Tasks[0].Shards, elsewhere.Tasks[0].Shards = &model.Shards{PerNode: true}, &model.Shards{PerNode: true}
		elsewhere.Tasks[0].Constraints = []model.Constraint{{Attribute: "name", Value: "n2"}}
		w.put(specOf("install"), each, once, elsewhere)
		defer w.lead(w.leader().updateWaitingRuns)()
		w.after(time.Second)
		chosen := &model.RunSelection{NodeSelection: model.NodeSelection{Names: []string{"n1"}}}
		w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "r", Job: key("install"), Selection: chosen})
		gate := func() model.AttemptRef { return fsm.First(w.store.Read().Shards("r")).Ref() }
		w.apply(model.OpArmShards, fsm.ArmShards{At: w.now(), Placements: []fsm.Placement{{AttemptRef: gate(), Node: "n1", Incarnation: 1}}})
		w.report("n1", fsm.AttemptReport{AttemptRef: gate(), Kind: fsm.ReportEnded, StartedAt: w.now(), ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}})
		w.after(time.Second)
		v := w.store.Read()
		if run := fsm.First(v.Runs(key("each"))); !run.Selection.Chosen().Equal(chosen.Chosen()) || !run.Side || v.AwaitsUpdate(run) {
			t.Errorf("the follower with a per_node task has the run %+v", run)
		}
		if run := fsm.First(v.Runs(key("once"))); run.Selection != nil || run.Side || v.AwaitsUpdate(run) {
			t.Errorf("the follower without a per_node task has the run %+v", run)
		}
		if run := fsm.First(v.Runs(key("elsewhere"))); run.State != model.RunFailed || !strings.Contains(run.Reason, "was limited to n1") {
			t.Errorf("the follower that cannot run on the chosen host is %s: %s", run.State, run.Reason)
		}
	})
}

func TestARunIsNotPlacedBeforeItsUpdate(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 10)
		w.open("n1")
		job := specOf("a")
		w.put(job)
		w.startJob("a", "r")
		job.Description = "fixed"
		w.put(job)
		l := w.leader()
		defer w.lead(l.placeShards, w.beating("n1"))()
		w.after(time.Second)
		if s := fsm.First(w.store.Read().Shards("r")); s.State != model.ShardPending {
			t.Fatalf("the shard of the old version is %s", s.State)
		}
		defer w.lead(l.updateWaitingRuns)()
		w.after(time.Second)
		if s := fsm.First(w.store.Read().Shards("r")); s.State != model.ShardArmed || s.Version != 2 {
			t.Errorf("the shard is %s with version %d", s.State, s.Version)
		}
	})
}

package httpapi

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
)

// private is part of everything that the namespace "shop" does not share.
const private = "zq"

// sharing is a secured cluster in which "shop/orders" is shared with the default namespace. The token "team" is isolated
// in that namespace, and the token "owner" in "shop".
func sharing(t *testing.T) *twoTeams {
	w, _ := secured(t)
	w.node(1)
	for name, namespace := range map[string]string{"team": "default", "owner": "shop"} {
		w.token(model.Token{Name: name, Role: model.RoleOperator, Namespaces: []string{namespace}, Users: []string{"www"}, Isolated: true})
	}
	w.putJob(teamJob("shop", "orders", func(s *model.JobSpec) { s.SharedWith, s.Timezone = []string{"default"}, "Europe/Berlin" }), 0)
	w.putJob(teamJob("shop", "zqjob", func(s *model.JobSpec) { s.SharedWith, s.Timezone = []string{"web"}, "Asia/Tokyo" }), 0)
	return &twoTeams{world: w}
}

func teamJob(namespace, name string, change func(*model.JobSpec)) model.JobSpec {
	s := spec(name)
	s.Namespace, s.Tasks[0].User = namespace, "www"
	if namespace == "shop" {
		s.Description, s.Params = "zq", []model.Param{{Name: "zqparam", Default: new("zqvalue")}}
	}
	change(&s)
	return s
}

func follows(upstream ...string) func(*model.JobSpec) {
	return func(s *model.JobSpec) { s.After, s.AfterWhen = upstream, model.AfterAll }
}

func waitsFor(upstream string) func(*model.JobSpec) {
	return func(s *model.JobSpec) {
		s.Tasks = []model.Task{{Name: "main", Driver: model.DriverWait, Timeout: 60e9, Other: &model.OtherJob{Job: upstream}}}
	}
}

func (w *twoTeams) apply(token string, jobs ...model.JobSpec) (int, string) {
	rec := w.as(token, "PUT", "/v1/jobs", api.PutJobs{Jobs: jobs})
	return rec.Code, rec.Body.String()
}

func TestReferencesToOtherNamespaces(t *testing.T) {
	w := sharing(t)
	sameDay := func(upstream string) func(*model.JobSpec) {
		return func(s *model.JobSpec) { s.After, s.AfterWhen = []string{"shop/orders", upstream}, model.AfterSameDay }
	}
	for name, refer := range map[string]func(string) func(*model.JobSpec){
		"after": func(upstream string) func(*model.JobSpec) { return follows(upstream) }, "wait": waitsFor, "same_day": sameDay,
	} {
		code, unshared := w.apply("team", teamJob("default", "job", refer("shop/zqjob")))
		_, absent := w.apply("team", teamJob("default", "job", refer("shop/other")))
		if code != 422 || strings.ReplaceAll(unshared, "zqjob", "other") != absent || !strings.Contains(absent, "shared_with") {
			t.Errorf("%s: status %d:\n%s\n%s", name, code, unshared, absent)
		}
	}
	for says, change := range map[string]func(*model.JobSpec){
		"own namespace":            follows("default/x"),
		"not the name of a job":    follows("shop/orders/x"),
		"name each namespace":      func(s *model.JobSpec) { s.SharedWith = []string{"*"} },
		"does not show its tasks":  func(s *model.JobSpec) { waitsFor("shop/orders")(s); s.Tasks[0].Other.Task = "main" },
		"can call only jobs of it": func(s *model.JobSpec) { waitsFor("shop/orders")(s); s.Tasks[0].Driver = model.DriverJob },
	} {
		if code, body := w.apply("team", teamJob("default", "job", change)); code < 400 || !strings.Contains(body, says) {
			t.Errorf("%s: %d %s", says, code, body)
		}
	}
}

func TestACycleAcrossNamespacesNamesNoForeignJob(t *testing.T) {
	w := sharing(t)
	shared := func(s *model.JobSpec) { s.SharedWith = []string{"shop"} }
	w.putJob(teamJob("default", "job", shared), 0)
	w.putJob(teamJob("shop", "zqjob", follows("default/job")), 0)
	for says, orders := range map[string][]model.JobSpec{
		"wait for each other": {teamJob("shop", "orders", follows("zqjob"))},
		"start each other": {teamJob("shop", "orders", func(*model.JobSpec) {}), teamJob("shop", "zqjob", func(s *model.JobSpec) {
			s.After, s.Notify = []string{"default/job"}, []model.Notify{{Kind: model.NotifyJob, On: []string{model.EventSuccess}, Job: "orders"}}
		})},
	} {
		w.putJob(teamJob("shop", "zqjob", follows("default/job")), 0)
		orders[0].SharedWith = []string{"default"}
		for _, s := range orders {
			w.putJob(s, 0)
		}
		_, body := w.apply("team", teamJob("default", "job", func(s *model.JobSpec) { shared(s); follows("shop/orders")(s) }))
		if !strings.Contains(body, says) || !strings.Contains(body, "(another namespace)") || strings.Contains(body, private) {
			t.Errorf("%s: %s", says, body)
		}
	}
}

// readEverything returns the responses of all routes for reading.
func (w *twoTeams) readEverything(token, namespace, job, run string) string {
	paths := []string{"/v1/events?index=0"}
	for _, r := range w.api.table() {
		if path := fillPath(r.path, job, run); r.method == "GET" && r.needs == auth.Viewers && strings.HasPrefix(path, "/v1/") && path != "/v1/openapi.json" {
			if strings.Contains(r.about.parameters, "namespace") {
				path += "?namespace=" + namespace
			}
			paths = append(paths, path)
		}
	}
	var all strings.Builder
	for _, path := range paths {
		status, body := w.read(token, path)
		if status == 500 {
			w.t.Errorf("%s: %s", path, body)
		}
		fmt.Fprintln(&all, path, body)
	}
	return all.String()
}

func TestAFollowerLearnsOnlyTimesAndResults(t *testing.T) {
	w := sharing(t)
	w.lenient = true
	orders, follower := model.JobKey{Namespace: "shop", Name: "orders"}, key("xkfollower")
	for _, s := range []model.JobSpec{teamJob("default", follower.Name, follows("shop/orders")), teamJob("default", "xkwaiter", waitsFor("shop/orders"))} {
		if code, body := w.apply("team", s); code != 200 || strings.Contains(body, private) {
			t.Fatalf("%d %s", code, body)
		}
	}
	by := func(op model.Opcode, command any) {
		if _, _, err := w.applyBy(&model.Actor{Kind: model.ActorToken, Name: "zqperson", At: start}, op, command); err != nil {
			t.Fatal(err)
		}
	}
	runs := 0
	run := func(outcome string) {
		runs++
		id := fmt.Sprintf("01JN0000000000000000000%03d", runs)
		by(model.OpStartRun, &fsm.StartRun{At: start + model.Time(runs)*1e9, ID: id, Job: orders, Params: map[string]string{"zqparam": "zqgiven"}})
		w.arm(id, 1)
		w.report(id, fsm.AttemptReport{Kind: fsm.ReportEnded, Error: "zqerror", Output: "zqoutput", ExitResult: model.ExitResult{Outcome: outcome}})
	}
	share := func(namespaces ...string) {
		code, body := w.apply("owner", teamJob("shop", "orders", func(s *model.JobSpec) { s.SharedWith = namespaces }))
		if warns := strings.Contains(body, "jobs of the namespace default follow it"); code != 200 || warns != (len(namespaces) == 0) || strings.Contains(body, "xk") {
			t.Fatalf("%d %s", code, body)
		}
	}
	for _, step := range []struct {
		name    string
		do      func()
		runs    int
		stalled bool
		says    string
	}{
		{"failure", func() { run(model.AttemptFailed) }, 0, false, "the latest result of job shop/orders"},
		{"success", func() { run(model.AttemptSucceeded) }, 1, false, `"started_by":"job shop/orders"`},
		{"pause", func() {
			by(model.OpSetPaused, &fsm.SetPaused{At: start, Job: orders, Paused: true, Reason: "zqreason"})
		}, 1, false, "shop/orders does not run at present"},
		{"resume", func() { by(model.OpSetPaused, &fsm.SetPaused{At: start, Job: orders}) }, 1, false, ""},
		{"withdrawal", func() { share(); run(model.AttemptSucceeded) }, 1, true, "does not exist or is not shared"},
		{"sharing again", func() { share("default") }, 1, false, ""},
		{"next success", func() { run(model.AttemptSucceeded) }, 2, false, ""},
		{"deletion", func() { by(model.OpDeleteJob, &fsm.DeleteJob{At: start, Job: orders}) }, 2, true, "has been deleted or is no longer shared"},
		{"a private job of that name", func() { w.putJob(teamJob("shop", "orders", func(*model.JobSpec) {}), 0) }, 2, true, ""},
	} {
		step.do()
		v, id, count := w.store.Read(), "none", 0
		for r := range v.Runs(follower) {
			id, count = r.ID, count+1
		}
		if stats := v.Stats(follower); count != step.runs || (stats != nil && stats.Stall != nil) != step.stalled {
			t.Errorf("%s: the follower has %d runs, and the counts %+v", step.name, count, stats)
		}
		seen := w.readEverything("team", "default", follower.Name, id)
		if i := strings.Index(seen, private); i >= 0 {
			t.Errorf("%s: the follower's team sees …%s…", step.name, seen[max(0, i-200):i+20])
		}
		if !strings.Contains(seen, step.says) {
			t.Errorf("%s: no response says %q", step.name, step.says)
		}
		seen = w.readEverything("owner", "shop", "orders", "01JN0000000000000000000001")
		if i := strings.Index(seen, "xk"); i >= 0 {
			t.Errorf("%s: the owner sees …%s…", step.name, seen[max(0, i-200):i+20])
		}
	}
}

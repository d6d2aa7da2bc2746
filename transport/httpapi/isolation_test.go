package httpapi

import (
	"context"
	"crypto/tls"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
)

// foreign is part of every name that belongs to the other team.
const foreign = "zq"

// twoTeams is a secured cluster in which the namespaces "default" and "zqteam" each have one of everything.
type twoTeams struct {
	*world
	// own and other are the IDs of a running run of each team.
	own, other string
}

func newTwoTeams(t *testing.T) *twoTeams {
	w, _ := secured(t)
	w.keyed()
	w.node(1)
	w.node(2)
	w.logs.text = "hello\n"
	w.api.cfg.Monitor.Waiting = func(*fsm.View) func(*model.Shard) string {
		return func(*model.Shard) string { return "no room" + model.HeldBy + "zqteam/zqjob (run 1)" }
	}
	w.api.rewire()
	w.token(model.Token{Name: "team", Role: model.RoleOperator, Namespaces: []string{"default"}, Users: []string{"www"}, Isolated: true})
	w.token(model.Token{Name: "reader", Role: model.RoleViewer, Namespaces: []string{"default"}, Isolated: true})
	return &twoTeams{w, w.populate("default", "job", 100), w.populate("zqteam", "zqjob", 200)}
}

// populate fills a namespace, and returns the ID of its running run.
func (w *world) populate(namespace, name string, firstRun int) string {
	w.t.Helper()
	by := func(op model.Opcode, command any) {
		w.t.Helper()
		if _, _, err := w.applyBy(&model.Actor{Kind: model.ActorToken, Name: "admin", At: start}, op, command); err != nil {
			w.t.Fatal(err)
		}
	}
	job, calendars := spec(name), calendarWith("2026-10-01")
	job.Namespace, job.Schedules, job.Labels = namespace, []model.Schedule{{Every: 60e9, Overlap: model.OverlapAllow}}, map[string]string{"team": name}
	calendars[0].Namespace, calendars[0].Name = namespace, name
	receiver := model.ReceiverSpec{Name: name, Kind: "slack", URL: "https://host/"}
	receiver.Complete(namespace)
	apps := billingApp(namespace)
	apps[0].Name = name
	by(model.OpApplyDeclared, &model.ApplyDeclared{
		Apps:      apps,
		Calendars: calendars, Defaults: []model.NamespaceDefaults{{Namespace: namespace, Defaults: model.Defaults{User: "www"}}},
		Rest: model.ApplyReceivers{Receivers: []model.ReceiverSpec{receiver}, File: model.ApplyFile{
			PutJobs: model.PutJobs{At: start - 120e9, Jobs: []model.PutJob{{Spec: job, Next: []model.Time{start - 60e9}}}},
		}},
	})
	w.registerExecutor(namespace, name)
	by(model.OpPutSecret, &fsm.PutSecret{At: start, Namespace: namespace, Name: name, Sealed: []byte("sealed")})
	by(model.OpPutQuota, &fsm.PutQuota{At: start, Namespace: namespace, Limits: model.QuotaLimits{MaxJobs: new(10)}})
	by(model.OpPauseMany, &fsm.PauseMany{At: start, Scope: model.PauseScope{Namespace: namespace, Labels: []string{name}}, Paused: true})
	by(model.OpDecideFires, &fsm.DecideFires{At: start, Decisions: []fsm.FireDecision{{Job: job.Key(), Version: 1, Instant: start - 60e9, Next: start + 60e9, Skip: model.ReasonMissed}}})
	var runs [4]string
	for i := range runs {
		runs[i] = fmt.Sprintf("01JN0000000000000000000%03d", firstRun+i)
		by(model.OpStartRun, &fsm.StartRun{At: start - 600e9, ID: runs[i], Job: job.Key()})
	}
	w.arm(runs[0], 1)
	w.started(runs[0])
	w.arm(runs[1], 1)
	w.failed(runs[1])
	w.arm(runs[2], 2)
	w.report(runs[2], fsm.AttemptReport{Kind: fsm.ReportEnded, Fault: model.FaultOfNode, Error: "cannot start " + name, ExitResult: model.ExitResult{Outcome: model.AttemptStartFailed}})
	// Causes that older versions have stored name the jobs of all namespaces.
	w.must(model.OpNoteWaits, &fsm.NoteWaits{Waits: []fsm.Wait{{RunID: runs[3], Cause: model.Cause{Kind: model.CauseCapacity, Text: "no room" + model.HeldBy + "zqteam/zqjob (run 1)"}}}})
	return runs[0]
}

// read makes a GET request that ends at once, even if it is a stream.
func (w *twoTeams) read(token, path string) (int, string) {
	ctx := w.t.Context()
	if strings.HasPrefix(path, "/v1/events") {
		ended, end := context.WithCancel(ctx)
		end()
		ctx = ended
	}
	rec := w.callWith(ctx, "GET", path, nil, "Authorization", "Bearer "+tokenText(token))
	return rec.Code, rec.Body.String()
}

func fillPath(path, job, run string) string {
	return strings.NewReplacer("nodes/{name}", "nodes/n1", "{name}", job, "{id}", run, "{task}", "main", "{$}", "").Replace(path)
}

// TestIsolatedTokensReadOnlyTheirNamespaces reads every route, so it also covers routes that are added later.
func TestIsolatedTokensReadOnlyTheirNamespaces(t *testing.T) {
	w := newTwoTeams(t)
	w.lenient = true
	paths := []string{"/v1/events?index=0", "/v1/events?index=0&kinds=run,fire,job,node,pool,notification,audit", "/v1/nodes/n2/details", "/v1/runs/01JN0000000000000000000103/why"}
	for _, r := range w.api.table() {
		if r.method != "GET" || r.needs != auth.Viewers && r.needs != auth.Runners {
			continue
		}
		path := strings.Replace(fillPath(r.path, "job", w.own), "/matches", "/matches?grep=.", 1)
		if paths = append(paths, path); strings.Contains(r.about.parameters, "namespace") && !strings.Contains(r.path, "{") {
			paths = append(paths, path+"?namespace=*")
		}
	}
	exposed := 0
	for _, path := range paths {
		status, all := w.read("viewer", path)
		if strings.Contains(all, foreign) {
			exposed++
		}
		for _, token := range []string{"team", "reader"} {
			got, body := w.read(token, path)
			if i := strings.Index(body, foreign); i >= 0 {
				t.Errorf("%s sees the other team in %s: …%s…", token, path, body[max(0, i-100):min(len(body), i+50)])
			}
			if got != status || strings.Contains(all, `"job":"job"`) && !strings.Contains(body, `"job":"job"`) {
				t.Errorf("%s does not get its own part of %s: %d %s", token, path, got, body)
			}
		}
	}
	if exposed < 25 {
		t.Errorf("only %d responses name the other team to a token that is not isolated, so the test checks too little", exposed)
	}
}

// TestIsolatedTokensCannotProbe checks that a request about another team's job or run gets the same response as one
// about a job or run that does not exist.
func TestIsolatedTokensCannotProbe(t *testing.T) {
	w := newTwoTeams(t)
	w.lenient = true
	const absentRun = "01JN0000000000000000000999"
	for _, r := range w.api.table() {
		if !strings.Contains(r.path, "/v1/") || !strings.Contains(r.path, "{") || r.needs > auth.Appliers || strings.Contains(r.path, "/nodes/") {
			continue
		}
		respond := func(namespace, job, run string) string {
			path := fillPath(r.path, job, run)
			if strings.Contains(r.path, "{name}") {
				path += "?namespace=" + namespace
			}
			rec := w.as("team", r.method, path, nil)
			if rec.Code < 400 {
				t.Errorf("%s %s: %d", r.method, path, rec.Code)
			}
			return fmt.Sprint(rec.Code, strings.NewReplacer(namespace, "NS", job, "JOB", run, "RUN").Replace(rec.Body.String()))
		}
		if got, want := respond("zqteam", "zqjob", w.other), respond("nowhere", "nothing", absentRun); got != want {
			t.Errorf("%s %s:\n%s\n%s", r.method, r.path, got, want)
		}
	}
	for _, path := range []string{"/v1/timezones?jobs=zqteam/zqjob", "/v1/events?run=" + w.other} {
		_, got := w.read("team", path)
		absent := strings.NewReplacer("zqjob", "nothing", w.other, absentRun)
		if _, want := w.read("team", absent.Replace(path)); absent.Replace(got) != want {
			t.Errorf("%s:\n%s\n%s", path, got, want)
		}
	}
	if body := w.as("team", "POST", "/v1/resume?namespace=default", nil).Body.String(); strings.Contains(body, foreign) || !strings.Contains(body, "--label job") {
		t.Errorf("the error lists the wrong pauses: %s", body)
	}
	if body := w.as("team", "POST", "/v1/pause?namespace=default&wait=1ms", nil).Body.String(); strings.Contains(body, foreign) {
		t.Errorf("the response lists the other team's pause: %s", body)
	}
}

func TestTeamsManageTheirOwnSecrets(t *testing.T) {
	w := newTwoTeams(t)
	set := func(token, path string) *http.Response {
		r := request(t, "PUT", "/v1/secrets/"+path, api.PutSecret{Value: "value"}, "Authorization", "Bearer "+tokenText(token))
		r.TLS = &tls.ConnectionState{}
		return w.serve(r).Result()
	}
	uses := func(user, secret string) model.JobSpec {
		s := spec("uses-" + secret)
		s.Tasks[0] = model.Task{Name: "main", Driver: model.DriverShell, Command: "true", User: user, Env: map[string]string{"X": model.SecretOpen + secret + "}"}}
		return s
	}
	w.putJob(uses("www", "own"), 0)
	w.putJob(uses("root", "roots"), 0)
	w.putJob(uses("root", "former"), 0)
	w.putJob(uses("www", "former"), 0) // a retry or a rollback would still give it to root
	for _, c := range []struct {
		token, path string
		want        int
	}{
		{"team", "own", 200}, {"team", "unused", 200}, {"team", "roots", 403}, {"team", "former", 403}, {"team", "x?namespace=zqteam", 403},
		{"applier", "own", 403}, {"reader", "own", 403}, {"admin", "roots", 200},
	} {
		if got := set(c.token, c.path).StatusCode; got != c.want {
			t.Errorf("%s sets %s: %d, want %d", c.token, c.path, got, c.want)
		}
	}
	wantError(t, w.as("team", "DELETE", "/v1/secrets/roots?force", nil), 403, api.CodeForbidden, "only an admin", "runs as root")
	if rec := w.as("team", "DELETE", "/v1/secrets/unused", nil); rec.Code != http.StatusNoContent {
		t.Errorf("deleting its own secret: %d %s", rec.Code, rec.Body)
	}
	for i := range model.MaxSecrets / 20 {
		w.must(model.OpPutSecret, &fsm.PutSecret{Namespace: "default", Name: fmt.Sprint("s", i), Sealed: []byte("x")})
	}
	if team, admin := set("team", "more").StatusCode, set("admin", "more").StatusCode; team != http.StatusConflict || admin != http.StatusOK {
		t.Errorf("beyond the team's share: %d for the team, %d for an admin", team, admin)
	}
}

func TestOnlyAdminsBindAPause(t *testing.T) {
	w, _ := secured(t)
	w.putJob(spec("a"), 0)
	waiting := w.manual("a", 1)
	wantError(t, w.as("operator", "POST", "/v1/pause?namespace=default&binding", nil), 403, api.CodeForbidden, "requires an admin")
	change := answer[api.PauseChange](t, w.as("admin", "POST", "/v1/pause?namespace=default&binding", nil), 200)
	if len(change.Pauses) != 1 || !change.Pauses[0].Binding {
		t.Fatalf("pauses: %+v", change.Pauses)
	}
	for _, path := range []string{"/v1/resume?namespace=default", "/v1/resume?namespace=default&binding", "/v1/jobs/a/resume", "/v1/jobs/a/run"} {
		wantError(t, w.as("operator", "POST", path, nil), 409, api.CodeConflict, "binding")
	}
	for _, path := range []string{"/v1/jobs/a/why", "/v1/runs/" + waiting + "/why", "/v1/tasks/ready"} {
		body := w.as("operator", "GET", path, nil).Body.String()
		if !strings.Contains(body, "binding") || !strings.Contains(body, "rota resume --namespace default") || strings.Contains(body, "rota resume a") {
			t.Errorf("%s: %s", path, body)
		}
	}
	if change := answer[api.PauseChange](t, w.as("admin", "POST", "/v1/resume?namespace=default", nil), 200); change.Changed != 1 {
		t.Errorf("the admin resumed %d jobs", change.Changed)
	}
}

func TestRunUnderABindingPause(t *testing.T) {
	w, _ := secured(t)
	queued := spec("a")
	queued.RunOverlap = model.OverlapQueue
	w.putJob(queued, 0)
	first, second := w.manual("a", 1), w.manual("a", 2)
	answer[api.PauseChange](t, w.as("admin", "POST", "/v1/pause?namespace=default&binding", nil), 200)
	w.must(model.OpCancelRun, fsm.CancelRun{At: start, ID: first})
	if run := answer[api.Run](t, w.as("operator", "GET", "/v1/runs/"+second, nil), 200); run.BindingPause == nil || !slices.Equal(run.ConditionEnded, []string{first}) {
		t.Errorf("pause %v, condition %v, ended %v", run.BindingPause, run.Condition, run.ConditionEnded)
	}
	if change := answer[api.PauseChange](t, w.as("operator", "POST", "/v1/pause?namespace=default", nil), 200); change.Unchanged != 1 {
		t.Errorf("the repeated pause: %+v", change)
	}
}

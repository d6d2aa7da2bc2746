package httpapi

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// withSecrets returns a job, a receiver and defaults that each contain the given secret.
func withSecrets(secret model.Secret) api.PutJobs {
	hook := []model.Notify{{Kind: model.NotifyWebhook, On: []string{model.EventFailure}, URL: "https://host/", Secret: secret}}
	job := spec("a")
	job.Notify = slices.Clone(hook)
	return api.PutJobs{
		Jobs:      []model.JobSpec{job},
		Receivers: []model.ReceiverSpec{{Name: "mail", Kind: "email", Server: "host:25", From: "a@host", To: []string{"b@host"}, Username: "u", Password: secret}},
		Defaults:  []model.NamespaceDefaults{{Namespace: "default", Defaults: model.Defaults{Notify: hook}}},
	}
}

func changes(a api.PutAnswer) string {
	return fmt.Sprint(a.Items[0].Changed, a.Receivers[0].Changed, a.Receivers[0].Attributes, a.Declared[0].Changed)
}

func TestMaskedSecretsKeepStoredOnes(t *testing.T) {
	w, _ := secured(t)
	wantError(t, w.as("admin", "PUT", "/v1/jobs", withSecrets(model.RedactedSecret)), 422, api.CodeInvalid, "write the secret itself")
	answer[api.PutAnswer](t, w.as("admin", "PUT", "/v1/jobs", withSecrets("hunter2")), 200)
	if got := changes(answer[api.PutAnswer](t, w.as("admin", "PUT", "/v1/jobs", withSecrets(model.RedactedSecret)), 200)); got != "false false [] false" {
		t.Errorf("masks changed something: %s", got)
	}
	edited := withSecrets(model.RedactedSecret)
	edited.Jobs[0].Description = "new"
	rec := w.as("admin", "PUT", "/v1/jobs", edited)
	if stored := w.store.Read().LatestVersion(key("a")).Spec(); stored.Description != "new" || stored.Notify[0].Secret != "hunter2" || strings.Contains(rec.Body.String(), "hunter2") {
		t.Errorf("stored %+v, responded %s", stored, rec.Body)
	}
	for name, redirect := range map[string]func(*api.PutJobs){
		"job":      func(p *api.PutJobs) { p.Jobs[0].Notify[0].URL = "https://elsewhere/" },
		"other":    func(p *api.PutJobs) { p.Jobs[0].Name = "other" },
		"receiver": func(p *api.PutJobs) { p.Receivers[0].Server = "elsewhere:25" },
		"defaults": func(p *api.PutJobs) { p.Defaults[0].Notify[0].URL = "https://elsewhere/" },
	} {
		t.Run(name, func(t *testing.T) {
			put := withSecrets(model.RedactedSecret)
			redirect(&put)
			wantError(t, w.as("admin", "PUT", "/v1/jobs", put), 422, api.CodeInvalid, "write the secret itself")
		})
	}
}

func TestViewerCannotGuessSecretsByPlanning(t *testing.T) {
	w, _ := secured(t)
	answer[api.PutAnswer](t, w.as("admin", "PUT", "/v1/jobs", withSecrets("hunter2")), 200)
	index := w.store.Index()
	for name, change := range map[string]func(*api.PutJobs){
		"nothing else": func(*api.PutJobs) {},
		"other attributes": func(p *api.PutJobs) {
			p.Jobs[0].Description, p.Receivers[0].From, p.Defaults[0].Timezone = "new", "c@host", "UTC"
		},
		"inherited block": func(p *api.PutJobs) { p.Jobs[0].Notify, p.Defaults[0].Notify[0].On = nil, []string{"failure", "slow"} },
	} {
		var responses []string
		for _, guess := range []model.Secret{"hunter2", "hunter3"} {
			put := withSecrets(guess)
			change(&put)
			rec := w.as("viewer", "POST", "/v1/dry-run", put)
			if responses = append(responses, rec.Body.String()); rec.Code != 200 || !strings.Contains(rec.Body.String(), "were not compared") {
				t.Errorf("%s: %d %s", name, rec.Code, rec.Body)
			}
		}
		if responses[0] != responses[1] {
			t.Errorf("%s: the right guess shows:\n%s%s", name, responses[0], responses[1])
		}
	}
	if got := changes(answer[api.PutAnswer](t, w.as("admin", "POST", "/v1/dry-run", withSecrets("hunter3")), 200)); got != "true true [password] true" {
		t.Errorf("an admin's plan must compare secrets: %s", got)
	}
	if w.store.Index() != index {
		t.Error("a dry run wrote to the log")
	}
}

func TestIsolatedViewerPlansOnlyItsNamespaces(t *testing.T) {
	w := newTwoTeams(t)
	answer[api.PutAnswer](t, w.as("reader", "POST", "/v1/dry-run", api.PutJobs{Jobs: []model.JobSpec{spec("new")}}), 200)
	foreignJob := spec("zqjob")
	foreignJob.Namespace = "zqteam"
	for _, put := range []api.PutJobs{
		{Jobs: []model.JobSpec{foreignJob}},
		{Pools: []model.PutPool{{Name: "p", Limit: 1}}},
		{Receivers: []model.ReceiverSpec{{Namespace: "zqteam", Name: "r", Kind: "slack", URL: "https://host/"}}},
		{Receivers: []model.ReceiverSpec{{Name: model.HeartbeatName, Kind: "webhook", URL: "https://host/", Every: 60e9}}},
		{Calendars: []model.WorkCalendar{{Namespace: "zqteam", Name: "c"}}},
		{Defaults: []model.NamespaceDefaults{{Namespace: "zqteam"}}},
	} {
		wantError(t, w.as("reader", "POST", "/v1/dry-run", put), 403, api.CodeForbidden)
	}
}

func TestDeletionsAreReviewedOnlyInVisibleNamespaces(t *testing.T) {
	w, foreign := newTwoTeams(t), model.JobKey{Namespace: "zqteam", Name: "zqjob"}
	w.must(model.OpSetPaused, fsm.SetPaused{At: start, Job: foreign, Paused: true})
	put := api.PutJobs{Jobs: []model.JobSpec{}, Deleting: []model.JobKey{foreign, foreign, key("missing")}}
	for caller, want := range map[string]int{"admin": 1, "reader": 0} {
		if got := answer[api.PutAnswer](t, w.as(caller, "POST", "/v1/dry-run", put), 200).Warnings; len(got) != want {
			t.Errorf("%s gets the warnings %q, want %d", caller, got, want)
		}
	}
	wantError(t, w.as("admin", "PUT", "/v1/jobs", put), 400, api.CodeBadRequest)
}

func TestExpectedVersions(t *testing.T) {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, fsm.RaiseFormat{Format: model.Format})
	put := func(task string, version uint64) api.PutJobs {
		return api.PutJobs{Jobs: []model.JobSpec{spec("a", task)}, Expect: []api.ExpectedVersion{{Job: key("a"), Version: version}}}
	}
	wantError(t, w.call("PUT", "/v1/jobs", put("one", 1)), 409, api.CodeConflict)
	answer[api.PutAnswer](t, w.call("PUT", "/v1/jobs", put("one", 0)), 200)
	wantError(t, w.call("PUT", "/v1/jobs", put("two", 0)), 409, api.CodeConflict, "already exists")
	answer[api.PutAnswer](t, w.call("PUT", "/v1/jobs", put("two", 1)), 200)
	wantError(t, w.call("PUT", "/v1/jobs", put("three", 1)), 409, api.CodeConflict, "no longer at version 1")
	stray := put("three", 2)
	stray.Expect[0].Job.Name = "b"
	wantError(t, w.call("PUT", "/v1/jobs", stray), 400, api.CodeBadRequest, "not in the request")

	// The log decides between two requests that both saw no job.
	if _, _, err := w.apply(model.OpPutJobs, &model.PutJobs{At: start, Jobs: []model.PutJob{{Spec: spec("a"), MustBeNew: true}}}); err == nil {
		t.Error("the log replaced a job that had to be new")
	}
}

func TestCommitOfAVersion(t *testing.T) {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, fsm.RaiseFormat{Format: model.Format})
	put := api.PutJobs{Jobs: []model.JobSpec{spec("a")}, Sources: []model.JobSource{{File: "a.hcl", Commit: "abc123"}}}
	answer[api.PutAnswer](t, w.call("PUT", "/v1/jobs", put), 200)
	if got := get[api.List[api.JobVersion]](w, "/v1/jobs/a/versions").Items[0]; got.Commit != "abc123" || got.File != "a.hcl" {
		t.Errorf("got %+v", got)
	}
}

func TestInheritedNotify(t *testing.T) {
	w, _ := secured(t)
	inherits := func() bool { return answer[api.Job](t, w.as("viewer", "GET", "/v1/jobs/a", nil), 200).InheritsNotify }
	put := withSecrets("hunter2")
	put.Jobs[0].Notify[0].Secret = "its own"
	if answer[api.PutAnswer](t, w.as("admin", "PUT", "/v1/jobs", put), 200); inherits() {
		t.Error("a block with its own secret is not inherited")
	}
	put.Jobs[0].Notify = nil
	if answer[api.PutAnswer](t, w.as("admin", "PUT", "/v1/jobs", put), 200); !inherits() {
		t.Error("the block is inherited")
	}
	answer[api.PutAnswer](t, w.as("admin", "PUT", "/v1/jobs", api.PutJobs{Jobs: []model.JobSpec{}, Defaults: withSecrets("rotated").Defaults}), 200)
	if got := answer[api.PutAnswer](t, w.as("viewer", "POST", "/v1/dry-run", api.PutJobs{Jobs: put.Jobs}), 200); !got.Items[0].Changed {
		t.Error("a viewer's plan must show that the job would get the new secret of its defaults")
	}
}

func TestNamingTheDefaultDriverChangesNothing(t *testing.T) {
	w := newWorld(t)
	for version, driver := range []string{"", model.DriverExec} {
		job := model.JobSpec{Name: "a", Tasks: []model.Task{{Name: "t", Driver: driver, Command: "true"}}}
		if got := answer[api.PutAnswer](t, w.call("PUT", "/v1/jobs", api.PutJobs{Jobs: []model.JobSpec{job}}), 200); got.Items[0].Changed != (version == 0) {
			t.Errorf("driver %q: %+v", driver, got.Items)
		}
	}
}

func TestDeclarationsAreCountedFirst(t *testing.T) {
	w, _ := secured(t)
	put := api.PutJobs{Defaults: make([]model.NamespaceDefaults, model.MaxNamespaceDefaults+1)}
	wantError(t, w.as("viewer", "POST", "/v1/dry-run", put), 422, api.CodeInvalid, "1001 defaults in one request")
	twice := api.PutJobs{Jobs: []model.JobSpec{{Name: "a"}, {Name: "a"}}} // refused before they are validated
	wantError(t, w.as("viewer", "POST", "/v1/dry-run", twice), 422, api.CodeInvalid, "appears twice")
}

func TestPrint(t *testing.T) {
	w, _ := secured(t)
	job := withSecrets("hunter2").Jobs[0]
	if file := answer[api.JobFile](t, w.as("viewer", "POST", "/v1/print", api.PrintJob{Job: job}), 200); !strings.Contains(file.Text, `secret = "hunter2"`) {
		t.Errorf("want the job with the secret that was sent:\n%s", file.Text)
	}
	job.Tasks[0].Command, job.Tasks[0].Exprs = strings.Repeat("${expr.0}", 10_000), []model.Expr{{Source: strings.Repeat("x", 10_000)}}
	wantError(t, w.as("viewer", "POST", "/v1/print", api.PrintJob{Job: job}), 413, api.CodeTooLarge)
}

func TestUnchangedDeclarationsNeedNoAdmin(t *testing.T) {
	w := newTwoTeams(t)
	declared := func(limit int, secret model.Secret) api.PutJobs {
		return api.PutJobs{
			Jobs: []model.JobSpec{}, Pools: []model.PutPool{{Name: "db", Limit: limit}}, Defaults: withSecrets(secret).Defaults,
			Receivers: []model.ReceiverSpec{{Name: model.HeartbeatName, Kind: "webhook", URL: "${secrets.url}", Every: 60e9}},
		}
	}
	answer[api.PutAnswer](t, w.as("admin", "PUT", "/v1/jobs", declared(2, "hunter2")), 200)
	answer[api.PutAnswer](t, w.as("team", "PUT", "/v1/jobs", declared(2, model.RedactedSecret)), 200)
	answer[api.PutAnswer](t, w.as("reader", "POST", "/v1/dry-run", declared(2, model.RedactedSecret)), 200)
	wantError(t, w.as("team", "PUT", "/v1/jobs", declared(3, model.RedactedSecret)), 403, api.CodeForbidden)
	wantError(t, w.as("team", "PUT", "/v1/jobs", declared(2, "hunter2")), 403, api.CodeForbidden) // even the right guess
}

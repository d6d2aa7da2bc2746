package httpapi

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const editedPath = "/v1/receivers/ops"

// openReceiver applies a receiver, and returns it as it is read for an edit.
func (w *world) openReceiver(t *testing.T, spec model.ReceiverSpec) api.ReceiverRevision {
	t.Helper()
	spec.Name = "ops"
	answer[api.PutAnswer](t, w.as("admin", "PUT", "/v1/jobs", receivers(spec)), 200)
	return answer[api.ReceiverRevision](t, w.as("applier", "GET", editedPath, nil), 200)
}

func (w *world) editedReceiver() model.ReceiverSpec {
	return w.store.Read().Receiver(model.JobKey{Namespace: "default", Name: "ops"}).Spec
}

func TestEditOfAReceiverKeepsItsSecrets(t *testing.T) {
	hook := model.ReceiverSpec{Kind: "webhook", URL: "https://host/hush", Secret: "hush", Headers: map[string]string{"A": "hush"}}
	mail := model.ReceiverSpec{Kind: "email", Server: "mail:587", From: "a@b", To: []string{"c@d"}, Username: "me", Password: "hush"}
	pager := model.ReceiverSpec{Kind: "pagerduty", RoutingKey: "hush"}
	command := model.ReceiverSpec{Kind: "command", Command: "/bin/page", User: "www", Env: map[string]string{"TOKEN": "hush"}}
	for name, c := range map[string]struct {
		stored    model.ReceiverSpec
		change    func(*model.ReceiverSpec)
		redirects bool
	}{
		"events":         {hook, func(s *model.ReceiverSpec) { s.On = []string{"late"} }, false},
		"signing secret": {hook, func(s *model.ReceiverSpec) { s.Secret = "new" }, false},
		"all secrets":    {mail, func(s *model.ReceiverSpec) { s.Server, s.Password = "other:587", "new" }, false},
		"url":            {hook, func(s *model.ReceiverSpec) { s.URL = "https://other/" }, true},
		"default url":    {pager, func(s *model.ReceiverSpec) { s.URL = "https://other/" }, true},
		"mail server":    {mail, func(s *model.ReceiverSpec) { s.Server = "other:587" }, true},
		"recipients":     {mail, func(s *model.ReceiverSpec) { s.To = []string{"other@example.com"} }, true},
		"encryption":     {mail, func(s *model.ReceiverSpec) { s.TLS = "implicit" }, true},
		"arguments":      {command, func(s *model.ReceiverSpec) { s.Args = []string{"--to=other"} }, true},
		"environment":    {command, func(s *model.ReceiverSpec) { s.Env = map[string]string{"TOKEN": s.Env["TOKEN"], "PROXY": "other"} }, true},
	} {
		t.Run(name, func(t *testing.T) {
			w, _ := secured(t)
			edit := w.openReceiver(t, c.stored)
			want := w.editedReceiver()
			if diff := cmp.Diff(*want.Explicit().Redacted(), edit.Spec); diff != "" {
				t.Errorf("the receiver is not masked: %s", diff)
			}
			c.change(&edit.Spec)
			c.change(&want)
			wantError(t, w.as("operator", "PUT", editedPath, edit), 403, api.CodeForbidden)
			who := "applier"
			if c.redirects {
				wantError(t, w.as(who, "PUT", editedPath, edit), 403, api.CodeForbidden, "only an admin may keep the stored secrets")
				who = "admin"
			}
			answer[model.ReceiverResult](t, w.as(who, "PUT", editedPath, edit), 200)
			if diff := cmp.Diff(want, w.editedReceiver()); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestEditOfAReceiverStoresNoMask(t *testing.T) {
	w, _ := secured(t)
	edit := w.openReceiver(t, model.ReceiverSpec{Kind: "webhook", URL: "https://host/"})
	edit.Spec.Secret = model.RedactedSecret
	wantError(t, w.as("admin", "PUT", editedPath, edit), 422, api.CodeInvalid)
	edit.Spec.Secret, edit.Spec.Name = "", "copy"
	wantError(t, w.as("admin", "PUT", editedPath, edit), 400, api.CodeBadRequest)
}

func TestEditOfAReceiverDetectsOtherChanges(t *testing.T) {
	w, _ := secured(t)
	edit := w.openReceiver(t, model.ReceiverSpec{Kind: "slack", URL: "https://host/first"})
	edit.Spec.URL = "https://host/mine"
	current := w.openReceiver(t, model.ReceiverSpec{Kind: "slack", URL: "https://host/theirs"}) // only a secret differs
	wantError(t, w.as("admin", "PUT", editedPath, edit), 409, api.CodeConflict)

	job := spec("a")
	job.Receivers = []model.Subscription{{Name: "ops", Add: []string{"success"}}}
	answer[api.PutAnswer](t, w.as("admin", "PUT", "/v1/jobs", api.PutJobs{Jobs: []model.JobSpec{job}}), 200) // changes only its status
	edit.Revision = current.Revision
	answer[model.ReceiverResult](t, w.as("admin", "PUT", editedPath, edit), 200)

	edit.Spec.Name = "gone"
	wantError(t, w.as("admin", "PUT", "/v1/receivers/gone", edit), 404, api.CodeNotFound)
}

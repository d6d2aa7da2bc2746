package httpapi

import (
	"context"
	"errors"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func receivers(specs ...model.ReceiverSpec) api.PutJobs {
	return api.PutJobs{Jobs: []model.JobSpec{}, Receivers: specs}
}

func TestSecretsOfReceiversDoNotShow(t *testing.T) {
	const hidden = "hush"
	w, _ := secured(t)
	put := receivers(
		model.ReceiverSpec{Name: "a", Kind: "webhook", URL: "https://me:hush@host/hush?hush", Secret: hidden, Headers: map[string]string{"A": "hush ${secrets.token}"}},
		model.ReceiverSpec{Name: "b", Kind: "pagerduty", RoutingKey: hidden},
		model.ReceiverSpec{Name: "c", Kind: "email", Server: "mail:25", From: "a@b", To: []string{"c@d"}, Username: "me", Password: hidden},
		model.ReceiverSpec{Name: "d", Kind: "command", Command: "/bin/page", Env: map[string]string{"TOKEN": hidden}},
	)
	for _, rec := range []*httptest.ResponseRecorder{
		w.as("admin", "PUT", "/v1/jobs?dry_run=true", put), w.as("admin", "PUT", "/v1/jobs", put),
		w.as("admin", "GET", "/v1/receivers", nil), w.as("admin", "GET", "/v1/audit", nil),
	} {
		if rec.Code != 200 || strings.Contains(rec.Body.String(), hidden) {
			t.Errorf("%d %s", rec.Code, rec.Body)
		}
	}
	for _, url := range []model.Secret{"hush", "https://host/${secrets.hush hush", "https://hush\x7f/"} {
		if rec := w.as("admin", "PUT", "/v1/jobs", receivers(model.ReceiverSpec{Name: "a", Kind: "slack", URL: url})); rec.Code < 400 || strings.Contains(rec.Body.String(), hidden) {
			t.Errorf("%d %s", rec.Code, rec.Body)
		}
	}
	page := answer[api.List[api.Receiver]](t, w.as("viewer", "GET", "/v1/receivers?per_page=3", nil), 200)
	if len(page.Items) != 3 || page.Items[0].To != "https://host" || len(page.Items[0].Spec.On) == 0 {
		t.Fatalf("listed %+v", page)
	}
	page.Items[1].Spec.Name = "copy"
	wantError(t, w.as("admin", "PUT", "/v1/jobs", receivers(page.Items[1].Spec)), 422, api.CodeInvalid) // a mask is never stored as a secret
	if got := answer[api.PutAnswer](t, w.as("admin", "PUT", "/v1/jobs", put), 200); len(got.Warnings) != 1 || !strings.Contains(got.Warnings[0], "rota secret put token") {
		t.Errorf("warnings of a secret that is missing: %q", got.Warnings)
	}
	w.must(model.OpPutSecret, &fsm.PutSecret{Namespace: "default", Name: "token", Sealed: []byte("sealed")})
	wantError(t, w.as("admin", "DELETE", "/v1/secrets/token", nil), 409, api.CodeConflict, "receiver a")
}

func TestOperatorsKeepToTheirReceivers(t *testing.T) {
	w, _ := secured(t)
	w.api.cfg.TestReceiver = func(context.Context, *model.ReceiverSpec) error { return errors.New("answered 404") }
	w.api.rewire()
	own := model.ReceiverSpec{Name: "own", Kind: "command", Command: "/bin/page", User: "www"}
	asRoot, theirs := own, own
	asRoot.User, theirs.Namespace = "", "other"
	beat := model.ReceiverSpec{Name: model.HeartbeatName, Kind: "healthchecks", URL: "https://host/", Every: 60e9}
	for want, spec := range map[string]model.ReceiverSpec{"names no user": asRoot, "other": theirs, "only an admin may change or test the heartbeat": beat} {
		wantError(t, w.as("applier", "PUT", "/v1/jobs", receivers(spec)), 403, api.CodeForbidden, want)
	}
	answer[api.PutAnswer](t, w.as("applier", "PUT", "/v1/jobs", receivers(own)), 200)
	answer[api.PutAnswer](t, w.as("admin", "PUT", "/v1/jobs", receivers(theirs, beat)), 200)
	for _, path := range []string{"heartbeat?", "own?namespace=other"} {
		wantError(t, w.as("applier", "DELETE", "/v1/receivers/"+path, nil), 403, api.CodeForbidden)
		wantError(t, w.as("applier", "POST", "/v1/receivers/"+strings.Replace(path, "?", "/test?", 1), nil), 403, api.CodeForbidden)
	}
	if got := answer[api.ReceiverTest](t, w.as("operator", "POST", "/v1/receivers/own/test", nil), 200); got.Delivered || got.Error != "answered 404" {
		t.Errorf("a test that fails: %+v", got)
	}
	if rec := w.as("applier", "DELETE", "/v1/receivers/own", nil); rec.Code != 204 {
		t.Errorf("deleting: %d %s", rec.Code, rec.Body)
	}
	wantError(t, w.as("applier", "DELETE", "/v1/receivers/own", nil), 404, api.CodeNotFound)
}

func TestWarningOfANamespaceWithoutReceivers(t *testing.T) {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	put := receivers(model.ReceiverSpec{Name: "ops", Kind: "slack", URL: "https://host/"})
	put.Jobs = []model.JobSpec{spec("watched"), spec("a"), spec("b")}
	put.Jobs[1].Namespace, put.Jobs[2].Namespace = "web", "web"
	for _, want := range []int{1, 0} { // only while they are new
		got := answer[api.PutAnswer](t, w.call("PUT", "/v1/jobs", put), 200).Warnings
		if n := strings.Count(strings.Join(got, ""), "has no receiver"); n != want || n == 1 && !strings.Contains(got[len(got)-1], "web/a") {
			t.Errorf("warnings %q, want %d of the namespace web", got, want)
		}
	}
}

func TestNotificationsShowWhatHoldsThemUp(t *testing.T) {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	answer[api.PutAnswer](t, w.call("PUT", "/v1/jobs", receivers(model.ReceiverSpec{Name: "ops", Kind: "slack", URL: "https://host/"})), 200)
	w.must(model.OpRecordMessages, &fsm.RecordMessages{At: start, Messages: []fsm.Message{{Receiver: model.JobKey{Namespace: "default", Name: "ops"}, Error: "refused", Rest: 60e9}}})
	w.must(model.OpNoteConditions, &fsm.NoteConditions{At: start, Raised: []model.Condition{{Event: model.EventNodeLost, Subject: "n2"}}})
	got := answer[api.List[model.Notification]](t, w.call("GET", "/v1/notifications", nil), 200).Items
	if len(got) != 1 || got[0].LastError != "refused" || got[0].NextAt != start.Add(60e9) {
		t.Errorf("listed %+v", got)
	}
}

package httpapi

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
)

// password is part of all text that comes from an admin's commands and settings.
const password = "Pa55word"

// failWithPasswords makes each command and setting of an admin fail with a message that contains the password. It
// stores the resulting alerts unchanged, as earlier versions did.
func (w *twoTeams) failWithPasswords() {
	const cause = "exit status 1: " + password
	w.loads = map[string]api.NodeLoad{w.store.Read().NodeByName("n1").ID: {
		BackupError: cause, UpgradeError: cause, Copies: &model.OutputCopies{StoreError: cause},
		Findings: &model.NodeFindings{Errors: []model.NodeError{
			model.NodeError{Kind: model.NodeErrorFence, Subject: "n2", Text: "the lost node n2 cannot be fenced, so its work waits"}.WithCause(errors.New(cause)),
			model.NodeError{Kind: model.NodeErrorSetting, Subject: "fence", Text: "the command of the fence block cannot be run"}.WithCause(errors.New(cause)),
			model.NodeError{Kind: model.NodeErrorReload, Text: "the latest reload was refused, so the agent keeps its previous settings"}.WithCause(errors.New(cause)),
		}},
	}}
	settings := w.store.Settings().ClusterSettings
	settings.Autoscale = model.Autoscale{Provider: model.ProviderExec, Min: 1, Max: 5, Command: []string{"/bin/machines", password}}
	w.must(model.OpPutSettings, &fsm.PutSettings{At: start, Index: w.store.Settings().ModifyIndex, Settings: settings})
	w.must(model.OpStartScaling, &fsm.StartScaling{
		Settings: w.store.Settings().ModifyIndex, Event: model.ScaleEvent{Kind: model.ScaleUp, At: start, Steps: make([]model.ScaleStep, 1)},
	})
	w.must(model.OpAdvanceScaling, &fsm.AdvanceScaling{
		At: start, Index: w.store.Index(), From: model.ScalePending, To: model.ScaleStep{State: model.ScalePending, Tries: 1, Error: cause},
	})
	health := w.api.pipeline.Lookup.Health(w.t.Context())
	health.Cache = nil // the leader must not reuse these results
	conditions, _ := health.Conditions()
	if n := strings.Count(fmt.Sprint(conditions), password); n != 7 {
		w.t.Fatalf("%d conditions have the password, want 7: %v", n, conditions)
	}
	w.must(model.OpNoteConditions, &fsm.NoteConditions{At: start, Raised: conditions})
}

// TestOnlyAdminsReadAdminText reads every route, so it also covers routes that are added later.
func TestOnlyAdminsReadAdminText(t *testing.T) {
	w := newTwoTeams(t)
	w.lenient = true
	w.failWithPasswords()
	paths := []string{"/v1/events?index=0", "/v1/events?index=0&kinds=node,notification,audit", "/v1/health?lang=zh"}
	for _, r := range w.api.table() {
		if r.method == "GET" && (r.needs == auth.Viewers || r.needs == auth.Runners) {
			paths = append(paths, fillPath(r.path, "job", w.own))
		}
	}
	shown := map[string]bool{}
	for _, path := range paths {
		_, all := w.read("admin", path)
		shown[path] = strings.Contains(all, password)
		for _, token := range []string{"viewer", "team", "reader"} {
			_, body := w.read(token, path)
			if i := strings.Index(body, password); i >= 0 {
				t.Errorf("%s sees the password in %s: …%s", token, path, body[max(0, i-150):i+len(password)])
			}
		}
	}
	for _, path := range []string{"/v1/health", "/v1/nodes", "/v1/settings", "/v1/autoscale", "/v1/cluster-events", "/v1/notifications"} {
		if !shown[path] {
			t.Errorf("an admin does not get the details in %s", path)
		}
	}
	if _, body := w.read("reader", "/v1/health"); !strings.Contains(body, "n2 cannot be fenced, so its work waits: the details are shown only to admins") {
		t.Errorf("a viewer does not learn that the fence fails: %s", body)
	}
}

func TestConditionsHaveNoAdminText(t *testing.T) {
	w := newTwoTeams(t)
	w.failWithPasswords()
	conditions, _ := w.api.Conditions(t.Context())
	if text := fmt.Sprint(conditions); strings.Contains(text, password) || strings.Count(text, "only to admins") != 7 {
		t.Errorf("conditions: %s", text)
	}
}

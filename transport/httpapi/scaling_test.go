package httpapi

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestAMissingMachineIsAProblemUntilItIsWrittenOff(t *testing.T) {
	w := healthyWorld(t)
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	answer[model.Settings](t, w.call("PUT", "/v1/settings", json.RawMessage(`{"autoscale":{"provider":"exec","command":["x"],"min":1,"max":5}}`)), 200)
	w.must(model.OpStartScaling, &fsm.StartScaling{
		Event: model.ScaleEvent{Kind: model.ScaleUp, At: start, Steps: make([]model.ScaleStep, 1)}, Settings: w.store.Read().Settings().ModifyIndex,
	})
	e := get[api.Autoscale](w, "/v1/autoscale").Events[0]
	w.must(model.OpAdvanceScaling, &fsm.AdvanceScaling{At: start, Index: e.Index, From: model.ScalePending, To: model.ScaleStep{State: model.ScaleMissing}})
	stuck := func() bool {
		found, _ := w.api.Conditions(t.Context())
		return slices.ContainsFunc(found, func(c model.Condition) bool { return c.Event == model.EventScalingStuck })
	}
	if h := get[api.ClusterHealth](w, "/v1/health?skip=nodes"); !stuck() || h.Findings[0].Check != api.CheckScaling || h.Findings[0].Count != 1 {
		t.Errorf("%+v", h)
	}
	w.must(model.OpPutToken, &fsm.PutToken{At: start, Token: model.Token{ID: "t", Name: "t", Role: model.RoleWorker, Namespaces: []string{"*"}, Digest: model.TokenDigest("")}})
	w.must(model.OpRegisterWorker, &fsm.RegisterWorker{At: start, ID: "w", Token: "t", Worker: model.WorkerDescription{Name: "w", Incarnation: 1, Host: "h", Capacity: 1, Format: model.Format}})
	if f := get[api.ClusterHealth](w, "/v1/health?skip=nodes").Findings[0]; !strings.Contains(f.Problems[0].Text, "worker w has joined since then") {
		t.Errorf("a worker of an ignored token is not mentioned: %+v", f)
	}
	after := answer[api.Autoscale](t, w.call("POST", "/v1/autoscale/resume", nil), 200)
	if stuck() || after.Events[0].Steps[0].State != model.ScaleWrittenOff {
		t.Errorf("%+v", after)
	}
}

func TestScalingHoursNeedAKnownZone(t *testing.T) {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	put := func(more string) *json.RawMessage {
		return new(json.RawMessage(`{"autoscale":{"provider":"standby","min":1,"max":5,` + more + `}}`))
	}
	for _, zone := range []string{"Mars", "localtime", "Europe//Berlin"} {
		if rec := w.call("PUT", "/v1/settings", put(`"hours":[{"from":"08:00","to":"09:00","timezone":"`+zone+`","min":1,"max":2}]`)); rec.Code == 200 || rec.Code == 409 {
			t.Errorf("an unknown zone: %d %s", rec.Code, rec.Body)
		}
	}
}

func TestADryRunOfScalingChangesNothing(t *testing.T) {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	answer[model.Settings](t, w.call("PUT", "/v1/settings", json.RawMessage(`{"autoscale":{"provider":"exec","command":["real"],"min":1,"max":5}}`)), 200)
	for body, want := range map[string]int{
		`{"command":["tried"]}`:                  200,
		`{"provider":"standby","min":1,"max":5}`: 200, // without the command that is stored
		`{"max_per_hour":-1}`:                    422,
	} {
		if rec := w.call("POST", "/v1/autoscale/plan", json.RawMessage(body)); rec.Code != want {
			t.Errorf("%s: %d %s", body, rec.Code, rec.Body)
		}
	}
	if command := w.store.Read().Settings().Autoscale.Command; command[0] != "real" {
		t.Errorf("the cluster now runs %q", command)
	}
}

func TestADryRunOfScalingKeepsTheWorkerTokens(t *testing.T) {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	answer[model.Settings](t, w.call("PUT", "/v1/settings", json.RawMessage(`{"autoscale":{"provider":"standby","min":1,"max":5,"worker_tokens":["real"]}}`)), 200)
	answer[api.ScalePlan](t, w.call("POST", "/v1/autoscale/plan", json.RawMessage(`{"worker_tokens":["tried"]}`)), 200)
	if names := w.store.Read().Settings().Autoscale.WorkerTokens; names[0] != "real" {
		t.Errorf("the cluster now manages the workers of %q", names)
	}
}

func TestAJoinTokenIsNotAcceptedAsItsName(t *testing.T) {
	w := newWorld(t)
	token := model.TokenText{Pin: strings.Repeat("a", 26), ID: strings.Repeat("b", 16), Secret: strings.Repeat("c", 52)}
	rec := w.call("PUT", "/v1/settings", new(json.RawMessage(`{"autoscale":{"worker_tokens":["`+token.String()+`"]}}`)))
	if wantError(t, rec, 422, api.CodeInvalid, "rota token list"); strings.Contains(rec.Body.String(), token.Secret) {
		t.Error("the error repeats the secret")
	}
}

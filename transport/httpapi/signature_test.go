package httpapi

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// hookKey is the key of the example in GitHub's documentation.
const hookKey = "It's a Secret to Everybody"

func sign(key, body string) string {
	mac := hmac.New(sha256.New, []byte(key))
	mac.Write([]byte(body))
	return hex.EncodeToString(mac.Sum(nil))
}

// signable extends callable for signed calls: the secret of the job "deploy" exists, and the secret of the job "unset" does not.
func signable(t *testing.T) *world {
	w := callable(t)
	w.api.cfg.OpenSecret = func(_ *fsm.View, namespace, name string) (string, error) {
		if name != "hook" {
			return "", model.NoSecret(namespace, name)
		}
		return hookKey, nil
	}
	w.api.cfg.TokenUsed = func(token *model.Token) {
		if token.ID == "" {
			t.Errorf("the use of %s is noted", token.Name)
		}
	}
	w.api.rewire()
	for job, secret := range map[string]string{"deploy": "hook", "unset": "missing"} {
		s := spec(job)
		s.Tasks[0] = model.Task{Name: "main", Driver: model.DriverExec, Command: "echo", Args: []string{"${params.ref}"}}
		s.Params = []model.Param{{Name: "ref", Default: new("main")}}
		s.Triggers = []model.Trigger{{Kind: model.TriggerCall, Params: []string{"ref"}, Secret: "${secrets." + secret + "}"}}
		w.putJob(s, 0)
	}
	return w
}

func TestASignedCallNeedsNoToken(t *testing.T) {
	w := signable(t)
	answer[api.Called](t, w.call("POST", deployCall, "Hello, World!", "X-GitHub-Event", "ping",
		"X-Hub-Signature-256", "sha256=757107ea0eb2509fc211221cce984b8a37570b6d7586c22c46f4379c8b043e17"), 200)
	for header, prefix := range map[string]string{"X-Hub-Signature-256": "sha256=", "X-Gitea-Signature": ""} {
		push := `{"ref": "v2", "after": "` + header + `"`
		for _, body := range []string{push + "}", payloadForm(push + "}"), push + `, "padding": "` + strings.Repeat("x", 1<<20) + `"}`} {
			called := answer[api.Called](t, w.call("POST", deployCall, body, "X-GitHub-Event", "push", header, prefix+sign(hookKey, body)), 201)
			if run := w.store.Read().Run(called.RunID); run.Params["ref"] != "v2" || run.StartedBy != "webhook:deploy" {
				t.Errorf("%s: the run has %v, and was started by %q", header, run.Params, run.StartedBy)
			}
		}
	}
	answer[api.Called](t, w.as("hook", "POST", deployCall, "ref=v3", "X-Gitea-Signature", sign("", "ref=v3")), 201)
	wantError(t, w.call("POST", deployCall, "ref=-x", "X-Gitea-Signature", sign(hookKey, "ref=-x")), 403, api.CodeForbidden, `param "ref"`)
	wantError(t, w.call("POST", "/v1/jobs/deploy/run", "{}", "X-Gitea-Signature", sign(hookKey, "{}")), 401, api.CodeUnauthorized)
}

func TestAWrongSignatureRevealsNothing(t *testing.T) {
	w := signable(t)
	index, responses := w.store.Index(), map[string]bool{}
	for _, c := range [][2]string{
		{deployCall, sign("guess", "ref=v2")}, {deployCall, sign(hookKey, "ref=v1")}, {deployCall, sign("", "ref=v2")},
		{deployCall + "?namespace=ops", sign(hookKey, "ref=v2")},
		{"/v1/jobs/other/call", sign(hookKey, "ref=v2")}, {"/v1/jobs/other/call", sign("", "ref=v2")},
		{"/v1/jobs/unset/call", sign("", "ref=v2")}, {"/v1/jobs/none/call", sign("", "ref=v2")},
	} {
		response := w.call("POST", c[0], "ref=v2", "X-Hub-Signature-256", "sha256="+c[1])
		wantError(t, response, 401, api.CodeUnauthorized, "signature")
		responses[response.Body.String()] = true
	}
	huge := strings.Repeat("x", 4<<20+1)
	for _, path := range []string{deployCall, "/v1/jobs/none/call"} {
		wantError(t, w.call("POST", path, huge, "X-Gitea-Signature", sign(hookKey, huge)), 413, api.CodeTooLarge)
		wantError(t, w.call("POST", path, "", "X-Hub-Signature-256", "sha256="), 401, api.CodeUnauthorized)
	}
	if len(responses) != 1 || w.store.Index() != index+3 { // one record for each job with a call trigger
		t.Errorf("the log has grown by %d, and the responses are %v", w.store.Index()-index, responses)
	}
}

func TestATriggersSecretCannotBeWrittenOut(t *testing.T) {
	s := spec("deploy")
	for _, secret := range []string{"hunter2", "x${secrets.hook}", "${params.ref}"} {
		s.Triggers = []model.Trigger{{Kind: model.TriggerCall, Secret: secret}}
		if errs := s.Validate(); len(errs) != 1 || strings.Contains(errs[0].Error(), secret) {
			t.Errorf("%s: %v", secret, errs)
		}
	}
}

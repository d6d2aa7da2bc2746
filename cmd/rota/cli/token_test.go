package cli

import (
	"bytes"
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestTokenCreate: the token alone goes to stdout, and its secret nowhere else.
func TestTokenCreate(t *testing.T) {
	var sent api.CreateToken
	pin, id := strings.Repeat("p", 26), strings.Repeat("i", 16)
	serve(t, map[string]http.HandlerFunc{"POST /v1/tokens": func(w http.ResponseWriter, r *http.Request) {
		sent = api.CreateToken{}
		if err := json.NewDecoder(r.Body).Decode(&sent); err != nil {
			t.Error(err)
		}
		answer(201, api.NewToken{Pin: pin, Token: model.Token{ID: id, Name: sent.Name, Role: sent.Role, Namespaces: sent.Namespaces, Users: sent.Users}})(w, r)
	}})
	args := strings.Fields("token create ci --role operator --namespace web --namespace ops --as deploy --expires 90d")
	got := execute(t.Context(), "", args...)
	if got.code != 0 || got.stderr != "Token ci: operator in web, ops, applies jobs as deploy. It is shown only once; set ROTA_TOKEN to it.\n" {
		t.Fatal(got)
	}
	check := func(text string) {
		t.Helper()
		token, err := model.ParseToken(text)
		if err != nil || token.Pin != pin || token.ID != id || !bytes.Equal(sent.Digest, model.TokenDigest(token.Secret)) {
			t.Errorf("token %q: %v", text, err)
		}
	}
	check(strings.TrimSuffix(got.stdout, "\n"))
	want := api.CreateToken{
		Name: "ci", Role: "operator", Namespaces: []string{"web", "ops"}, Users: []string{"deploy"},
		ExpiresIn: model.Duration(90 * 24 * time.Hour), Digest: sent.Digest,
	}
	if diff := cmp.Diff(want, sent); diff != "" {
		t.Errorf("sent (-want +got):\n%s", diff)
	}
	var made api.NewToken
	got = execute(t.Context(), "", append(args, "-o", "json")...)
	if err := json.Unmarshal([]byte(got.stdout), &made); err != nil {
		t.Fatal(err, got)
	}
	check(made.Text)
}

// TestRefusedCredential: people are told which token it was about.
func TestRefusedCredential(t *testing.T) {
	serve(t, map[string]http.HandlerFunc{"GET /v1/jobs": refuse(403, api.CodeForbidden, "token ci is a viewer: GET /v1/jobs requires an admin")})
	if got := execute(t.Context(), "", "jobs"); got.code != 1 || got.stderr != "Error: 403: token ci is a viewer: GET /v1/jobs requires an admin.\n" {
		t.Error(got)
	}
	var b bytes.Buffer
	t.Setenv(app.TokenVariable, "rota_")
	report(&b, &api.StatusError{Status: 401, Code: api.CodeUnauthorized, Message: "this token has expired"})
	if got := b.String(); got != "Error: 401: this token has expired. The token came from $ROTA_TOKEN.\n" {
		t.Error(got)
	}
}

func TestSecuredClusterWithoutToken(t *testing.T) {
	for message, want := range map[string]string{
		"this cluster is secured, and the request came without TLS": "Error: no token is set, and this cluster is secured: set $ROTA_TOKEN",
		"a secret is not accepted over an unencrypted connection":   "Error: a secret is not accepted",
	} {
		reason := ""
		if strings.Contains(message, "secured") {
			reason = api.ReasonSecured
		}
		serve(t, map[string]http.HandlerFunc{"GET /v1/jobs": refuseFor(reason, "", 403, api.CodeTLSRequired, message)})
		if got := execute(t.Context(), "", "jobs"); got.code != app.ExitFailed || !strings.HasPrefix(got.stderr, want) {
			t.Errorf("want %q, got %v", want, got)
		}
	}
}

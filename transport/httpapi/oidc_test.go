package httpapi

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/coreos/go-oidc/v3/oidc/oidctest"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// fakeProvider issues the ID tokens that a real provider would not. The code of a callback is the ID token itself.
type fakeProvider struct {
	*httptest.Server
	key *ecdsa.PrivateKey
	// secret is the client's secret, which must be in the header. It is empty for a public client.
	secret string
}

// refusal returns the error code for a request for tokens, or "".
func (p *fakeProvider) refusal(r *http.Request) string {
	if _, secret, _ := r.BasicAuth(); secret != p.secret {
		return "invalid_client"
	}
	if strings.HasSuffix(r.PostFormValue("code"), "-expired") {
		return "invalid_grant"
	}
	return ""
}

func newSigningKey(t *testing.T) *ecdsa.PrivateKey {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	return key
}

func startFakeProvider(t *testing.T) (*fakeProvider, SignIn) {
	p := &fakeProvider{key: newSigningKey(t)}
	discovery := &oidctest.Server{PublicKeys: []oidctest.PublicKey{{PublicKey: p.key.Public(), KeyID: "k", Algorithm: "ES256"}}, Algorithms: []string{"ES256"}}
	p.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodPost {
			discovery.ServeHTTP(w, r)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		if refusal := p.refusal(r); refusal != "" {
			w.WriteHeader(http.StatusBadRequest)
			_ = json.NewEncoder(w).Encode(map[string]string{"error": refusal})
			return
		}
		_ = json.NewEncoder(w).Encode(map[string]string{"access_token": "a", "id_token": r.PostFormValue("code")})
	}))
	t.Cleanup(p.Close)
	discovery.SetIssuer(p.URL)
	return p, SignIn{Keys: newKeys(t), OIDC: &OIDC{
		Issuer: p.URL, ClientID: "rota", RedirectURL: "https://rota.test/login-callback",
		Groups: []OIDCGroup{{Name: "web", Role: model.RoleOperator, Namespaces: []string{"default"}}},
	}}
}

// authorize starts a sign-in, and returns the browser's cookie and the path of the callback.
func (p *fakeProvider) authorize(w *world, query string, changes map[string]any) (cookie, callback string) {
	w.t.Helper()
	rec := w.call("GET", "/login-oidc?"+query, nil)
	to, err := url.Parse(rec.Header().Get("Location"))
	if err != nil || to.Query().Get("code_challenge_method") != "S256" {
		w.t.Fatalf("%d %v %s", rec.Code, rec.Header(), rec.Body)
	}
	claims := map[string]any{
		"iss": p.URL, "aud": "rota", "sub": "1", "exp": time.Now().Add(time.Hour).Unix(), "nonce": to.Query().Get("nonce"),
		"email": "ann@example.com", "groups": []string{"web"},
	}
	maps.Copy(claims, changes)
	text, err := json.Marshal(claims)
	if err != nil {
		w.t.Fatal(err)
	}
	return cookieOf(rec), "/login-callback?state=" + to.Query().Get("state") + "&code=" + oidctest.SignIDToken(p.key, "k", "ES256", string(text))
}

func TestOIDCCallbackOnAnotherNode(t *testing.T) {
	p, settings := startFakeProvider(t)
	first, second := withSessions(t, testCluster, settings), withSessions(t, testCluster, settings)
	cookie, callback := p.authorize(first, "next=ui/runs", nil)
	rec := second.call("GET", callback, nil, "Cookie", cookie)
	if rec.Header().Get("Location") != "./ui/runs" {
		t.Fatalf("%d %v %s", rec.Code, rec.Header(), rec.Body)
	}
	p.Close() // neither sessions nor tokens need the provider
	first.putJob(spec("a"), time.Minute)
	answer[api.Job](t, first.browse(cookieOf(rec), "POST", "/v1/jobs/a/pause", nil), 200)
	wantError(t, first.browse(cookieOf(rec), "POST", "/v1/jobs/a/pause?namespace=other", nil), 403, api.CodeForbidden, "user oidc:ann@example.com is limited to")
	for row := range first.store.Read().Audit() {
		if row.Kind != model.ActorOIDC || row.Name != "oidc:ann@example.com" {
			t.Errorf("audited as %+v", row.Actor)
		}
	}
	first.as("admin", "POST", "/v1/sessions/end", api.EndSessions{Name: "oidc:ann@example.com"})
	wantError(t, first.browse(cookieOf(rec), "GET", "/v1/jobs", nil), 401, api.CodeUnauthorized, "was signed out")

	restarted := withSessions(t, testCluster, settings)
	if rec := restarted.call("GET", "/login-oidc", nil); rec.Code != http.StatusBadGateway || restarted.signIn("viewer") == "" {
		t.Errorf("while the provider is down: %d %s", rec.Code, rec.Body)
	}
}

func TestOIDCClientSecret(t *testing.T) {
	p, settings := startFakeProvider(t)
	p.secret = "right"
	for _, c := range []struct {
		secret, codeSuffix, says string
		status                   int
	}{
		{"right", "", "", http.StatusSeeOther},
		{"wrong", "", "an admin must check client_id and client_secret_file", http.StatusBadGateway},
		{"right", "-expired", "try again", http.StatusBadGateway},
	} {
		settings.OIDC.ClientSecret = c.secret
		w := withSessions(t, testCluster, settings)
		cookie, callback := p.authorize(w, "", nil)
		if rec := w.call("GET", callback+c.codeSuffix, nil, "Cookie", cookie); rec.Code != c.status || !strings.Contains(rec.Body.String(), c.says) {
			t.Errorf("%+v: got %d %s", c, rec.Code, rec.Body)
		}
	}
}

func TestOIDCRefusals(t *testing.T) {
	p, settings := startFakeProvider(t)
	w := withSessions(t, testCluster, settings)
	expect := func(name, says, cookie, callback string) {
		t.Helper()
		rec := w.call("GET", callback, nil, "Cookie", cookie)
		if body := rec.Body.String(); rec.Code < 400 || cookieOf(rec) != "" || !strings.Contains(body, says) || strings.Contains(body, "<b>") {
			t.Errorf("%s: want %q, got %d %v %s", name, says, rec.Code, rec.Header(), body)
		}
	}
	for name, c := range map[string]struct {
		changes map[string]any
		says    string
	}{
		"nonce":      {map[string]any{"nonce": "other"}, "was invalid"},
		"audience":   {map[string]any{"aud": "other"}, "was invalid"},
		"issuer":     {map[string]any{"iss": "https://other.test"}, "was invalid"},
		"expired":    {map[string]any{"exp": 1}, "was invalid"},
		"no group":   {map[string]any{"groups": "other", "email": "<b>"}, "is in no group"},
		"no claim":   {map[string]any{"groups": nil}, "check scopes and groups_claim"},
		"unverified": {map[string]any{"email_verified": false}, "has not verified"},
		"Authentik":  {map[string]any{"email_verified": false}, "set username_claim"},
		"overage": {map[string]any{
			"groups": nil, "_claim_names": map[string]any{"groups": "src1"}, "_claim_sources": map[string]any{"src1": map[string]any{"endpoint": p.URL}},
		}, "assigned to the application"},
		"nested":     {map[string]any{"groups": map[string]any{"roles": []string{"web"}}}, "groups.roles"},
		"false role": {map[string]any{"groups": map[string]any{"web": false}}, "grants no role"},
		"numbers":    {map[string]any{"groups": []int{1}}, "not a list of strings"},
		"no name":    {map[string]any{"email": ""}, "did not send the claim"},
		"escape":     {map[string]any{"email": "a\x1b[2J"}, "unprintable"},
		"long name":  {map[string]any{"email": strings.Repeat("a", 124)}, "longer than"},
	} {
		cookie, callback := p.authorize(w, "", c.changes)
		expect(name, c.says, cookie, callback)
	}
	cookie, callback := p.authorize(w, "", nil)
	otherCookie, _ := p.authorize(w, "", nil)
	expect("no cookie", "start again", "", callback)
	expect("another state", "start again", otherCookie, callback)
	expect("scope", "from scopes", cookie, callback+"&error=invalid_scope")
	expect("refused", "access_denied", cookie, callback+"&error=access_denied&error_description=<b>")
	p.key = newSigningKey(t)
	otherCookie, forged := p.authorize(w, "", nil)
	expect("signature", "was invalid", otherCookie, forged)
	w.advance(10 * time.Minute)
	expect("too late", "start again", cookie, callback)
}

func TestOIDCForTheCommandLine(t *testing.T) {
	p, settings := startFakeProvider(t)
	w := withSessions(t, testCluster, settings)
	challenge := sha256.Sum256([]byte("verifier"))
	cookie, callback := p.authorize(w, "challenge="+base64.RawURLEncoding.EncodeToString(challenge[:]), nil)
	rec := w.call("GET", callback, nil, "Cookie", cookie)
	shown := regexp.MustCompile(`<code>(.+)</code>`).FindStringSubmatch(rec.Body.String())
	if shown == nil || cookieOf(rec) != "" {
		t.Fatalf("%d %v %s", rec.Code, rec.Header(), rec.Body)
	}
	exchange := func(verifier string) *httptest.ResponseRecorder {
		return w.call("POST", "/login-cli", api.LoginCode{Code: shown[1], Verifier: verifier})
	}
	wantError(t, exchange("another"), 400, api.CodeBadRequest)
	asSession := "rotasession_" + strings.Repeat("p", 26) + "_" + shown[1]
	wantError(t, w.call("GET", "/v1/whoami", nil, "Authorization", "Bearer "+asSession), 401, api.CodeUnauthorized)
	session := answer[api.NewSession](t, exchange("verifier"), 200)
	if id := answer[api.Identity](t, w.call("GET", "/v1/whoami", nil, "Authorization", "Bearer "+session.Credential), 200); id.Name != session.Name {
		t.Errorf("signed in as %q, but the session is of %q", session.Name, id.Name)
	}
	w.advance(5 * time.Minute)
	wantError(t, exchange("verifier"), 400, api.CodeBadRequest)

	for suffix, reason := range map[string]string{"": "is in no group", "&error=access_denied": "access_denied", "x": "was invalid"} {
		cookie, callback = p.authorize(w, "port=4000&challenge="+base64.RawURLEncoding.EncodeToString(challenge[:]), map[string]any{"groups": "other"})
		rec = w.call("GET", callback+suffix, nil, "Cookie", cookie)
		if shown = strings.Split(rec.Header().Get("Refresh"), "http://127.0.0.1:4000/?code="); len(shown) != 2 || !strings.Contains(rec.Body.String(), reason) {
			t.Fatalf("%d %v %s", rec.Code, rec.Header(), rec.Body)
		}
		wantError(t, exchange("another"), 400, api.CodeBadRequest)
		wantError(t, exchange("verifier"), 403, api.CodeForbidden, reason)
	}
}

func TestOIDCRolesAsAnObject(t *testing.T) {
	p, settings := startFakeProvider(t)
	w := withSessions(t, testCluster, settings)
	cookie, callback := p.authorize(w, "", map[string]any{"groups": map[string]any{"web": map[string]any{"1": "example.com"}}})
	if rec := w.call("GET", callback, nil, "Cookie", cookie); cookieOf(rec) == "" {
		t.Errorf("%d %s", rec.Code, rec.Body)
	}
}

func TestOIDCUnverifiedAddressGrantsNoRole(t *testing.T) {
	p, settings := startFakeProvider(t)
	settings.OIDC.UsernameClaim, settings.OIDC.GroupsClaim = "sub", "email"
	w := withSessions(t, testCluster, settings)
	cookie, callback := p.authorize(w, "", map[string]any{"email": "web", "email_verified": false})
	if rec := w.call("GET", callback, nil, "Cookie", cookie); rec.Code != http.StatusForbidden {
		t.Errorf("%d %s", rec.Code, rec.Body)
	}
}

func TestOIDCIssuerWithAnExtraSlash(t *testing.T) {
	_, settings := startFakeProvider(t)
	settings.OIDC.Issuer += "/"
	if rec := withSessions(t, testCluster, settings).call("GET", "/login-oidc", nil); !strings.Contains(rec.Body.String(), "must set issuer") {
		t.Errorf("%d %s", rec.Code, rec.Body)
	}
}

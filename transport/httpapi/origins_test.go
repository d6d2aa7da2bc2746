package httpapi

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestPagesOfOtherSites(t *testing.T) {
	w := newWorld(t)
	w.api.cfg.Origins = []string{"rota.example.com", "https://proxy.example.com:8443", "a b://"}
	w.api.wire()
	const evil, site = "http://evil.example", "Sec-Fetch-Site"
	for _, c := range []struct {
		name, host string
		secured    bool
		header     []string
		want       int
	}{
		{"curl", "n1:7700", false, nil, 200},
		{"curl to an address", "10.0.0.1:7700", false, nil, 200},
		{"a foreign page", "10.0.0.1:7700", false, []string{"Origin", evil, site, "cross-site"}, 403},
		{"a foreign page in an old browser", "10.0.0.1:7700", false, []string{"Origin", evil}, 403},
		{"its own page", "10.0.0.1:7700", false, []string{"Origin", "http://10.0.0.1:7700", site, "same-origin"}, 200},
		{"its own page, IPv6", "[::1]:7700", false, []string{"Origin", "http://[::1]:7700", site, "same-origin"}, 200},
		{"localhost", "LOCALHOST.:7700", false, []string{"Origin", "http://localhost.:7700", site, "same-origin"}, 200},
		{"a foreign name that leads here", "evil.example:7700", false, []string{"Origin", evil + ":7700", site, "same-origin"}, 403},
		{"the same of a secured cluster", "n1.example:7700", true, []string{"Origin", "http://n1.example:7700", site, "same-origin"}, 200},
		{"a foreign page and a secured cluster", "10.0.0.1:7700", true, []string{"Origin", evil, site, "cross-site"}, 403},
		{"a name of ours", "rota.example.com", false, []string{"Origin", "https://rota.example.com", site, "same-origin"}, 200},
		{"behind a proxy", "10.0.0.1:7700", false, []string{"Origin", "https://proxy.example.com:8443"}, 200},
	} {
		w.lock(c.secured)
		r := request(t, "PUT", "/v1/jobs", "a", append(c.header, "Authorization", "Bearer key")...)
		r.Host = c.host
		if rec := w.serve(r); rec.Code != c.want {
			t.Errorf("%s: %d, want %d: %s", c.name, rec.Code, c.want, rec.Body)
		}
		r = request(t, "GET", "/v1/jobs", nil, append(c.header, "Authorization", "Bearer key")...)
		r.Host = c.host
		if rec := w.serve(r); rec.Code != 200 {
			t.Errorf("%s: a read: %d", c.name, rec.Code)
		}
	}
	for origin, ok := range map[string]bool{"rota.example.com": true, "https://a:8443": true, "a/b": false, "": false, "https://a/b": false} {
		if err := CheckOrigin(origin); (err == nil) != ok {
			t.Errorf("origin %q: %v", origin, err)
		}
	}
}

func TestTokens(t *testing.T) {
	w, _ := secured(t)
	body := api.CreateToken{
		Name: "ci", Role: model.RoleOperator, Namespaces: []string{"ops"}, Users: []string{"www"},
		ExpiresIn: model.Duration(1e9), Digest: model.TokenDigest("s"),
	}
	wantError(t, w.as("admin", "POST", "/v1/tokens", body), 409, api.CodeConflict, "rota keygen")
	w.pin(strings.Repeat("p", 26))
	made := answer[api.NewToken](t, w.as("admin", "POST", "/v1/tokens", body), 201)
	if len(made.ID) != 16 || made.Pin != strings.Repeat("p", 26) || made.CreatedBy != "admin" || made.ExpiresAt != start+1e9 || made.Text != "" {
		t.Errorf("made %+v", made)
	}
	wantError(t, w.as("admin", "POST", "/v1/tokens", body), 409, api.CodeConflict, "there is a token ci")
	body.Role = "root"
	wantError(t, w.as("admin", "POST", "/v1/tokens", body), 422, api.CodeInvalid, "want one of viewer, operator, admin")
	body.Role, body.ExpiresIn = model.RoleOperator, -1
	wantError(t, w.as("admin", "POST", "/v1/tokens", body), 400, api.CodeBadRequest, "expires_in")
	page := answer[api.List[model.Token]](t, w.as("admin", "GET", "/v1/tokens?per_page=3", nil), 200)
	rest := answer[api.List[model.Token]](t, w.as("admin", "GET", "/v1/tokens?per_page=3&page_token="+page.NextPageToken, nil), 200)
	var names []string
	for _, tok := range append(page.Items, rest.Items...) {
		names = append(names, tok.Name)
	}
	if got := strings.Join(names, " "); got != "admin applier ci operator viewer" {
		t.Errorf("tokens %s", got)
	}
	if rec := w.as("admin", "GET", "/v1/tokens", nil); strings.Contains(rec.Body.String(), "igest") {
		t.Error("the digests are shown")
	}
	if got := answer[model.Token](t, w.as("admin", "DELETE", "/v1/tokens/ci", nil), 200); got.RevokedBy != "admin" || got.RevokedAt != start {
		t.Errorf("revoked %+v", got)
	}
	wantError(t, w.as("admin", "DELETE", "/v1/tokens/ci", nil), 404, api.CodeNotFound, "token ci")
}

func TestAudit(t *testing.T) {
	w, _ := secured(t)
	w.putJob(spec("a"), 0)
	w.as("operator", "POST", "/v1/jobs/a/pause", nil)
	w.api.cfg.Clock = func() model.Time { return start.Add(model.Duration(3600e9)) }
	w.api.wire()
	w.call("POST", "/v1/jobs/a/resume", nil, "Authorization", "Bearer key", api.HeaderUser, "ann%40ops1")
	for query, want := range map[string]string{
		"":                                "key_file ann@ops1 true set_paused job a: resume; token operator false set_paused job a: pause; ",
		"?per_page=1":                     "key_file ann@ops1 true set_paused job a: resume; ",
		"?principal=operator":             "token operator false set_paused job a: pause; ",
		"?principal=key_file":             "key_file ann@ops1 true set_paused job a: resume; ",
		"?since=10m":                      "key_file ann@ops1 true set_paused job a: resume; ",
		"?since=2026-03-01T02:00:00.001Z": "key_file ann@ops1 true set_paused job a: resume; ",
		"?subject=pause":                  "token operator false set_paused job a: pause; ",
		"?subject=nightly":                "",
	} {
		got := ""
		for _, row := range answer[api.List[model.AuditRow]](t, w.as("viewer", "GET", "/v1/audit"+query, nil), 200).Items {
			got += strings.Join([]string{row.Kind, row.Name, map[bool]string{true: "true", false: "false"}[row.Claimed], row.Command, row.Subject}, " ") + "; "
		}
		if got != want {
			t.Errorf("%s: %s\nwant %s", query, got, want)
		}
	}
	wantError(t, w.as("viewer", "GET", "/v1/audit?since=lately", nil), 400, api.CodeBadRequest, "since")
}

package doctor

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
)

func TestOIDCProvider(t *testing.T) {
	provider := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintf(w, `{"issuer": "http://%s"}`, r.Host)
	}))
	defer provider.Close()
	for _, c := range []struct {
		path, extra string
		result      Result
		says        string
	}{
		{"", "", OK, "is reachable; the client ID and secret are not checked"},
		{"/other", "", Warn, "must match it exactly"},
		{"", `client_secret_file = "/no/such/file"`, Fail, "client_secret_file"},
	} {
		cfg, err := config.Load(write(t, fmt.Appendf(nil, `data_dir = %q
oidc {
  issuer       = %q
  client_id    = "rota"
  redirect_url = "https://rota.test/login-callback"
  group "staff" { role = "viewer" }
  %s
}`, t.TempDir(), provider.URL+c.path, c.extra), 0o600))
		if err != nil {
			t.Fatal(err)
		}
		if got := checkOIDC(t.Context(), &machine{cfg: cfg}); len(got) != 1 || got[0].Result != c.result || !strings.Contains(got[0].Text, c.says) {
			t.Errorf("got %+v, want %s: %s", got, c.result, c.says)
		}
	}
}

package config

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestSignInSettings(t *testing.T) {
	dir := t.TempDir()
	write := func(name, content string, mode os.FileMode) string {
		path := filepath.Join(dir, name)
		if err := errors.Join(os.WriteFile(path, []byte(content), mode), os.Chmod(path, mode)); err != nil {
			t.Fatal(err)
		}
		return path
	}
	write("public", "s3cret", 0o644)
	good := fmt.Sprintf(`data_dir = %q
session_lifetime = "8h"
trusted_proxies  = ["192.0.2.1", "2001:db8::/32"]
oidc {
  issuer             = "https://id.example.com"
  client_id          = "rota"
  client_secret_file = %q
  redirect_url       = "https://rota.example.com/login-callback"
  group "staff" { role = "viewer" }
}`, dir, write("private", "s3cret\n", 0o600))
	for _, c := range []struct{ from, to, says string }{
		{"", "", ""},
		{"8h", "31d", "agent.hcl: session_lifetime 744h0m0s is out of range: use 1m to 30d"},
		{"192.0.2.1", "proxy", `agent.hcl: trusted_proxies "proxy" is invalid: use an IP address`},
		{`session_lifetime = "8h"`, `log_level = "loud"`, "agent.hcl: log_level"},
		{`session_lifetime = "8h"`, `output_max_age = "1s"`, "agent.hcl: output_max_age"},
		{"https://id", "http://id", "use the https URL"},
		{"/login-callback", "/", "followed by /login-callback"},
		{"viewer", "operator", `group "staff": an operator needs the namespaces`},
		{"viewer", "caller", `group "staff": role "caller"`},
		{`group "staff" { role = "viewer" }`, "", "nobody could sign in"},
		{`group "staff"`, "group \"staff\" { role = \"admin\" }\ngroup \"staff\"", `group "staff" has more than one block`},
		{"/private", "/public", "run chmod o="},
		{"/private", "/missing", "no such file"},
		{"client_secret_file", "ca_file", "contains no certificate"},
	} {
		cfg, err := Load(write("agent.hcl", strings.Replace(good, c.from, c.to, 1), 0o600))
		if err == nil {
			settings, readErr := cfg.SignIn()
			if err = readErr; err == nil && (settings.OIDC.ClientSecret != "s3cret" || settings.SessionLifetime.Hours() != 8 || len(settings.TrustedProxies) != 2) {
				t.Errorf("read as %+v", settings)
			}
		}
		if (c.says == "") != (err == nil) || err != nil && (!errors.Is(err, ErrBadConfig) || !strings.Contains(err.Error(), c.says)) {
			t.Errorf("%s: got %v, want %q", c.to, err, c.says)
		}
	}
}

package config

import (
	"net/http"
	"strings"
	"testing"
)

func TestProxyChoice(t *testing.T) {
	t.Setenv("HTTPS_PROXY", "http://environment.example:3128")
	if (&Config{}).ProxyFunc() != nil {
		t.Error("a proxy is used without the setting")
	}
	c := Config{Proxy: "http://proxy.example:3128", NoProxy: []string{".corp.example", "192.0.2.0/24"}}
	for target, proxied := range map[string]bool{
		"https://hooks.example/x": true, "http://hooks.example/x": true,
		"https://chat.corp.example/x": false, "http://192.0.2.7:9093": false, "http://127.0.0.1:9093": false,
	} {
		req, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, target, nil)
		if u, err := c.ProxyFunc()(req); err != nil || (u != nil) != proxied || proxied && u.String() != c.Proxy {
			t.Errorf("%s: proxy %v, error %v", target, u, err)
		}
	}
}

func TestProxyValidation(t *testing.T) {
	for want, c := range map[string]Config{
		"not a valid proxy URL: use":     {Proxy: "proxy.example:3128"},
		"percent-encode":                 {Proxy: "http://me:hunter2/x@proxy.example:3128"},
		"with the scheme":                {Proxy: "ftp://me:hunter2@proxy.example"},
		"has no effect":                  {NoProxy: []string{"a.example"}},
		`"https://a.example": use a hos`: {Proxy: "http://proxy.example", NoProxy: []string{"https://a.example"}},
	} {
		if err := c.checkProxy(); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%+v: got %v, want %q", c, err, want)
		}
	}
}

func TestProxyAppliesToOIDC(t *testing.T) {
	for _, proxy := range []string{"", "http://proxy.example:3128"} {
		settings, err := (&Config{Proxy: proxy, OIDC: &OIDCConfig{}}).SignIn()
		if err != nil || (settings.OIDC.Proxy != nil) != (proxy != "") {
			t.Errorf("proxy %q: wrong proxy function, or error %v", proxy, err)
		}
	}
}

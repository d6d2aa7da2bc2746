package api

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
)

func TestAFailingProxyIsNamed(t *testing.T) {
	refusing := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusForbidden) }))
	defer refusing.Close()
	stopped := httptest.NewServer(nil)
	stopped.Close()
	for _, c := range []struct {
		proxy      *httptest.Server
		addr, want string
	}{
		{refusing, "https://127.0.0.2:1", "the proxy refused the connection with status 403; $HTTPS_PROXY"},
		{refusing, "https://127.0.0.2:1,https://127.0.0.3:1", "the proxy refused the connection with status 403; $HTTPS_PROXY"},
		{refusing, "http://127.0.0.2:1", "403 Forbidden; $HTTP_PROXY"},
		{stopped, "https://127.0.0.2:1", "the proxy is unreachable: the connection was refused; $HTTPS_PROXY"},
	} {
		client, err := NewClient(c.addr)
		if err != nil {
			t.Fatal(err)
		}
		host := c.proxy.Listener.Addr().String()
		client.http.Transport.(*http.Transport).Proxy = http.ProxyURL(&url.URL{Scheme: "http", Host: host, User: url.UserPassword("ann", "Pa55word")})
		_, err = client.ResumeAutoscale(t.Context())
		client.Close()
		want := c.want + " sends requests to the proxy " + host + ": to connect directly, add 127.0.0.2 to $NO_PROXY"
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "Pa55word") || ErrorCode(err) == CodeUnknownFate {
			t.Errorf("%s: got %v, want %s", c.addr, err, want)
		}
	}
}

func TestOwnAddresses(t *testing.T) {
	for host, want := range map[string]bool{"127.0.0.1": true, "233.252.0.1": false, "rota.example": false} {
		if isOwnAddress(host) != want {
			t.Errorf("isOwnAddress(%s) is not %t", host, want)
		}
	}
}

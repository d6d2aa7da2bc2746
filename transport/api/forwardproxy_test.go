package api_test

import (
	"context"
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/transport/api"
)

var errDirect = errors.New("a direct connection")

// writeThrough sends a write with the proxy in the environment. A direct connection fails with errDirect.
func writeThrough(t *testing.T, proxy, addr string, prepare ...func(*api.Client)) error {
	t.Helper()
	for name, value := range map[string]string{"HTTP_PROXY": "http://ann:Pa55word@" + proxy, "HTTPS_PROXY": "http://ann:Pa55word@" + proxy, "NO_PROXY": "none.example"} {
		t.Setenv(name, value)
	}
	client, err := api.NewClientOver(addr, func(ctx context.Context, network, to string) (net.Conn, error) {
		if to != proxy {
			return nil, errDirect
		}
		return new(net.Dialer).DialContext(ctx, network, to)
	})
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	for _, p := range prepare {
		p(client)
	}
	_, err = client.ResumeAutoscale(t.Context())
	return err
}

func refusingProxy(t *testing.T) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusForbidden) }))
	t.Cleanup(server.Close)
	return server.Listener.Addr().String()
}

func TestAFailingProxyIsNamed(t *testing.T) {
	refusing, stopped := refusingProxy(t), httptest.NewServer(nil)
	stopped.Close()
	for _, c := range []struct{ proxy, addr, want string }{
		{refusing, "https://n1.example", "the proxy refused the connection with status 403; $HTTPS_PROXY"},
		{refusing, "https://n1.example,https://n2.example", "the proxy refused the connection with status 403; $HTTPS_PROXY"},
		{refusing, "http://n1.example", "403 Forbidden; $HTTP_PROXY"},
		{stopped.Listener.Addr().String(), "https://n1.example", "the proxy is unreachable: the connection was refused; $HTTPS_PROXY"},
	} {
		err := writeThrough(t, c.proxy, c.addr)
		want := c.want + " sends requests to the proxy " + c.proxy + ": to connect directly, add n1.example to $NO_PROXY"
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "Pa55word") || api.ErrorCode(err) == api.CodeUnknownFate {
			t.Errorf("%s: got %v, want %s", c.addr, err, want)
		}
	}
}

func TestDirectConnectionsDespiteAProxy(t *testing.T) {
	proxy := refusingProxy(t)
	if err := writeThrough(t, proxy, "n1.example", (*api.Client).IgnoreProxy); !errors.Is(err, errDirect) {
		t.Errorf("with IgnoreProxy: %v", err)
	}
	own, err := net.InterfaceAddrs()
	if err != nil {
		t.Fatal(err)
	}
	for _, addr := range own {
		ip, _, _ := net.ParseCIDR(addr.String())
		if err := writeThrough(t, proxy, ip.String()); !errors.Is(err, errDirect) {
			t.Errorf("this machine's address %s: %v", ip, err)
		}
	}
}

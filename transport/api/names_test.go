package api_test

import (
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/dnsname"
	"github.com/rota-scheduler/rota/transport/dnsname/dnstest"
)

// listen takes a port of an address until the test ends; "0" takes any. It returns the port.
func listen(t *testing.T, ip, port string) (net.Listener, string) {
	t.Helper()
	l, err := net.Listen("tcp", net.JoinHostPort(ip, port))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	_, port, _ = net.SplitHostPort(l.Addr().String())
	return l, port
}

// agentAt serves at a listener, and hands on the Host of each request.
func agentAt(t *testing.T, l net.Listener, secured bool) (*httptest.Server, *atomic.Value) {
	t.Helper()
	var host atomic.Value
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		host.Store(r.Host)
		_, _ = w.Write([]byte(`{}`))
	}))
	server.Listener.Close()
	server.Listener = l
	if secured {
		server.StartTLS()
	} else {
		server.Start()
	}
	t.Cleanup(server.Close)
	return server, &host
}

func clientOf(t *testing.T, dns *dnstest.Server, addr string) *api.Client {
	t.Helper()
	c, err := api.NewClient(addr)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	*field[dnsname.Resolver](c, "resolver") = dns.Resolver()
	transportOf(c).DialContext = (&net.Dialer{Resolver: dns.Resolver()}).DialContext
	return c
}

// TestNameOfSeveralAgents: each address of a name is an agent, as if all were listed: one that hangs and
// one that is down are passed by, also later.
func TestNameOfSeveralAgents(t *testing.T) {
	last, port := listen(t, "127.0.0.84", "0")
	listen(t, "127.0.0.81", port) // hangs: nobody takes its connections
	third, _ := listen(t, "127.0.0.83", port)
	first, host := agentAt(t, third, false)
	_, lastHost := agentAt(t, last, false)
	dns := dnstest.Start(t, "127.0.0.1:0", "rota.test. A 127.0.0.81", "rota.test. A 127.0.0.82", "rota.test. A 127.0.0.83", "rota.test. A 127.0.0.84")
	c := clientOf(t, dns, "rota.test:"+port)
	if _, err := c.Version(t.Context()); err != nil {
		t.Fatal(err)
	}
	if host.Load() != "rota.test:"+port || lastHost.Load() != nil || c.Addr() != "http://rota.test:"+port {
		t.Errorf("the agents were called as %v and %v, the client names %s", host.Load(), lastHost.Load(), c.Addr())
	}
	first.Close()
	c.Close()
	if _, err := c.Version(t.Context()); err != nil || lastHost.Load() == nil {
		t.Errorf("another agent of the name was not called: %v", err)
	}
}

func TestServiceOfAgents(t *testing.T) {
	l, port := listen(t, "127.0.0.83", "0")
	_, host := agentAt(t, l, false)
	dns := dnstest.Start(t, "127.0.0.1:0",
		"_rota._tcp.test. SRV 1 1 "+port+" down.test.", "_rota._tcp.test. SRV 2 1 "+port+" up.test.",
		"down.test. A 127.0.0.82", "up.test. A 127.0.0.83")
	for _, addr := range []string{"_rota._tcp.test", "http://_rota._tcp.test", "127.0.0.82:" + port + ",_rota._tcp.test"} {
		c := clientOf(t, dns, addr)
		if err := c.Ready(t.Context()); err != nil || c.Addr() != "http://up.test:"+port {
			t.Errorf("%s: %v, the client names %s", addr, err, c.Addr())
		}
	}
	if host.Load() != "up.test:"+port {
		t.Errorf("the agent was called as %v", host.Load())
	}
}

// TestCertificateIsOfTheName: without a credential a certificate has to be that of the name which was
// given, or for a service of one within its domain.
func TestCertificateIsOfTheName(t *testing.T) {
	l, port := listen(t, "127.0.0.83", "0")
	server, _ := agentAt(t, l, true) // its certificate is that of example.com
	roots := x509.NewCertPool()
	roots.AddCert(server.Certificate())
	var records []string
	for _, name := range []string{"example.com", "other.test"} {
		records = append(records, name+". A 127.0.0.83", name+". A 127.0.0.82")
	}
	dns := dnstest.Start(t, "127.0.0.1:0", append(records,
		"_rota._tcp.example.com. SRV 1 1 "+port+" example.com.", "_rota._tcp.other.test. SRV 1 1 "+port+" example.com.")...)
	for addr, want := range map[string]string{
		"https://example.com:" + port: "", "https://_rota._tcp.example.com": "",
		"https://other.test:" + port: "certificate", "https://_rota._tcp.other.test": "not within other.test",
	} {
		c := clientOf(t, dns, addr)
		if err := c.SetCredential(api.Credential{Roots: roots}); err != nil {
			t.Fatal(err)
		}
		_, err := c.Version(t.Context())
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", addr, err, want)
		}
	}
}

func TestNameWithoutAgents(t *testing.T) {
	_, port := listen(t, "127.0.0.1", "0")
	dns := dnstest.Start(t, "127.0.0.1:0", "down.test. A 127.0.0.82", "down.test. A 127.0.0.83")
	for addr, want := range map[string]string{
		"none.test":            "none.test cannot be looked up: DNS has no address for it",
		"_rota._tcp.test":      "DNS has no SRV record for it",
		"down.test:" + port:    fmt.Sprintf("down.test:%s (127.0.0.82), down.test:%[1]s (127.0.0.83): the connection was refused", port),
		"none.test,_none.test": "_none.test cannot be looked up",
	} {
		_, err := clientOf(t, dns, addr).Version(t.Context())
		if !errors.Is(err, api.ErrNoServer) || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", addr, err, want)
		}
	}
	if _, err := api.NewClient("_rota._tcp.test:7700"); err == nil || !strings.Contains(err.Error(), "SRV record") {
		t.Errorf("a service with a port: %v", err)
	}
}

// TestProxyKnowsTheName: what goes through a proxy is not looked up here.
func TestProxyKnowsTheName(t *testing.T) {
	l, port := listen(t, "127.0.0.83", "0")
	_, host := agentAt(t, l, false)
	c := clientOf(t, dnstest.Start(t, "127.0.0.1:0"), "rota.test")
	transportOf(c).Proxy = http.ProxyURL(&url.URL{Scheme: "http", Host: "127.0.0.83:" + port})
	if _, err := c.Version(t.Context()); err != nil || host.Load() != "rota.test:7700" {
		t.Errorf("the proxy was asked for %v: %v", host.Load(), err)
	}
}

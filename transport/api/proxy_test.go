package api_test

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

func TestTokenThroughProxy(t *testing.T) {
	token := model.TokenText{Pin: strings.Repeat("p", 26), ID: strings.Repeat("i", 16), Secret: strings.Repeat("s", 52)}.String()
	strictName := &tls.Config{GetConfigForClient: func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		if hello.ServerName != "example.com" {
			return nil, errors.New("unknown name")
		}
		return nil, nil
	}}
	for name, c := range map[string]struct {
		addr           string
		server         *tls.Config
		trusted, works bool
	}{
		"trusted":             {"https://example.com/rota", nil, true, true},
		"routes by name":      {"https://example.com/rota", strictName, true, true},
		"only TLS 1.2":        {"https://example.com/rota", &tls.Config{MaxVersion: tls.VersionTLS12}, true, true},
		"unknown authority":   {"https://example.com/rota", nil, false, false},
		"another name":        {"https://other.test/rota", nil, true, false},
		"address of an agent": {"example.com:443", nil, true, false},
	} {
		t.Run(name, func(t *testing.T) {
			var received atomic.Int32
			proxy := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if r.URL.Path == "/rota/healthz" {
					return
				}
				if received.Add(1); r.URL.Path != "/rota/v1/sessions/end" || r.Header.Get("Authorization") != "Bearer "+token {
					t.Errorf("%s with %v", r.URL, r.Header)
				}
				io.WriteString(w, "{}")
			}))
			proxy.TLS, proxy.Config.ErrorLog = c.server, slog.NewLogLogger(slog.DiscardHandler, slog.LevelError)
			proxy.StartTLS()
			defer proxy.Close()
			client, err := api.NewClientOver(c.addr, func(ctx context.Context, network, _ string) (net.Conn, error) {
				return new(net.Dialer).DialContext(ctx, network, proxy.Listener.Addr().String())
			})
			if err != nil {
				t.Fatal(err)
			}
			defer client.Close()
			transportOf(client).Proxy = nil
			roots := x509.NewCertPool()
			if c.trusted {
				roots.AddCert(proxy.Certificate())
			}
			if err := client.SetCredential(api.Credential{Token: token, Roots: roots}); err != nil {
				t.Fatal(err)
			}
			err = client.EndSessions(t.Context(), api.EndSessions{All: true})
			if c.works && (err != nil || received.Load() != 1) || !c.works && (!errors.Is(err, clusterkey.ErrOtherCluster) || received.Load() != 0) {
				t.Errorf("%d requests arrived; error: %v", received.Load(), err)
			}
		})
	}
}

func TestProxyWithoutTLS13IsExplained(t *testing.T) {
	proxy := httptest.NewUnstartedServer(http.NotFoundHandler())
	proxy.TLS, proxy.Config.ErrorLog = &tls.Config{MaxVersion: tls.VersionTLS12}, slog.NewLogLogger(slog.DiscardHandler, slog.LevelError)
	proxy.StartTLS()
	defer proxy.Close()
	client, err := api.NewClient(proxy.Listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	token := model.TokenText{Pin: strings.Repeat("p", 26), ID: strings.Repeat("i", 16), Secret: strings.Repeat("s", 52)}.String()
	if err := client.SetCredential(api.Credential{Token: token}); err != nil {
		t.Fatal(err)
	}
	if err := client.EndSessions(t.Context(), api.EndSessions{All: true}); err == nil || !strings.Contains(err.Error(), "address of a proxy with https://") {
		t.Errorf("got %v", err)
	}
}

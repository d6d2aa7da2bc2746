package oidc

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"

	"golang.org/x/oauth2"
)

func TestRedeemBlamesTheClientOnlyWithoutAnOutage(t *testing.T) {
	for _, c := range []struct {
		inHeader, inBody int
		refused          bool
	}{{401, 401, true}, {500, 401, false}, {401, 503, false}, {429, 401, false}} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if _, _, inHeader := r.BasicAuth(); inHeader {
				w.WriteHeader(c.inHeader)
			} else {
				w.WriteHeader(c.inBody)
			}
		}))
		_, err := redeem(t.Context(), &oauth2.Config{ClientID: "id", ClientSecret: "s", Endpoint: oauth2.Endpoint{TokenURL: server.URL}}, "code", "verifier")
		server.Close()
		if err == nil || errors.Is(err, ErrClientRefused) != c.refused {
			t.Errorf("%+v: got %v", c, err)
		}
	}
}

func TestConfiguredProxyIsUsed(t *testing.T) {
	asked := errors.New("the proxy function was called")
	p := New(Config{Proxy: func(*http.Request) (*url.URL, error) { return nil, asked }})
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()
	req, _ := http.NewRequestWithContext(t.Context(), http.MethodGet, server.URL, nil)
	resp, err := p.client.Do(req)
	if err == nil {
		resp.Body.Close()
	}
	if !errors.Is(err, asked) {
		t.Errorf("got %v", err)
	}
}

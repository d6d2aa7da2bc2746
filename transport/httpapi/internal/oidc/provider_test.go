package oidc

import (
	"errors"
	"net/http"
	"net/http/httptest"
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

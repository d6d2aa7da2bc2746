package objectstore

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
)

func TestARefusingProxyIsNamed(t *testing.T) {
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusForbidden) }))
	defer proxy.Close()
	host := proxy.Listener.Addr().String()
	store, err := New(Settings{URL: "https://s3.example/bucket", Proxy: http.ProxyURL(&url.URL{Scheme: "http", Host: host})})
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()
	if err := store.Check(t.Context()); err == nil || !strings.Contains(err.Error(), "the proxy "+host+" refused the connection with status 403") {
		t.Errorf("got %v", err)
	}
}

package transport

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/rota-scheduler/rota/transport/clusterkey"
)

func TestOnlyBrowsersAreRedirectedToTLS(t *testing.T) {
	ring, err := clusterkey.Parse([]byte(clusterkey.NewLine()))
	if err != nil {
		t.Fatal(err)
	}
	link := NewLink(ring, nil)
	link.Secure()
	link.RefusePlain()
	refuse := func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusForbidden) }
	handler := link.OnlyTLS(refuse, http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	for _, c := range []struct {
		method, path, header, value string
		status                      int
	}{
		{"GET", "/ui/jobs?q=a", "", "", 307},
		{"GET", "/healthz", "", "", 200},
		{"GET", "/readyz", "", "", 200},
		{"GET", "/v1/jobs", "", "", 403},
		{"POST", "/login", "", "", 403},
		{"GET", "/", "Accept", "*/*", 403},
		{"GET", "/", "Authorization", "Bearer x", 403},
		{"GET", "/", "X-Forwarded-Proto", "https", 403},
	} {
		r := httptest.NewRequest(c.method, "http://rota.test:7700"+c.path, nil)
		r.Header.Set("Accept", "text/html,*/*")
		r.Header.Set(c.header, c.value)
		rec := httptest.NewRecorder()
		handler.ServeHTTP(rec, r)
		if rec.Code != c.status || c.status == 307 && rec.Header().Get("Location") != "https://rota.test:7700"+c.path {
			t.Errorf("%+v: %d %v", c, rec.Code, rec.Header())
		}
	}
}

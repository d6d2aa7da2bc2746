package metrics

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestScrapesAreLimitedToTheCallersNamespaces(t *testing.T) {
	registry := prometheus.NewRegistry()
	registry.MustRegister(collector(func(_ context.Context, p Page) {
		p.Gauge("rota_leader", "About the node.", 1)
		jobs := p.Gauges("rota_jobs", "About jobs.", jobLabels()...)
		jobs(1, "web", "", "own")
		jobs(1, "ops", "", "foreign")
		jobs(1, otherNamespace, "foreign", "")
		p.Gauges("rota_receiver_failing", "About receivers.", "namespace", "receiver")(1, "ops", "foreign")
	}))
	handler := scopedHandler(registry, func(r *http.Request) model.Scope { return r.URL.Query()["scope"] }, promhttp.HandlerOpts{})
	for query, foreign := range map[string]int{"?scope=web": 0, "": 3} {
		rec := httptest.NewRecorder()
		handler.ServeHTTP(rec, httptest.NewRequest("GET", "/metrics"+query, nil))
		if page := rec.Body.String(); strings.Count(page, "foreign") != foreign || !strings.Contains(page, `"own"`) || !strings.Contains(page, "rota_leader 1") {
			t.Errorf("/metrics%s:\n%s", query, page)
		}
	}
}

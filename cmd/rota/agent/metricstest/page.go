package metricstest

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"

	"github.com/rota-scheduler/rota/cmd/rota/agent/metrics"
)

// Page returns the page of a node that has only the metrics of one of its parts.
func Page(expose func(metrics.Page)) string {
	answer := httptest.NewRecorder()
	metrics.New(metrics.Config{
		Role: func() metrics.Role { return metrics.Role{KnowsLeader: true} }, Logger: slog.New(slog.DiscardHandler),
		Node: func(_ context.Context, p metrics.Page) { expose(p) },
	}).ServeHTTP(answer, httptest.NewRequest(http.MethodGet, "/metrics", http.NoBody))
	return answer.Body.String()
}

package cli

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestCommandsSayWhenThePastIsIncomplete(t *testing.T) {
	missing := &api.Incomplete{CompleteFrom: at(-time.Hour), Reason: api.IncompleteRemoved, Job: &model.JobKey{Namespace: "default", Name: "sync"}, Jobs: 1}
	run := model.Run{ID: failedID, Namespace: "default", Job: "sync", State: model.RunSucceeded, StartedAt: at(-time.Minute), EndedAt: at(-time.Minute)}
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/":          answer(200, api.List[any]{Items: []any{}, Incomplete: missing}),
		"GET /v1/version":   answer(200, api.Version{LogFormat: model.Format}),
		"GET /v1/runs":      answer(200, api.List[model.Run]{Items: []model.Run{run}, Incomplete: missing}),
		"GET /v1/runs/{id}": answer(200, api.Run{Run: run}),
	})
	for command, records := range map[string]string{
		"runs --failed --since 24h": "runs", "fires sync": "outcomes", "audit": "changes", "events": "events", "notifications": "notifications",
		"backfill sync": "requests", "history sync": "versions", "account": "daily totals", "account --csv": "daily totals",
		"logs sync --grep FATAL --since 24h": "runs",
	} {
		r := execute(t.Context(), "", strings.Fields(command)...)
		if !strings.Contains(r.stderr, "because older "+records+" of job sync are no longer kept") || strings.Contains(r.stderr, "not been due") {
			t.Errorf("rota %s: %s", command, r)
		}
	}
	if r := execute(t.Context(), "", "runs", "-o", "json"); r.code != 0 || !strings.Contains(r.stdout, `"complete_from"`) {
		t.Errorf("rota runs -o json: %s", r)
	}
	if r := execute(t.Context(), "", strings.Fields("logs sync --grep FATAL --since 10m")...); strings.Contains(r.stderr, "incomplete") {
		t.Errorf("a search within the stored runs: %s", r)
	}
}

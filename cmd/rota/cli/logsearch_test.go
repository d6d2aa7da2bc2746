package cli

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestSearchCoversItsPeriodOrSaysSo(t *testing.T) {
	run := model.Run{ID: failedID, Namespace: "default", Job: "hourly", State: model.RunSucceeded, StartedAt: at(-time.Hour), EndedAt: at(-time.Hour)}
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/runs":      answer(200, api.List[model.Run]{Items: slices.Repeat([]model.Run{run}, 30)}),
		"GET /v1/runs/{id}": answer(200, api.Run{Run: run}),
	})
	for flags, searched := range map[string]string{"": "20", "--since 7d": "30", "--since 7d --runs 29": "29", "--runs 30": "30"} {
		r := execute(t.Context(), "", strings.Fields("logs hourly --grep ERROR "+flags)...)
		if !strings.Contains(r.stderr, "runs searched: "+searched) || strings.Contains(r.stderr, "Older runs") == (searched == "30") {
			t.Errorf("%q: %s", flags, r)
		}
	}
}

package cli

import (
	"net/http"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestRepeatingABindingPause(t *testing.T) {
	serve(t, map[string]http.HandlerFunc{"POST /v1/pause": answer(200, api.PauseChange{Unchanged: 2, Pauses: []model.Pause{{Binding: true}}})})
	got := execute(t.Context(), "", "pause", "--all").stdout
	if !strings.Contains(got, "already active, and has paused 2 jobs") || !strings.Contains(got, "An admin can end the pause: rota resume --all") {
		t.Error(got)
	}
}

func TestATimedPauseShowsItsTerms(t *testing.T) {
	change := api.PauseChange{Changed: 1, Pauses: []model.Pause{{Until: at(0), Reason: "a\x1bb"}}}
	serve(t, map[string]http.HandlerFunc{"POST /v1/pause": answer(200, change)})
	const want = `ends automatically at 2026-03-01T12:00:00Z. Its reason is "a\x1bb".`
	if got := execute(t.Context(), "", "pause", "--all", "--for", "2h"); !strings.Contains(got.stdout, want) {
		t.Errorf("got %v, want %q", got, want)
	}
}

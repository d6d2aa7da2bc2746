package cli

import (
	"encoding/json"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestRaftTimeoutNamesItsRange(t *testing.T) {
	serve(t, nil)
	for _, value := range []string{"299ms", "0", "0s", "6s", "soon"} {
		got := execute(t.Context(), "", "settings", "raft-timeout", value)
		if got.code != app.ExitUsage || !strings.Contains(got.stderr, "must be between 300ms and 5s, or auto.") {
			t.Errorf("%s: %v", value, got)
		}
	}
}

func TestAChangeOfSettingsIsRepeatedAfterAConflict(t *testing.T) {
	const tries = 4
	for conflicts, wantCode := range map[uint64]int{tries - 1: 0, tries: 1} {
		var index atomic.Uint64
		serve(t, map[string]http.HandlerFunc{
			"GET /v1/settings": func(w http.ResponseWriter, r *http.Request) {
				answer(200, model.Settings{ModifyIndex: index.Add(1)})(w, r)
			},
			"PUT /v1/settings": func(w http.ResponseWriter, r *http.Request) {
				var put api.PutSettings
				if err := json.NewDecoder(r.Body).Decode(&put); err != nil || put.IfIndex <= conflicts {
					refuse(409, api.CodeConflict, "the settings were changed meanwhile")(w, r)
					return
				}
				answer(200, model.Settings{ClusterSettings: put.ClusterSettings})(w, r)
			},
		})
		if got := execute(t.Context(), "", "settings", "remove-dead-after", "1h"); got.code != wantCode {
			t.Errorf("after %d conflicts: %v", conflicts, got)
		}
	}
}

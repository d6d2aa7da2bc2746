package cli

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"
)

func TestCommandsDropNoFieldsOfANewerCluster(t *testing.T) {
	respond := func(text string) http.HandlerFunc { return answer(http.StatusOK, json.RawMessage(text)) }
	job := func(inTask string) http.HandlerFunc {
		return respond(`{"name": "a", "new_status": 1, "spec": {"name": "a", "namespace": "default", "tasks": [{"name": "t", "command": "/bin/true"` + inTask + `}]}}`)
	}
	server := serve(t, map[string]http.HandlerFunc{
		"GET /v1/defaults":   respond(`{"items": [], "new_total": 0}`),
		"GET /v1/jobs/known": job(""),
		"GET /v1/jobs/newer": job(`, "max_new": 0`),
		"GET /v1/quotas":     respond(`{"items": [{"namespace": "web", "max_new": 5}]}`),
	})
	const unknown = "the cluster is newer than this program, which would omit max_new: upgrade rota"
	for _, c := range []struct {
		args          string
		prints, warns bool
	}{
		{"export known", true, false},
		{"export newer", false, true},
		{"job newer -o json", true, true},
		{"quotas set web --jobs 5", false, true},
	} {
		r := execute(t.Context(), "", append(strings.Fields(c.args), "--addr", server.URL)...)
		if (r.stdout != "") != c.prints || strings.Contains(r.String(), unknown) != c.warns {
			t.Errorf("%s:\n%s", c.args, r)
		}
	}
}

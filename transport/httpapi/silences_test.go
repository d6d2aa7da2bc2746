package httpapi

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func silenceOf(scope model.SilenceScope) api.CreateSilence {
	return api.CreateSilence{SilenceScope: scope, For: 3600e9, Reason: "known problem"}
}

func TestSilenceRights(t *testing.T) {
	w, _ := secured(t)
	w.token(model.Token{Name: "isolated", Role: model.RoleOperator, Namespaces: []string{"default"}, Isolated: true})
	w.must(model.OpRegisterNode, &fsm.RegisterNode{At: start, Node: model.Node{ID: "n1", Name: "n1", Incarnation: 1, Capacity: 1}})
	theirs := spec("a")
	theirs.Namespace = "other"
	answer[api.PutAnswer](t, w.as("admin", "PUT", "/v1/jobs", api.PutJobs{Jobs: []model.JobSpec{spec("a"), theirs}}), 200)

	own := silenceOf(model.SilenceScope{Job: "a"})
	wantError(t, w.as("viewer", "POST", "/v1/silences", own), 403, api.CodeForbidden)
	created := answer[model.Silence](t, w.as("operator", "POST", "/v1/silences", own), 201)
	wantError(t, w.as("viewer", "POST", "/v1/silences/"+created.ID+"/expire", nil), 403, api.CodeForbidden)
	if got := answer[api.Job](t, w.as("viewer", "GET", "/v1/jobs/a", nil), 200).Silence; got == nil || got.ID != created.ID {
		t.Errorf("the job shows the silence %+v, want %+v", got, created)
	}

	for _, scope := range []model.SilenceScope{{Namespace: "other", Job: "a"}, {Namespace: "other", Labels: []string{"x"}}, {Namespace: "*", Labels: []string{"x"}}, {Node: "n1"}} {
		s := answer[model.Silence](t, w.as("admin", "POST", "/v1/silences", silenceOf(scope)), 201)
		wantError(t, w.as("operator", "POST", "/v1/silences", silenceOf(scope)), 403, api.CodeForbidden)
		wantError(t, w.as("operator", "POST", "/v1/silences/"+s.ID+"/expire", nil), 403, api.CodeForbidden)
		if scope.Namespace == "other" {
			wantError(t, w.as("isolated", "POST", "/v1/silences/"+s.ID+"/expire", nil), 404, api.CodeNotFound)
		}
	}
	if !answer[model.Silence](t, w.as("operator", "POST", "/v1/silences/"+created.ID+"/expire", nil), 200).Ended {
		t.Error("the silence has not ended")
	}
	for _, c := range []struct {
		token, query string
		want         int
	}{{"viewer", "namespace=*", 4}, {"viewer", "", 2}, {"viewer", "ended=true", 3}, {"isolated", "namespace=*", 2}, {"viewer", "namespace=*&per_page=3", 3}} {
		if got := answer[api.List[model.Silence]](t, w.as(c.token, "GET", "/v1/silences?"+c.query, nil), 200).Items; len(got) != c.want {
			t.Errorf("%s lists %d silences with %q, want %d", c.token, len(got), c.query, c.want)
		}
	}
	audit := w.as("isolated", "GET", "/v1/audit", nil).Body.String()
	if !strings.Contains(audit, "job a: silence "+created.ID+" for 1h") || !strings.Contains(audit, "expire_silence") || strings.Contains(audit, "job other/a: silence") {
		t.Errorf("the audit log of the namespace is %s", audit)
	}
}

func TestBadSilences(t *testing.T) {
	w, _ := secured(t)
	valid := silenceOf(model.SilenceScope{Labels: []string{"team"}})
	valid.Reason = "two\nlines"
	wantError(t, w.as("admin", "POST", "/v1/silences", valid), 422, api.CodeInvalid, "one line")
	wantError(t, w.as("admin", "POST", "/v1/silences", silenceOf(model.SilenceScope{})), 422, api.CodeInvalid, "exactly one")
	wantError(t, w.as("admin", "POST", "/v1/silences", silenceOf(model.SilenceScope{Job: "typo"})), 404, api.CodeNotFound)
}

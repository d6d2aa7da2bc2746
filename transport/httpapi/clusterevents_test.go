package httpapi

import (
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestClusterEventsAreFilteredAndPaged(t *testing.T) {
	w, _ := secured(t)
	w.must(model.OpNoteLeader, &fsm.NoteLeader{At: start - 3600e9, Term: 1, Name: "a"})
	w.must(model.OpNoteLeader, &fsm.NoteLeader{At: start, Term: 2, Name: "b", Planned: true})
	list := func(query string) api.List[model.ClusterEvent] {
		return answer[api.List[model.ClusterEvent]](t, w.as("viewer", "GET", "/v1/cluster-events?"+query, nil), 200)
	}
	const elected, transferred = "a was elected leader", "the leadership was transferred to b; the previous leader was a"
	for query, want := range map[string][]string{
		"": {transferred, elected}, "namespace=*": {transferred, elected}, "namespace=default": nil, "job=a": nil,
		"node=a": {elected}, "kinds=leader_elected,node_lost": {elected}, "since=30m": {transferred},
		"per_page=1": {transferred}, "page_token=" + list("per_page=1").NextPageToken: {elected},
	} {
		var got []string
		for _, e := range list(query).Items {
			got = append(got, e.Text)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%q: got %q, want %q", query, got, want)
		}
	}
	wantError(t, w.as("viewer", "GET", "/v1/cluster-events?kinds=typo", nil), 400, api.CodeBadRequest)
}

func TestOnlyCallsThatATokenAllowedAreNoted(t *testing.T) {
	w, _ := secured(t)
	var noted []string
	w.api.cfg.CallRefused = func(token *model.Token, job model.JobKey, _ int) { noted = append(noted, token.Name+" "+job.Name) }
	w.api.cfg.Clock = func() model.Time { return start + 2 }
	w.api.rewire()
	w.token(model.Token{Name: "hook", Role: model.RoleCaller, Job: &model.JobKey{Namespace: "default", Name: "a"}, ExpiresAt: start + 1})
	for _, path := range []string{"/v1/jobs/a/call", "/v1/jobs/b/call", "/v1/jobs/a/pause"} {
		wantError(t, w.as("hook", "POST", path, nil), 401, api.CodeUnauthorized)
	}
	wantError(t, w.as("hook", "GET", "/v1/whoami", nil), 401, api.CodeUnauthorized)
	w.token(model.Token{Name: "live", Role: model.RoleCaller, Job: &model.JobKey{Namespace: "default", Name: "a"}})
	wantError(t, w.as("live", "POST", "/v1/jobs/a/call?day=1", nil), 400, api.CodeBadRequest)
	wantError(t, w.as("live", "POST", "/v1/jobs/b/call", nil), 403, api.CodeForbidden)
	if want := []string{"hook a", "live a"}; !slices.Equal(noted, want) {
		t.Errorf("noted %q, want %q", noted, want)
	}
}

package httpapi

import (
	"testing"

	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
)

func TestSearchOfARun(t *testing.T) {
	w, run := withRun(t, 1)
	path := "/v1/runs/" + run + "/matches?"
	w.ended(run) // the node has no output, so the replicated end is searched
	found := get[api.RunMatches](w, path+"grep=END&ignore_case=true")
	if found.Searched != 1 || len(found.Attempts) != 1 || found.Attempts[0].Task != "main" || found.Attempts[0].Lines[0].Text != "the end\n" {
		t.Errorf("the matches are %+v", found)
	}
	for query, searched := range map[string]int{
		"grep=END":            1,
		"grep=end&task=other": 0,
		"grep=end&page_token=" + decode.PageToken("main", "0", "1"): 0,
	} {
		if got := get[api.RunMatches](w, path+query); got.Searched != searched || len(got.Attempts) != 0 || got.NextPageToken != "" {
			t.Errorf("%s: %+v", query, got)
		}
	}
	for query, want := range map[string]string{
		"": "grep is missing", "grep=(": "missing closing )", "grep=a&page_token=" + decode.PageToken("main", "x", "1"): "page_token",
	} {
		wantError(t, w.call("GET", path+query, nil), 400, api.CodeBadRequest, want)
	}
}

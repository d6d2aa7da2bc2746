package httpapi

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/transport/api"
)

// assistedTask begins a task. Its comment has different lengths in bytes, characters and UTF-16 code units.
const assistedTask = "# 备份 🙂\njob \"backup\" {\n  task \"main\" {\n    "

func TestAssistCompletesTheWordBeforeTheCursor(t *testing.T) {
	w, _ := secured(t)
	for name, c := range map[string]struct {
		before, after, prefix string
		inserts               []string
	}{
		"attribute":  {"depends", "", "depends", []string{"depends_on = "}},
		"value":      {"driver = she", "", "she", []string{`"shell"`}},
		"later task": {`depends_on = ["上`, "\"]\n  }\n  task \"上传\" {\n", "上", []string{"上传"}},
		"comment":    {"# depends", "", "depends", nil},
	} {
		request := api.AssistRequest{Before: assistedTask + c.before, After: c.after}
		got := answer[api.Assistance](t, w.as("viewer", "POST", "/v1/assist", request), http.StatusOK)
		var inserts []string
		for _, completion := range got.Completions {
			inserts = append(inserts, completion.Insert)
		}
		if diff := cmp.Diff(c.inserts, inserts); diff != "" || got.Prefix != c.prefix || got.Truncated {
			t.Errorf("%s: got %+v\n%s", name, got, diff)
		}
	}
}

func TestAssistDescribesTheWordAtTheCursor(t *testing.T) {
	w, _ := secured(t)
	request := api.AssistRequest{Before: assistedTask + "dri", After: `ver = "shell"`, Describe: true}
	got := answer[api.Assistance](t, w.as("viewer", "POST", "/v1/assist", request), http.StatusOK)
	if got.Prefix != "dri" || got.Suffix != "ver" || got.Help == nil || got.Completions != nil {
		t.Fatalf("got %+v", got)
	}
	if help := got.Help; help.Path != "job.task.driver" || help.Summary == "" || help.Facts[0] != (api.WordFact{Name: "Type", Value: "string"}) {
		t.Errorf("got %+v", help)
	}
	for _, request := range []api.AssistRequest{{Describe: true}, {Before: assistedTask + "unknown", Describe: true}, {Before: "\x00}}\"${", Describe: true}} {
		if got := answer[api.Assistance](t, w.as("viewer", "POST", "/v1/assist", request), http.StatusOK); got.Help != nil {
			t.Errorf("%q: got %+v", request.Before, got.Help)
		}
	}
}

func TestAssistReportsItsLimits(t *testing.T) {
	w, _ := secured(t)
	var tasks strings.Builder
	for i := range 600 {
		fmt.Fprintf(&tasks, "\ntask \"step%d\" {}", i)
	}
	for prefix, truncated := range map[string]bool{"step": true, "step59": false} {
		request := api.AssistRequest{Before: assistedTask + `depends_on = ["` + prefix, After: tasks.String()}
		got := answer[api.Assistance](t, w.as("viewer", "POST", "/v1/assist", request), http.StatusOK)
		if got.Truncated != truncated || len(got.Completions) == 0 {
			t.Errorf("%s: got %d completions, and truncated is %t", prefix, len(got.Completions), got.Truncated)
		}
	}
	large := api.AssistRequest{After: strings.Repeat("x", 1<<20)}
	wantError(t, w.as("viewer", "POST", "/v1/assist", large), http.StatusRequestEntityTooLarge, api.CodeTooLarge)
}

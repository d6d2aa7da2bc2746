package cli

import (
	"encoding/json"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/transport/api"
)

// TestValidatePrintsAJobFile: what validate prints as JSON is a job file itself, and
// apply sends the same jobs for both.
func TestValidatePrintsAJobFile(t *testing.T) {
	var sent api.PutJobs
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/pools": answer(200, api.List[struct{}]{}),
		"PUT /v1/jobs": func(w http.ResponseWriter, r *http.Request) {
			sent = api.PutJobs{}
			if err := json.NewDecoder(r.Body).Decode(&sent); err != nil {
				t.Error(err)
			}
			answer(200, api.PutAnswer{})(w, r)
		},
	})
	examples, err := filepath.Glob("../../../docs/examples/*.hcl")
	if err != nil || len(examples) < 5 {
		t.Fatal(examples, err)
	}
	for _, path := range examples {
		printed := execute(t.Context(), "", "validate", "-o", "json", path)
		file := filepath.Join(folder(t, map[string]string{"jobs.json": printed.stdout}), "jobs.json")
		if again := execute(t.Context(), "", "validate", "-o", "json", file); again.code != 0 || again.stdout != printed.stdout {
			t.Errorf("%s: %v", path, again)
		}
		if got := execute(t.Context(), "", "apply", path); got.code != 0 {
			t.Errorf("%s: %v", path, got)
		}
		want := sent
		if got := execute(t.Context(), printed.stdout, "apply", "-"); got.code != 0 {
			t.Errorf("%s: %v", path, got)
		}
		want.Sources, sent.Sources = nil, nil
		if diff := cmp.Diff(want, sent); diff != "" {
			t.Errorf("%s:\n%s", path, diff)
		}
	}
}

// TestFoldersStandForHCL: what else lies in a folder is no job file.
func TestFoldersStandForHCL(t *testing.T) {
	dir := folder(t, map[string]string{"a.hcl": tidy, "package.json": `{"name": "web"}`})
	if got := execute(t.Context(), "", "validate", dir); got.code != 0 || got.stdout != "1 job: no errors.\n" {
		t.Errorf("got %v", got)
	}
	path := filepath.Join(dir, "package.json")
	if got := execute(t.Context(), "", "validate", path); got.code != 2 || !strings.Contains(got.stderr, path+":1:2: Error: Invalid JSON") {
		t.Errorf("got %v", got)
	}
	if got := execute(t.Context(), "", "fmt", path); got.code != 2 || !strings.Contains(got.stderr, "JSON") {
		t.Errorf("got %v", got)
	}
}

package cli

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
)

// jobTree writes files below a new directory, and returns that directory.
func jobTree(t *testing.T, files map[string]string) string {
	dir := t.TempDir()
	for name, text := range files {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func noopJob(name, attributes string) string {
	return "job \"" + name + "\" {\n" + attributes + "\n  task \"t\" { driver = \"noop\" }\n}\n"
}

// The cluster has the job old-one, which is not in planFile.
func TestPruneIsRefused(t *testing.T) {
	const generated = "dynamic \"job\" {\n  for_each = [\"old-one\"]\n  labels = [job.value]\n  content {\n    description = \"at ${var.hour}\"\n    task \"t\" { driver = \"noop\" }\n  }\n}\n"
	const starts = "notify \"job\" {\n  on = [\"failure\"]\n  job = \"old-one\"\n}"
	for name, tt := range map[string]struct {
		files     map[string]string
		completed []model.JobSpec
		want      string // empty if the prune is allowed
	}{
		"a job follows it": {files: map[string]string{"d.hcl": noopJob("d", `after = ["old-one"]`)}, want: "old-one (job d runs after it)"},
		"a job calls it": {
			files: map[string]string{"d.hcl": "job \"d\" {\n task \"t\" {\n driver = \"job\"\n job = \"old-one\"\n }\n}\n"}, want: "old-one (job d calls it",
		},
		"a job starts it": {files: map[string]string{"d.hcl": noopJob("d", starts)}, want: `old-one (job d notifies it)`},
		"the defaults of the namespace start it": {
			completed: []model.JobSpec{{Namespace: "default", Name: "c", Notify: []model.Notify{{Kind: model.NotifyJob, Job: "old-one"}}}}, want: "job c notifies it",
		},
		"a follower in another namespace": {files: map[string]string{"d.hcl": noopJob("d", "namespace = \"x\"\nafter = [\"old-one\"]")}},
		"a subdirectory defines it":       {files: map[string]string{"x/y/old.hcl": noopJob("old-one", "")}, want: "x/y/old.hcl); nothing was changed. Add --recursive"},
		"a subdirectory generates it":     {files: map[string]string{"x/old.hcl": generated}, want: "x/old.hcl); nothing was changed. Add --recursive"},
		"its file there has an error":     {files: map[string]string{"x/old.hcl": noopJob("old-one", "wrong = 1")}, want: "x/old.hcl); nothing"},
		"a subdirectory cannot be parsed": {files: map[string]string{"x/old.hcl": "job {{"}, want: "x/old.hcl may define jobs"},
		"subdirectories with other files": {files: map[string]string{
			"vars/prod.hcl": "hour = 3\n", "x/other.hcl": noopJob("old-one", `namespace = "x"`), ".git/old.hcl": noopJob("old-one", ""),
		}},
	} {
		t.Run(name, func(t *testing.T) {
			handlers, results := planCluster(), putResults()
			results.Completed = tt.completed
			change := func(w http.ResponseWriter, r *http.Request) {
				if tt.want != "" && r.URL.Query().Get("dry_run") != "true" {
					t.Errorf("asked for %s %s", r.Method, r.URL)
				}
				answer(200, results)(w, r)
			}
			handlers["PUT /v1/jobs"], handlers["DELETE /v1/jobs/{name}"] = change, change
			serve(t, handlers)
			dir := jobTree(t, tt.files)
			if err := os.WriteFile(filepath.Join(dir, "jobs.hcl"), []byte(planFile), 0o600); err != nil {
				t.Fatal(err)
			}
			for _, command := range []string{"plan", "apply"} {
				got := execute(t.Context(), "", command, "--prune", dir)
				if refused := got.code != 0 && got.code != app.ExitChanges; refused != (tt.want != "") || !strings.Contains(got.stderr, tt.want) {
					t.Errorf("%s: %s", command, got)
				}
			}
		})
	}
}

func TestRecursive(t *testing.T) {
	dir := jobTree(t, map[string]string{"x/a.hcl": noopJob("a", ""), "x/y/b.hcl": noopJob("b", "description=\"x\""), ".hidden/c.hcl": noopJob("c", ""), "empty/notes.txt": ""})
	if err := os.Symlink(dir, filepath.Join(dir, "x", "loop")); err != nil {
		t.Fatal(err)
	}
	if got := execute(t.Context(), "", "validate", "--recursive", dir, filepath.Join(dir, "x")); got.code != 0 || !strings.Contains(got.stdout, "2 jobs") {
		t.Error(got)
	}
	if got := execute(t.Context(), "", "fmt", "--check", "--recursive", dir); !strings.Contains(got.stdout, "b.hcl") {
		t.Error(got)
	}
	for _, command := range []string{"apply", "plan", "dev"} {
		if got := execute(t.Context(), "", command, "--recursive", filepath.Join(dir, "empty")); got.code == 0 || !strings.Contains(got.stderr, "or below it") {
			t.Errorf("%s: %s", command, got)
		}
	}
}

package export

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobprint"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/transport/api"
)

func job(name, command string) api.Job {
	return api.Job{
		Job:  model.Job{Namespace: "default", Name: name},
		Spec: &model.JobSpec{Namespace: "default", Name: name, Tasks: []model.Task{{Name: "t", Driver: model.DriverExec, Command: command}}},
	}
}

// TestManyJobsCanBeAppliedAtOnce also has a job that only JSON can express among the jobs that share a file.
func TestManyJobsCanBeAppliedAtOnce(t *testing.T) {
	var jobs []api.Job
	for i := range jobspec.MaxFiles + 1 {
		jobs = append(jobs, job(fmt.Sprintf("job-%04d", i), "true"))
	}
	jobs[500].Spec.Tasks[0].Command = "cafe\u0301"
	content, dir := New(jobprint.File{}, jobs, nil), t.TempDir()
	files, warnings, err := Write(dir, content.Items())
	if err != nil || len(files) != 3 || len(warnings) != 1 || !strings.Contains(warnings[0], "default.job-0500.hcl contains JSON") {
		t.Fatal(files, warnings, err)
	}
	sources, err := jobspec.ReadParts([]string{dir}, nil)
	read, diags := jobspec.Decode(sources, jobspec.Options{})
	slices.SortFunc(read.Jobs, func(a, b model.JobSpec) int { return strings.Compare(a.Name, b.Name) })
	if err != nil || diags.HasErrors() || (jobprint.File{Jobs: read.Jobs}).JSON() != content.All.JSON() {
		t.Errorf("the files differ from the jobs: %v %v", err, diags)
	}
}

//rota:suite long
func TestALargeExportCanBeApplied(t *testing.T) {
	var jobs []api.Job
	for i := range 45 {
		jobs = append(jobs, job(fmt.Sprint("job-", i), "true"))
		jobs[i].Spec.Tasks[0].Args = []string{strings.Repeat("x", 100_000)}
	}
	jobs[30].Spec.Tasks[0].Command = "cafe\u0301"
	content, path := New(jobprint.File{}, jobs, nil), filepath.Join(t.TempDir(), "all.hcl")
	text := Join(content.Items())
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil || content.Oversize(len(text)) != nil {
		t.Fatal(err, content.Oversize(len(text)))
	}
	for _, name := range []string{path, "-"} {
		sources, err := jobspec.ReadParts([]string{name}, strings.NewReader(text))
		read, diags := jobspec.Decode(sources, jobspec.Options{})
		if err != nil || diags.HasErrors() || (jobprint.File{Jobs: read.Jobs}).JSON() != content.All.JSON() {
			t.Errorf("%s differs from the jobs: %v %.500v", name, err, diags)
		}
	}
	if New(jobprint.File{}, append(jobs, jobs...), nil).Oversize(0) == nil {
		t.Error("there is no warning about more than one apply takes")
	}
}

func TestWarnings(t *testing.T) {
	hook := model.Notify{Kind: model.NotifyWebhook, On: []string{model.EventFailure}, URL: "https://host/"}
	older, inheriting, paused := job("older", "true"), job("inheriting", "true"), job("paused", "true")
	inheriting.Spec.Notify, paused.Paused, paused.Spec.Notify = []model.Notify{hook}, true, []model.Notify{hook}
	inheriting.InheritsNotify, paused.Spec.Notify[0].Secret = true, model.RedactedSecret
	content := New(jobprint.File{}, []api.Job{older, inheriting, paused}, []model.NamespaceDefaults{{Namespace: "default", Defaults: model.Defaults{Notify: []model.Notify{hook}}}})
	warnings := content.Warnings()
	if len(warnings) != 3 || !strings.HasSuffix(warnings[0], ": older") || !strings.HasSuffix(warnings[1], ": paused") || !strings.Contains(warnings[2], "masked in job paused:") {
		t.Errorf("%q", warnings)
	}
	if jobs := content.All.Jobs; len(jobs[1].Notify) != 0 || len(jobs[2].Notify) != 1 {
		t.Errorf("only the inherited block must be left out: %+v", jobs)
	}
}

func TestNamesThatDifferOnlyInCase(t *testing.T) {
	files, _, err := Write(t.TempDir(), New(jobprint.File{}, []api.Job{job("Hourly", "true"), job("hourly", "true")}, nil).Items())
	if got := fmt.Sprint(files, err); got != "[default.Hourly.hcl default.hourly+2.hcl] <nil>" {
		t.Error(got)
	}
}

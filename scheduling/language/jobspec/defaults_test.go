package jobspec

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

const jobsWithDefaults = `
job "bare" {
  schedule { cron = "@daily" }
  task "run" { command = "x" }
  task "join" { driver = "noop" }
  task "call" {
    driver = "http"
    url    = "https://host/"
  }
}

defaults {
  timezone = "Asia/Shanghai"
  user     = "deploy"
  overlap  = "queue"
  retry { attempts = 3 }
  notify "webhook" {
    on     = ["failure", "slow"]
    url    = "https://host/"
    secret = "hidden-value"
  }
}

job "own" {
  overlap = "allow"
  schedule {
    cron     = "@daily"
    timezone = "UTC"
  }
  task "run" {
    command = "x"
    user    = "root"
    retry { attempts = 1 }
  }
  notify "exec" {
    on      = ["success"]
    command = "/bin/x"
  }
}
`

func TestDefaultsOfAFile(t *testing.T) {
	content, diags := Decode([]Source{
		{Name: "a.hcl", Bytes: []byte(jobsWithDefaults)}, {Name: "b.hcl", Bytes: []byte("job \"other\" {\n task \"run\" { command = \"x\" }\n}")},
	}, Options{})
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	var got []any
	for i := range content.Jobs {
		job := &content.Jobs[i]
		got = append(got, job.Name, job.RunOverlap)
		for _, s := range job.Schedules {
			got = append(got, s.Timezone)
		}
		for _, task := range job.Tasks {
			got = append(got, task.User, task.Retry.Attempts)
		}
		for _, n := range job.Notify {
			got = append(got, n.Kind, n.On, n.User)
		}
		source := MaskSource(content.Sources[i].Text, job)
		if !VerifySource(source, job) || strings.Contains(source, "hidden-value") {
			t.Errorf("the source of %s is not verified, or has the secret:\n%s", job.Name, source)
		}
	}
	want := []any{
		"bare", "queue", "Asia/Shanghai", "deploy", 3, "", 0, "", 3, "webhook", []string{"failure"}, "",
		"own", "allow", "UTC", "root", 1, "exec", []string{"success"}, "deploy",
		"other", "", "", 0,
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestDefaultStopAfter(t *testing.T) {
	content, diags := Decode([]Source{{Name: "a.hcl", Bytes: []byte(`
defaults { stop_after = "30s" }
job "j" {
  task "process" { command = "x" }
  task "container" {
    driver = "podman"
    image  = "registry.example/x:1"
  }
  task "own" {
    command    = "x"
    stop_after = "1h"
  }
  task "waits" {
    command      = "x"
    on_node_loss = "wait"
  }
  task "call" {
    driver = "http"
    url    = "http://127.0.0.1/"
  }
}`)}}, Options{})
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	job, got := &content.Jobs[0], map[string]string{}
	for _, task := range job.Tasks {
		if task.StopAfter != 0 {
			got[task.Name] = task.StopAfter.String()
		}
	}
	if diff := cmp.Diff(map[string]string{"process": "30s", "container": "30s", "own": "1h0m0s"}, got); diff != "" {
		t.Error(diff)
	}
	if !VerifySource(content.Sources[0].Text, job) {
		t.Errorf("the source is not verified:\n%s", content.Sources[0].Text)
	}
	if _, diags := Decode([]Source{{Name: "a.hcl", Bytes: []byte(`defaults { stop_after = "1s" }`)}}, Options{}); !diags.HasErrors() {
		t.Error("a default below the minimum was accepted")
	}
}

func TestDefaultOverlapLeavesThatOfASchedule(t *testing.T) {
	job := &model.JobSpec{Schedules: []model.Schedule{{Overlap: model.OverlapForbid}, {}}}
	_ = (&model.Defaults{Overlap: model.OverlapAllow}).Fill(job)
	if job.Overlap() != model.OverlapForbid || job.OverlapOf(&job.Schedules[1]) != model.OverlapAllow {
		t.Errorf("%+v", job)
	}
}

package try

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/jobfile"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

const jobs = `
job "load" {
  timezone = "Asia/Tokyo"
  task "list" {
    driver  = "http"
    url     = "http://127.0.0.1:1/${formatdate("DD", run.time)}?since=${run.last_success}"
    headers = { Key = secret("api-key") }
  }
  task "each" {
    depends_on = ["list"]
    command    = "load"
    args       = [upper(shard.item), shard.count, "it's ${run.id}"]
    shards { items_from = "list" }
  }
  task "call" {
    depends_on = ["list"]
    when       = tasks.list.output != "[]"
    driver     = "job"
    job        = "report"
    params     = { first = jsondecode(tasks.list.body)[0] }
  }
}
job "report" {
  param "first" { required = true }
  task "send" {
    driver = "job"
    job    = "absent"
    params = { to = params.first }
  }
}`

func newTrial(t *testing.T, o Options) (*Trial, error) {
	t.Helper()
	file, err := jobfile.Decode([]jobspec.Source{{Name: "jobs.hcl", Bytes: []byte(jobs)}}, nil, "team", t.Output())
	if err != nil {
		t.Fatal(err)
	}
	o.Now = time.Date(2026, 3, 1, 20, 0, 0, 0, time.UTC)
	return New(file.Body(), o)
}

func TestPredict(t *testing.T) {
	t.Setenv("ROTA_SECRET_API_KEY", "hunter2")
	for stub, want := range map[string]string{
		"": `list
  GET http://127.0.0.1:1/02?since=
  header: Key=<secrets.api-key>
each (for each shard)
  load '<upper(shard.item)>' '<shard.count>' 'it'\''s <run.id>'
call (only if tasks.list.output != "[]")
  calls job report
  param: first=<jsondecode(tasks.list.body)[0]>
report/send
  calls job absent
  param: to=<params.first>`,
		`list=["a","b"]`: `list (stubbed)
each, shard a
  load A 2 'it'\''s <run.id>'
each, shard b
  load B 2 'it'\''s <run.id>'
call
  calls job report
  param: first=a
report/send
  calls job absent
  param: to=a`,
		"load/list=[]": "list (stubbed)\neach (has no shards)\ncall (skipped, because its condition is false)",
	} {
		trial, err := newTrial(t, Options{Stubs: strings.Fields(stub)})
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, step := range trial.Predict() {
			got = append(got, step.Lines()...)
		}
		if diff := cmp.Diff(strings.Split(want, "\n"), got); diff != "" {
			t.Errorf("--stub %s (-want +got):\n%s", stub, diff)
		}
	}
}

func TestRefusals(t *testing.T) {
	for want, o := range map[string]Options{
		`Did you mean "team/load"?`:               {Job: "team/laod"},
		"use --param first=VALUE":                 {Job: "report"},
		`--time: "soon" is not a time`:            {Time: "soon"},
		`--last-success: "soon" is not a time`:    {LastSuccess: "soon"},
		"is after run.time":                       {Time: "2026-02-01", LastSuccess: "2026-02-02"},
		`Did you mean "list"?`:                    {Stubs: []string{"lsit=1"}},
		"write report/send":                       {Failures: []string{"send"}},
		"already has a --stub":                    {Stubs: []string{"list"}, Failures: []string{"list"}},
		"add its file, or use --stub report/send": {Stubs: []string{"list"}},
		"set $ROTA_SECRET_API_KEY":                {Stubs: []string{"call"}},
		"":                                        {Stubs: []string{"call", "list"}},
	} {
		trial, err := newTrial(t, o)
		if err == nil {
			err = trial.Check()
		}
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: got %v, want %q", o, err, want)
		}
	}
}

func TestLastSuccessIsSetInAllJobs(t *testing.T) {
	const source = `
job "outer" {
  timezone = "Asia/Tokyo"
  task "load" {
    when    = run.last_success != ""
    command = "load"
    args    = ["at ${run.last_success}", "$${run.last_success}", run.task_last_success == "" ? "run.last_success" : formatdate("DD", run.task_last_success)]
  }
  task "call" {
    driver = "job"
    job    = "inner"
  }
}
job "inner" {
  task "load" {
    command = "load"
    args    = [run.task_last_success]
  }
}`
	file, err := jobfile.Decode([]jobspec.Source{{Name: "jobs.hcl", Bytes: []byte(source)}}, nil, "team", t.Output())
	if err != nil {
		t.Fatal(err)
	}
	trial, err := New(file.Body(), Options{LastSuccess: "2026-02-20", Now: time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)})
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, step := range trial.Predict() {
		got = append(got, step.Lines()...)
	}
	want := []string{
		"load", "  load 'at 2026-02-20T00:00:00+09:00' '${run.last_success}' 20",
		"call", "  calls job inner", "inner/load", "  load 2026-02-19T15:00:00Z",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestAPredictedScriptGetsItsReferencesAsValues(t *testing.T) {
	const source = `
job "clean" {
  param "dir" { default = "a b" }
  task "rm" {
    driver  = "shell"
    command = "rm -r /srv/${params.dir} ${run.id}"
  }
}`
	file, err := jobfile.Decode([]jobspec.Source{{Name: "jobs.hcl", Bytes: []byte(source)}}, nil, "team", t.Output())
	if err != nil {
		t.Fatal(err)
	}
	trial, err := New(file.Body(), Options{})
	if err != nil {
		t.Fatal(err)
	}
	want := []string{"rm", `  rm -r /srv/"${ROTA_VALUE_1?}" "${ROTA_VALUE_2?}"`, "  env: ROTA_VALUE_1=a b", "  env: ROTA_VALUE_2=<run.id>"}
	if diff := cmp.Diff(want, trial.Predict()[0].Lines()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

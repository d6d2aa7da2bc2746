package leader

import (
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/scheduling/report/warn"
)

// wantWarning applies other, and then checks the warning about spec. An empty string means none.
func wantWarning(t *testing.T, spec, other model.JobSpec, want string) {
	t.Helper()
	bubble(t, func(w *world) {
		w.put(other)
		found := warningsOf(w.store.Read(), []model.PutJob{{Spec: spec}}, nil)
		if got := strings.Join(found, "\n"); !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}

func TestWarningOfACalledJobWithoutAZone(t *testing.T) {
	for name, tt := range map[string]struct{ callerZone, calledZone, arg, want string }{
		"no zone":            {"Asia/Tokyo", "", "${run.time}", "reads run.time in UTC"},
		"a zone of its own":  {"Asia/Tokyo", "UTC", "${run.time}", ""},
		"both in UTC":        {"", "", "${run.time}", ""},
		"no use of the time": {"Asia/Tokyo", "", "${run.id}", ""},
	} {
		t.Run(name, func(t *testing.T) {
			caller, called := specOf("caller"), specOf("called")
			caller.Timezone, called.Timezone = tt.callerZone, tt.calledZone
			caller.Tasks[0] = model.Task{Name: "main", Driver: model.DriverJob, Other: &model.OtherJob{Job: "called"}}
			called.Tasks[0] = model.Task{Name: "main", Command: "/bin/echo", Args: []string{tt.arg}}
			wantWarning(t, caller, called, tt.want)
		})
	}
}

// A run that has succeeded and left the history must not be reported as one from before the job was applied.
func TestAWaitForAForgottenRunNamesTheHistory(t *testing.T) {
	bubble(t, func(w *world) {
		defer w.pipelines()()
		hourly, waiting := specOf("hourly", model.Schedule{Cron: "@hourly"}), specOf("waiting")
		hourly.History.Age = model.Duration(time.Minute)
		waiting.Tasks[0] = model.Task{Name: "main", Driver: model.DriverWait, Other: &model.OtherJob{Job: "hourly"}, Timeout: model.Duration(time.Hour)}
		w.put(hourly, waiting)
		first := w.now().Add(model.Duration(time.Hour))
		w.after(90 * time.Minute)
		w.apply(model.OpPruneHistory, fsm.PruneHistory{At: w.now(), Jobs: []model.JobKey{key("hourly")}})
		w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "r", Job: key("waiting"), Time: first})
		w.after(time.Minute)
		w.wantEnd("r", model.RunFailed, "raise outcomes in its history block")
	})
}

// A backfill cannot give a job its missing past, because that run would wait for the one before it.
func TestAWaitForTheOwnPastAdvisesNotBefore(t *testing.T) {
	bubble(t, func(w *world) {
		defer w.pipelines()()
		job, hour := specOf("j", model.Schedule{Cron: "@hourly", Overlap: model.OverlapAllow}), model.Duration(time.Hour)
		job.Tasks[0] = model.Task{Name: "main", Driver: model.DriverWait, Other: &model.OtherJob{Job: "j", Time: w.now().Add(-hour).Seconds()}, Timeout: hour}
		w.put(job)
		now := w.now()
		w.apply(model.OpStartRun, fsm.StartRun{At: now, ID: "r", Job: key("j"), Time: now})
		w.after(time.Minute)
		w.wantEnd("r", model.RunFailed, "set not_before to "+now.Seconds())
	})
}

// reviewOf applies one job file, and returns the warnings about applying another and deleting some jobs.
func reviewOf(t *testing.T, stored, edited string, deleted ...model.JobKey) (warnings string) {
	t.Helper()
	parse := func(text string) []model.JobSpec {
		content, diags := jobspec.Decode([]jobspec.Source{{Name: "jobs.hcl", Bytes: []byte(strings.ReplaceAll(text, ";", "\n"))}}, jobspec.Options{})
		if diags.HasErrors() {
			t.Fatal(diags)
		}
		return content.Jobs
	}
	before, edit := parse(stored), &model.Edit{Deleted: deleted}
	for _, spec := range parse(edited) {
		edit.Jobs = append(edit.Jobs, model.PutJob{Spec: spec})
	}
	bubble(t, func(w *world) {
		w.after(12 * time.Hour)
		w.put(before...)
		edit.At = w.now()
		_, found := warn.Review(w.store.Read(), edit)
		warnings = strings.Join(found, "\n")
	})
	return warnings
}

func jobText(name string, parts ...string) string {
	return `job "` + name + `" {;` + strings.Join(parts, ";") + ";};"
}

func cronText(expr string) string { return `schedule { cron = "` + expr + `" }` }

func waitText(more string) string {
	return `task "w" {; driver = "wait"; job = "a"; timeout = "1h";` + more + `;}`
}

func callText(name, more string) string {
	return `task "` + name + `" {; driver = "job"; job = "a";` + more + `;}`
}

const (
	workText   = `task "t" { command = "true" };`
	datedText  = `task "t" {; command = "echo"; args = [formatdate("YYYY-MM-DD", run.time)];};`
	notifyText = `notify "job" {; on = ["failure"]; job = "a";};`
)

// Only the job a is in the request. The job b is stored, and refers to a.
func TestAnEditWarnsOfTheStoredJobsThatItBreaks(t *testing.T) {
	const (
		tokyo, berlin = `timezone = "Asia/Tokyo";`, `timezone = "Europe/Berlin";`
		yesterday     = `time = dateadd(run.time, -1, "day")`
		param         = `param "p" { default = "x" }`
		workspace     = "workspace = true;"
	)
	two, gap := cronText("0 2 * * *")+";", berlin+cronText("30 2 * * *")+";"
	for name, tt := range map[string]struct{ before, after, b, want string }{
		"a moved time":            {two, cronText("30 1 * * *"), two + waitText(""), "job a for 2000-01-02T02:00:00Z, and that job is not scheduled"},
		"a moved zone":            {two, tokyo + two, two + waitText(""), "is not scheduled"},
		"a dropped weekday":       {two, cronText("0 2 * * 0-5"), two + waitText(""), "2000-01-08T02:00:00Z"},
		"a day that is not asked": {two, cronText("0 2 1 * *"), two + waitText(`when = formatdate("DD", run.time) == "01"`), ""},
		"a blackout":              {two, `schedule {; cron = "0 2 * * *"; blackout {; cron = "0 0 9 * *"; duration = "5h";};}`, two + waitText(""), "skips that time"},
		"jitter":                  {two, `schedule {; cron = "0 2 * * *"; jitter = "1h";}`, two + waitText(""), ""},
		"a distant blackout":      {two, `schedule {; cron = "0 2 * * *"; blackout {; cron = "0 0 9 6 *"; duration = "5h";};}`, two + waitText(""), "2000-06-09"},
		"a removed schedule":      {two, "", two + waitText(""), "is not scheduled"},
		"a pause in the file":     {two, two + "paused = true", two + waitText(""), "pause both jobs"},
		"a paused waiter":         {two, cronText("30 1 * * *"), "paused = true;" + two + waitText(""), ""},
		"a call has the time":     {two, cronText("30 1 * * *"), two + callText("c", "") + ";" + waitText(""), ""},
		"before the job existed":  {two, two, two + waitText(yesterday), "has no run for that past time"},
		"a later start":           {two, `schedule {; cron = "0 2 * * *"; not_before = "2000-02-01T00:00:00Z";}`, two + waitText(""), ""},
		"yesterday's old time":    {cronText("0 1 * * *"), two, two + waitText(yesterday), "job a for 2000-01-01T02:00:00Z"},
		"daylight saving time":    {gap, gap, berlin + cronText("30 2 25-28 3 *") + ";" + waitText(yesterday), ""},
		"a removed task":          {two + `task "u" { command = "true" }`, two, two + waitText(`task = "u"`), `has no task "u"`},
		"a removed param":         {param, "", callText("c", `params = { p = "x" }`), `has no param "p"`},
		"a narrower param":        {param, `param "p" {; default = "y"; pattern = "y";}`, callText("c", `params = { p = "x" }`), `will fail: invalid`},
		"a computed value":        {param, `param "p" { required = true }`, callText("c", `params = { p = run.id }`), ""},
		"a required param":        {"", `param "p" { required = true }`, notifyText + workText, "notifies job a, which will fail"},
		"a removed output":        {`output_from = "t"`, "", `output_from = "c";` + callText("c", ""), "its output is read"},
		"a follower in UTC":       {two, tokyo + two, `after = ["a"];` + datedText, `set timezone = "Asia/Tokyo" in job b`},
		"a follower with a zone":  {two, tokyo + two, tokyo + `after = ["a"];` + datedText, ""},
		"parallel calls":          {"", workspace, workspace + workText + callText("c", "") + ";" + callText("d", ""), `"c" and "d" can call job a at the same time`},
		"calls in order":          {"", workspace, workspace + workText + callText("c", "") + ";" + callText("d", `depends_on = ["c"]`), ""},
		"separate workspaces":     {"", workspace, workspace + workText + callText("c", "") + ";" + callText("d", "workspace = false"), ""},
	} {
		t.Run(name, func(t *testing.T) {
			stored, edited := jobText("a", tt.before, workText)+jobText("b", tt.b), jobText("a", tt.after, workText)
			_, got, _ := strings.Cut(reviewOf(t, stored, edited), "job b")
			if !strings.Contains(got, tt.want) || tt.want == "" && got != "" {
				t.Errorf("got %q, want %q", got, tt.want)
			}
			if got := reviewOf(t, stored, edited, key("b")); strings.Contains(got, "job b") {
				t.Errorf("a job that is deleted too gets the warning %q", got)
			}
		})
	}
}

func TestADeletionWarnsOfEveryKindOfReference(t *testing.T) {
	for verb, b := range map[string]string{"runs after": `after = ["a"];` + workText, "calls": callText("c", ""), "waits for": waitText(""), "notifies": notifyText + workText} {
		got := reviewOf(t, jobText("a", workText)+jobText("b", b), jobText("renamed", workText), key("a"))
		if !strings.Contains(got, "it "+verb+" job a, which will no longer exist") {
			t.Errorf("%s: got %q", verb, got)
		}
	}
}

func TestAWaitForASkippedTimeNamesTheCommandThatRunsIt(t *testing.T) {
	bubble(t, func(w *world) {
		defer w.pipelines()()
		hour, waiting := model.Duration(time.Hour), specOf("waiting")
		waiting.Tasks[0] = model.Task{Name: "main", Driver: model.DriverWait, Other: &model.OtherJob{Job: "up"}, Timeout: 2 * hour}
		w.put(specOf("up", model.Schedule{Cron: "@hourly", Blackout: []model.Blackout{{Cron: "@hourly", Duration: hour / 2}}}), waiting)
		w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "r", Job: key("waiting"), Time: w.now().Add(hour)})
		w.after(61 * time.Minute)
		w.wantEnd("r", model.RunFailed, "rota heal up --reason blackout --from 2000-01-01T01:00:00Z --to 2000-01-01T01:00:01Z")
	})
}

func TestAnEditWarnsOfAWaitForAFollower(t *testing.T) {
	stored := jobText("up", cronText("0 2 * * *"), workText) + jobText("a", `after = ["up"]`, workText) + jobText("b", cronText("0 2 * * *"), waitText(""))
	if got := reviewOf(t, stored, jobText("up", cronText("0 3 * * *"), workText)); !strings.Contains(got, `job b, task "w": it will fail`) {
		t.Errorf("got %q", got)
	}
}

func TestAnEditWarnsOfPendingWork(t *testing.T) {
	bubble(t, func(w *world) {
		defer w.pipelines()()
		follower, waiting := specOf("f"), specOf("waiting")
		follower.After = []string{"a", "b"}
		waiting.Tasks[0] = model.Task{Name: "main", Driver: model.DriverWait, Other: &model.OtherJob{Job: "b"}, Timeout: 2 * model.Day}
		w.put(specOf("a"), specOf("b", model.Schedule{Cron: "@daily"}), follower, waiting)
		w.startJob("a", "success")
		w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "r", Job: key("waiting"), Time: w.now().Add(model.Day)})
		w.after(time.Minute)
		moved := model.PutJobs{At: w.now(), Jobs: []model.PutJob{{Spec: specOf("b", model.Schedule{Cron: "0 1 * * *"})}}}
		for _, deleted := range []string{"a", "f"} {
			_, found := warn.Review(w.store.Read(), &model.Edit{PutJobs: moved, Deleted: []model.JobKey{key(deleted)}})
			if got := strings.Join(found, "\n"); !strings.Contains(got, "trigger of job f by a success of job a") || !strings.Contains(got, "active run r will fail") {
				t.Errorf("deleting %s: got %q", deleted, got)
			}
		}
	})
}

func TestAWaitForATimeInShadowModeSaysThatItMayHaveRun(t *testing.T) {
	bubble(t, func(w *world) {
		defer w.pipelines()()
		waiting, first := specOf("waiting"), w.now().Add(model.Duration(time.Minute))
		waiting.Tasks[0] = model.Task{Name: "main", Driver: model.DriverWait, Other: &model.OtherJob{Job: "up"}, Timeout: model.Day}
		w.apply(model.OpPutJobs, model.PutJobs{At: w.now(), Jobs: []model.PutJob{{Spec: specOf("up", every(time.Minute)), Next: []model.Time{first}, Shadow: true}, {Spec: waiting}}})
		w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "r", Job: key("waiting"), Time: first})
		w.after(90 * time.Second)
		w.wantEnd("r", model.RunFailed, "if its work is already done, set not_before to 2000-01-01T00:01:01Z")
		w.wantEnd("r", model.RunFailed, "then retry this run")
	})
}

// incrementalJob returns the job "called", which has the param "table" and reads the given reference.
func incrementalJob(reference string) model.JobSpec {
	s := specOf("called")
	s.Params = []model.Param{{Name: "table", Default: new("orders")}}
	s.Tasks[0] = model.Task{Name: "main", Driver: model.DriverExec, Command: "/load", Args: []string{"${" + reference + "}"}}
	return s
}

// callerOfTables returns a job with one call of the job "called" for each table.
func callerOfTables(name string, tables ...string) model.JobSpec {
	s := specOf(name)
	s.Tasks = nil
	for i, table := range tables {
		other := &model.OtherJob{Job: "called", Params: map[string]string{"table": table}}
		s.Tasks = append(s.Tasks, model.Task{Name: string(rune('a' + i)), Driver: model.DriverJob, Other: other})
	}
	return s
}

func TestWarningsOfIncrementalLoads(t *testing.T) {
	ofTask := incrementalJob(model.TaskLastSuccessReference)
	wantWarning(t, callerOfTables("caller", "orders", "customers"), ofTask, "")
	wantWarning(t, callerOfTables("caller", "${run.time}"), ofTask, `empty whenever param "table" has a new value`)

	changed := incrementalJob(model.TaskLastSuccessReference)
	changed.Params = append(changed.Params, model.Param{Name: "region", Default: new("")})
	wantWarning(t, changed, ofTask, "")
	changed.Params[1].Default = new("eu")
	wantWarning(t, changed, ofTask, `the default of param "region" changes`)

	changed = incrementalJob(model.TaskLastSuccessReference)
	changed.Tasks[0].Name = "renamed"
	wantWarning(t, changed, ofTask, "the task is new")
}

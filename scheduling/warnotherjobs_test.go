package scheduling

import (
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// wantWarning applies other, and then checks the warning about spec. An empty string means none.
func wantWarning(t *testing.T, spec, other model.JobSpec, want string) {
	t.Helper()
	bubble(t, func(w *world) {
		w.put(other)
		var found warnings
		found.ofOtherJobs(w.store.Read(), []model.PutJob{{Spec: spec}})
		if got := strings.Join(found.list(), "\n"); !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}

func TestWarningOfAWaitBeyondTheHistory(t *testing.T) {
	const year = 400 * model.Day
	const daily, lastMonth = "@daily", `dateadd(run.time, -1, "month")`
	for name, tt := range map[string]struct {
		cron, time, task string
		history          model.History
		want             string
	}{
		"yesterday":              {daily, `dateadd(run.time, -1, "day")`, "", model.History{}, ""},
		"last week":              {daily, `dateadd(run.time, -7, "day")`, "", model.History{}, `set outcomes in that job's history block to at least "8d"`},
		"a longer month to come": {daily, lastMonth, "", model.History{Outcomes: 31 * model.Day}, `outcomes in that job's history block to at least "32d"`},
		"the advised outcomes":   {daily, lastMonth, "", model.History{Outcomes: 32 * model.Day}, ""},
		"a task needs the run":   {daily, lastMonth, "main", model.History{Outcomes: year}, "set age in"},
		"a task with enough age": {daily, lastMonth, "main", model.History{Age: year}, ""},
		"too many outcomes":      {"* * * * *", `dateadd(run.time, -1, "day")`, "", model.History{}, `outcomes in that job's history block to at least "2d"`},
		"too many runs":          {"@hourly", `dateadd(run.time, -5, "day")`, "main", model.History{}, "set runs in that job's history block to at least 121"},
		"the advised runs":       {"@hourly", `dateadd(run.time, -5, "day")`, "main", model.History{Runs: 121}, ""},
		"the first of the month": {daily, `datefloor(run.time, "month")`, "", model.History{}, `at least "31d"`},
		"beyond any runs":        {"* * * * *", `dateadd(run.time, -7, "day")`, "main", model.History{}, "remove task"},
		"beyond any outcomes":    {"* * * * *", `dateadd(run.time, -36, "month")`, "", model.History{Outcomes: 5 * year}, "no history reaches"},
		"beyond any age":         {daily, `dateadd(run.time, -132, "month")`, "", model.History{}, "no history reaches"},
		"the future":             {daily, `dateadd(run.time, 1, "month")`, "", model.History{}, ""},
		"a fixed time":           {daily, `"1990-01-01T00:00:00Z"`, "", model.History{}, ""},
		"an output":              {daily, `dateadd(run.time, tasks.first.output, "month")`, "", model.History{}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			other, waiting := specOf("awaited", model.Schedule{Cron: tt.cron}), specOf("waiting", model.Schedule{Cron: "@daily"})
			other.History = tt.history
			waiting.Tasks[0] = model.Task{
				Name: "main", Driver: model.DriverWait, Timeout: model.Duration(time.Hour),
				Other: &model.OtherJob{Job: "awaited", Task: tt.task, Time: "${expr.0}"}, Exprs: []model.Expr{{Source: tt.time}},
			}
			if strings.Contains(tt.time, model.RunTimeReference) {
				waiting.Tasks[0].Exprs[0].Reads = []string{model.RunTimeReference}
			}
			wantWarning(t, waiting, other, tt.want)
		})
	}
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

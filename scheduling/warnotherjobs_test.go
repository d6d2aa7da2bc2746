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
		next, _ := FirstInstants(&spec, w.now())
		var found warnings
		found.ofOtherJobs(w.store.Read(), []model.PutJob{{Spec: spec, Next: next}})
		if got := strings.Join(found.list(), "\n"); !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}

func TestWarningOfAWaitBeyondTheHistory(t *testing.T) {
	const year = 400 * model.Day
	for name, tt := range map[string]struct {
		time, task string
		history    model.History
		want       string
	}{
		"yesterday":              {`dateadd(run.time, -1, "day")`, "", model.History{}, ""},
		"last week":              {`dateadd(run.time, -7, "day")`, "", model.History{}, "raise outcomes"},
		"last month":             {`dateadd(run.time, -1, "month")`, "", model.History{}, "raise outcomes"},
		"with enough outcomes":   {`dateadd(run.time, -1, "month")`, "", model.History{Outcomes: year}, ""},
		"a task needs the run":   {`dateadd(run.time, -1, "month")`, "main", model.History{Outcomes: year}, "raise age"},
		"a task with enough age": {`dateadd(run.time, -1, "month")`, "main", model.History{Age: year}, ""},
		"the future":             {`dateadd(run.time, 1, "month")`, "", model.History{}, ""},
		"an output":              {`dateadd(tasks.first.output, -1, "month")`, "", model.History{}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			awaited, waiting := specOf("awaited", model.Schedule{Cron: "@daily"}), specOf("waiting", model.Schedule{Cron: "@daily"})
			awaited.History = tt.history
			waiting.Tasks[0] = model.Task{
				Name: "main", Driver: model.DriverWait, Timeout: model.Duration(time.Hour),
				Other: &model.OtherJob{Job: "awaited", Task: tt.task, Time: "${expr.0}"}, Exprs: []model.Expr{{Source: tt.time}},
			}
			wantWarning(t, waiting, awaited, tt.want)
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

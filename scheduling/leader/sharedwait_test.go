package leader

import (
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestAWaitForAJobOfAnotherNamespace(t *testing.T) {
	const hour = model.Time(time.Hour)
	const gone = "job shop/hourly has been deleted, or is no longer shared with this namespace"
	for _, c := range []struct {
		name string
		at   model.Time
		// meanwhile changes the awaited job while the task waits.
		meanwhile func(*world, model.JobSpec)
		state     model.RunState
		reason    string
	}{
		{"a run to come", hour, nil, model.RunSucceeded, "succeeded"},
		{"a time without a fire", hour + hour/2, nil, model.RunFailed, "job shop/hourly is not scheduled for"},
		{"a time before the job", -hour, nil, model.RunFailed, "which is in the past: " + askOwner},
		{"a pause", hour, func(w *world, s model.JobSpec) {
			w.apply(model.OpSetPaused, fsm.SetPaused{At: w.now(), Job: s.Key(), Paused: true})
		}, model.RunFailed, "was skipped (paused): " + askOwner},
		{"a withdrawal", hour, func(w *world, s model.JobSpec) { s.SharedWith = nil; w.put(s) }, model.RunFailed, gone},
		{"a deletion", hour, func(w *world, s model.JobSpec) {
			w.apply(model.OpDeleteJob, fsm.DeleteJob{At: w.now(), Job: s.Key()})
		}, model.RunFailed, gone},
	} {
		t.Run(c.name, func(t *testing.T) {
			bubble(t, func(w *world) {
				defer w.pipelines()()
				hourly, waiting := specOf("hourly", model.Schedule{Cron: "@hourly"}), specOf("hourly")
				hourly.Namespace, hourly.SharedWith = "shop", []string{model.DefaultNamespace}
				waiting.Tasks[0] = model.Task{Name: "main", Driver: model.DriverWait, Other: &model.OtherJob{Job: "shop/hourly"}, Timeout: model.Duration(2 * hour)}
				w.put(hourly, waiting)
				w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "r", Job: waiting.Key(), Time: w.now() + c.at})
				w.after(time.Minute)
				if c.meanwhile != nil {
					c.meanwhile(w, hourly)
				}
				w.after(3 * time.Hour)
				w.wantEnd("r", c.state, c.reason)
			})
		})
	}
}

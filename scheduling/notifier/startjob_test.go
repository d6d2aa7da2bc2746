package notifier

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

var started = model.JobKey{Namespace: model.DefaultNamespace, Name: "started"}

// handOver has a task print a line and succeed, whose block starts a job that puts its param p into a script.
func (r *rig) handOver(block model.Notify, line string) {
	r.t.Helper()
	block.Kind, block.Job, block.Task, block.On = model.NotifyJob, started.Name, "t", []string{model.EventSuccess}
	first := model.JobSpec{Namespace: model.DefaultNamespace, Name: "first", Tasks: []model.Task{{Name: "t", Command: "t"}}, Notify: []model.Notify{block}}
	second := model.JobSpec{
		Namespace: started.Namespace, Name: started.Name, Tasks: []model.Task{{Name: "t", Command: "t", Args: []string{"${params.p}"}}},
		Params: []model.Param{{Name: "p", Default: new("none")}, {Name: "n", Type: model.ParamNumber, Default: new("0")}},
	}
	r.apply(model.OpPutJobs, model.PutJobs{At: r.now(), Jobs: []model.PutJob{{Spec: first}, {Spec: second}}})
	ref := model.AttemptRef{RunID: "one", Task: "t"}
	r.apply(model.OpStartRun, fsm.StartRun{At: r.now(), ID: ref.RunID, Job: first.Key()})
	r.apply(model.OpArmShards, fsm.ArmShards{At: r.now(), Placements: []fsm.Placement{{AttemptRef: ref, Node: "n1", Incarnation: 1}}})
	ref.Attempt = 1
	r.apply(model.OpReportAttempts, fsm.ReportAttempts{At: r.now(), Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{{
		AttemptRef: ref, Kind: fsm.ReportEnded, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}, Output: line,
	}}})
}

func (r *rig) startedRuns() []*model.Run { return slices.Collect(r.store.Read().Runs(started)) }

func TestStartsAJob(t *testing.T) {
	output, object := model.Notify{Params: map[string]string{"p": "${run.id}-${tasks.t.output}"}}, model.Notify{ParamsFrom: "t"}
	both := model.Notify{ParamsFrom: "t", Params: map[string]string{"p": "given"}}
	for _, c := range []struct {
		block      model.Notify
		line, want string
	}{
		{output, "a.sql", "notify one map[n:0 p:one-a.sql]"},
		{object, `{"p": "a.sql", "n": 7, "other": []}`, "notify one map[n:7 p:a.sql]"},
		{both, `{"p": "a.sql", "n": null}`, "notify one map[n:0 p:given]"},
		{object, "a.sql", `failed: the job is not started: the last line of task t, "a.sql", is not a JSON object`},
		{output, strings.Repeat("x", model.MaxOutput), "failed: the job is not started: its params take more than"},
		{object, `{"n": "many"}`, `pending: invalid: param "n"`},
		{object, `{"p": "--exec=reboot"}`, `pending: a notify block may pass only the values that an operator may pass: param "p" of job started becomes a part of args`},
	} {
		bubble(t, func(r *rig) {
			r.handOver(c.block, c.line)
			defer r.lead()()
			r.after(time.Minute)
			got := ""
			for _, run := range r.startedRuns() {
				got += fmt.Sprint(run.Trigger, " ", run.UpstreamRunID, " ", run.Params)
			}
			for n := range r.store.Read().Notifications(0) {
				got += fmt.Sprintf("%s: %s", n.Status, n.LastError)
			}
			if !strings.HasPrefix(got, c.want) {
				t.Errorf("%.40s: %s, want %s", c.line, got, c.want)
			}
		})
	}
}

// The start is applied, and the leader does not learn of that. The job is paused, so the run is held.
func TestStartsAJobOnce(t *testing.T) {
	bubble(t, func(r *rig) {
		r.handOver(model.Notify{}, "")
		r.apply(model.OpSetPaused, fsm.SetPaused{At: r.now(), Job: started, Paused: true})
		r.set(false, true)
		stop := r.lead()
		r.after(time.Minute)
		stop()
		r.set(false, false)
		defer r.lead()()
		if r.after(time.Hour); len(r.startedRuns()) != 1 || !r.startedRuns()[0].Held || r.stats().Delivered != 1 {
			t.Errorf("%d runs, %+v", len(r.startedRuns()), r.stats())
		}
	})
}

// The values were taken by the block as it was: they are not for another job that has its place now.
func TestAStartKeepsItsBlock(t *testing.T) {
	bubble(t, func(r *rig) {
		r.handOver(model.Notify{Params: map[string]string{"p": "${tasks.t.output}"}}, "a.sql")
		tasks := []model.Task{{Name: "t", Command: "t"}}
		other := model.JobSpec{Namespace: model.DefaultNamespace, Name: "other", Tasks: tasks, Params: []model.Param{{Name: "p"}}}
		first := model.JobSpec{Namespace: model.DefaultNamespace, Name: "first", Tasks: tasks, Notify: []model.Notify{{
			Kind: model.NotifyJob, Job: other.Name, Task: "t", On: []string{model.EventSuccess}, Params: map[string]string{"p": "tmp"},
		}}}
		r.apply(model.OpPutJobs, model.PutJobs{At: r.now(), Jobs: []model.PutJob{{Spec: first}, {Spec: other}}})
		defer r.lead()()
		r.after(time.Minute)
		for run := range r.store.Read().Runs(other.Key()) {
			t.Errorf("the other job was started with %v", run.Params)
		}
		if len(r.startedRuns()) != 1 {
			t.Error("the job of the event was not started")
		}
	})
}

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

var started = fsm.JobKey{Namespace: fsm.DefaultNamespace, Name: "started"}

// handOver has a task print a line and succeed, whose block starts a job that puts its param p into a script.
func (r *rig) handOver(block fsm.Notify, line string) {
	r.t.Helper()
	block.Kind, block.Job, block.Task, block.On = model.NotifyJob, started.Name, "t", []string{fsm.EventSuccess}
	first := fsm.JobSpec{Namespace: fsm.DefaultNamespace, Name: "first", Tasks: []fsm.Task{{Name: "t", Command: "t"}}, Notify: []fsm.Notify{block}}
	second := fsm.JobSpec{
		Namespace: started.Namespace, Name: started.Name, Tasks: []fsm.Task{{Name: "t", Command: "t", Args: []string{"${params.p}"}}},
		Params: []fsm.Param{{Name: "p", Default: new("none")}, {Name: "n", Type: fsm.ParamNumber, Default: new("0")}},
	}
	r.apply(fsm.OpPutJobs, fsm.PutJobs{At: r.now(), Jobs: []fsm.PutJob{{Spec: first}, {Spec: second}}})
	ref := fsm.AttemptRef{RunID: "one", Task: "t"}
	r.apply(fsm.OpStartRun, fsm.StartRun{At: r.now(), ID: ref.RunID, Job: first.Key()})
	r.apply(fsm.OpArmShards, fsm.ArmShards{At: r.now(), Placements: []fsm.Placement{{AttemptRef: ref, Node: "n1", Incarnation: 1}}})
	ref.Attempt = 1
	r.apply(fsm.OpReportAttempts, fsm.ReportAttempts{At: r.now(), Node: "n1", Incarnation: 1, Reports: []fsm.Report{{
		AttemptRef: ref, Kind: fsm.ReportEnded, ExitResult: fsm.ExitResult{Outcome: fsm.AttemptSucceeded}, Output: line,
	}}})
}

func (r *rig) startedRuns() []*fsm.Run { return slices.Collect(r.store.Read().Runs(started)) }

func TestStartsAJob(t *testing.T) {
	output, object := fsm.Notify{Params: map[string]string{"p": "${run.id}-${tasks.t.output}"}}, fsm.Notify{ParamsFrom: "t"}
	both := fsm.Notify{ParamsFrom: "t", Params: map[string]string{"p": "given"}}
	for _, c := range []struct {
		block      fsm.Notify
		line, want string
	}{
		{output, "a.sql", "notify one map[n:0 p:one-a.sql]"},
		{object, `{"p": "a.sql", "n": 7, "other": []}`, "notify one map[n:7 p:a.sql]"},
		{both, `{"p": "a.sql", "n": null}`, "notify one map[n:0 p:given]"},
		{object, "a.sql", `failed: the job is not started: the last line of task t, "a.sql", is no JSON object`},
		{output, strings.Repeat("x", model.MaxStartBytes), "failed: the job is not started: its params take more than"},
		{object, `{"n": "many"}`, `pending: invalid: param "n"`},
		{object, `{"p": "--exec=reboot"}`, `pending: a notify block may give what an operator may: param "p" of job started becomes a part of args`},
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

// The job is paused at first. Then its start is applied, and the leader does not learn of that.
func TestStartsAJobOnce(t *testing.T) {
	bubble(t, func(r *rig) {
		r.handOver(fsm.Notify{}, "")
		r.apply(fsm.OpSetPaused, fsm.SetPaused{At: r.now(), Job: started, Paused: true})
		stop := r.lead()
		if r.after(10 * time.Second); len(r.startedRuns()) != 0 {
			t.Error("a job that is paused was started")
		}
		r.set(false, true)
		r.apply(fsm.OpSetPaused, fsm.SetPaused{At: r.now(), Job: started})
		r.after(time.Minute)
		stop()
		r.set(false, false)
		defer r.lead()()
		if r.after(time.Hour); len(r.startedRuns()) != 1 || r.stats().Delivered != 1 {
			t.Errorf("%d runs, %+v", len(r.startedRuns()), r.stats())
		}
	})
}

// The values were taken by the block as it was: they are not for another job that has its place now.
func TestAStartKeepsItsBlock(t *testing.T) {
	bubble(t, func(r *rig) {
		r.handOver(fsm.Notify{Params: map[string]string{"p": "${tasks.t.output}"}}, "a.sql")
		tasks := []fsm.Task{{Name: "t", Command: "t"}}
		other := fsm.JobSpec{Namespace: fsm.DefaultNamespace, Name: "other", Tasks: tasks, Params: []fsm.Param{{Name: "p"}}}
		first := fsm.JobSpec{Namespace: fsm.DefaultNamespace, Name: "first", Tasks: tasks, Notify: []fsm.Notify{{
			Kind: model.NotifyJob, Job: other.Name, Task: "t", On: []string{fsm.EventSuccess}, Params: map[string]string{"p": "tmp"},
		}}}
		r.apply(fsm.OpPutJobs, fsm.PutJobs{At: r.now(), Jobs: []fsm.PutJob{{Spec: first}, {Spec: other}}})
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

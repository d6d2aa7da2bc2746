package runs

import (
	"fmt"
	"net/http"
	"strings"
	"unicode"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// Decide returns the handler of POST /v1/runs/{id}/tasks/{task}/approve, or that of reject.
func (a *API) Decide(approve bool) respond.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		var body api.Decision
		return a.serveChange(w, r, &body, func(v *fsm.View, run *model.Run) (model.Opcode, any, error) {
			if len(body.Comment) > model.MaxErrorText || strings.ContainsFunc(body.Comment, unicode.IsControl) {
				return 0, nil, model.Reason("invalid_comment").Wrap(respond.BadRequest("comment: use one line of at most %d bytes, without control characters", model.MaxErrorText), model.MaxErrorText)
			}
			if body.Attempt < 0 {
				return 0, nil, respond.BadRequest("attempt is negative; attempts count from 1")
			}
			if err := a.awaitHosts(r, v, run, taskOf(r)); err != nil {
				return 0, nil, err
			}
			cmd := &fsm.DecideApproval{At: a.Clock(), ID: run.ID, Task: taskOf(r), Attempt: body.Attempt, Approve: approve, Comment: body.Comment}
			cmd.By = new(a.Guard.Decider(r, run.Namespace))
			if s := v.Shard(run.ID, cmd.Task, 0); s != nil && cmd.Attempt == 0 {
				cmd.Attempt = s.Current.Number
			}
			return model.OpDecideApproval, cmd, nil
		})
	}
}

// awaitHosts waits until the leader has listed the hosts of an approval. A decision before that would cover all hosts.
func (a *API) awaitHosts(r *http.Request, v *fsm.View, run *model.Run, task string) error {
	isAsked := func(v *fsm.View) bool {
		s := v.Shard(run.ID, task, 0)
		return s == nil || !s.Wait.Is(model.WaitApproval) || s.Wait.Evaluated
	}
	if isAsked(v) {
		return nil
	}
	if hosts, err := placement.HostsToApprove(v, run, task); hosts == nil && err == nil {
		return nil
	}
	if asked, err := a.Holds(r, a.Limits.Propose, isAsked); asked || err != nil {
		return err
	}
	return fmt.Errorf("%w: task %s of run %s has not listed its hosts yet: repeat the request", model.ErrConflict, task, run.ID)
}

// describeApprovals adds their requests to the approvals of a run that wait for a decision, and says whether the caller may
// make it.
func (a *API) describeApprovals(r *http.Request, v *fsm.View, run *api.Run) {
	for i := range run.Tasks {
		task := &run.Tasks[i]
		if task.WaitDriver == "" || task.State != model.TaskRunning || !v.TaskSpec(&run.Run, task.Name).IsApproval() {
			continue
		}
		spec, who := v.TaskSpec(&run.Run, task.Name), a.Guard.Decider(r, run.Namespace)
		task.Request = fsm.ApprovalRequest(v, &run.Run, spec)
		task.MayReject = fsm.CheckDecider(v, &run.Run, spec, who, false) == nil
		if err := fsm.CheckDecider(v, &run.Run, spec, who, true); err != nil {
			task.MayNotApprove = strings.TrimPrefix(err.Error(), model.ErrNotApprover.Error()+": ")
		}
	}
}

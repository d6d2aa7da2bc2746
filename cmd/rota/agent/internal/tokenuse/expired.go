package tokenuse

import (
	"fmt"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/nodeerrors"
)

// refusalLasts is how long the latest refusal of an expired token is reported at most.
const refusalLasts = 24 * time.Hour

// Refusals reports work that is refused because its token has expired. It is safe for concurrent use.
type Refusals struct {
	Store  *fsm.Store
	Now    func() model.Time
	Errors *nodeerrors.Board
}

// Call notes a refused call to a job. The caller has checked the token's secret and its right to the job. The error ends
// when a call through any server starts a run.
func (r Refusals) Call(token *model.Token, job model.JobKey) {
	checked := r.Store.Index()
	r.report(token, model.NodeError{
		Kind: model.NodeErrorCallRefused, Namespace: job.Namespace, Job: job.Name,
		Text: "calls to the job are refused", Fix: "create a new token, and give it to the caller",
	}, func(v *fsm.View) bool {
		for run := range v.RunsBack(job) {
			if run.CreateIndex <= checked {
				break
			}
			if run.Trigger == model.TriggerCall {
				return true
			}
		}
		checked = v.Index()
		return !hasCallTrigger(v, job)
	})
}

func hasCallTrigger(v *fsm.View, key model.JobKey) bool {
	job := v.Job(key)
	return job != nil && !job.Deleting && v.Version(key, job.Version).Spec().CallTrigger() != nil
}

// Worker notes that a new worker was refused. It does nothing unless the worker has presented a genuine join token. The
// error ends when a worker of that name joins.
func (r Refusals) Worker(name, tokenID, secret string) {
	token, at := r.Store.Read().Token(tokenID), r.Now()
	if token == nil || token.Role != model.RoleWorker || !token.HasSecret(secret) {
		return
	}
	r.report(token, model.NodeError{
		Kind: model.NodeErrorWorkerRefused,
		Text: "new workers are refused", Fix: "create a new join token, and start worker " + name + " with it",
	}, func(v *fsm.View) bool {
		worker := v.NodeByName(name)
		return worker != nil && worker.JoinedAt >= at
	})
}

// report sets an error if the token has expired. It lasts until fixed returns true or the token is revoked or removed.
func (r Refusals) report(token *model.Token, e model.NodeError, fixed func(*fsm.View) bool) {
	at := time.Now()
	lasts := func() bool {
		v := r.Store.Read()
		t := v.Token(token.ID)
		expired := t != nil && t.RevokedAt == 0 && !t.Live(r.Now())
		return expired && time.Since(at) < refusalLasts && !fixed(v)
	}
	if lasts() {
		e.Subject, e.Text = token.Name, fmt.Sprintf("%s because token %s expired at %s", e.Text, token.Name, token.ExpiresAt.Seconds())
		r.Errors.SetWhile(e, lasts)
	}
}

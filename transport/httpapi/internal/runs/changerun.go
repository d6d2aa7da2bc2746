package runs

import (
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// runChange returns the command for a request about a run, as v shows it.
type runChange func(v *fsm.View, run *model.Run) (model.Opcode, any, error)

// changeRun decodes a request into body, proposes its command, and returns the run's ID with the index of that.
func (a *API) changeRun(r *http.Request, body any, change runChange) (id string, index uint64, err error) {
	if err := decode.Body(r, body); err != nil {
		return "", 0, err
	}
	v := a.Store.Read()
	if id, err = lookup.FindRun(v, r.PathValue("id")); err != nil {
		return "", 0, err
	}
	op, command, err := change(v, v.Run(id))
	if err != nil {
		return "", 0, err
	}
	_, index, err = a.Propose(r, op, command)
	return id, index, err
}

// serveChange serves a change that is complete once it is applied.
func (a *API) serveChange(w http.ResponseWriter, r *http.Request, body any, change runChange) error {
	id, index, err := a.changeRun(r, body, change)
	if err != nil {
		return err
	}
	return answerChanged(w, a.Store.Read(), id, index)
}

// serveRetry serves a change that makes a run active again: fires may have to be retracted for it first.
func (a *API) serveRetry(w http.ResponseWriter, r *http.Request, body any, change runChange) error {
	id, index, err := a.changeRun(r, body, change)
	if err != nil {
		return err
	}
	if err := a.awaitRelease(r, id); err != nil {
		return err
	}
	v := a.Store.Read()
	if run := v.Run(id); run != nil && run.State == model.RunCancelled && run.Reason == model.ReasonOverlap {
		return overlapping(v, run)
	}
	return answerChanged(w, v, id, index)
}

func answerChanged(w http.ResponseWriter, v *fsm.View, id string, index uint64) error {
	run := v.Run(id)
	if run == nil {
		return model.Reason("no_run").Errorf("run %s: %w", id, model.ErrNotFound)
	}
	return startedRun{Run: run, index: index}.answer(w, v, http.StatusOK)
}

// CancelRun serves POST /v1/runs/{id}/cancel.
func (a *API) CancelRun(w http.ResponseWriter, r *http.Request) error {
	var body api.CancelRun
	return a.serveChange(w, r, &body, func(v *fsm.View, run *model.Run) (model.Opcode, any, error) {
		op := model.OpCancelRun
		if body.Force {
			if caller := auth.CallerOf(r); !caller.IsOperatorOf(run.Namespace) {
				return 0, nil, respond.Forbidden("%s is a runner, and only an operator may skip the cleanup of a run: cancel it without force", caller.Subject())
			}
			op = model.OpAbortRun
		}
		return op, &fsm.CancelRun{At: a.Clock(), ID: run.ID}, nil
	})
}

// RetryShards serves POST /v1/runs/{id}/tasks/{task}/retry.
func (a *API) RetryShards(w http.ResponseWriter, r *http.Request) error {
	var body api.RetryShards
	return a.serveRetry(w, r, &body, func(v *fsm.View, run *model.Run) (model.Opcode, any, error) {
		if len(body.Shards) > model.MaxShards {
			return 0, nil, respond.BadRequest("shards has %d numbers; a task has at most %d", len(body.Shards), model.MaxShards)
		}
		return model.OpRetryShards, &fsm.RetryShards{At: a.Clock(), ID: run.ID, Task: taskOf(r), Shards: body.Shards, Seen: v.Index()}, a.checkShardRetry(v, run, body.Keep)
	})
}

// SetParallel serves PUT /v1/runs/{id}/tasks/{task}/max-parallel.
func (a *API) SetParallel(w http.ResponseWriter, r *http.Request) error {
	body := api.SetParallel{MaxParallel: -1}
	return a.serveChange(w, r, &body, func(_ *fsm.View, run *model.Run) (model.Opcode, any, error) {
		if body.MaxParallel < 0 {
			return 0, nil, respond.BadRequest(`send {"max_parallel": N} with 1 to %d, or 0 for the job's own setting`, model.MaxShards)
		}
		return model.OpSetParallel, &fsm.SetParallel{At: a.Clock(), ID: run.ID, Task: taskOf(r), Max: body.MaxParallel}, nil
	})
}

func taskOf(r *http.Request) string { return input.Name(r.PathValue("task")) }

// UpdateRun serves POST /v1/runs/{id}/update.
func (a *API) UpdateRun(w http.ResponseWriter, r *http.Request) error {
	return a.serveChange(w, r, &struct{}{}, func(v *fsm.View, run *model.Run) (model.Opcode, any, error) {
		version := v.Job(run.JobKey()).Version
		cmd := &fsm.UpdateRun{At: a.Clock(), ID: run.ID, Version: version}
		if version == run.Version {
			return model.OpUpdateRun, cmd, nil
		}
		return model.OpUpdateRun, cmd, checkUpdate(auth.CallerOf(r), v, run, v.Version(run.JobKey(), version))
	})
}

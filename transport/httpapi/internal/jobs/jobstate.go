package jobs

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// PauseJob serves POST /v1/jobs/{name}/pause. It answers when nothing more of
// the job will start; runs that have started go on.
func (a *API) PauseJob(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
	wait, err := decode.WaitOf(r.URL.Query())
	if err != nil {
		return err
	}
	until, reason, err := a.pauseTermsOf(r)
	if err != nil {
		return err
	}
	_, index, err := a.Propose(r, model.OpSetPaused, &fsm.SetPaused{At: a.Clock(), Job: key, Paused: true, Until: until, Reason: reason})
	if err != nil {
		return err
	}
	settled, err := a.Holds(r, wait, func(v *fsm.View) bool { return len(outstanding(v, key)) == 0 })
	if err != nil {
		return err
	}
	if !settled {
		return unsettled(a.Store.Read(), "paused", key, outstanding)
	}
	return a.answerJob(w, key, index)
}

// ResumeJob serves POST /v1/jobs/{name}/resume.
func (a *API) ResumeJob(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
	before := a.Store.Read()
	_, index, err := a.Propose(r, model.OpSetPaused, &fsm.SetPaused{At: a.Clock(), Job: key})
	if err != nil {
		return err
	}
	released, _ := releasedCalls(before, a.Store.Read(), model.Selector{Namespace: key.Namespace, Name: key.Name})
	return a.answerJob(w, key, index, released...)
}

// releasedCalls lists the first calls that are held in one state and no longer in the other, and counts the rest.
func releasedCalls(before, after *fsm.View, jobs model.Selector) (calls []api.HeldCall, more int) {
	const maxShownValue = 256
	query := catalog.RunQuery{Jobs: jobs, States: []model.RunState{model.RunPending}, Triggers: []string{model.TriggerCall}}
	var runs []*model.Run
	for entry := range before.Catalog().Runs(query) {
		if now := after.Run(entry.Row.ID); entry.Row.Held && now != nil && !now.Held {
			runs = append(runs, entry.Row)
		}
	}
	slices.SortStableFunc(runs, func(a, b *model.Run) int { return cmp.Compare(a.CreateIndex, b.CreateIndex) })
	for _, run := range runs[:min(len(runs), fsm.MaxQueuedRuns)] {
		call := api.HeldCall{Job: run.JobKey(), RunID: run.ID, At: run.CreatedAt, Params: map[string]string{}}
		for name := range run.GivenParams() {
			call.Params[name] = model.ClipWhole(run.Params[name], maxShownValue)
		}
		calls = append(calls, call)
	}
	return calls, len(runs) - len(calls)
}

// ReleaseJob serves POST /v1/jobs/{name}/release.
func (a *API) ReleaseJob(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
	_, index, err := a.Propose(r, model.OpReleaseJob, &fsm.ReleaseJob{At: a.Clock(), Job: key})
	if err != nil {
		return err
	}
	return a.answerJob(w, key, index)
}

func (a *API) answerJob(w http.ResponseWriter, key model.JobKey, index uint64, released ...api.HeldCall) error {
	v := a.Store.Read()
	job := v.Job(key)
	if job == nil {
		return model.Reason("no_job").Errorf("job %s: %w", key, model.ErrNotFound) // deleted meanwhile
	}
	row := lookup.JobOf(a.Lookup.State(v), job)
	row.ReleasedCalls = released
	return respond.JSONAt(w, http.StatusOK, max(index, v.Index()), row)
}

// DeleteJob serves DELETE /v1/jobs/{name}. It answers when nothing more of the
// job will start and what runs is being killed.
func (a *API) DeleteJob(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
	wait, err := decode.WaitOf(r.URL.Query())
	if err != nil {
		return err
	}
	_, index, err := a.Propose(r, model.OpDeleteJob, &fsm.DeleteJob{At: a.Clock(), Job: key})
	if err != nil {
		return err
	}
	settled, err := a.Holds(r, wait, func(v *fsm.View) bool {
		// Gone, or gone and applied anew by somebody else.
		job := v.Job(key)
		return job == nil || !job.Deleting || !v.HasBacklog(key) && len(retracting(v, key)) == 0
	})
	if err != nil {
		return err
	}
	// If only the backlog remains, nothing of the job can start any more.
	if v := a.Store.Read(); !settled && len(retracting(v, key)) > 0 {
		return unsettled(v, "being deleted", key, retracting)
	}
	return respond.JSONAt(w, http.StatusOK, max(index, a.Store.Index()), api.Empty{})
}

// outstanding returns the shards that a node may still start although their job is paused. A run that is known to
// have started continues during a pause, and so does a run that a person has started.
func outstanding(v *fsm.View, key model.JobKey) []*model.Shard {
	var gates []*model.Shard
	for run := range v.ActiveRuns(key) {
		if v.WaitsForResume(run) {
			for s := range v.Shards(run.ID) {
				if startable(s) {
					gates = append(gates, s)
				}
			}
			continue
		}
		if run.Opened {
			continue
		}
		gate := v.Shard(run.ID, run.Gate, 0)
		stays := run.ByHand() && gate != nil && gate.State == model.ShardArmed
		if gate != nil && startable(gate) && !stays {
			gates = append(gates, gate)
		}
	}
	return gates
}

// retracting returns every shard of a job that a node may still start.
func retracting(v *fsm.View, key model.JobKey) []*model.Shard {
	var shards []*model.Shard
	for run := range v.ActiveRuns(key) {
		for s := range v.Shards(run.ID) {
			if startable(s) {
				shards = append(shards, s)
			}
		}
	}
	return shards
}

// startable: a node holds it and has not said that it never started it.
func startable(s *model.Shard) bool {
	return s.State == model.ShardArmed || s.State == model.ShardRetracting
}

// unsettled says what a pause or a delete still waits for.
func unsettled(v *fsm.View, what string, key model.JobKey, open func(*fsm.View, model.JobKey) []*model.Shard) error {
	left := open(v, key)
	var names []string
	for _, s := range left {
		names = append(names, fmt.Sprintf("run %s task %s (%s on node %s)", s.RunID, s.Task, s.State, v.NodeName(s.Current.Node)))
	}
	err := fmt.Errorf("job %s is %s, but %d starts that were already assigned to nodes were %w: %s",
		key, what, len(left), respond.ErrTimeout, respond.Few(names))
	i := slices.IndexFunc(left, func(s *model.Shard) bool { return query.WaitsForNode(v, s) })
	if i < 0 {
		return err
	}
	node := v.NodeName(left[i].Current.Node)
	return respond.NewError(http.StatusGatewayTimeout, api.CodeTimeout, fmt.Sprintf(
		"%v; the task has on_node_loss = \"wait\": bring node %s back, or run rota node confirm-dead %s if its machine is off", err, node, node))
}

package runs

import (
	"fmt"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/redo"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// partRequest asks for a run of some tasks of a job.
type partRequest struct {
	redo.Part
	// repeats is the run whose work the part repeats. It is nil for a side run of "rota run".
	repeats *model.Run
}

// partOf returns the part that a request to start a run names, or nil.
func partOf(body *api.StartRun) (_ *partRequest, err error) {
	part := model.RunPart{Only: len(body.Tasks) > 0}
	switch {
	case part.Only && len(body.FromTasks) > 0:
		return nil, respond.BadRequest("tasks runs only the named tasks, and from_tasks also their dependents: give one of them")
	case part.Only:
		part.Tasks, err = decode.TaskNames("tasks", body.Tasks)
	case len(body.FromTasks) > 0:
		part.Tasks, err = decode.TaskNames("from_tasks", body.FromTasks)
	case body.Keep:
		return nil, respond.BadRequest("keep concerns the tasks that are left out, so it requires tasks or from_tasks")
	default:
		return nil, nil
	}
	if body.At != "" {
		return nil, respond.BadRequest("a run of some tasks cannot be delayed, because its inputs may be gone by then")
	}
	return &partRequest{Part: redo.Part{RunPart: part, Keep: body.Keep}}, err
}

// isThatOf reports whether a run is for the part. p may be nil.
func (p *partRequest) isThatOf(run *model.Run) bool {
	if p == nil || run.Part == nil {
		return p == nil && run.Part == nil
	}
	return p.Only == run.Part.Only && slices.Equal(p.Tasks, run.Part.Tasks)
}

// plan adds the part to a command that is otherwise complete.
func (p *partRequest) plan(s *report.State, cmd *fsm.StartRun) (err error) {
	if cmd.Version == uncheckedVersion {
		return nil
	}
	v, planner := s.View, s.RedoPlanner()
	if err := v.Settings().CheckFeature(model.FeatureRunParts); err != nil {
		return err
	}
	if p.repeats == nil {
		spec := v.Version(cmd.Job, cmd.Version).Spec()
		params, _ := spec.ResolveLoggedParams(spec.WithScheduleParams(cmd.Params, cmd.Schedules)) // checkRun has checked them
		cmd.For = nil
		cmd.Part, err = planner.SidePart(cmd.Job, params, cmd.Time, p.Part)
		return err
	}
	source := p.repeats
	if t := source.FireTime(); t != 0 && !source.Side { // a later run for the time has newer results
		if latest := v.Run(fsm.LatestRun(v.Fire(cmd.Job, t), v.Backfill(cmd.Job, t)).RunID); latest != nil {
			source = latest
		}
	} else {
		cmd.For = nil
	}
	cmd.Part, err = planner.PartOfRun(cmd.Job, source, p.Part)
	return err
}

// partOfSuccess returns the request for a new run if a retry names some tasks of a run that has succeeded. Otherwise the request
// has no part.
func (a *API) partOfSuccess(r *http.Request, body *api.RetryRun) (runRequest, paramSource, error) {
	v, c := a.Store.Read(), auth.CallerOf(r)
	id, _ := lookup.FindRun(v, r.PathValue("id")) // the retry reports an unknown run
	run := v.Run(id)
	switch {
	case run == nil || run.State != model.RunSucceeded || len(body.FromTasks) == 0:
		return runRequest{}, nil, nil
	case len(body.MarkDone) > 0:
		return runRequest{}, nil, fmt.Errorf("%w: run %s has succeeded, so there is nothing to mark as done", model.ErrConflict, run.ID)
	case run.Caller != nil:
		return runRequest{}, nil, fmt.Errorf(`%w: run %s was called by another run: use "rota retry %s --from-task %s"`,
			model.ErrConflict, run.ID, run.UpstreamRunID, run.Caller.Task)
	case run.Masked != nil || run.Origin != "":
		return runRequest{}, nil, fmt.Errorf(`%w: run %s has secret params or belongs to one node, which a new run would not: use "rota run %s --from-task TASK"`,
			model.ErrConflict, run.ID, run.JobKey())
	}
	request := runRequest{
		StartRun: fsm.StartRun{Job: run.JobKey()}, runTime: run.RunTime().Seconds(), nodes: run.Selection.Chosen(),
		part: &partRequest{Part: redo.Part{RunPart: model.RunPart{Tasks: body.FromTasks}, Keep: body.Keep}, repeats: run},
	}
	return request, func(spec *model.JobSpec) (map[string]string, error) {
		if name := run.GoneParam(spec); name != "" {
			return nil, fmt.Errorf(`%w: run %s was given the param %q, which the job no longer has: to run without it, use "rota run %s --from-task TASK"`,
				model.ErrConflict, run.ID, name, run.JobKey())
		}
		return paramsOfRetry(c, v.Spec(run), spec, run)
	}, nil
}

// describePart answers with the tasks that a request for a part would run.
func (a *API) describePart(w http.ResponseWriter, r *http.Request, request runRequest, params paramSource) error {
	v := a.Store.Read()
	if v.Job(request.Job) == nil {
		return model.Reason("no_job").Errorf("job %s: %w", request.Job, model.ErrNotFound)
	}
	cmd, err := a.commandFor(r, v, &request, params, "", a.Clock())
	if err != nil {
		return err
	}
	return respond.JSONAt(w, http.StatusOK, v.Index(), (&redo.Planner{View: v}).DescribePart(cmd.Job, cmd.Part))
}

// PlanRun serves POST /v1/jobs/{name}/run/plan.
func (a *API) PlanRun(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
	request, params, err := a.decodeStart(r, key)
	switch {
	case err != nil:
		return err
	case request.part == nil:
		return respond.BadRequest("every task runs unless the request has tasks or from_tasks, so it has no plan")
	}
	return a.describePart(w, r, request, params)
}

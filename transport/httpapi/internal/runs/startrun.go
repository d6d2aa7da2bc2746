package runs

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"math"
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/redo"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// StartRun serves POST /v1/jobs/{name}/run.
func (a *API) StartRun(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
	request, params, err := a.decodeStart(r, key)
	if err != nil {
		return err
	}
	return a.serveRun(w, r, request, params, http.StatusCreated)
}

func (a *API) decodeStart(r *http.Request, key model.JobKey) (runRequest, paramSource, error) {
	var body api.StartRun
	if err := decode.Body(r, &body); err != nil {
		return runRequest{}, nil, err
	}
	given, badParams := decode.Params(body.Params)
	nodes, badNodes := decode.NodeSelection(body.Nodes)
	part, badPart := partOf(&body)
	request := runRequest{StartRun: fsm.StartRun{Job: key, Again: body.Again}, runTime: body.Time, startAt: body.At, nodes: nodes, part: part}
	// A runner may cancel only its own runs, so its run must not replace another.
	request.Queue = !auth.CallerOf(r).IsOperatorOf(key.Namespace) && a.Store.Read().Settings().Supports(model.FeatureQueuedRequests)
	return request, func(*model.JobSpec) (map[string]string, error) { return given, nil }, cmp.Or(badParams, badNodes, badPart, a.limitRunner(r, key, &body))
}

// serveRun starts a run, and answers with it.
func (a *API) serveRun(w http.ResponseWriter, r *http.Request, request runRequest, params paramSource, status int) error {
	started, err := a.awaitRun(r, request, params)
	if err != nil {
		return err
	}
	return started.answer(w, a.Store.Read(), status)
}

// limitRunner refuses what only an operator may ask of a job. It also makes the idempotency key of a runner its own, so that
// it cannot read the run of another person by guessing that key.
func (a *API) limitRunner(r *http.Request, key model.JobKey, body *api.StartRun) error {
	caller, job := auth.CallerOf(r), a.Store.Read().Job(key)
	switch {
	case caller.IsOperatorOf(key.Namespace):
		return nil
	case body.Time != "" || body.Again:
		return respond.Forbidden("%s is a runner of job %s, and only an operator may run it for another time", caller.Subject(), key)
	case len(body.FromTasks)+len(body.Tasks) > 0:
		return respond.Forbidden("%s is a runner of job %s, and only an operator may run a part of it", caller.Subject(), key)
	case job != nil && job.Idle():
		return model.Reason("job_idle").Errorf("%w: job %s is paused or in shadow mode, so only an operator may start it: ask the job's owners", model.ErrConflict, key)
	}
	if given := r.Header.Get(IdempotencyHeader); given != "" {
		r.Header.Set(IdempotencyHeader, fmt.Sprintf("%x", sha256.Sum256([]byte(caller.Name+"\x00"+given))))
	}
	return nil
}

// runRequest is a request for a run before it has been checked against a version of its job.
type runRequest struct {
	// StartRun has the job and the origin.
	fsm.StartRun
	// runTime and startAt are the fields time and at of the request. Their meaning depends on the job's time zone.
	runTime, startAt string
	// dayEnd is the end of the day, if runTime is a date.
	dayEnd model.Time
	// nodes limits the run to some nodes. It may be nil.
	nodes *model.NodeSelection
	// part limits the run to some tasks. It may be nil.
	part *partRequest
	// key is the idempotency key. If it is empty, awaitRun takes it from the header.
	key string
	// refusedAt is the time of an earlier request with the same key, if its run was refused.
	refusedAt model.Time
}

// paramSource returns the values that a request gives to a version of its job.
type paramSource func(*model.JobSpec) (map[string]string, error)

// retryLatest starts a new run of the job's current version that repeats a run, with its origin and its parameters.
// keep is as in [redo.Part].
func (a *API) retryLatest(w http.ResponseWriter, r *http.Request, keep bool) error {
	v := a.Store.Read()
	id, err := lookup.FindRun(v, r.PathValue("id"))
	if err != nil {
		return err
	}
	old, err := v.OpenRun(v.Run(id))
	if err != nil {
		return err
	}
	request := runRequest{StartRun: fsm.StartRun{Job: old.JobKey(), RetryOf: id, Masked: old.Masked}, nodes: old.Selection.Chosen()}
	if old.Part != nil {
		request.part = &partRequest{Part: redo.Part{RunPart: *old.Part, Keep: keep}, repeats: old}
	} else if keep {
		return respond.BadRequest("latest starts a new run of all tasks, so there is nothing to keep")
	}
	return a.serveRun(w, r, request, func(spec *model.JobSpec) (map[string]string, error) {
		return paramsOfRetry(auth.CallerOf(r), v.Spec(old), spec, old)
	}, http.StatusOK)
}

// startedRun is the result of a request for a run.
type startedRun struct {
	*model.Run
	index uint64
	// repeated is true if an earlier request with the same idempotency key has created the run.
	repeated bool
	// warnings is set only for an ad hoc command.
	warnings []string
	// archive is a view that has the run, if that has left memory.
	archive *fsm.View
}

func (s startedRun) answer(w http.ResponseWriter, v *fsm.View, status int) error {
	v = cmp.Or(s.archive, v)
	row, _ := runOf(v, v, s.Run, false)
	explainTasks(v, &row)
	row.Repeated, row.Warnings = s.repeated, s.warnings
	return respond.JSONAt(w, status, max(s.index, v.Index()), row)
}

// awaitRun starts a run and returns it once it is known not to be refused.
func (a *API) awaitRun(r *http.Request, request runRequest, params paramSource) (startedRun, error) {
	request.key = cmp.Or(request.key, r.Header.Get(IdempotencyHeader))
	if earlier, err := a.recallRun(&request, params); err != nil || earlier.repeated {
		return earlier, err
	}
	cmd, index, err := a.proposeRun(r, request, params)
	if err != nil {
		return startedRun{}, err
	}
	if err := a.awaitRelease(r, cmd.ID); err != nil {
		return startedRun{}, err
	}
	v := a.Store.Read()
	run := v.Run(cmd.ID)
	if run == nil {
		return startedRun{}, model.Reason("no_run").Errorf("run %s: %w", cmd.ID, model.ErrNotFound) // its job was deleted meanwhile
	}
	started := startedRun{Run: run, index: index}
	if request.key != "" {
		// Of two concurrent requests, the second learns only now that the run is not its own.
		started.repeated = cmd.Version == uncheckedVersion || run.CreatedAt != cmd.At
	}
	if started.repeated {
		if err := checkSameRequest(v, run, &request, params); err != nil {
			return startedRun{}, err
		}
	}
	return started, refusal(v, run)
}

const (
	// versionRaces is how often a run is proposed again because its job was changed
	// between the check of its params and the log.
	versionRaces = 3
	// uncheckedVersion is one that no job has. A request that names it can find the run that
	// it repeats, but begins none.
	uncheckedVersion = math.MaxUint64
)

// proposeRun checks a run's params, patterns included, which Apply leaves out,
// and proposes it for the version that they were checked against.
func (a *API) proposeRun(r *http.Request, request runRequest, params paramSource) (*fsm.StartRun, uint64, error) {
	at, key := a.Clock(), request.Job
	for range versionRaces {
		v := a.Store.Read()
		id, err := manualRunID(v.Job(key), request.key, request.Call, at)
		if err != nil {
			return nil, 0, err
		}
		cmd, err := a.commandFor(r, v, &request, params, id, at)
		if err != nil {
			return nil, 0, err
		}
		if err := cmp.Or(request.addKey(v, cmd, a.Limits.Keys), v.SealStart(cmd)); err != nil {
			return nil, 0, err
		}
		_, index, err := a.Propose(r, model.OpStartRun, cmd)
		if job := a.Store.Read().Job(key); !errors.Is(err, model.ErrConflict) || job != nil && job.Version == cmd.Version {
			return cmd, index, err
		}
	}
	return nil, 0, fmt.Errorf("%w: job %s kept changing while its run was being started: repeat the request", model.ErrConflict, key)
}

// commandFor checks a request against the state v, and returns its command.
func (a *API) commandFor(r *http.Request, v *fsm.View, request *runRequest, params paramSource, id string, at model.Time) (cmd *fsm.StartRun, err error) {
	cmd = new(request.StartRun)
	cmd.At, cmd.ID = at, id
	if err := checkRun(auth.CallerOf(r), v, cmd, params); err != nil {
		return nil, err
	}
	if err := cmp.Or(request.setTimes(v, cmd), request.selectNodes(v, cmd)); err != nil {
		return nil, err
	}
	switch {
	case cmd.Time != 0:
		err = a.Lookup.State(v).SetTimeOfRun(cmd, request.dayEnd)
	case cmd.RetryOf != "":
		cmd.Schedules, err = a.Lookup.State(v).SchedulesOfRetry(v.Run(cmd.RetryOf))
	}
	if err == nil && request.part != nil {
		s := a.Lookup.State(v)
		s.Language = decode.AcceptedLanguage(r)
		err = request.part.plan(s, cmd)
	}
	if err == nil && cmd.For != nil {
		err = a.Lookup.State(v).CheckRunForTime(cmd)
	}
	return cmd, err
}

// checkRun gives a command its params, having checked them, and the version of its job that they were checked against.
func checkRun(c *auth.Caller, v *fsm.View, cmd *fsm.StartRun, params paramSource) (err error) {
	job, old := v.Job(cmd.Job), v.Run(cmd.ID)
	if job == nil || old != nil && !old.Refused() { // a repeat: it is what it was
		cmd.Version = uncheckedVersion
		return nil
	}
	spec := v.Version(cmd.Job, job.Version).Spec()
	if cmd.Params, err = params(spec); err != nil {
		return err
	}
	if _, err := spec.ResolveParams(cmd.Params); err != nil {
		return err
	}
	cmd.Version = job.Version
	cmd.Trusted = c.IsAdmin() && len(cmd.Params) > 0 && !cmd.Call && cmd.RetryOf == ""
	return c.MayGive(spec, cmd.Params)
}

// awaitRelease waits for a run to wait for no other. One that still does when the
// time is up has been accepted all the same: its waits_for says so.
func (a *API) awaitRelease(r *http.Request, id string) error {
	_, err := a.Holds(r, a.Limits.Release, func(v *fsm.View) bool {
		run := v.Run(id)
		return run == nil || len(run.WaitsFor) == 0
	})
	return err
}

// overlapping is the error for a run that could not start because of another one, which it
// names.
func overlapping(v *fsm.View, refused *model.Run) error {
	for other := range v.Rivals(refused.JobKey(), refused.OverlapGroup) {
		if other.Opened {
			return model.Reason("run_overlaps").Errorf("job %s, run %s: %w", refused.JobKey(), other.ID, model.ErrOverlap)
		}
	}
	return fmt.Errorf("job %s: %w", refused.JobKey(), model.ErrOverlap)
}

// refusal tells a run that was accepted and then could not start from one that
// did.
func refusal(v *fsm.View, run *model.Run) error {
	if run.State != model.RunCancelled || run.Opened {
		return nil
	}
	switch run.Reason {
	case model.ReasonOverlap:
		return overlapping(v, run)
	case model.ReasonPaused:
		return fmt.Errorf("%w: job %s was paused before run %s could start", model.ErrConflict, run.JobKey(), run.ID)
	}
	return nil
}

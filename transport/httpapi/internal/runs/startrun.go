package runs

import (
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"math"
	"net/http"

	"github.com/oklog/ulid/v2"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// IdempotencyHeader makes a repeat of POST run safe: the same key gives the same
// run, for as long as the run is kept.
const IdempotencyHeader = "Idempotency-Key"

const maxIdempotencyKey = 256

// StartRun serves POST /v1/jobs/{name}/run.
func (a *API) StartRun(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
	var body api.StartRun
	if err := decode.Body(r, &body); err != nil {
		return err
	}
	given, err := decode.Params(body.Params)
	if err != nil {
		return err
	}
	run, index, err := a.awaitRun(r, runRequest{
		StartRun: fsm.StartRun{Job: key, Again: body.Again}, runTime: body.Time, startAt: body.At,
	}, func(*model.JobSpec) (map[string]string, error) { return given, nil })
	if err != nil {
		return err
	}
	return answerRun(w, a.Store.Read(), run, http.StatusCreated, index)
}

// runRequest is a request for a run before it has been checked against a version of its job.
type runRequest struct {
	// StartRun has the job and the origin.
	fsm.StartRun
	// runTime and startAt are the fields time and at of the request. Their meaning depends on the job's time zone.
	runTime, startAt string
	// dayEnd is the end of the day, if runTime is a date.
	dayEnd model.Time
}

// paramSource returns the values that a request gives to a version of its job.
type paramSource func(*model.JobSpec) (map[string]string, error)

// retryLatest starts a new run of the job's current version that repeats a run, with its origin and its parameters.
func (a *API) retryLatest(w http.ResponseWriter, r *http.Request) error {
	v := a.Store.Read()
	id, err := lookup.FindRun(v, r.PathValue("id"))
	if err != nil {
		return err
	}
	old, err := v.OpenRun(v.Run(id))
	if err != nil {
		return err
	}
	request := runRequest{StartRun: fsm.StartRun{Job: old.JobKey(), RetryOf: id, Masked: old.Masked}}
	run, index, err := a.awaitRun(r, request, func(spec *model.JobSpec) (map[string]string, error) {
		return paramsOfRetry(auth.CallerOf(r), v.Spec(old), spec, old)
	})
	if err != nil {
		return err
	}
	return answerRun(w, a.Store.Read(), run, http.StatusOK, index)
}

// awaitRun starts a run and returns it once it is known not to be refused.
func (a *API) awaitRun(r *http.Request, request runRequest, params paramSource) (*model.Run, uint64, error) {
	id, index, err := a.proposeRun(r, request, params)
	if err != nil {
		return nil, 0, err
	}
	if err := a.awaitRelease(r, id); err != nil {
		return nil, 0, err
	}
	v := a.Store.Read()
	run := v.Run(id)
	if run == nil {
		return nil, 0, fmt.Errorf("run %s: %w", id, model.ErrNotFound) // its job was deleted meanwhile
	}
	return run, index, refusal(v, run)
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
func (a *API) proposeRun(r *http.Request, request runRequest, params paramSource) (string, uint64, error) {
	at, key := a.Clock(), request.Job
	for range versionRaces {
		v := a.Store.Read()
		id, err := manualRunID(v.Job(key), r.Header.Get(IdempotencyHeader), request.Call, at)
		if err != nil {
			return "", 0, err
		}
		cmd := new(request.StartRun)
		cmd.At, cmd.ID = at, id
		if err := checkRun(auth.CallerOf(r), v, cmd, params); err != nil {
			return "", 0, err
		}
		if err := request.setTimes(v, cmd); err != nil {
			return "", 0, err
		}
		if cmd.Time != 0 {
			if err := a.Lookup.State(v).SetTimeOfRun(cmd, request.dayEnd); err != nil {
				return "", 0, err
			}
		}
		if cmd.RetryOf != "" {
			cmd.Schedules, err = a.Lookup.State(v).SchedulesOfRetry(v.Run(cmd.RetryOf))
			if err != nil {
				return "", 0, err
			}
		}
		if err := v.SealStart(cmd); err != nil {
			return "", 0, err
		}
		_, index, err := a.Propose(r, model.OpStartRun, cmd)
		if job := a.Store.Read().Job(key); !errors.Is(err, model.ErrConflict) || job != nil && job.Version == cmd.Version {
			return id, index, err
		}
	}
	return "", 0, fmt.Errorf("%w: job %s kept changing while its run was being started: repeat the request", model.ErrConflict, key)
}

// checkRun gives a command its params, having checked them, and the version of its job that they were checked against.
func checkRun(c *auth.Caller, v *fsm.View, cmd *fsm.StartRun, params paramSource) (err error) {
	job, old := v.Job(cmd.Job), v.Run(cmd.ID)
	if job == nil || old != nil && !old.Refused() { // a repeat: it is what it was
		cmd.Version = uncheckedVersion
		return nil
	}
	spec := v.Version(cmd.Job, job.Version).Spec()
	if cmd.Call {
		if err := spec.CheckCallable(); err != nil {
			return err
		}
	}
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
			return fmt.Errorf("job %s, run %s: %w", refused.JobKey(), other.ID, model.ErrOverlap)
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

// manualRunID returns the identity of a manual run of a job, nil if there is none.
// With an idempotency key it is a function of the key, so that the log itself
// refuses to make it twice, and of the job's making: a job that was deleted and
// applied anew has forgotten its runs, and none of the new ones may be taken for
// an old one, by a report that comes late or by an attempt's key.
func manualRunID(job *model.Job, key string, call bool, at model.Time) (string, error) {
	if len(key) > maxIdempotencyKey {
		return "", respond.BadRequest("%s has %d bytes; at most %d", IdempotencyHeader, len(key), maxIdempotencyKey)
	}
	var id ulid.ULID
	if key != "" && job != nil {
		if call {
			key = "\x00" + key // no header has that: a caller cannot take the key of a person's run
		}
		sum := sha256.Sum256(fmt.Appendf(nil, "%s\x00%s\x00%d\x00%s", job.Namespace, job.Name, job.CreateIndex, key))
		copy(id[:], sum[:])
		return id.String(), nil
	}
	if err := id.SetTime(ulid.Timestamp(at.Time())); err != nil {
		return "", fmt.Errorf("cluster time %s: %w", at, err)
	}
	_, _ = rand.Read(id[6:]) // it never fails
	return id.String(), nil
}

func answerRun(w http.ResponseWriter, v *fsm.View, run *model.Run, status int, index uint64) error {
	row, _ := runOf(v, v, run, false)
	return respond.JSONAt(w, status, max(index, v.Index()), row)
}

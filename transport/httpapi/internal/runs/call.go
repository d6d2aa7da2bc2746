package runs

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"unicode"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

const callRepeated = "an earlier call had the same " + IdempotencyHeader + ", so no new run was started"

// CallJob serves POST /v1/jobs/{name}/call. A caller may not read runs, so the response contains only the run's ID and
// the values that the request has set.
func (a *API) CallJob(w http.ResponseWriter, r *http.Request) error {
	key, err := decode.JobKeyOf(r)
	if err = cmp.Or(err, auth.CallerOf(r).MayCall(r, key)); err != nil {
		return err
	}
	data, err := io.ReadAll(r.Body)
	body := parseCallBody(data)
	body.signed = auth.CallerOf(r).Kind == model.ActorSignature
	body.git = gitEventOf(r, body, data)
	if err != nil {
		err = decode.BodyError(err)
	} else {
		err = a.serveCall(w, r, key, body)
	}
	if err != nil {
		return a.refuseCall(w, r, key, body, err)
	}
	return nil
}

// refuseCall adds a refused call to the history, because Git services do not alert anyone to failures. It responds to
// their events with status 200, because GitLab disables a webhook after a few errors. In other cases it returns err.
func (a *API) refuseCall(w http.ResponseWriter, r *http.Request, key model.JobKey, body *callBody, err error) error {
	status, answer, known := respond.AnswerOf(err)
	if !known || status >= http.StatusInternalServerError || a.Store.Read().Job(key) == nil {
		return err
	}
	reason := answer.Message
	if status == http.StatusBadRequest || status == http.StatusUnprocessableEntity { // the message may quote a password
		reason = "its body or its params are not valid; the response says why"
	}
	a.RecordCall(r, a.noteOf(key, body, reason))
	if body.git == nil || body.isTest() { // a test must show that the webhook is set up incorrectly
		return err
	}
	a.NoteRefusedCall(r, auth.CallerOf(r), err)
	return respond.JSON(w, http.StatusOK, api.Called{Job: key, Ignored: answer.Message})
}

// noteOf returns the record of a call that has started no run.
func (a *API) noteOf(key model.JobKey, body *callBody, reason string) *fsm.NoteRefusedCall {
	note := &fsm.NoteRefusedCall{At: a.Clock(), Job: key, Reason: reason}
	if body.git != nil {
		note.Ref = model.ClipWhole(strings.Join(strings.FieldsFunc(body.text(refParam), unicode.IsControl), " "), model.MaxErrorText)
	}
	return note
}

func (a *API) serveCall(w http.ResponseWriter, r *http.Request, key model.JobKey, body *callBody) error {
	for name := range r.URL.Query() {
		if name != "namespace" { // the run would have the default in place of what was meant
			return respond.BadRequest("%.64q is in the URL, but a call takes its params from the body, as with curl -d NAME=VALUE", name)
		}
	}
	if body.git != nil {
		return a.serveGitEvent(w, r, key, body)
	}
	called, index, err := a.startCall(r, runRequest{StartRun: fsm.StartRun{Job: key, Call: true}}, body)
	if err != nil {
		return err
	}
	if called.Repeated {
		called.Warnings = []string{callRepeated}
	}
	return respond.JSONAt(w, http.StatusCreated, index, called)
}

// startCall starts the run of a call, and returns the response and its log index.
func (a *API) startCall(r *http.Request, request runRequest, body *callBody) (api.Called, uint64, error) {
	called := api.Called{Job: request.Job}
	started, err := a.awaitRun(r, request, func(spec *model.JobSpec) (_ map[string]string, err error) {
		var given map[string]string
		given, called.Warnings, err = body.params(spec)
		var shown model.Run // a Git service keeps the response in its log of deliveries
		shown.SetParams(given, spec.MaskSensitive(given, nil))
		called.Params = shown.Params
		return given, err
	})
	if err != nil {
		return called, 0, err
	}
	called.RunID, called.Repeated, called.Held = started.ID, started.repeated, started.Held
	if started.repeated {
		called.Params, called.Warnings = nil, nil
	}
	return called, started.index, nil
}

func (a *API) serveGitEvent(w http.ResponseWriter, r *http.Request, key model.JobKey, body *callBody) error {
	v := a.Store.Read()
	job := v.Job(key)
	if job == nil || job.Deleting {
		return model.Reason("no_job").Errorf("job %s: %w", key, model.ErrNotFound)
	}
	spec := v.Version(key, job.Version).Spec()
	if err := spec.CheckCallable(); err != nil {
		return err
	}
	if reason := body.whyIgnored(spec.CallTrigger()); reason != "" {
		return a.ignoreEvent(w, r, body, api.Called{Job: key, Ignored: reason, Warnings: stateWarnings(job)})
	}
	runKey, earlier := a.keyOfEvent(v, job, body.git)
	if earlier != "" {
		return a.ignoreEvent(w, r, body, repeatOf(key, earlier))
	}
	if body.deletesRef() {
		body.event[deletedParam] = json.RawMessage("true") // only GitHub sends this field
	}
	called, index, err := a.startCall(r, runRequest{StartRun: fsm.StartRun{Job: key, Call: true, Hold: true}, key: runKey}, body)
	switch {
	case err != nil:
		return err
	case called.Repeated:
		return a.ignoreEvent(w, r, body, repeatOf(key, called.RunID))
	}
	return respond.JSONAt(w, http.StatusCreated, index, called)
}

func repeatOf(job model.JobKey, runID string) api.Called {
	return api.Called{Job: job, RunID: runID, Repeated: true, Ignored: fmt.Sprintf("the same event has already started run %s", runID)}
}

// ignoreEvent responds to an event that is not meant to start a run, and records it.
func (a *API) ignoreEvent(w http.ResponseWriter, r *http.Request, body *callBody, called api.Called) error {
	if note := a.noteOf(called.Job, body, called.Ignored); a.IsNews(note) {
		a.RecordCall(r, note)
	}
	return respond.JSON(w, http.StatusOK, called)
}

// stateWarnings describes the states of a job in which no event starts a run at once.
func stateWarnings(job *model.Job) (warnings []string) {
	if job.Paused {
		warnings = append(warnings, "the job is paused, so its runs wait until it is resumed")
	}
	if job.Shadow {
		warnings = append(warnings, "the job is in shadow mode, so calls are refused until it is released")
	}
	return warnings
}

package runs

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"unicode"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

const (
	// deletedParam is the param with which a call trigger asks for the pushes that delete a branch or a tag.
	deletedParam    = "deleted"
	deletionIgnored = `the push deletes a branch or a tag, so no run was started: add "` + deletedParam + `" to the trigger's params to receive such pushes`
	callRepeated    = "an earlier call had the same " + IdempotencyHeader + ", so no new run was started"
)

// CallJob serves POST /v1/jobs/{name}/call. A caller may not read runs, so the response contains only the run's ID and
// the values that the request has set.
func (a *API) CallJob(w http.ResponseWriter, r *http.Request) error {
	key, err := decode.JobKeyOf(r)
	if err = cmp.Or(err, auth.CallerOf(r).MayCall(r, key)); err != nil {
		return err
	}
	data, err := io.ReadAll(r.Body)
	body := parseCallBody(data)
	body.fromGit = cmp.Or(r.Header.Get("X-GitHub-Event"), r.Header.Get("X-Gitlab-Event"), r.Header.Get("X-Gitea-Event")) != ""
	if err != nil {
		err = decode.BodyError(err)
	} else {
		err = a.serveCall(w, r, key, body)
	}
	a.recordRefusal(r, key, body, err)
	return err
}

// recordRefusal adds a call to the history if err refuses it. Otherwise only the sender would know, and a Git service tells
// nobody.
func (a *API) recordRefusal(r *http.Request, key model.JobKey, body *callBody, err error) {
	if err == nil {
		return
	}
	status, answer, known := respond.AnswerOf(err)
	if !known || status >= http.StatusInternalServerError || a.Store.Read().Job(key) == nil {
		return
	}
	cmd := &fsm.NoteRefusedCall{At: a.Clock(), Job: key, Reason: answer.Message}
	if status == http.StatusBadRequest || status == http.StatusUnprocessableEntity { // the message may quote a password
		cmd.Reason = fmt.Sprintf("its body or its params are not valid; the response with status %d says why", status)
	}
	if body.fromGit && json.Unmarshal(body.event["ref"], &cmd.Ref) == nil {
		cmd.Ref = model.ClipWhole(strings.Join(strings.FieldsFunc(cmd.Ref, unicode.IsControl), " "), model.MaxErrorText)
	}
	if _, _, err := a.Propose(r, model.OpNoteRefusedCall, cmd); err != nil {
		a.Logger.Warn("a refused call could not be recorded, so the history lacks it", "job", key, "error", err)
	}
}

func (a *API) serveCall(w http.ResponseWriter, r *http.Request, key model.JobKey, body *callBody) error {
	for name := range r.URL.Query() {
		if name != "namespace" { // the run would have the default in place of what was meant
			return respond.BadRequest("%.64q is in the URL, but a call takes its params from the body, as with curl -d NAME=VALUE", name)
		}
	}
	if isTestDelivery(r.Header, body) {
		return a.acknowledgeTest(w, key)
	}
	if deletesRef(body) {
		if a.ignoresDeletions(key) {
			return respond.JSON(w, http.StatusOK, api.Called{Job: key, Ignored: deletionIgnored})
		}
		body.event[deletedParam] = json.RawMessage("true") // only GitHub sends this field
	}
	called := api.Called{Job: key}
	started, err := a.awaitRun(r, runRequest{StartRun: fsm.StartRun{Job: key, Call: true, Hold: body.fromGit}}, func(spec *model.JobSpec) (_ map[string]string, err error) {
		var given map[string]string
		given, called.Warnings, err = body.params(spec)
		var shown model.Run // a Git service keeps the response in its log of deliveries
		shown.SetParams(given, spec.MaskSensitive(given, nil))
		called.Params = shown.Params
		return given, err
	})
	if err != nil {
		return err
	}
	called.RunID, called.Repeated, called.Held = started.ID, started.repeated, started.Held
	if started.repeated {
		called.Params, called.Warnings = nil, []string{callRepeated}
	}
	return respond.JSONAt(w, http.StatusCreated, started.index, called)
}

// isTestDelivery reports whether a service has sent the request only to test the webhook. GitHub sends the event ping.
// Gitea sends a push that leaves its branch at the same commit, which no real push does. GitLab repeats a real event.
func isTestDelivery(header http.Header, body *callBody) bool {
	if header.Get("X-GitHub-Event") == "ping" {
		return true
	}
	before, after := body.event["before"], body.event["after"]
	return header.Get("X-Gitea-Event") == "push" && before != nil && string(before) == string(after)
}

// deletesRef reports whether the request is a push that deletes a branch or a tag. Its new commit consists of zeros.
func deletesRef(body *callBody) bool {
	var after string
	return body.fromGit && json.Unmarshal(body.event["after"], &after) == nil && after != "" && strings.Trim(after, "0") == ""
}

// ignoresDeletions reports whether a job can be called, but has not asked for the pushes that delete a branch or a tag.
func (a *API) ignoresDeletions(key model.JobKey) bool {
	v := a.Store.Read()
	job := v.Job(key)
	if job == nil || job.Deleting {
		return false
	}
	trigger := v.Version(key, job.Version).Spec().CallTrigger()
	return trigger != nil && !slices.Contains(trigger.Params, deletedParam)
}

// acknowledgeTest responds to a test delivery without starting a run. It fails if the webhook is set up incorrectly, and
// warns about a state of the job in which calls are refused.
func (a *API) acknowledgeTest(w http.ResponseWriter, key model.JobKey) error {
	v := a.Store.Read()
	job := v.Job(key)
	if job == nil || job.Deleting {
		return model.Reason("no_job").Errorf("job %s: %w", key, model.ErrNotFound)
	}
	if err := v.Version(key, job.Version).Spec().CheckCallable(); err != nil {
		return err
	}
	called := api.Called{Job: key, Ignored: "the request only tests the webhook, so no run was started"}
	if job.Paused {
		called.Warnings = append(called.Warnings, "the job is paused, so its runs wait until it is resumed")
	}
	if job.Shadow {
		called.Warnings = append(called.Warnings, "the job is in shadow mode, so calls are refused until it is released")
	}
	return respond.JSON(w, http.StatusOK, called)
}

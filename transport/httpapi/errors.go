package httpapi

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
)

// Codes that only this package gives.
const (
	// CodeBusy: as many requests of this kind as are allowed are waiting.
	CodeBusy = "busy"
	// CodeMethod: the path is there, but not with this method.
	CodeMethod = "method_not_allowed"
)

var (
	errBusy    = errors.New("too many requests of this kind are waiting")
	errTimeout = errors.New("not settled in time")
	errNoLog   = errors.New("no part of the log is kept elsewhere")
	errStopped = errors.New("the node is shutting down")
	errNoNode  = errors.New("not found")
	errNoSave  = errors.New("no backup without a leader")
)

// row says how a failure is answered.
type row struct {
	err    error
	status int
	code   string
	// advice says what to do. It follows the error's own text, or, where that
	// would show what is no client's business, stands alone.
	advice string
	alone  bool
}

// adviceNoMajority is the way out if no leader will ever come.
const adviceNoMajority = "if most voting nodes are gone for good, make a new cluster of one that is left, with \"rota recover\" on its machine"

// table is the one mapping from failures to answers. The first match counts.
var table = []row{
	{model.ErrUnknownFate, http.StatusGatewayTimeout, api.CodeUnknownFate,
		"the answer of the leader was lost: the change may or may not have happened; look, or repeat the request (POST run with the same Idempotency-Key)", true},
	{errNoSave, http.StatusServiceUnavailable, api.CodeNoLeader,
		"the cluster has no leader at the moment, and only a leader knows all that was acknowledged; try again in a second; " +
			"\"rota backup save --stale\" saves what this node has; " + adviceNoMajority, true},
	{transport.ErrNoLeader, http.StatusServiceUnavailable, api.CodeNoLeader,
		"the cluster has no leader at the moment, nothing was changed; try again in a second; if it stays so, most voting nodes are out of reach: see the logs of the agents; " + adviceNoMajority, true},
	{transport.ErrLoop, http.StatusServiceUnavailable, api.CodeNoLeader,
		"the nodes disagree about who leads, nothing was changed; try again in a second", true},
	{transport.ErrUnreachable, http.StatusServiceUnavailable, api.CodeUnreachable,
		"the node that must answer this cannot be reached, nothing was changed; try again, and see GET /v1/nodes", true},
	{transport.ErrMisdirected, http.StatusMisdirectedRequest, api.CodeUnreachable, "the caller looks for that node elsewhere", false},
	{transport.ErrPlain, http.StatusForbidden, api.CodeTLSRequired,
		"use https with a token, which an admin makes with \"rota token create\": the rota program takes it from $ROTA_TOKEN, and uses TLS by itself", false},
	{model.ErrTooLarge, http.StatusRequestEntityTooLarge, api.CodeTooLarge, "send less at once", false},
	{model.ErrDeleting, http.StatusConflict, api.CodeDeleting, "wait until its last run has ended, then apply it again", false},
	{model.ErrOverlap, http.StatusConflict, api.CodeOverlap, "wait for that run to end, or cancel it", false},
	{model.ErrEnded, http.StatusConflict, api.CodeEnded, "there is nothing left to cancel", false},
	{model.ErrFormat, http.StatusConflict, api.CodeUpgrading, "GET /v1/nodes shows the version of each node; upgrade the rest, then repeat it", false},
	{model.ErrConflict, http.StatusConflict, api.CodeConflict, "", false},
	{model.ErrStale, http.StatusConflict, api.CodeConflict, "read it again and repeat the change", false},
	{errNoNode, http.StatusNotFound, api.CodeNotFound, "\"rota nodes\" lists the names", false},
	{model.ErrNotFound, http.StatusNotFound, api.CodeNotFound, "check the name and the namespace", false},
	{model.ErrInvalid, http.StatusUnprocessableEntity, api.CodeInvalid, "correct it and send it again", false},
	{errBusy, http.StatusServiceUnavailable, CodeBusy, "try again in a moment, or ask another node", false},
	{errStopped, http.StatusServiceUnavailable, api.CodeUnreachable, "ask another node", false},
	{errNoLog, http.StatusServiceUnavailable, api.CodeUnreachable, "try again when the node is back, see GET /v1/nodes", false},
	{errTimeout, http.StatusGatewayTimeout, api.CodeTimeout, "repeat the request to go on waiting", false},
	{context.DeadlineExceeded, http.StatusGatewayTimeout, api.CodeTimeout, "this took too long; try again", true},
	{context.Canceled, http.StatusServiceUnavailable, api.CodeTimeout, "the request was given up; send it again", true},
}

// codes lists the codes of all errors.
func codes() []string {
	all := []string{api.CodeBadRequest, api.CodeUnauthorized, api.CodeForbidden, CodeMethod, api.CodeInternal}
	for _, r := range table {
		all = append(all, r.code)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// answerError is a failure that says itself how it is answered.
type answerError struct {
	status int
	body   api.ErrorBody
}

func (e *answerError) Error() string { return e.body.Message }

// badRequest is a request that is wrong in its form.
func badRequest(format string, args ...any) error {
	return &answerError{http.StatusBadRequest, api.ErrorBody{
		Code: api.CodeBadRequest, Message: fmt.Sprintf(format, args...),
	}}
}

// refused is a job file that was not accepted.
func refused(diagnostics []api.Diagnostic) error {
	d := diagnostics[0]
	message := d.Summary
	if d.Detail != "" {
		message += ": " + d.Detail
	}
	if d.Line > 0 {
		message = fmt.Sprintf("%s:%d,%d: %s", d.File, d.Line, d.Column, message)
	}
	if more := len(diagnostics) - 1; more > 0 {
		message = fmt.Sprintf("%s; and %d more", message, more)
	}
	return &answerError{http.StatusUnprocessableEntity, api.ErrorBody{
		Code: api.CodeInvalid, Message: message, Diagnostics: diagnostics,
	}}
}

// answerOf translates an error; known is false for one that the table does not
// have, whose text is for the log alone.
func answerOf(err error) (status int, body api.ErrorBody, known bool) {
	if own, ok := errors.AsType[*answerError](err); ok {
		return own.status, own.body, true
	}
	if size, ok := errors.AsType[*http.MaxBytesError](err); ok {
		return http.StatusRequestEntityTooLarge, api.ErrorBody{
			Code: api.CodeTooLarge, Message: fmt.Sprintf("the body is larger than %d bytes; send less at once", size.Limit),
		}, true
	}
	for _, r := range table {
		if !errors.Is(err, r.err) {
			continue
		}
		message := r.advice
		switch {
		case r.advice == "": // the error itself says what to do
			message = err.Error()
		case !r.alone:
			message = err.Error() + "; " + r.advice
		}
		return r.status, api.ErrorBody{Code: r.code, Message: message}, true
	}
	return http.StatusInternalServerError, api.ErrorBody{
		Code: api.CodeInternal, Message: "something went wrong inside this node; its log says what",
	}, false
}

// outside makes an error about a missing leader say what to do, if this node is in no
// cluster.
func (a *API) outside(err error) error {
	why := a.cfg.Cluster.NoLeader().Outside
	if why == "" || !errors.Is(err, transport.ErrNoLeader) || errors.Is(err, model.ErrUnknownFate) {
		return err
	}
	return &answerError{http.StatusServiceUnavailable, api.ErrorBody{
		Code: api.CodeNoLeader, Message: "this node is in no cluster yet: " + why,
	}}
}

// WriteError answers a request with the status and the body that the table has
// for err.
func WriteError(w http.ResponseWriter, _ *http.Request, err error) {
	status, body, _ := answerOf(err)
	switch status {
	case http.StatusServiceUnavailable:
		w.Header().Set("Retry-After", "1")
	case http.StatusUnauthorized:
		w.Header().Set("WWW-Authenticate", realm)
	}
	// The client is gone if this fails, and nobody else wants to know.
	_ = writeJSON(w, status, api.Error{Error: body})
}

// ForwardError answers a request that could not be forwarded: the OnError of
// the forwarders in [Config].
func ForwardError(w http.ResponseWriter, r *http.Request, err error) {
	if t := targetOf(r); t != nil {
		t.err = err
		return
	}
	if f, ok := w.(*forwardWriter); ok {
		err = f.api.outside(err)
	}
	WriteError(w, r, err)
}

package respond

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
)

// Codes that only this package gives.
const (
	// CodeMethod: the path is there, but not with this method.
	CodeMethod = "method_not_allowed"
)

var (
	// ErrTimeout means that a change did not take effect within the requested wait.
	ErrTimeout = errors.New("not settled in time")
	// ErrNoLog means that the node that holds a log is unreachable and no copy exists.
	ErrNoLog = errors.New("that node is unreachable")
	// ErrStopped means that this node is shutting down.
	ErrStopped = errors.New("the node is shutting down")
	// ErrNoNode means that the named node does not exist.
	ErrNoNode = errors.New("not found")
	// ErrRate means that a token has exceeded its request rate.
	ErrRate = errors.New("too many requests")
	// ErrNoSave means that a backup was requested while the cluster has no leader.
	ErrNoSave = errors.New("no backup without a leader")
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

// AdviceNoMajority is the way out if no leader will ever come.
const AdviceNoMajority = `if most voting nodes are permanently lost, create a new cluster from a survivor with "rota recover" on its machine`

// table is the one mapping from failures to answers. The first match counts.
var table = []row{
	{model.ErrUnknownFate, http.StatusGatewayTimeout, api.CodeUnknownFate,
		"the leader's response was lost: the change may or may not have happened; check, or repeat the request (POST run with the same Idempotency-Key)", true},
	{ErrNoSave, http.StatusServiceUnavailable, api.CodeNoLeader,
		"the cluster has no leader at the moment, and only a leader knows all acknowledged changes; try again in a second; " +
			"\"rota backup save --stale\" saves what this node has; " + AdviceNoMajority, true},
	{transport.ErrNoLeader, http.StatusServiceUnavailable, api.CodeNoLeader,
		"the cluster has no leader at the moment, nothing was changed; try again in a second; if this continues, most voting nodes are unreachable: see the logs of the agents; " + AdviceNoMajority, true},
	{transport.ErrLoop, http.StatusServiceUnavailable, api.CodeNoLeader,
		"the nodes disagree about which node is the leader, nothing was changed; try again in a second", true},
	{transport.ErrUnreachable, http.StatusServiceUnavailable, api.CodeUnreachable,
		"the node that must serve this request cannot be reached, nothing was changed; try again, and see GET /v1/nodes", true},
	{transport.ErrMisdirected, http.StatusMisdirectedRequest, api.CodeUnreachable, "the caller looks for that node elsewhere", false},
	{transport.ErrPlain, http.StatusForbidden, api.CodeTLSRequired,
		`use https with a token, which an admin creates with "rota token create": the rota command reads it from $ROTA_TOKEN, and uses TLS automatically`, false},
	{model.ErrTooLarge, http.StatusRequestEntityTooLarge, api.CodeTooLarge, "send less at once", false},
	{model.ErrDeleting, http.StatusConflict, api.CodeDeleting, "wait until its last run has ended, then apply it again", false},
	{ErrRate, http.StatusTooManyRequests, api.CodeRateLimited, "nothing was changed; try again in a second, or ask an admin for a higher rate", false},
	{model.ErrNotApprover, http.StatusForbidden, api.CodeForbidden, "", false},
	{model.ErrQuota, http.StatusConflict, api.CodeQuota, "", false},
	{model.ErrOverlap, http.StatusConflict, api.CodeOverlap, "wait for that run to end, or cancel it", false},
	{model.ErrEnded, http.StatusConflict, api.CodeEnded, "there is nothing left to cancel or change", false},
	{model.ErrFormat, http.StatusConflict, api.CodeUpgrading, "GET /v1/nodes shows the version of each node; upgrade the rest, then repeat it", false},
	{model.ErrNoValueKey, http.StatusConflict, api.CodeConflict, "", false},
	{model.ErrConflict, http.StatusConflict, api.CodeConflict, "", false},
	{model.ErrStale, http.StatusConflict, api.CodeConflict, "read it again and repeat the change", false},
	{ErrNoNode, http.StatusNotFound, api.CodeNotFound, "\"rota nodes\" lists the names", false},
	{model.ErrNotFound, http.StatusNotFound, api.CodeNotFound, "check the name and the namespace", false},
	{model.ErrInvalid, http.StatusUnprocessableEntity, api.CodeInvalid, "correct it and send it again", false},
	{limits.ErrBusy, http.StatusServiceUnavailable, api.CodeBusy, "try again in a moment, or ask another node", false},
	{ErrStopped, http.StatusServiceUnavailable, api.CodeUnreachable, "ask another node", false},
	{ErrNoLog, http.StatusServiceUnavailable, api.CodeUnreachable, "try again if the node returns; \"rota nodes\" shows its status", false},
	{ErrTimeout, http.StatusGatewayTimeout, api.CodeTimeout, "repeat the request to wait longer", false},
	{context.DeadlineExceeded, http.StatusGatewayTimeout, api.CodeTimeout, "this took too long; try again", true},
	{context.Canceled, http.StatusServiceUnavailable, api.CodeTimeout, "the request was given up; send it again", true},
}

// Codes lists the codes of all errors.
func Codes() []string {
	all := []string{api.CodeBadRequest, api.CodeUnauthorized, CodeMethod, api.CodeInternal}
	for _, r := range table {
		all = append(all, r.code)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// Error is a failure that says itself how it is answered.
type Error struct {
	Status int
	Body   api.ErrorBody
}

// Error returns the message that the client receives.
func (e *Error) Error() string { return e.Body.Message }

// NewError returns an error that is sent with the given status, code and message.
func NewError(status int, code, message string) error {
	return &Error{status, api.ErrorBody{Code: code, Message: message}}
}

// BadRequest is a request that is wrong in its form.
func BadRequest(format string, args ...any) error {
	return NewError(http.StatusBadRequest, api.CodeBadRequest, fmt.Sprintf(format, args...))
}

// BadBody returns the error for a request body that could not be decoded.
func BadBody(err error) error {
	return &Error{http.StatusBadRequest, bodyOf(err, api.CodeBadRequest, "invalid request body: "+err.Error())}
}

// ArchiveGapError means that a run was not found on a server whose archive is incomplete before Until.
type ArchiveGapError struct {
	NotFound error
	Until    model.Time
}

// Error returns a message that points to the other servers.
func (e *ArchiveGapError) Error() string {
	return fmt.Sprintf("%s; this server's archive is incomplete before %s, so another server may have the run", e.NotFound, e.Until.Seconds())
}

// Unwrap returns NotFound.
func (e *ArchiveGapError) Unwrap() error { return e.NotFound }

// bodyOf returns the body of an error response, with the reason of err if it has one.
func bodyOf(err error, code, message string) api.ErrorBody {
	body := api.ErrorBody{Code: code, Message: message}
	if bad, ok := errors.AsType[*input.Error](err); ok && bad.UnknownField != "" {
		body.Reason, body.Subject = api.ReasonUnknownField, model.ClipWhole(bad.UnknownField, model.MaxNameLength)
	} else if missing, ok := errors.AsType[*model.MissingParamError](err); ok {
		body.Reason, body.Subject = api.ReasonMissingParam, missing.Param
	} else if gap, ok := errors.AsType[*ArchiveGapError](err); ok {
		body.Reason, body.Subject = api.ReasonArchiveGap, gap.Until.Seconds()
	} else if errors.Is(err, transport.ErrPlain) {
		body.Reason = api.ReasonSecured
	}
	return body
}

// withReason adds the outermost [model.Reason] in an error to a body that has no reason yet.
func withReason(body api.ErrorBody, err error) api.ErrorBody {
	if reasoned, ok := errors.AsType[*model.ReasonError](err); ok && body.Reason == "" {
		body.Reason, body.Values = string(reasoned.Reason), reasoned.Values
	}
	return body
}

// WithReasonOf gives an error the reason of the error that it replaces, if that has one.
func WithReasonOf(cause, err error) error {
	if own, ok := errors.AsType[*Error](err); ok {
		return &Error{own.Status, withReason(own.Body, cause)}
	}
	return err
}

// Refused is a job file that was not accepted.
// It returns nil if none of the diagnostics is an error.
func Refused(diagnostics []api.Diagnostic) error {
	errs := slices.DeleteFunc(slices.Clone(diagnostics), func(d api.Diagnostic) bool { return d.Warning })
	if len(errs) == 0 {
		return nil
	}
	d := errs[0]
	message := d.Summary
	if d.Detail != "" {
		message += ": " + d.Detail
	}
	if d.Line > 0 {
		message = fmt.Sprintf("%s:%d,%d: %s", d.File, d.Line, d.Column, message)
	}
	if more := len(errs) - 1; more > 0 {
		message = fmt.Sprintf("%s; and %d more", message, more)
	}
	return &Error{http.StatusUnprocessableEntity, api.ErrorBody{
		Code: api.CodeInvalid, Message: message, Diagnostics: diagnostics,
	}}
}

// AnswerOf translates an error; known is false for one that the table does not
// have, whose text is for the log alone.
func AnswerOf(err error) (status int, body api.ErrorBody, known bool) {
	if own, ok := errors.AsType[*Error](err); ok {
		return own.Status, withReason(own.Body, err), true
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
		body := bodyOf(err, r.code, message)
		if !r.alone {
			body = withReason(body, err)
		}
		return r.status, body, true
	}
	return http.StatusInternalServerError, api.ErrorBody{
		Code: api.CodeInternal, Message: "something went wrong inside this node; its log says what",
	}, false
}

// realm makes browsers ask for a name, which does not matter, and a password: the token.
const realm = `Basic realm="rota"`

var errNoPrompt = errors.New("the browser is not signed in")

// WithoutPrompt marks an [Unauthorized] error, so that its response does not make a browser prompt for a password.
func WithoutPrompt(err error) error { return fmt.Errorf("%w: %w", errNoPrompt, err) }

// WriteError answers a request with the status and the body that the table has
// for err.
func WriteError(w http.ResponseWriter, _ *http.Request, err error) {
	status, body, _ := AnswerOf(err)
	switch status {
	case http.StatusServiceUnavailable, http.StatusTooManyRequests:
		w.Header().Set("Retry-After", "1")
	case http.StatusUnauthorized:
		w.Header().Set("WWW-Authenticate", realm)
		if errors.Is(err, errNoPrompt) {
			w.Header().Set("WWW-Authenticate", `Bearer realm="rota"`)
		}
	}
	// The client is gone if this fails, and nobody else wants to know.
	_ = JSON(w, status, api.Error{Error: body})
}

// Unauthorized returns the error for a caller without a valid credential.
func Unauthorized(format string, args ...any) error {
	return NewError(http.StatusUnauthorized, api.CodeUnauthorized, fmt.Sprintf(format, args...))
}

// Forbidden returns the error for a caller that lacks the required right.
func Forbidden(format string, args ...any) error {
	return NewError(http.StatusForbidden, api.CodeForbidden, fmt.Sprintf(format, args...))
}

// MaxNamed bounds how many runs an error names.
const MaxNamed = 5

// NoSuchPath is the handler for paths that the API does not have.
func NoSuchPath(_ http.ResponseWriter, r *http.Request) error {
	body := api.ErrorBody{Code: api.CodeNotFound, Message: "there is no path " + r.URL.Path + "; the API begins at /v1/"}
	if strings.HasPrefix(r.URL.Path, "/v1/") {
		body.Reason = api.ReasonUnknownRoute
	}
	return &Error{http.StatusNotFound, body}
}

// Few lists names, the first ones if there are many.
func Few(names []string) string { return model.Few(names, MaxNamed) }

// NotKept returns a "not found" error for an object that is no longer stored.
func NotKept(format string, args ...any) error {
	return NewError(http.StatusNotFound, api.CodeNotFound, fmt.Sprintf(format, args...))
}

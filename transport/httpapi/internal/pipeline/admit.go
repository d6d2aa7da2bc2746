package pipeline

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// Admitted returns a handler that calls h only if the caller has the required role and is within its token's limits. It
// counts and logs refused requests, including requests that h itself refuses.
func (a *Pipeline) Admitted(need auth.Role, h respond.Handler) respond.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		admitted, err := a.admit(w, r, need)
		if r = cmp.Or(admitted, r); err == nil {
			err = a.serveWithinLimits(w, r, h)
			if need == auth.Callers {
				a.NoteRefusedCall(r, auth.CallerOf(r), err)
			}
		} else {
			if lapsed, ok := errors.AsType[*auth.LapsedError](err); ok && need == auth.Callers {
				a.NoteRefusedCall(r, lapsed.Caller, err)
			}
			err = a.Guard.OfferLogin(w, r, err)
		}
		if err != nil {
			a.NoteRefusal(r, err)
		}
		return err
	}
}

func (a *Pipeline) admit(w http.ResponseWriter, r *http.Request, need auth.Role) (*http.Request, error) {
	if need != auth.Callers || !a.Guard.IsSigned(r) {
		return a.Guard.Admit(r, need)
	}
	admitted, err := a.Guard.AdmitSigned(w, r)
	if errors.Is(err, auth.ErrSignature) {
		a.noteWrongSignature(r)
	}
	return admitted, err
}

// NoteRefusedCall reports a refused request to start a job, if the caller is or was authorized for that job.
func (a *Pipeline) NoteRefusedCall(r *http.Request, caller *auth.Caller, refusal error) {
	if refusal == nil || a.cfg.CallRefused == nil {
		return
	}
	status, _, known := respond.AnswerOf(refusal)
	job, err := decode.JobKeyOf(r)
	if known && status < http.StatusInternalServerError && err == nil && caller.MayCall(r, job) == nil {
		a.cfg.CallRefused(caller.UsedToken(), job, status)
	}
}

func (a *Pipeline) serveWithinLimits(w http.ResponseWriter, r *http.Request, h respond.Handler) error {
	caller := auth.CallerOf(r)
	if a.Guard.Access.Required() {
		transport.MarkRequest(r, caller.HasCredential())
	}
	if err := cmp.Or(caller.MayRead(r), a.checkClient(r)); err != nil {
		return err
	}
	if a.forwarded(r) { // the forwarding node has already applied the limits
		return h(w, r)
	}
	token := caller.UsedToken()
	if token != nil && a.cfg.TokenUsed != nil {
		a.cfg.TokenUsed(token)
	}
	token = cmp.Or(token, &model.Token{Name: caller.Name})
	if perSecond := a.rateOf(caller, token); perSecond > 0 && !a.rates.Allow(token.Name, perSecond, time.Now()) {
		return fmt.Errorf("%w: %s is limited to %d per second on each node", respond.ErrRate, caller.Subject(), perSecond)
	}
	if !caller.Limited() {
		return h(w, r)
	}
	release, err := a.Take(r, a.Limits.Requests)
	if err != nil {
		return err
	}
	defer release()
	return h(w, r)
}

// forwarded reports whether another node has forwarded the request. In an open cluster, any client can forge the
// header. That gains nothing, because such a client could also omit its token.
func (a *Pipeline) forwarded(r *http.Request) bool {
	return transport.FromNode(r) || !a.Guard.Access.Required() && r.Header.Get(transport.ForwardedHeader) != ""
}

// rateOf returns the requests per second that a caller may send, or 0 if there is no limit.
func (a *Pipeline) rateOf(caller *auth.Caller, token *model.Token) int {
	if !caller.Limited() {
		return token.Rate
	}
	return cmp.Or(token.Rate, a.Store.Settings().TokenRate)
}

// Take acquires a slot for a request from a concurrency limit. A non-admin caller may hold only a share of the slots.
func (a *Pipeline) Take(r *http.Request, slots limits.Slots) (release func(), err error) {
	if caller := auth.CallerOf(r); caller.Limited() {
		return a.shares.Take(slots, caller.Subject())
	}
	return slots.Take()
}

// View returns the current state, restricted to what the request's caller may see. Until a handler has checked the
// caller's access to a namespace, it must read all data through this view instead of directly from the store.
func (a *Pipeline) View(r *http.Request) *fsm.View {
	return auth.CallerOf(r).View(a.Store.Read())
}

// InTurns makes the requests of a route share the readers' part of the processors. Responses are written in turns, and h
// takes turns for its other work.
func (a *Pipeline) InTurns(route string, h respond.Handler) respond.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		r = r.WithContext(a.Limits.Processors.Admit(r.Context(), auth.CallerOf(r).Subject(), route))
		if tracked, ok := w.(*respond.TrackedWriter); ok {
			tracked.Request = r
			tracked.ResponseWriter.(*stallWriter).ctx = r.Context()
		}
		return h(w, r)
	}
}

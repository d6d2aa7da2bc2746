package alerts

import (
	"cmp"
	"crypto/rand"
	"net/http"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// silenceIDLength gives 60 random bits, which is enough for the few thousand silences that are stored.
const silenceIDLength = 12

// ListSilences serves GET /v1/silences.
func (a *API) ListSilences(r *http.Request) (pipeline.Reader, error) {
	q := r.URL.Query()
	namespace, badNamespace := decode.NamespaceFilter(q)
	ended, badFlag := decode.FlagOf(q, "ended")
	hasID := decode.Exact(r, "id")
	read, badPage := pipeline.Listing[model.Silence, model.Silence]{
		Rows:     (*fsm.View).Silences,
		Unsorted: true,
		Key:      func(s *model.Silence) []string { return []string{s.Node, s.Namespace, s.Job, s.ID} },
		Keep: func(s *model.Silence) bool {
			applies := namespace == decode.EveryNamespace || s.Namespace == namespace || s.Namespace == model.AllNamespaces || s.Node != ""
			return applies && hasID(s.ID) && (ended || !s.Ended)
		},
		Item: func(_ *fsm.View, s *model.Silence) (model.Silence, uint64) { return *s, s.ModifyIndex },
	}.Read(r)
	return read, cmp.Or(badNamespace, badFlag, badPage)
}

// CreateSilence serves POST /v1/silences.
func (a *API) CreateSilence(w http.ResponseWriter, r *http.Request) error {
	var body api.CreateSilence
	if err := decode.Body(r, &body); err != nil {
		return err
	}
	scope := normalScope(body.SilenceScope)
	if err := cmp.Or(scope.Validate(), decode.CheckOneLine(body.Reason), decode.CheckOneLine(scope.Labels...), maySilence(r, scope)); err != nil {
		return err
	}
	if scope.Node == "" && scope.Namespace != model.AllNamespaces {
		if err := model.CheckName(scope.Namespace); err != nil {
			return model.Reason("invalid_namespace").Wrap(respond.BadRequest("namespace: %s", err))
		}
	}
	id := strings.ToLower(rand.Text()[:silenceIDLength])
	return a.changeSilence(w, r, http.StatusCreated, model.OpPutSilence, &fsm.PutSilence{At: a.Clock(), ID: id, Scope: scope, For: body.For, Reason: body.Reason})
}

// normalScope returns the scope in the form in which scopes are compared.
func normalScope(s model.SilenceScope) model.SilenceScope {
	out := model.SilenceScope{Namespace: input.Name(s.Namespace), Job: input.Name(s.Job), Node: input.Name(s.Node)}
	if out.Node == "" {
		out.Namespace = cmp.Or(out.Namespace, model.DefaultNamespace)
	}
	out.Labels = slices.Compact(slices.Sorted(slices.Values(s.Labels)))
	return out
}

// ExpireSilence serves POST /v1/silences/{id}/expire.
func (a *API) ExpireSilence(w http.ResponseWriter, r *http.Request) error {
	s := a.View(r).Silence(r.PathValue("id"))
	if s == nil {
		return fsm.NoSilence(r.PathValue("id"))
	}
	if err := cmp.Or(maySilence(r, s.SilenceScope), decode.NoBody(r)); err != nil {
		return err
	}
	return a.changeSilence(w, r, http.StatusOK, model.OpExpireSilence, &fsm.ExpireSilence{At: a.Clock(), ID: s.ID})
}

// maySilence refuses a caller who may not create or end a silence with this scope.
func maySilence(r *http.Request, scope model.SilenceScope) error {
	caller := auth.CallerOf(r)
	switch {
	case scope.Node == "":
		return caller.MayChange(scope.Namespace)
	case !caller.IsAdmin():
		return respond.Forbidden("%s cannot change the silence of a node: its alerts concern all namespaces, so that requires an admin", caller.Subject())
	}
	return nil
}

// changeSilence proposes a command, and responds with the silence that it returns.
func (a *API) changeSilence(w http.ResponseWriter, r *http.Request, status int, op model.Opcode, command any) error {
	silence, index, err := a.Propose(r, op, command)
	if err != nil {
		return err
	}
	return respond.JSONAt(w, status, index, silence)
}

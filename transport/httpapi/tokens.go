package httpapi

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// errNoPin: a token could go only over connections that anybody reads.
var errNoPin = &answerError{http.StatusConflict, api.ErrorBody{
	Code: api.CodeConflict, Message: "the leader has no key file yet, and without one a token would go over the network in plain: " + needsKey + ", then repeat this",
}}

// createToken serves POST /v1/tokens. The client has made the secret, and sends its digest.
func (a *API) createToken(w http.ResponseWriter, r *http.Request) error {
	var body api.CreateToken
	if err := decodeBody(r, &body); err != nil {
		return err
	}
	now := a.cfg.Clock()
	id := make([]byte, model.TokenIDBytes)
	_, _ = rand.Read(id) // it never fails
	token := model.Token{
		ID: model.TokenPart(id), Name: body.Name, Role: body.Role, Namespaces: body.Namespaces, Users: body.Users, Job: body.Job,
		Digest: body.Digest, CreatedBy: callerOf(r).name(),
	}
	if body.ExpiresIn < 0 {
		return badRequest("expires_in %s: want a duration of more than 0, or none", body.ExpiresIn)
	}
	if body.ExpiresIn > 0 {
		token.ExpiresAt = now.Add(body.ExpiresIn)
	}
	if err := cmp.Or(token.Validate(), checkCalled(a.cfg.Store.Read(), token.Job)); err != nil {
		return err
	}
	pin := a.cfg.Store.Read().Settings().Pin
	if pin == "" {
		return errNoPin
	}
	value, index, err := a.propose(r, model.OpPutToken, &fsm.PutToken{At: now, Token: token})
	if err != nil {
		return err
	}
	made, _ := value.(*model.Token)
	setIndex(w, index)
	return writeJSON(w, http.StatusCreated, api.NewToken{Token: *made, Pin: pin})
}

// checkCalled refuses a token for a job that takes no calls; job may be nil. One that does is of the format that such
// tokens need.
func checkCalled(v *fsm.View, job *model.JobKey) error {
	if job == nil {
		return nil
	}
	row := v.Job(*job)
	if row == nil {
		return fmt.Errorf("job %s: %w: apply it first", job, model.ErrNotFound)
	}
	return v.Version(*job, row.Version).Spec().CheckCallable()
}

// name is what stands in the log for the caller.
func (c *caller) name() string { return cmp.Or(c.Name, c.Kind, operator) }

// revokeToken serves DELETE /v1/tokens/{name}.
func (a *API) revokeToken(w http.ResponseWriter, r *http.Request) error {
	value, index, err := a.propose(r, model.OpDeleteToken, &fsm.DeleteToken{
		At: a.cfg.Clock(), By: callerOf(r).name(), Name: r.PathValue("name"),
	})
	if err != nil {
		return err
	}
	setIndex(w, index)
	return writeJSON(w, http.StatusOK, value)
}

// listTokens serves GET /v1/tokens, in the order of their names.
func (a *API) listTokens(r *http.Request) (reader, error) {
	p, err := pageOf(r.URL.Query(), 2)
	if err != nil {
		return nil, err
	}
	compare := func(a, b model.Token) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID)) }
	return func(v views) (reply, error) {
		rows := first[model.Token]{n: p.size + 1, compare: compare}
		var newest uint64
		for t := range v.watch.Tokens() {
			if p.after == nil || compare(*t, model.Token{Name: p.after[0], ID: p.after[1]}) > 0 {
				rows.add(*t)
				newest = max(newest, t.ModifyIndex)
			}
		}
		list := listOf(rows.sorted(), p, v.index(), func(t *model.Token) []string { return []string{t.Name, t.ID} })
		return reply{body: list, newest: newest}, nil
	}, nil
}

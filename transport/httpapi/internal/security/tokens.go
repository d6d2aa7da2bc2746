package security

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// errNoPin: a token could go only over connections that anybody reads.
var errNoPin = respond.NewError(http.StatusConflict, api.CodeConflict,
	"the leader has no key file yet, and without one a token would cross the network unencrypted: "+needsKey+", then repeat this")

// CreateToken serves POST /v1/tokens. The client has made the secret, and sends its digest.
func (a *API) CreateToken(w http.ResponseWriter, r *http.Request) error {
	var body api.CreateToken
	if err := decode.Body(r, &body); err != nil {
		return err
	}
	now := a.Clock()
	id := make([]byte, model.TokenIDBytes)
	_, _ = rand.Read(id) // it never fails
	token := model.Token{
		ID: model.TokenPart(id), Name: body.Name, Role: body.Role, Namespaces: body.Namespaces, Users: body.Users, Job: body.Job,
		Isolated: body.Isolated, Rate: body.Rate, Jobs: body.Jobs, Groups: body.Groups, Place: body.Place,
		Digest: body.Digest, CreatedBy: auth.CallerOf(r).DisplayName(),
	}
	if body.ExpiresIn < 0 {
		return model.Reason("token_lifetime").Wrap(respond.BadRequest("expires_in %s: use a duration above 0, or omit it", body.ExpiresIn))
	}
	if body.ExpiresIn > 0 {
		token.ExpiresAt = now.Add(body.ExpiresIn)
	}
	if token.Role == model.RoleWorker {
		if err := a.prepareJoinToken(&token); err != nil {
			return err
		}
	}
	if err := cmp.Or(token.Validate(), checkCalled(a.Store.Read(), token.Job), checkRunnerJobs(a.Store.Read(), &token)); err != nil {
		return err
	}
	pin := a.Store.Read().Settings().Pin
	if pin == "" {
		return errNoPin
	}
	for _, use := range a.keyUses(a.Store.Read()) {
		if use.Certificate && use.Missing {
			return fmt.Errorf("%w: the token would not work, because the key file of %s lacks key %s: add that key's line to the file, and reload the agent",
				model.ErrConflict, a.NodeName, use.Key)
		}
	}
	value, index, err := a.Propose(r, model.OpPutToken, &fsm.PutToken{At: now, Token: token})
	if err != nil {
		return err
	}
	made, _ := value.(*model.Token)
	return respond.JSONAt(w, http.StatusCreated, index, api.NewToken{Token: *made, Pin: pin})
}

// checkCalled refuses a token for a job that takes no calls; job may be nil. One that does is of the format that such
// tokens need.
func checkCalled(v *fsm.View, job *model.JobKey) error {
	if job == nil {
		return nil
	}
	row := v.Job(*job)
	if row == nil {
		return model.Reason("no_job").Errorf("job %s: %w: apply it first", job, model.ErrNotFound)
	}
	return v.Version(*job, row.Version).Spec().CheckCallable()
}

// checkRunnerJobs refuses a token for a job that does not exist, and a token that the log format does not support yet.
func checkRunnerJobs(v *fsm.View, token *model.Token) error {
	for _, job := range token.Jobs {
		if v.Job(job) == nil {
			return model.Reason("no_job").Errorf("job %s: %w: apply it first", job, model.ErrNotFound)
		}
	}
	return token.CheckFormat(v.Settings())
}

// RevokeToken serves DELETE /v1/tokens/{name}.
func (a *API) RevokeToken(w http.ResponseWriter, r *http.Request) error {
	value, index, err := a.Propose(r, model.OpDeleteToken, &fsm.DeleteToken{
		At: a.Clock(), By: auth.CallerOf(r).DisplayName(), Name: r.PathValue("name"),
	})
	if err != nil {
		return err
	}
	token, _ := value.(*model.Token)
	return respond.JSONAt(w, http.StatusOK, index, api.RevokedToken{Token: *token, Workers: enrolledWith(a.Store.Read(), token.Name)})
}

// ListTokens serves GET /v1/tokens, in the order of their names.
func (a *API) ListTokens(r *http.Request) (pipeline.Reader, error) {
	named := decode.Exact(r, "name")
	return pipeline.Listing[model.Token, model.Token]{
		Rows:     (*fsm.View).Tokens,
		Keep:     func(t *model.Token) bool { return named(t.Name) },
		Unsorted: true,
		Key:      func(t *model.Token) []string { return []string{t.Name, t.ID} },
		Item:     func(_ *fsm.View, t *model.Token) (model.Token, uint64) { return *t, t.ModifyIndex },
	}.Read(r)
}

package security

import (
	"fmt"
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// ListSecrets serves GET /v1/secrets: names alone, never values.
func (a *API) ListSecrets(r *http.Request) (pipeline.Reader, error) {
	named := decode.Exact(r, "name")
	return pipeline.Listing[model.StoredSecret, api.Secret]{
		Rows:       (*fsm.View).Secrets,
		Key:        func(s *model.StoredSecret) []string { return []string{s.Namespace, s.Name} },
		Keep:       func(s *model.StoredSecret) bool { return named(s.Name) },
		Namespaced: true,
		Item:       func(_ *fsm.View, s *model.StoredSecret) (api.Secret, uint64) { return secretOf(s), s.ModifyIndex },
	}.Read(r)
}

func secretOf(s *model.StoredSecret) api.Secret {
	return api.Secret{StoredSecret: *s, Key: clusterkey.SealedWith(s.Sealed)}
}

// WriteUnread makes the handler of a change whose body nobody else may read on its way to the leader.
func (a *API) WriteUnread(h respond.Handler) respond.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		switch {
		case a.Security != nil && a.Security.Dev(): // no connection leaves this machine
			return a.Write(h)(w, r)
		case a.Security == nil || a.Security.Key() == "":
			return model.Reason("no_key_file").Errorf("%w: %s has no key file to encrypt a secret with: %s", model.ErrConflict, a.NodeName, needsKey)
		case r.TLS == nil:
			return respond.NewError(http.StatusForbidden, api.CodeTLSRequired, "a secret is not accepted over an unencrypted connection: use https; "+
				"the rota command does so automatically if it can read the key file, or has a token in $ROTA_TOKEN")
		case a.Guard.Access.Required():
			return a.Write(h)(w, r)
		case !a.Cluster.IsLeader():
			leader, _ := a.Cluster.Leader()
			return fmt.Errorf("%w: the connections between the nodes are unencrypted until the cluster is secured, and %s would send the secret over one: "+
				"ask the leader itself (--addr https://%s), or run \"rota secure --yes\" first", model.ErrConflict, a.NodeName, leader.HTTP)
		}
		return h(w, r)
	}
}

// PutSecret serves PUT /v1/secrets/{name}. The value is sealed here, before anything is written.
func (a *API) PutSecret(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
	caller := auth.CallerOf(r)
	if err := model.CheckName(key.Name); err != nil {
		return err
	}
	var body api.PutSecret
	if err := decode.Body(r, &body); err != nil {
		return err
	}
	if n := len(body.Value); n == 0 || n > model.MaxSecretBytes {
		return model.Reason("secret_size").Errorf("%w: the value of secret %s has %d bytes, but must have 1 to %d", model.ErrInvalid, key.Name, n, model.MaxSecretBytes)
	}
	if err := checkTeamShare(a.Store.Read(), key, len(body.Value)); err != nil && !caller.IsAdmin() {
		return err
	}
	sealed, err := a.Security.Seal(key.Namespace, key.Name, body.Value)
	if err != nil {
		return fmt.Errorf("sealing secret %s: %w", key.Name, err)
	}
	value, index, err := a.Propose(r, model.OpPutSecret, &fsm.PutSecret{
		At: a.Clock(), By: caller.DisplayName(), Namespace: key.Namespace, Name: key.Name, Sealed: sealed,
	})
	if err != nil {
		return err
	}
	made, _ := value.(*model.StoredSecret)
	return respond.JSONAt(w, http.StatusOK, index, secretOf(made))
}

// The secrets that operators may keep in one namespace. The cluster's limits are shared by all namespaces.
const (
	maxTeamSecrets     = model.MaxSecrets / 20
	maxTeamSecretBytes = model.MaxAllSecretBytes / 16
)

// checkTeamShare refuses a value of that size if the namespace would have more than its share of the cluster's secrets.
func checkTeamShare(v *fsm.View, key model.JobKey, size int) error {
	n := 1
	for other := range v.Within(model.Scope{key.Namespace}).Secrets() {
		if other.Name != key.Name {
			n, size = n+1, size+len(other.Sealed)
		}
	}
	if n > maxTeamSecrets || size > maxTeamSecretBytes {
		return fmt.Errorf("%w: namespace %s would have %d secrets of %d bytes, but an operator can store at most %d secrets and %d bytes: delete some, or ask an admin to set this one",
			model.ErrQuota, key.Namespace, n, size, maxTeamSecrets, maxTeamSecretBytes)
	}
	return nil
}

// DeleteSecret serves DELETE /v1/secrets/{name}: one that no job uses, unless it is forced.
func (a *API) DeleteSecret(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
	force, err := decode.FlagOf(r.URL.Query(), "force")
	if err != nil {
		return err
	}
	if v := a.Store.Read(); !force && v.Secret(key.Namespace, key.Name) != nil {
		if app := v.AppWithToken(key.Namespace, key.Name); app != nil {
			return model.Reason("secret_used_by_app").Errorf(`%w: secret %s is the token of executor app %s: change that first, or use "rota secret delete --force", after which its executors cannot be called`,
				model.ErrConflict, key.Name, app.Name)
		}
		if receivers := v.ReceiversWithSecret(key.Namespace, key.Name); len(receivers) > 0 {
			return model.Reason("secret_used_by_receiver").Errorf(`%w: secret %s is used by the receiver %s: change that first, or use "rota secret delete --force", after which its messages fail`,
				model.ErrConflict, key.Name, respond.Few(receivers))
		}
		if jobs := v.JobsWithSecret(key.Namespace, key.Name); len(jobs) > 0 {
			return model.Reason("secret_used_by_jobs").Errorf(`%w: secret %s is used by %s: change them first, or use "rota secret delete --force", after which their next runs fail`,
				model.ErrConflict, key.Name, respond.Few(jobs))
		}
	}
	return a.ProposeDeletion(w, r, model.OpDeleteSecret, &fsm.DeleteSecret{At: a.Clock(), Namespace: key.Namespace, Name: key.Name})
}

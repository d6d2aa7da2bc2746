package httpapi

import (
	"fmt"
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// listSecrets serves GET /v1/secrets: names alone, never values.
func (a *API) listSecrets(r *http.Request) (reader, error) {
	q := r.URL.Query()
	ns, err := namespaceFilter(q)
	if err != nil {
		return nil, err
	}
	p, err := pageOf(q, 2)
	if err != nil {
		return nil, err
	}
	return func(v views) (reply, error) {
		rows := []api.Secret{}
		var newest uint64
		for s := range v.watch.Secrets() {
			if ns != everyNamespace && s.Namespace != ns || p.after != nil && !isBehind(s, p.after) {
				continue
			}
			newest = max(newest, s.ModifyIndex)
			if rows = append(rows, secretOf(s)); len(rows) > p.size {
				break
			}
		}
		list := listOf(rows, p, v.index(), func(s *api.Secret) []string { return []string{s.Namespace, s.Name} })
		return reply{body: list, newest: newest}, nil
	}, nil
}

func isBehind(s *model.StoredSecret, after []string) bool {
	return s.Namespace > after[0] || s.Namespace == after[0] && s.Name > after[1]
}

func secretOf(s *model.StoredSecret) api.Secret {
	return api.Secret{StoredSecret: *s, Key: clusterkey.SealedWith(s.Sealed)}
}

// writeUnread makes the handler of a change whose body nobody else may read on its way to the leader.
func (a *API) writeUnread(h handler) handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		switch {
		case a.cfg.Security == nil || a.cfg.Security.Key() == "":
			return fmt.Errorf("%w: %s has no key file to seal a secret with: %s", model.ErrConflict, a.cfg.NodeName, needsKey)
		case r.TLS == nil:
			return &answerError{http.StatusForbidden, api.ErrorBody{
				Code: api.CodeTLSRequired, Message: "a secret is not taken over a connection that others can read: use https; " +
					"the rota program does so by itself where it can read the key file, or has a token in $ROTA_TOKEN",
			}}
		case a.access.Required():
			return a.write(h)(w, r)
		case !a.cfg.Cluster.IsLeader():
			leader, _ := a.cfg.Cluster.Leader()
			return fmt.Errorf("%w: the connections between the nodes are plain until the cluster is secured, and %s would send the secret over one: "+
				"ask the leader itself (--addr https://%s), or run \"rota secure --yes\" first", model.ErrConflict, a.cfg.NodeName, leader.HTTP)
		}
		return h(w, r)
	}
}

// putSecret serves PUT /v1/secrets/{name}. The value is sealed here, before anything is written.
func (a *API) putSecret(w http.ResponseWriter, r *http.Request) error {
	key, err := jobKeyOf(r)
	if err != nil {
		return err
	}
	if err := model.CheckName(key.Name); err != nil {
		return err
	}
	var body api.PutSecret
	if err := decodeBody(r, &body); err != nil {
		return err
	}
	if n := len(body.Value); n == 0 || n > model.MaxSecretBytes {
		return fmt.Errorf("%w: the value of secret %s has %d bytes, want 1 to %d", model.ErrInvalid, key.Name, n, model.MaxSecretBytes)
	}
	sealed, err := a.cfg.Security.Seal(key.Namespace, key.Name, body.Value)
	if err != nil {
		return fmt.Errorf("sealing secret %s: %w", key.Name, err)
	}
	value, index, err := a.propose(r, model.OpPutSecret, &fsm.PutSecret{
		At: a.cfg.Clock(), By: callerOf(r).name(), Namespace: key.Namespace, Name: key.Name, Sealed: sealed,
	})
	if err != nil {
		return err
	}
	made, _ := value.(*model.StoredSecret)
	setIndex(w, index)
	return writeJSON(w, http.StatusOK, secretOf(made))
}

// deleteSecret serves DELETE /v1/secrets/{name}: one that no job uses, unless it is forced.
func (a *API) deleteSecret(w http.ResponseWriter, r *http.Request) error {
	key, err := jobKeyOf(r)
	if err != nil {
		return err
	}
	force, err := flagOf(r.URL.Query(), "force")
	if err != nil {
		return err
	}
	if v := a.cfg.Store.Read(); !force && v.Secret(key.Namespace, key.Name) != nil {
		if receivers := v.ReceiversWithSecret(key.Namespace, key.Name); len(receivers) > 0 {
			return fmt.Errorf("%w: secret %s is used by the receiver %s: change that first, or force it (\"rota secret delete --force\"): its messages fail then",
				model.ErrConflict, key.Name, few(receivers))
		}
		if jobs := v.JobsWithSecret(key.Namespace, key.Name); len(jobs) > 0 {
			return fmt.Errorf("%w: secret %s is used by %s: change them first, or force it (\"rota secret delete --force\"): their next runs fail then",
				model.ErrConflict, key.Name, few(jobs))
		}
	}
	_, index, err := a.propose(r, model.OpDeleteSecret, &fsm.DeleteSecret{At: a.cfg.Clock(), Namespace: key.Namespace, Name: key.Name})
	if err != nil {
		return err
	}
	setIndex(w, index)
	w.WriteHeader(http.StatusNoContent)
	return nil
}

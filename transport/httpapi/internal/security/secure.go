package security

import (
	"context"
	"fmt"
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// needsKey is what to do about a node without a key file.
const needsKey = "copy " + clusterkey.DefaultPath + ` from a node that has it, or create the cluster's first with "rota keygen", and reload the agents`

// Security is what the node knows of its key file, and of the others' callers. Its methods may be
// called concurrently.
type Security interface {
	// Key names the key that this node uses; empty: it has none.
	Key() string
	// Certificate is what people's programs are to trust, as PEM; nil if there is none yet.
	Certificate() []byte
	// Seal seals the value of a secret with the key file, which there is.
	Seal(namespace, name, value string) ([]byte, error)
	// Callers asks every node who calls it without a credential, and returns the names of those
	// that do not answer.
	Callers(ctx context.Context) (callers []api.Caller, unheard []string)
	// Dev reports whether the node belongs to "rota dev", which has a throwaway key and listens only on loopback.
	Dev() bool
	// KeyUses returns the keys that the stored data needs.
	KeyUses(v *fsm.View) []api.KeyUse
}

func (a *API) keyUses(v *fsm.View) []api.KeyUse {
	if a.Security == nil {
		return nil
	}
	return a.Security.KeyUses(v)
}

// GetSecurity serves GET /v1/secure.
func (a *API) GetSecurity(w http.ResponseWriter, r *http.Request) error {
	return respond.JSON(w, http.StatusOK, a.security(r.Context()))
}

func (a *API) security(ctx context.Context) api.Security {
	v := a.Store.Read()
	settings := v.Settings()
	s := api.Security{Secured: settings.Secured || a.Guard.Access.Required(), Pin: settings.Pin, Nodes: []api.NodeKey{}, Callers: []api.Caller{}}
	for n := range v.Servers() { // workers have no key file
		if n.Status != model.NodeLeft {
			s.Nodes = append(s.Nodes, api.NodeKey{Name: n.Name, Key: n.Key, Status: n.Status})
		}
	}
	for t := range v.Tokens() {
		if t.Live(a.Clock()) {
			s.Tokens++
		}
	}
	if a.Security == nil {
		return s
	}
	s.Certificate, s.Keys, s.Dev = string(a.Security.Certificate()), a.Security.KeyUses(v), a.Security.Dev()
	if !s.Secured {
		callers, unheard := a.Security.Callers(ctx)
		s.Callers, s.Unheard = append(s.Callers, callers...), unheard
	}
	return s
}

// PostSecurity serves POST /v1/secure, on the leader.
func (a *API) PostSecurity(w http.ResponseWriter, r *http.Request) error {
	var body api.SecureCluster
	if err := auth.BodyBy(r, &body, &body.By); err != nil {
		return err
	}
	if a.Security == nil || a.Security.Key() == "" {
		return fmt.Errorf("%w: %s has no key file: %s", model.ErrConflict, a.NodeName, needsKey)
	}
	_, index, err := a.Propose(r, model.OpSecureCluster, &fsm.SecureCluster{
		At: a.Clock(), By: body.By, Key: a.Security.Key(),
	})
	if err != nil {
		return fmt.Errorf("securing the cluster: %w", err)
	}
	return respond.JSONAt(w, http.StatusOK, index, a.security(r.Context()))
}

package auth

import (
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// Scope returns the namespaces that the caller may read.
func (c *Caller) Scope() model.Scope { return c.token.ReadScope() }

// View returns a state as the caller may see it.
func (c *Caller) View(v *fsm.View) *fsm.View {
	if !c.IsAdmin() {
		v = v.WithoutAdminText()
	}
	return v.Within(c.Scope())
}

// UsedToken returns the token that gives the caller its rights, or nil. A signed call has none.
func (c *Caller) UsedToken() *model.Token {
	if c.Kind == model.ActorSignature {
		return nil
	}
	return c.token
}

// HasCredential reports whether the caller has presented a valid credential.
func (c *Caller) HasCredential() bool { return c.credential }

// IsAdmin reports whether the caller may do everything.
func (c *Caller) IsAdmin() bool { return c.role >= Admins }

// Limited reports whether the caller has a token that is not an admin's.
func (c *Caller) Limited() bool { return c.token != nil && !c.IsAdmin() }

// MayRead refuses a request that names a namespace outside the caller's scope, whether or not the namespace is in use.
// It only gives a clearer response than an empty list: the caller's view of the state enforces the scope.
func (c *Caller) MayRead(r *http.Request) error {
	scope := c.Scope()
	if scope == nil {
		return nil
	}
	namespace := input.Name(r.URL.Query().Get("namespace"))
	if namespace == "" || namespace == model.AllNamespaces || scope.Has(namespace) {
		return nil
	}
	return model.Reason("other_namespace").Wrap(respond.Forbidden("%s is limited to the namespaces %s, and cannot use %.128q: choose one of them with --namespace",
		c.Subject(), respond.Few(scope), namespace), namespace)
}

// OfSecret serves a request only if its caller may change the secret that the path names.
func (a *Guard) OfSecret(h respond.Handler) respond.Handler {
	return decode.WithKey(func(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
		if err := CallerOf(r).mayChangeSecret(a.Store.Read(), key); err != nil {
			return err
		}
		return h(w, r)
	})
}

// mayChangeSecret allows admins, and isolated operators that could have applied everything that uses the secret.
// Otherwise an operator could pass a value of its choice to a command that runs as another user.
func (c *Caller) mayChangeSecret(v *fsm.View, secret model.JobKey) error {
	if c.IsAdmin() {
		return nil
	}
	if !c.token.Isolated || c.role < Appliers {
		return model.Reason("cannot_change_secrets").Wrap(respond.Forbidden("%s cannot change secrets: that requires an admin, or an isolated operator with a user to run jobs as "+
			"(--isolated and --as USER, or the same settings of a group)", c.Subject()))
	}
	if err := c.MayChange(secret.Namespace); err != nil {
		return err
	}
	if err := v.CheckSecretUsers(secret.Namespace, secret.Name, c.token.Users); err != nil {
		return respond.Forbidden("only an admin can change secret %s, because it is used by something that %s could not apply: %s", secret.Name, c.Subject(), err)
	}
	return nil
}

package auth

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// OfJob keeps operators to the jobs of their namespaces.
func OfJob(h func(http.ResponseWriter, *http.Request, model.JobKey) error) respond.Handler {
	return decode.WithKey(func(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
		if err := CallerOf(r).MayChange(key.Namespace); err != nil {
			return err
		}
		return h(w, r, key)
	})
}

// OfRun serves a request only if its caller can read the run and has the given right to it. The handler gets the whole ID, so
// that it finds the run that was checked.
func (a *Guard) OfRun(right RunRight, h respond.Handler) respond.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		c := CallerOf(r)
		if c.role >= Admins {
			return h(w, r)
		}
		v := c.View(a.Store.Read())
		id, err := lookup.FindRun(v, r.PathValue("id"))
		if err != nil {
			return err
		}
		if err := cmp.Or(c.MaySeeRun(v, v.Run(id)), right(r, v, v.Run(id))); err != nil {
			return err
		}
		r.SetPathValue("id", id)
		return h(w, r)
	}
}

// MayApplyJob refuses a job that an operator may not apply: of another namespace, or one that would
// run something as another user. The whole of each new version is looked at, so that nothing of
// an older one stays.
func (c *Caller) MayApplyJob(spec *model.JobSpec) error {
	if c.role >= Admins {
		return nil
	}
	if err := c.MayChange(spec.Namespace); err != nil {
		return err
	}
	if err := spec.CheckUsers(c.token.Users); err != nil {
		return respond.Forbidden("%s may apply only jobs that run as %s: %s", c.Subject(), respond.Few(c.token.Users), err)
	}
	return nil
}

// MayRunCommandAs refuses an ad hoc command if the caller could not apply a job that runs it.
func (c *Caller) MayRunCommandAs(namespace, user string) error {
	if err := c.MayChange(namespace); err != nil || c.role >= Admins || slices.Contains(c.token.Users, user) {
		return err
	}
	return model.Reason("other_user").Wrap(
		respond.Forbidden("%s may run commands only as %s, not as %.64q: choose one of them with --user", c.Subject(), respond.Few(c.token.Users), user), respond.Few(c.token.Users))
}

// MayDeclare is MayApplyJob for what a request has beside its jobs, and for the receivers in v that it would replace.
func (c *Caller) MayDeclare(v *fsm.View, put *api.PutJobs) error {
	switch {
	case c.role >= Admins:
		return nil
	case len(put.Pools) > 0:
		return respond.Forbidden("%s is an operator, and only an admin may change pools: remove the pool blocks from the file; its tasks may use existing pools", c.Subject())
	case len(put.Apps) > 0: // they decide which addresses the servers call
		return respond.Forbidden("%s is an operator, and only an admin may change executor apps: remove the executor_app blocks; its tasks may call existing apps", c.Subject())
	case len(put.Defaults) > 0: // they decide as whom the jobs of others run
		return respond.Forbidden("%s is an operator, and only an admin may change the defaults of a namespace: remove the namespace blocks; a file may have defaults for its own jobs", c.Subject())
	}
	for i := range put.Calendars {
		if err := c.MayChange(put.Calendars[i].Namespace); err != nil {
			return err
		}
	}
	for i := range put.Receivers {
		if err := c.MayUse(&put.Receivers[i]); err != nil {
			return err
		}
		if stored := v.Receiver(put.Receivers[i].Key()); stored != nil && stored.Spec.ServesCluster() {
			return c.MayUse(&stored.Spec)
		}
		if err := put.Receivers[i].CheckUsers(c.token.Users); err != nil {
			return respond.Forbidden("%s may apply only commands that run as %s: %s", c.Subject(), respond.Few(c.token.Users), err)
		}
	}
	return nil
}

// AsApplier returns a copy of a request whose caller is the token with the given name. It is only for checking rights. An
// admin gets an error if that token cannot apply jobs. Other callers may not learn which tokens exist, or which are admins, so
// for them every name but that of a valid operator stands for an operator without namespaces.
func (a *Guard) AsApplier(r *http.Request, name string) (*http.Request, error) {
	c := &Caller{}
	for t := range a.Store.Read().Tokens() {
		if t.Name == name && t.Live(a.Clock()) {
			c.present(t, false)
		}
	}
	switch {
	case !CallerOf(r).IsAdmin() && c.role != Appliers:
		c.role, c.token = Appliers, &model.Token{Role: model.RoleOperator}
	case c.token == nil:
		return nil, respond.Forbidden(`there is no valid token %.128q: "rota token list" shows the tokens`, name)
	case !c.IsApplier():
		return nil, respond.Forbidden("%s cannot apply jobs: that requires an operator's token that was created with --as USER, or an admin's", c.Subject())
	}
	return r.WithContext(context.WithValue(r.Context(), callerKey{}, c)), nil
}

// IsApplier reports whether the caller may apply some jobs.
func (c *Caller) IsApplier() bool { return c.role >= Appliers }

// MayPlan refuses a dry run that would tell an isolated caller anything about other namespaces.
func (c *Caller) MayPlan(put *api.PutJobs) error {
	scope := c.Scope()
	if scope == nil {
		return nil
	}
	if len(put.Pools) > 0 || slices.ContainsFunc(put.Receivers, func(r model.ReceiverSpec) bool { return r.IsHeartbeat() }) {
		return respond.Forbidden("%s is isolated, and cannot plan pools or the heartbeat, which belong to the whole cluster: remove those blocks from the files", c.Subject())
	}
	for _, namespace := range put.Namespaces() {
		if !scope.Has(namespace) {
			return respond.Forbidden("%s is limited to the namespaces %s, and cannot plan changes in %.128q", c.Subject(), respond.Few(c.token.Namespaces), namespace)
		}
	}
	return nil
}

// MayUse keeps operators to the receivers of their namespaces. Some receivers belong to the whole cluster.
func (c *Caller) MayUse(r *model.ReceiverSpec) error {
	if c.role < Admins && r.IsHeartbeat() {
		return respond.Forbidden("%s is an operator, and only an admin may change or test the heartbeat", c.Subject())
	}
	if c.role < Admins && r.AllNamespaces {
		return respond.Forbidden("%s is an operator, and only an admin may change or test receiver %s, because it covers all namespaces", c.Subject(), r.Name)
	}
	return c.MayChange(r.Namespace)
}

// MayCall keeps a job's call trigger to the tokens of that job, and to those that could run it by hand.
func (c *Caller) MayCall(r *http.Request, job model.JobKey) error {
	switch {
	case c.role == Callers && *c.token.Job == job:
		return nil
	case c.role < Operators:
		return c.lacks(r, Operators)
	}
	return c.MayChange(job.Namespace)
}

// MayGive refuses values for a run's params that an operator could slip commands in with.
func (c *Caller) MayGive(spec *model.JobSpec, params map[string]string) error {
	if c.role >= Admins {
		return nil
	}
	if err := spec.CheckCode(params); err != nil {
		return respond.Forbidden("%s is %s: %s", c.Subject(), roleWithArticle(c.token.Role), err)
	}
	return nil
}

// Subject names a caller with a token or a session in an error message, as in "token ci" or "user oidc:ann".
func (c *Caller) Subject() string {
	if c.Kind == model.ActorOIDC {
		return "user " + c.Name
	}
	if c.Kind == model.ActorSignature {
		return c.Name
	}
	return "token " + c.Name
}

// DisplayName is what stands in the log for the caller.
func (c *Caller) DisplayName() string { return cmp.Or(c.Name, c.Kind, model.ActorAnonymous) }

// Author returns the name to record for a change: the one that the request gives, or else the caller as the audit log
// names it.
func (c *Caller) Author(given string) string {
	name := cmp.Or(c.String(), model.ActorAnonymous)
	if name == model.ByAutoscaler { // the autoscaler would mistake the change for its own
		name = c.Subject()
	}
	return cmp.Or(given, model.Clip(name, model.MaxStatusBy))
}

// BodyBy is like [decode.Body] for a request that says who sent it. by points to that field of v, which is checked and
// defaults to the caller.
func BodyBy(r *http.Request, v any, by *string) error {
	if err := decode.Body(r, v); err != nil {
		return err
	}
	*by = CallerOf(r).Author(*by)
	return decode.CheckBy(*by)
}

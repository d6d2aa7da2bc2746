package httpapi

import (
	"fmt"
	"net/http"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// ofJob keeps operators to the jobs of their namespaces.
func ofJob(h handler) handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		key, err := jobKeyOf(r)
		if err != nil {
			return err
		}
		if err := callerOf(r).mayChange(key.Namespace); err != nil {
			return err
		}
		return h(w, r)
	}
}

// ofRun keeps operators to the runs of their namespaces. The handler gets the whole ID, so
// that it finds the run that was looked at.
func (a *API) ofRun(h handler) handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		c := callerOf(r)
		if c.role >= admins {
			return h(w, r)
		}
		v := a.cfg.Store.Read()
		id, err := findRun(v, r.PathValue("id"))
		if err != nil {
			return err
		}
		if err := c.mayChange(v.Run(id).Namespace); err != nil {
			return err
		}
		r.SetPathValue("id", id)
		return h(w, r)
	}
}

// mayApplyJob refuses a job that an operator may not apply: of another namespace, or one that would
// run something as another user. The whole of each new version is looked at, so that nothing of
// an older one stays.
func (c *caller) mayApplyJob(spec *model.JobSpec) error {
	if c.role >= admins {
		return nil
	}
	if err := c.mayChange(spec.Namespace); err != nil {
		return err
	}
	if err := spec.CheckUsers(c.token.Users); err != nil {
		return forbidden("token %s applies jobs that run as %s alone: %s", c.Name, few(c.token.Users), err)
	}
	return nil
}

// mayDeclare does the same for what a request has beside its jobs.
func (c *caller) mayDeclare(put *api.PutJobs) error {
	switch {
	case c.role >= admins:
		return nil
	case len(put.Pools) > 0:
		return forbidden("token %s is an operator, and pools are an admin's: leave the pool blocks out of the file; its tasks may name pools that there are", c.Name)
	case len(put.Defaults) > 0: // they decide as whom the jobs of others run
		return forbidden("token %s is an operator, and the defaults of a namespace are an admin's: leave the namespace blocks out; a file may have defaults for its own jobs", c.Name)
	}
	for i := range put.Calendars {
		if err := c.mayChange(put.Calendars[i].Namespace); err != nil {
			return err
		}
	}
	for i := range put.Receivers {
		if err := c.mayUse(&put.Receivers[i]); err != nil {
			return err
		}
		if err := put.Receivers[i].CheckUsers(c.token.Users); err != nil {
			return forbidden("token %s applies commands that run as %s alone: %s", c.Name, few(c.token.Users), err)
		}
	}
	return nil
}

// mayUse keeps operators to the receivers of their namespaces. The heartbeat is the whole cluster's.
func (c *caller) mayUse(r *model.ReceiverSpec) error {
	if c.role < admins && r.IsHeartbeat() {
		return forbidden("token %s is an operator, and the heartbeat is an admin's", c.Name)
	}
	return c.mayChange(r.Namespace)
}

// mayCall keeps a job's call trigger to the tokens of that job, and to those that could run it by hand.
func (c *caller) mayCall(r *http.Request, job model.JobKey) error {
	switch {
	case c.role == callers && *c.token.Job == job:
		return nil
	case c.role < operators:
		return c.lacks(r, operators)
	}
	return c.mayChange(job.Namespace)
}

// mayGive refuses values for a run's params that an operator could slip commands in with.
func (c *caller) mayGive(spec *model.JobSpec, params map[string]string) error {
	if c.role >= admins {
		return nil
	}
	if err := spec.CheckCode(params); err != nil {
		return forbidden("token %s is %s: %s", c.Name, roleWithArticle(c.token.Role), err)
	}
	return nil
}

// few lists names, the first ones if there are many.
func few(names []string) string {
	if more := len(names) - maxNamed; more > 0 {
		return strings.Join(names[:maxNamed], ", ") + fmt.Sprintf(" and %d more", more)
	}
	return strings.Join(names, ", ")
}

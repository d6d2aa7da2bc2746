package auth

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// This file holds the rights of a runner. Its view of the state has the whole namespaces of its jobs, so every route that
// admits runners must also call one of the checks below.

// IsRunner reports whether the caller has no other rights than those of a runner.
func (c *Caller) IsRunner() bool { return c.role == Runners }

// IsOperatorOf reports whether the caller may change the jobs and runs of a namespace.
func (c *Caller) IsOperatorOf(namespace string) bool {
	return c.role >= Operators && c.MayChange(namespace) == nil
}

// runs reports whether a job is one of those that the caller's token or groups name.
func (c *Caller) runs(job model.JobKey) bool {
	return c.token != nil && slices.Contains(c.token.Jobs, job)
}

// limitToRunner makes an isolated person a runner for a request about another namespace, in which one of the person's
// groups names a job.
func (a *Guard) limitToRunner(r *http.Request, c *Caller) {
	if c.Scope() == nil || len(c.token.Jobs) == 0 {
		return
	}
	namespace := input.Name(r.URL.Query().Get("namespace"))
	if r.PathValue("name") != "" {
		namespace = cmp.Or(namespace, model.DefaultNamespace)
	}
	if v := a.Store.Read(); r.PathValue("id") != "" {
		if id, err := lookup.FindRun(v, r.PathValue("id")); err == nil {
			namespace = v.Run(id).Namespace
		}
	}
	runner := *c.token
	runner.Role, runner.Namespaces, runner.Users, runner.Isolated = model.RoleRunner, nil, nil, false
	if !c.Scope().Has(namespace) && runner.ReadScope().Has(namespace) {
		c.role, c.token = Runners, &runner
	}
}

// MustView refuses a runner.
func (c *Caller) MustView(r *http.Request) error {
	if c.IsRunner() {
		return c.lacks(r, Viewers)
	}
	return nil
}

// SeesJob reports whether the caller may read a job of its view.
func (c *Caller) SeesJob(job model.JobKey) bool { return !c.IsRunner() || c.runs(job) }

// OfSeenJob serves a request about a job, unless the caller is a runner of other jobs.
func OfSeenJob(h respond.Handler) respond.Handler {
	return decode.WithKey(func(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
		if c := CallerOf(r); !c.SeesJob(key) {
			return c.lacks(r, Viewers)
		}
		return h(w, r)
	})
}

// OfRunnableJob serves a request only if its caller may start runs of the job.
func OfRunnableJob(h func(http.ResponseWriter, *http.Request, model.JobKey) error) respond.Handler {
	return decode.WithKey(func(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
		if c := CallerOf(r); !c.runs(key) {
			if err := c.mustOperate(r, key.Namespace); err != nil {
				return err
			}
		}
		return h(w, r, key)
	})
}

// mustOperate refuses a caller that is not an operator of a namespace.
func (c *Caller) mustOperate(r *http.Request, namespace string) error {
	if c.role < Operators {
		return c.lacks(r, Operators)
	}
	return c.MayChange(namespace)
}

// owns reports whether the caller has asked for a run of one of its jobs, or for a run that such a run has called.
func (c *Caller) owns(v *fsm.View, run *model.Run) bool {
	if !slices.Contains(run.Requesters(), c.String()) {
		return false
	}
	for depth := run.CallDepth(); depth > 0 && !c.runs(run.JobKey()) && v.Run(run.UpstreamRunID) != nil; depth-- {
		run = v.Run(run.UpstreamRunID)
	}
	return c.runs(run.JobKey())
}

// SeenRuns returns the test of whether the caller may read a run of its view, or nil if it may read all of them. A runner
// reads its own runs, and those whose approvals name it. The function is for one goroutine.
func (c *Caller) SeenRuns(v *fsm.View) func(*model.Run) bool {
	if !c.IsRunner() {
		return nil
	}
	person, isNamed := c.person(), map[*model.JobVersion]bool{}
	return func(run *model.Run) bool {
		if c.owns(v, run) || slices.Contains(run.ApprovedBy, c.String()) {
			return true
		}
		version := v.Version(run.JobKey(), run.Version)
		if version == nil || run.Archived {
			return false
		}
		if _, known := isNamed[version]; !known {
			isNamed[version] = slices.ContainsFunc(version.Spec().Tasks, func(t model.Task) bool { return t.NamesApprover(person) })
		}
		return isNamed[version]
	}
}

// MaySeeRun answers for a run that the caller may not read as for one that does not exist.
func (c *Caller) MaySeeRun(v *fsm.View, run *model.Run) error {
	if sees := c.SeenRuns(v); sees != nil && !sees(run) {
		return fmt.Errorf("run %s: %w; %s is a runner, and sees only its own runs", run.ID, model.ErrNotFound, c.Subject())
	}
	return nil
}

// RunRight refuses a caller that may not make some change to a run that it can read.
type RunRight func(r *http.Request, v *fsm.View, run *model.Run) error

// AsOperator is the right to make any change to a run.
func AsOperator(r *http.Request, _ *fsm.View, run *model.Run) error {
	return CallerOf(r).mustOperate(r, run.Namespace)
}

// AsOwner also lets a runner change its own runs.
func AsOwner(r *http.Request, v *fsm.View, run *model.Run) error {
	if CallerOf(r).owns(v, run) {
		return nil
	}
	if c := CallerOf(r); c.IsRunner() {
		return model.Reason("not_own_run").Wrap(respond.Forbidden("%s is a runner, and may cancel only its own runs, but run %s was started by %s", c.Subject(), run.ID, run.StarterName()))
	}
	return AsOperator(r, v, run)
}

// AsReader leaves the check to the command; see [fsm.CheckDecider].
func AsReader(*http.Request, *fsm.View, *model.Run) error { return nil }

func (c *Caller) person() model.Person {
	if c.token == nil {
		return model.Person{}
	}
	return model.Person{Name: c.token.Name, Groups: c.token.Groups}
}

// Decider describes the caller of a request for an approval in a namespace. The key file does not identify a person. An open
// cluster can verify nobody, so there a caller without a token is whoever it claims to be.
func (a *Guard) Decider(r *http.Request, namespace string) fsm.Decider {
	c := CallerOf(r)
	who := fsm.Decider{Person: c.person(), OnlyIfNamed: !c.IsOperatorOf(namespace)}
	if c.token == nil && !a.Access.Required() {
		who.Name = c.Name
	}
	return who
}

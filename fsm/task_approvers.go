package fsm

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file decides who may approve a task.

// maxRequestParam is the length to which the values in a request for approval are shortened.
const maxRequestParam = 256

// addRequesters records that people have asked for the work of a run that the caller puts.
func (v *View) addRequesters(r *model.Run, names ...string) {
	for _, name := range names {
		isNew := name != "" && !slices.Contains(r.Requesters(), name)
		if isNew && len(r.RequestedBy) < model.MaxRequesters && v.supports(model.FeatureApprovers) {
			r.RequestedBy = append(slices.Clip(r.RequestedBy), name)
		}
	}
}

// inheritRequesters adds those of the run with the given ID to a new run that it has caused. Another namespace does not learn
// their names.
func (v *View) inheritRequesters(r *model.Run, id string) {
	if id == "" || !v.supports(model.FeatureApprovers) {
		return
	}
	if cause := v.Run(id); cause != nil && cause.Namespace == r.Namespace {
		v.addRequesters(r, v.requestersOf(cause)...)
	}
}

// requestersOf returns who has started or retried a run, or one of the runs that have called it. A called run has a copy
// of its caller's list, but the caller may have been retried since.
func (v *View) requestersOf(run *model.Run) []string {
	all := &model.Run{RequestedBy: run.Requesters()}
	for depth := run.CallDepth(); depth > 0 && v.Run(run.UpstreamRunID) != nil; depth-- {
		run = v.Run(run.UpstreamRunID)
		v.addRequesters(all, run.Requesters()...)
	}
	return all.RequestedBy
}

// ApprovalRequest describes the request of a task of the approval driver.
func ApprovalRequest(v *View, run *model.Run, t *model.Task) *model.ApprovalRequest {
	request := &model.ApprovalRequest{RequestedBy: v.requestersOf(run), Nodes: run.Selection.Chosen(), Approvers: t.Approvers, ExcludeStarter: t.ExcludeStarter}
	for _, p := range v.Spec(run).Params {
		if request.Params == nil {
			request.Params = map[string]string{}
		}
		request.Params[p.Name] = model.Abridged(run.Params[p.Name], maxRequestParam)
	}
	for _, hosts := range run.Hosts {
		if hosts.Task == t.Name {
			request.Hosts, request.HostCount = hosts.Names, new(len(hosts.Names))
		}
	}
	return request
}

// Decider describes the caller that wants to approve or reject a task.
type Decider struct {
	model.Person `codec:"p"`
	// OnlyIfNamed is set if the caller is not an operator of the run's namespace.
	OnlyIfNamed bool `codec:"o,omitempty"`
}

// CheckDecider returns an ErrNotApprover if a caller may not approve a task, or may not reject it if approve is false.
func CheckDecider(v *View, run *model.Run, t *model.Task, who Decider, approve bool) error {
	refuse := func(format string, args ...any) error {
		return fmt.Errorf("%w: task %s of run %s %s", model.ErrNotApprover, t.Name, run.ID, fmt.Sprintf(format, args...))
	}
	excludes := approve && t.ExcludeStarter
	switch {
	case len(t.Approvers) == 0 && who.OnlyIfNamed:
		return refuse("names no approvers, so it requires an operator of namespace %s, or an admin", run.Namespace)
	case (len(t.Approvers) > 0 || excludes) && who.Name == "":
		return model.Reason("anonymous_approval").Wrap(refuse("must know who decides, and this request names nobody whom the cluster can verify: use a token, or sign in"))
	case len(t.Approvers) > 0 && !t.NamesApprover(who.Person):
		return model.Reason("not_approver").Wrap(
			refuse("can be decided only by %s, and %s is %s", model.Few(t.Approvers, auditNames), who.Name, describeGroups(who.Groups)), model.Few(t.Approvers, auditNames))
	case !excludes:
		return nil
	}
	requesters := v.requestersOf(run)
	if len(requesters) >= model.MaxRequesters {
		return refuse("has been retried by more people than the run can remember: start a new run")
	}
	if slices.Contains(requesters, who.Name) || slices.Contains(requesters, who.Name+model.Unverified) {
		return model.Reason("own_approval").Wrap(refuse("needs the approval of another person, because %s has started or retried this run, or a run that led to it", who.Name))
	}
	return nil
}

func describeGroups(groups []string) string {
	if len(groups) == 0 {
		return "in no group"
	}
	return "only in " + model.GroupPrefix + strings.Join(groups, ", "+model.GroupPrefix)
}

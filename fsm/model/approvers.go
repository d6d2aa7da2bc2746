package model

import (
	"fmt"
	"slices"
	"strings"
)

const (
	// GroupPrefix marks an approver that is a group, as in "group:release-managers".
	GroupPrefix = "group:"
	// PersonPrefix begins the name of a person who has signed in with OIDC. No token can have such a name.
	PersonPrefix = "oidc:"
)

// Limits of approvals.
const (
	MaxApprovers = 100
	// MaxRequesters is the maximum length of [Run.RequestedBy].
	MaxRequesters = 100
)

// Person is a caller as an approval sees it.
type Person struct {
	// Name is the name of a token or of a person who has signed in. It is empty if the caller's name is not verified.
	Name   string   `codec:"n,omitempty"`
	Groups []string `codec:"g,omitempty"`
}

// NamesApprover reports whether the task's approvers include a person or one of the person's groups.
func (t *Task) NamesApprover(p Person) bool {
	return slices.ContainsFunc(t.Approvers, func(approver string) bool {
		if group, isGroup := strings.CutPrefix(approver, GroupPrefix); isGroup {
			return slices.Contains(p.Groups, group)
		}
		return approver == p.Name
	})
}

// Requesters returns the people and tokens that have asked for the run's work, beginning with the one that has started it.
func (r *Run) Requesters() []string {
	startedByPerson := r.Trigger == TriggerManual || r.Trigger == TriggerDelayed || r.Trigger == TriggerCall || r.For != 0 || r.RetryOf != ""
	if !startedByPerson || r.StartedBy == "" || slices.Contains(r.RequestedBy, r.StartedBy) {
		return r.RequestedBy
	}
	return append([]string{r.StartedBy}, r.RequestedBy...)
}

// ApprovalRequest describes what an approval is asked for, and who may give it.
type ApprovalRequest struct {
	// RequestedBy lists the people and tokens that have started or retried the run, or a run that led to it. It is omitted
	// if the job has started by itself.
	RequestedBy []string `codec:"r,omitempty" json:"requested_by,omitempty"`
	// Params holds the parameters of the run. Secrets are masked, and long values are shortened.
	Params map[string]string `codec:"p,omitempty" json:"params,omitempty"`
	// Nodes is set if the run is limited to some nodes.
	Nodes *NodeSelection `codec:"n,omitempty" json:"nodes,omitempty"`
	// Hosts lists the only hosts that the tasks after the approval can work on, if they are per_node tasks or the run is
	// limited to some nodes. An alert has at most 256 of them.
	Hosts []string `codec:"h,omitempty" json:"hosts,omitempty"`
	// HostCount is the number of those hosts. It is omitted if the tasks may run on any node.
	HostCount *int `codec:"hc,omitempty" json:"host_count,omitempty"`
	// Approvers lists the people, tokens and groups that may decide. If it is omitted, every operator of the namespace may.
	Approvers []string `codec:"a,omitempty" json:"approvers,omitempty"`
	// ExcludeStarter is true if nobody in requested_by may approve.
	ExcludeStarter bool `codec:"x,omitempty" json:"exclude_starter,omitempty"`
}

// HostsText returns the number of hosts and their names, or "" if the tasks may run on any node.
func (r *ApprovalRequest) HostsText() string {
	if r == nil || r.HostCount == nil {
		return ""
	}
	if len(r.Hosts) < *r.HostCount {
		return fmt.Sprintf("%d (%s, …)", *r.HostCount, strings.Join(r.Hosts, ", "))
	}
	return strings.TrimSuffix(fmt.Sprintf("%d (%s)", *r.HostCount, strings.Join(r.Hosts, ", ")), " ()")
}

// ApprovedHosts lists the hosts that the tasks after an approval may work on.
type ApprovedHosts struct {
	// Task is the name of the approval.
	Task string `codec:"t"`
	// Names is sorted.
	Names []string `codec:"n,omitempty"`
	// Excluded has, by StepName, one bit for each name. It is set if that host did not suit the task. A task that suited all is omitted.
	Excluded map[string][]byte `codec:"x,omitempty"`
}

// Allows reports whether a task of a job may work on a node.
func (h *ApprovedHosts) Allows(job, task, node string) bool {
	i, found := slices.BinarySearch(h.Names, node)
	excluded := h.Excluded[StepName(job, task)]
	return found && (i/8 >= len(excluded) || excluded[i/8]&(1<<(i%8)) == 0)
}

func (v *validator) approvers(path string, t *Task) {
	v.between(path+" approvers", int64(len(t.Approvers)), 0, MaxApprovers)
	for _, approver := range t.Approvers {
		name, isGroup := strings.CutPrefix(approver, GroupPrefix)
		name, isPerson := strings.CutPrefix(name, PersonPrefix)
		if name == "" || len(name) > MaxConstraintValue || !isGroup && !isPerson && v.checkName(name) != nil {
			v.add(path+" approvers", `%q: use the name of a token, "%sNAME" for a person who signs in, or "%sNAME"`, Clip(approver, 64), PersonPrefix, GroupPrefix)
			return
		}
	}
}

package fsm

import (
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Within returns a view of the same state in which the rows of namespaces outside the scope do not exist. Rows about
// the cluster itself remain, without their references to such namespaces. With a nil scope it returns v.
//
// All reads of a view pass through one filter, so code that answers a request from such a view needs no checks of its
// own. The view must not be used to decide what the cluster does.
func (v *View) Within(scope model.Scope) *View {
	if scope == nil {
		return v
	}
	limited := *v
	limited.scope, limited.whole, limited.known, limited.catalog = &scope, v.Whole(), nil, v.catalog.Within(scope)
	return &limited
}

// Restrict returns the changes as they are shown by the view that limit returns for c.View. It reuses c.Rows.
func (c Changes) Restrict(limit func(*View) *View) Changes {
	c.View = limit(c.View)
	if c.View.whole == nil {
		return c
	}
	for i := range c.Rows {
		c.Rows[i].Row = c.View.Visible(c.Rows[i].Row)
	}
	c.Rows = slices.DeleteFunc(c.Rows, func(change RowChange) bool { return change.Row == nil })
	return c
}

// Whole returns the view that [View.Within] or [View.WithoutAdminText] was called on, or v if it is not limited.
func (v *View) Whole() *View {
	if v.whole != nil {
		return v.whole
	}
	return v
}

// Scope returns the namespaces that the view shows.
func (v *View) Scope() model.Scope {
	if v.scope == nil {
		return nil
	}
	return *v.scope
}

// Visible returns a row of the state as this view shows it, or nil if the view hides it. Rows of an unlisted type are
// hidden, so that a new table does not become readable by accident.
func (v *View) Visible(row any) any {
	if v.hidesAdminText {
		row = withoutAdminText(row)
	}
	if v.scope == nil {
		return row
	}
	return v.withinScope(row)
}

// withinScope returns the part of a row that belongs to the view's namespaces, or nil.
func (v *View) withinScope(row any) any {
	var namespace string
	switch row := row.(type) {
	case *model.Pool, *model.ScaleEvent, *NotifyStats, *auditPage: // the rows of a page are filtered by Audit
		return row
	case *model.Settings:
		return v.visibleSettings(row)
	case *model.Node:
		return v.visibleNode(row)
	case *model.AuditRow:
		return v.visibleAuditRow(row)
	case *model.ClusterEvent:
		return v.visibleClusterEvent(row)
	case *model.RunTask:
		run := v.Run(row.RunID)
		if run == nil {
			return nil
		}
		namespace = run.Namespace
	case *model.Receiver:
		namespace = row.Spec.Namespace
	case *model.Notification:
		return v.visibleNotification(row)
	case *model.Silence:
		if namespace = row.Namespace; row.Node != "" || namespace == model.AllNamespaces {
			return row
		}
	case *model.Condition:
		if row.Namespace == "" {
			return row
		}
		namespace = row.Namespace
	case *model.StoredSecret:
		namespace = row.Namespace
	case *model.NamespaceDefaults:
		namespace = row.Namespace
	case *model.Quota:
		namespace = row.Namespace
	case *BacklogItem:
		namespace = row.Job.Namespace
	case interface{ JobKey() model.JobKey }:
		namespace = row.JobKey().Namespace
	case interface{ Key() model.JobKey }:
		namespace = row.Key().Namespace
	}
	if !v.Scope().Has(namespace) {
		return nil
	}
	return row
}

// visibleNotification hides a notification unless the view shows both its event and its receiver, which may cover all
// namespaces.
func (v *View) visibleNotification(n *model.Notification) any {
	if v.Scope().Has(n.Namespace) && v.Scope().Has(n.ReceiverKey().Namespace) {
		return n
	}
	return nil
}

func (v *View) visibleSettings(s *model.Settings) *model.Settings {
	limited := *s
	limited.Pauses = slices.DeleteFunc(slices.Clone(s.Pauses), func(p model.Pause) bool {
		return p.Namespace != "" && !v.Scope().Has(p.Namespace)
	})
	limited.Autoscale.WorkerTokens = nil
	return &limited
}

func (v *View) visibleNode(n *model.Node) *model.Node {
	if n.Fault == nil && n.Enrollment == nil {
		return n
	}
	node := *n
	if n.Fault != nil {
		hidden := func(start model.StartRecord) bool { return !v.Scope().Has(start.Namespace) }
		fault := *n.Fault
		fault.Reason = n.Fault.ReasonFor(v.Scope())
		fault.Failed = slices.DeleteFunc(slices.Clone(fault.Failed), hidden)
		fault.Worked = slices.DeleteFunc(slices.Clone(fault.Worked), hidden)
		node.Fault = &fault
	}
	if n.Enrollment != nil { // it stays set, because a node without an enrollment accepts all namespaces
		enrollment := *n.Enrollment
		enrollment.Token = ""
		enrollment.Namespaces = slices.DeleteFunc(slices.Clone(enrollment.Namespaces), func(namespace string) bool {
			return namespace != model.AllNamespaces && !v.Scope().Has(namespace)
		})
		node.Enrollment = &enrollment
	}
	return &node
}

// conditionFor returns a condition as the receivers of a namespace get it: without the error of another namespace's task.
// A condition about a group of workers quotes no error.
func (v *View) conditionFor(namespace string, cond *model.Condition) *model.Condition {
	if cond.Event != model.EventNodeFaulty || model.IsWorkersSubject(cond.Subject) || !v.supports(model.FeatureTokenLimits) {
		return cond
	}
	shown := *cond
	shown.Text = "processes fail to start on node " + cond.Subject
	node := v.NodeByName(cond.Subject)
	if node == nil || node.Fault == nil {
		return &shown
	}
	var prefix string
	switch {
	case !v.supports(model.FeatureTextFreeDecisions):
		// The leader's wording is kept if it quotes the current fault. It may have been cut, or be about an earlier one.
		prefix = shown.Text + ": "
		if wording, quotes := strings.CutSuffix(cond.Text, node.Fault.Reason); quotes {
			prefix = wording
		}
	case node.Status == model.NodeFaulty:
		prefix = "node " + node.Name + " is faulty: "
	default:
		prefix = shown.Text + ", which now gets only work that no other node can run: "
	}
	shown.Text = prefix + node.Fault.ReasonFor(model.Scope{namespace})
	return &shown
}

// visibleRows wraps the consumer of a scan so that it gets only the rows that the view shows.
func (v *View) visibleRows(yield func(any) bool) func(any) bool {
	if v.whole == nil {
		return yield
	}
	return func(row any) bool {
		shown := v.Visible(row)
		return shown == nil || yield(shown)
	}
}

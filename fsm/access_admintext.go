package fsm

import "github.com/rota-scheduler/rota/fsm/model"

// WithoutAdminText returns a view of the same state without the text that comes from an admin's commands and settings,
// which can contain passwords. Like a view from [View.Within], it must not be used to decide what the cluster does.
func (v *View) WithoutAdminText() *View {
	limited := *v
	limited.hidesAdminText, limited.whole, limited.known = true, v.Whole(), nil
	return &limited
}

// VisibleLoad returns the report of a node as this view shows it. Reports are not part of the state.
func (v *View) VisibleLoad(load model.NodeLoad) model.NodeLoad {
	load.Findings = load.Findings.Within(v.Scope())
	if v.hidesAdminText {
		return load.WithoutAdminText()
	}
	return load
}

// withoutAdminText returns a row, or a copy of it from which admin text has been removed.
func withoutAdminText(row any) any {
	switch row := row.(type) {
	case *model.Settings:
		shown := *row
		shown.Autoscale.Command, shown.Autoscale.URL = nil, ""
		return &shown
	case *model.ScaleEvent:
		return row.WithoutAdminText()
	case *model.Condition:
		shown := *row
		shown.Text = model.HideStoredAdminText(row.Text)
		return &shown
	case *model.ClusterEvent:
		shown := *row
		shown.Text = model.HideStoredAdminText(row.Text)
		return &shown
	case *model.Notification:
		if row.IsCondition() {
			shown := *row
			shown.Reason = model.HideStoredAdminText(row.Reason)
			return &shown
		}
	}
	return row
}

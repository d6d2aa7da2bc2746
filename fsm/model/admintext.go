package model

import "slices"

// Admin text is text that comes from an admin's commands and settings: the fence, the autoscaler's provider, the backup
// directory, the output store and the agent's configuration file. It can contain passwords, so only admins and the
// agent's log get it. Others learn only what is failing.
//
// Admin text always has a field of its own, which this file replaces. Alerts and the history are computed from the
// replaced fields, so they never contain it.

// hiddenAdminText replaces admin text.
const hiddenAdminText = "the details are shown only to admins and in the agent's log"

// WithoutAdminText returns the load as it is shown to those who are not admins.
func (l NodeLoad) WithoutAdminText() NodeLoad {
	hide(&l.BackupError)
	hide(&l.UpgradeError)
	if l.Copies != nil {
		l.Copies = new(*l.Copies)
		hide(&l.Copies.StoreError)
	}
	if l.Findings != nil {
		l.Findings = &NodeFindings{Errors: slices.Clone(l.Findings.Errors), Expiries: l.Findings.Expiries}
		for i := range l.Findings.Errors {
			hide(&l.Findings.Errors[i].AdminDetail)
		}
	}
	return l
}

// WithCause returns the error with its cause, which goes into AdminDetail if it is admin text, and into Text otherwise.
func (e NodeError) WithCause(cause error) NodeError {
	if e.hasAdminText() {
		e.AdminDetail = cause.Error()
	} else {
		e.Text += ": " + cause.Error()
	}
	return e
}

// hasAdminText reports whether the cause of the error is admin text.
func (e *NodeError) hasAdminText() bool {
	return e.Kind == NodeErrorFence || e.Kind == NodeErrorReload || e.Kind == NodeErrorSetting && e.Subject == "fence"
}

// WithoutAdminText returns the event as it is shown to those who are not admins.
func (e *ScaleEvent) WithoutAdminText() *ScaleEvent {
	shown := *e
	shown.Steps = slices.Clone(e.Steps)
	for i := range shown.Steps {
		if step := &shown.Steps[i]; !step.HasError(ScaleErrorCalledOff) { // such an error does not come from the provider
			hide(&step.Error)
		}
	}
	return &shown
}

func hide(text *string) {
	if *text != "" {
		*text = hiddenAdminText
	}
}

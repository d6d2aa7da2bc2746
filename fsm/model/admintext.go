package model

import (
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// Admin text is text that comes from an admin's commands and settings: the fence, the autoscaler's provider, the backup
// directory, the output store and the agent's configuration file. It can contain passwords, so only admins and the
// agent's log get it. Others learn only what is failing.

// hiddenAdminText replaces admin text.
const hiddenAdminText = "the details are shown only to admins and in the agent's log"

// quotedAdminText matches the message of a problem from the words that introduce admin text to its end. Earlier
// versions stored such messages in alerts and in the history, so these words must stay even if the messages change.
var quotedAdminText = lazyregexp.New(`(?s)(` + strings.Join([]string{
	`cannot be fenced, so its work waits`,
	`the command of the fence block cannot be run`,
	`reload was refused, so the agent keeps its previous settings`,
	`the latest backup on node \S+ failed`,
	`because node \S+ cannot write a backup`,
	`cannot use the output store, and keeps its copies on its own disk`,
	`(?:the provider is failing|scaling \w+ failed) for request \S+`,
}, "|") + `): .*`)

// HideAdminText returns the stored message of a problem without the admin text that it quotes.
func HideAdminText(message string) string {
	return quotedAdminText().ReplaceAllString(message, "$1: "+hiddenAdminText)
}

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
			if e := &l.Findings.Errors[i]; e.hasAdminText() {
				summary, _, _ := strings.Cut(e.Text, ": ")
				e.Text = summary + ": " + hiddenAdminText
			}
		}
	}
	return l
}

// hasAdminText reports whether the cause of the error, which follows the first colon of its text, is admin text.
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

package health

import (
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// upgradePending reports whether the check of upgrades applies.
func (h *Health) upgradePending() bool {
	return slices.ContainsFunc(h.measuredServers(), func(n api.Node) bool {
		return n.Measured.FormatHold != 0 || n.Measured.UpgradeError != ""
	})
}

// checkUpgrade reports what keeps the log format from rising. A hold is deliberate, so its status is info.
func (h *Health) checkUpgrade() api.Finding {
	failed := wording{
		kind: model.ProblemUpgrade, many: h.format("%d nodes cannot write a backup; %s"),
		advice: h.text("fix that directory, or run rota leader transfer; the leader tries again every 30s"),
	}.
		ofNodes(h.measuredServers(), func(n *api.Node) string {
			if n.Measured.UpgradeError == "" {
				return ""
			}
			return h.text("the log format is not raised, because node %s cannot write a backup: %s", n.Name, n.Measured.UpgradeError)
		})
	if failed.Count > 0 {
		return failed
	}
	format := h.View.Settings().Format
	var holding, outdated, idle []string
	for _, n := range h.measuredServers() {
		switch held := n.Measured.FormatHold; {
		case held >= model.Format:
			idle = append(idle, n.Name)
		case held >= format:
			holding = append(holding, n.Name)
		case held != 0:
			outdated = append(outdated, n.Name)
		}
	}
	slices.Sort(holding)
	slices.Sort(outdated)
	slices.Sort(idle)
	var texts []string
	if len(holding) > 0 {
		texts = append(texts, h.text("the log format is %d and is held by %s, so newer features are unavailable", format, strings.Join(holding, ", ")))
	}
	if len(outdated) > 0 {
		texts = append(texts, h.text("the hold on %s is below the cluster's log format %d, so the older version cannot return", strings.Join(outdated, ", "), format))
	}
	if len(idle) > 0 {
		texts = append(texts, h.text("the hold on %s has no effect on this version, whose newest log format is %d", strings.Join(idle, ", "), model.Format))
	}
	return api.Finding{Status: api.HealthInfo, Text: strings.Join(texts, h.text("; ")), Advice: h.text("to finish the upgrade, run rota upgrade release on each of these nodes")}
}

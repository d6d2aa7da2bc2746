package metrics

import (
	"iter"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/notifier"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport/api"
)

// exportHealth adds the answer of rota health. A check for which there are no facts has no series.
func exportHealth(p Page, h *health.Health) {
	h.Limit = health.MaxListedProblems
	answer := h.Check()
	exportProblems(p, answer.Findings, h.Now)
	exportWorkerProblems(p, answer.Findings, h.Nodes, h.Now)
	levels := map[string]float64{api.HealthDegraded: 1, api.HealthDown: 2}
	p.Gauge("rota_health_status", "The verdict of rota health: 0 ok, 1 degraded, 2 down.", levels[answer.Status])
	problems := p.Gauges("rota_health_problems", "Problems that a check of rota health has found.", "check")
	for _, f := range answer.Findings {
		problems(float64(f.Count), f.Check)
	}
	q := answer.Quorum
	p.Gauge("rota_voters", "Nodes that vote.", float64(q.Voters))
	p.Gauge("rota_voters_reachable", "Voters that are in reach.", float64(q.Reachable))
	p.Gauge("rota_voters_needed", "Voters that make a quorum.", float64(q.Needed))
}

// exportProblems counts the problems of all checks.
func exportProblems(p Page, findings []api.Finding, now model.Time) {
	all, alerting := map[[3]string]float64{}, map[[3]string]float64{}
	for _, f := range findings {
		for i := range f.Problems {
			problem := &f.Problems[i]
			labels := [3]string{problem.Kind, problem.Severity, problem.Namespace}
			all[labels]++
			if isAlerting(problem, now) {
				alerting[labels]++
			}
		}
	}
	names := []string{"kind", "severity", "namespace"}
	current := p.Gauges("rota_problems", "Problems that rota health lists.", names...)
	due := p.Gauges("rota_problems_alerting", "Problems that need an alert, because they are neither intended nor silenced.", names...)
	for labels, n := range all {
		current(n, labels[:]...)
		due(alerting[labels], labels[:]...)
	}
}

// isAlerting reports whether a problem needs an alert and is not silenced.
func isAlerting(problem *api.Problem, now model.Time) bool {
	return problem.NeedsAlert(now) && problem.SilencedUntil == 0
}

// exportNodes adds the status of each node. A machine that was wiped may be there twice under its name.
func exportNodes(p Page, nodes []api.Node) {
	counts := map[[2]string]float64{}
	for i := range nodes {
		counts[[2]string{nodes[i].Name, string(nodes[i].Status)}]++
	}
	status := p.Gauges("rota_node_status", "1 for the status that rota nodes shows of a node.", "node", "status")
	for labels, n := range counts {
		status(n, labels[:]...)
	}
}

// exportStarts adds what keeps work from starting on each node that reports.
func exportStarts(p Page, nodes []api.Node) {
	failing := p.Gauges("rota_node_starts_failing", "1 while a node in use is faulty, or its probes fail.", "node")
	quarantined := p.Gauges("rota_node_quarantined_tasks", "Tasks that could not start on a node, and go to others for now.", "node")
	for i := range nodes {
		if n := &nodes[i]; n.Measured != nil {
			failing(Bool(n.StartsFail()), n.Name)
			quarantined(float64(n.Quarantined), n.Name)
		}
	}
}

// exportWarnings adds the findings that need attention although they leave the cluster healthy.
func exportWarnings(p Page, h *health.Health) {
	critical := p.Gauges("rota_region_critical", "1 if losing the region would lose the quorum.", "region")
	for region, is := range h.CriticalRegions() {
		critical(Bool(is), region)
	}
	holds := p.Gauges("rota_node_format_hold", "The log format at which an operator holds a node.", "node")
	for i := range h.Nodes {
		if n := &h.Nodes[i]; n.Measured != nil && n.Measured.FormatHold != 0 {
			holds(float64(n.Measured.FormatHold), n.Name)
		}
	}
}

// exportNotifyBlocks adds one series for all of them: they have no names.
func exportNotifyBlocks(p Page, notifications iter.Seq[*model.Notification]) {
	failing := 0.0
	for n := range notifications {
		failing += Bool(n.Receiver == "" && n.Status == model.NotificationPending && n.LastError != "")
	}
	p.Gauge("rota_notify_block_notifications_failing", "Notifications of notify blocks that wait after a failed try.", failing)
}

// exportReceivers adds how deliveries stand. Addresses and errors stay out: they may hold credentials.
func exportReceivers(p Page, receivers iter.Seq[*model.Receiver], now model.Time) {
	names := []string{"namespace", "receiver", "kind"}
	failing := p.Gauges("rota_receiver_failing", "1 if the latest try to reach the receiver has failed, except in its quiet hours.", names...)
	pending := p.Gauges("rota_receiver_notifications_pending", "Notifications that wait for the receiver.", names...)
	open := p.Gauges("rota_receiver_alerts_open", "Alerts of the receiver that are not resolved.", names...)
	withheld := p.Gauges("rota_receiver_heartbeat_withheld", "1 while the cluster's heartbeat is not sent, on purpose.", names...)
	messages := p.Counters("rota_receiver_messages_total", "Messages that the receiver has taken, from any leader.", names...)
	sent := p.Gauges("rota_receiver_last_success_timestamp_seconds", "When the receiver last took a message.", names...)
	for r := range receivers {
		labels := []string{r.Spec.Namespace, r.Spec.Name, r.Spec.Kind}
		failing(Bool(r.FailingSince != 0 && r.Withheld == "" && !notifier.InQuietHours(&r.Spec, now)), labels...)
		pending(float64(r.Pending), labels...)
		open(float64(r.Open), labels...)
		messages(float64(r.Messages), labels...)
		if r.SentAt != 0 {
			sent(timestamp(r.SentAt), labels...)
		}
		if r.Spec.IsHeartbeat() {
			withheld(Bool(r.Withheld != ""), labels...)
		}
	}
}

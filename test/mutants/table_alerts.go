package main

// alertMutants keep people from hearing of trouble, or flood them.
var alertMutants = []mutant{
	{
		name: "burst-ungrouped", promise: "reports are truthful.", breaks: "every failure of a burst is a message",
		edits: []edit{{"fsm/alert_message.go", "r.WindowFrom = at", "r.WindowFrom = 0"}},
		test:  "TestBurstIsAHandfulOfMessages", in: "./scheduling/notifier",
	},
	{
		name: "incident-ends-early", promise: "reports are truthful.",
		breaks: "the incident of a burst is resolved while jobs of it still fail",
		edits:  []edit{{"fsm/alert.go", `if a.Incident != "" && First(`, `if a.Incident != "" || First(`}},
		test:   "TestBurstSharesAnIncident", in: "./fsm",
	},
	{
		name: "problem-unrecorded", promise: "reports are truthful.",
		breaks: "the members of a group are forgotten, so one cause alerts repeatedly",
		edits:  []edit{{"fsm/alert_problem.go", "	c.put(tableProblems, &cond)\n	recordProblemEvent", "	recordProblemEvent"}},
		test:   "TestManyProblemsShareOneAlert", in: "./scheduling/notifier",
	},
	{
		name: "intended-state-alerts", promise: "reports are truthful.", breaks: "planned maintenance alerts before it is overdue",
		edits: []edit{{"scheduling/report/health/conditions.go", "; p.NeedsAlert(h.Now) {", "; true {"}},
		test:  "TestNoFalseAlarms", in: "./test/sim",
	},
	{
		name: "heartbeat-blind", promise: "every scheduled time has one outcome.",
		breaks: "the heartbeat goes on while due times get no outcome",
		edits:  []edit{{"scheduling/notifier/heartbeat.go", ", withheld: unaccounted(v, now)}", "}"}},
		test:   "TestHeartbeatStopsWhenTimesAreNotAccountedFor", in: "./scheduling/notifier",
	},
	{
		name: "no-leader-twice", promise: "reports are truthful.", breaks: "every node without a leader sends that",
		edits: []edit{{"cmd/rota/agent/notify.go", ", a.Value.Missing && a.Node.ID < l.self.ID:", ":"}},
		test:  "TestAlertOfNoLeader", in: "./test/sim",
	},
	{
		name: "receiver-secrets-shown", promise: "no access without the right.", breaks: "viewers read the credentials of receivers",
		edits: []edit{{"transport/httpapi/internal/alerts/receivers.go", "*r.Spec.Explicit().Redacted()", "r.Spec"}},
		test:  "TestSecretsOfReceiversDoNotShow", in: "./transport/httpapi",
	},
}

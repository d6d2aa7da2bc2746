package main

// outageMutants break the rules by which tasks survive an outage.
var outageMutants = []mutant{
	{
		name: "age-ignored-by-node", breaks: "a supervisor kills an old task as early as a young one.",
		promise: "a task survives an outage that is shorter than its age (P16, rule 27).",
		edits:   []edit{{"scheduling/executor/proc/fence.go", `model.Duration(contact-a.admitted)`, `0`}},
		test:    "^TestStopAfterGrowsWithAge$", in: "./scheduling/executor/proc",
	},
	{
		name: "age-ignored-by-leader", breaks: "the leader replaces an old task as early as a young one.",
		promise: "one attempt at a time (P3, rule 19).",
		edits:   []edit{{"scheduling/losswait.go", `bounds.ForAge(age)`, `bounds.ForAge(age*0)`}},
		test:    "^TestTheWaitFollowsTheAge$/^old$", in: "./test/sim",
	},
	{
		name: "bounds-not-stored", breaks: "the leader derives the bounds of stop_after from the run's current version.",
		promise: "one attempt at a time (P3, rule 19).",
		edits: []edit{{
			"scheduling/losswait.go", `	age := `,
			`	if v.Spec(run).PinnedNode(task) == "" {
		bounds.Lower = model.Duration(t.StopAfter)
	}
	age := `,
		}},
		test: "^TestAnUpdateKeepsTheWaitOfAPinnedTask$", in: "./test/sim",
	},
	{
		name: "bounds-for-old-node", breaks: "an attempt gets a growing stop_after on a node that does not support it.",
		promise: "an older supervisor keeps working (rule 27).",
		edits:   []edit{{"fsm/stopafter.go", `!node.StopAfterGrows`, `node == nil`}},
		test:    "^TestTheWaitFollowsTheAge$/^older_supervisor$", in: "./test/sim",
	},
	{
		name: "clock-restart-ignored", breaks: "the leader trusts the age of an attempt after cluster time has gone back.",
		promise: "one attempt at a time (P3, rule 19).",
		edits:   []edit{{"fsm/stopafter.go", `settings.ClockRestarts++`, ``}},
		test:    "^TestAReplacementWaitsThroughChanges$/^all_servers", in: "./test/sim",
	},
	{
		name: "clock-restart-late", breaks: "a leader uses a time from wall clocks although the log has not recorded that.",
		promise: "one attempt at a time (P3, rule 19).",
		edits: []edit{{
			"cmd/rota/agent/internal/bootstrapclock/resume.go", `if err := record(ctx); err != nil {`,
			`b.begin(choice); if err := record(ctx); err != nil {`,
		}},
		test: "^TestResumeRecordsTheRestartFirst$", in: "./cmd/rota/agent/internal/bootstrapclock",
	},
}

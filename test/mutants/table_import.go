package main

// importMutants break triggers, calendars and shadow mode.
var importMutants = []mutant{
	{
		name: "shadow-runs", promise: "one attempt at a time.", breaks: "a time that the other scheduler had is run after the release",
		edits: []edit{{"fsm/model/job.go", "j.Shadow || t <= j.ReleasedAt", "j.Shadow"}},
		test:  "TestShadowModeRecordsAndStartsNothing", in: "./fsm",
	},
	{
		name: "trigger-twice", promise: "one attempt at a time.", breaks: "a report on a path that is repeated starts a second run",
		edits: []edit{{"fsm/fire_trigger.go", " || old.Seen(cmd.Node, cmd.Trigger) != cmd.Was", ""}},
		test:  "TestAReportCountsOnce", in: "./fsm",
	},
	{
		name: "trigger-forgotten", promise: "nothing acknowledged is lost.", breaks: "a change during a run never gets its own",
		edits: []edit{{"fsm/run.go", "	startTriggered(c, job, at)\n", ""}},
		test:  "TestChangesDuringARunMakeOneMore", in: "./fsm",
	},
	{
		name: "boot-at-apply", promise: "a run starts only when it is due.", breaks: "applying a job runs it for the boot before",
		edits: []edit{{"fsm/fire_trigger.go", "old.Since.Add(cmd.Age) < cmd.At", "true"}},
		test:  "TestBootTrigger", in: "./test/sim",
	},
	{
		name: "calendar-left-behind", promise: "nothing is half applied.",
		breaks: "jobs that are not applied with a calendar keep its old days",
		edits:  []edit{{"fsm/job_declared.go", "if r.Changed && !r.Created {", "if !r.Changed {"}},
		test:   "TestCopiesOfACalendarStayEqual", in: "./fsm",
	},
	{
		name: "calendar-moves-decided-time", promise: "every scheduled time has one outcome.",
		breaks: "a change of a calendar repeats or loses a time that otherwise moves",
		edits:  []edit{{"scheduling/leader/pins.go", "cronspec.StoredPins(result.Pins)", "cronspec.StoredPins(nil)"}},
		test:   "TestCalendarEditsAtRandom", in: "./scheduling/leader",
	},
	{
		name: "caller-calls-all", promise: "no access without the right.",
		breaks: "the token of one job starts any other that takes calls",
		edits:  []edit{{"transport/httpapi/internal/auth/scope.go", " && *c.token.Job == job:", ":"}},
		test:   "TestACallerCanDoNothingElse", in: "./transport/httpapi",
	},
}

package main

// madeUpMutants misreport whether work has been done.
var madeUpMutants = []mutant{
	{
		name: "cancelled-retry-hides-failure", promise: "a failure stays reported until its work is done.",
		breaks: "cancelling a retry removes the failure from the list",
		edits:  []edit{{"fsm/model/run.go", `r.State == RunCancelled && r.FailedBefore`, `false`}},
		test:   "TestACancelledRetryStaysAFailure", in: "./scheduling/report",
	},
	{
		name: "failed-make-up-healed", promise: "a failure stays reported until its work is done.",
		breaks: "a time whose make-up has failed is shown as healed",
		edits:  []edit{{"scheduling/report/madeup.go", `HealResult == model.RunSucceeded`, `HealResult != ""`}},
		test:   "TestAMadeUpTimeIsShownAsHealed", in: "./scheduling/report",
	},
	{
		name: "follower-run-summed-twice", promise: "every scheduled time has one outcome.",
		breaks: "the account counts a follower's removed run twice",
		edits:  []edit{{"fsm/history_removed.go", `!r.HasOwnFire() &&`, `r.Trigger != model.TriggerSchedule &&`}},
		test:   "TestAFollowersRunIsCountedOnce", in: "./scheduling/report",
	},
}

package main

// followerMutants lose or mix up the times of jobs that follow others.
var followerMutants = []mutant{
	{
		name: "follower-time-unrecorded", promise: "a failure stays reported until its work is done.",
		breaks: "a follower's failed time is forgotten",
		edits:  []edit{{"fsm/run.go", `recordFollowerTime(c, run)`, `_ = run`}},
		test:   "TestAFailedTimeOfAFollowerIsMadeUp", in: "./fsm",
	},
	{
		name: "follower-time-displaced", promise: "every scheduled time has one outcome.",
		breaks: "a time beyond a follower's queue has no outcome",
		edits:  []edit{{"fsm/fire_followertimes.go", `lost.For != s.For`, `lost.For == s.For`}},
		test:   "TestAPauseHoldsARunForEachTimeOfAFollower", in: "./fsm",
	},
	{
		name: "follower-skips-backfill", promise: "a success means that the work was done.",
		breaks: "a busy follower skips the days of an upstream backfill",
		edits:  []edit{{"fsm/fire_after.go", `(past || c.queues`, `(c.queues`}},
		test:   "TestAFollowerRunsForEachTimeOfABackfill", in: "./fsm",
	},
	{
		name: "follower-heal-other-params", promise: "a success means that the work was done.",
		breaks: "a heal runs a notified job with other params",
		edits:  []edit{{"fsm/fire_backfillrequest.go", `row.HadParams() && cmd.Given == nil`, `false`}},
		test:   "TestANotifiedRunWithParamsIsNotMadeUpWithOthers", in: "./fsm",
	},
	{
		name: "follower-zone-lost", promise: "a success means that the work was done.", breaks: "a follower reads its time in UTC",
		edits: []edit{{"fsm/fire_followertimes.go", `if !version.InheritsZone {`, `if version.InheritsZone {`}},
		test:  "TestAFailedTimeOfAFollowerIsMadeUp", in: "./fsm",
	},
	{
		name: "passed-time-unrecorded", promise: "every scheduled time has one outcome.",
		breaks: "moving a run into the past leaves no outcome",
		edits:  []edit{{"fsm/job_put.go", `recordPassedTimes(c, p, at)`, `_ = p`}},
		test:   "TestAnUpdateRecordsAndWithdrawsAPassedTime", in: "./fsm",
	},
}

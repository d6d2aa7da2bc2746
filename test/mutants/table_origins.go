package main

// originMutants break the rules for runs of different origins. The random test must find each of them.
var originMutants = []mutant{
	{
		name: "pause-drops-runs", promise: "nothing acknowledged is lost.",
		breaks: "a pause cancels accepted calls that wait in a queue",
		edits:  []edit{{"fsm/run_hold.go", "run.OnPause() == model.PauseHolds", `run.OnPause() == model.PauseHolds && run.Overlap != "queue"`}},
		test:   "TestFeaturesInCombination", in: "./fsm",
	},
	{
		name: "pause-lets-runs-start", promise: "a run starts only when it is due.",
		breaks: "a waiting run starts although its job is paused",
		edits:  []edit{{"fsm/shard.go", "v.WaitsForResume(run) || ", ""}},
		test:   "TestFeaturesInCombination", in: "./fsm",
	},
	{
		name: "days-replace-each-other", promise: "every scheduled time has one outcome.",
		breaks: "the run for one day cancels the run for another day",
		edits:  []edit{{"fsm/model/origin.go", "r.UpstreamDay == earlier.UpstreamDay && ", ""}},
		test:   "TestFeaturesInCombination", in: "./fsm",
	},
	{
		name: "old-success-recovers", promise: "reports are truthful.", breaks: "an old backfill resolves the alert of a newer failure",
		edits: []edit{{"fsm/done_recovery.go", "r.Recency() < t.FailedFor || ", ""}, {"fsm/done_recovery.go", "r.Recency() >= min(failed.For, t.FailedFor) && ", ""}},
		test:  "TestFeaturesInCombination", in: "./fsm",
	},
	{
		name: "other-params-recover", promise: "a failure stays reported until its work is done.",
		breaks: "the success of one customer resolves the alert for another",
		edits:  []edit{{"fsm/done_recovery.go", "!t.Group.Includes(r.Params) || t.Group.ID", "t.Group.ID"}},
		test:   "TestReportsAgreeOnUndoneWork", in: "./test/sim",
	},
	{
		name: "blocker-recovers", promise: "a failure stays reported until its work is done.",
		breaks: "the success of an earlier run ends the report of a missed time",
		edits:  []edit{{"fsm/done_recovery.go", "r.Recency() < t.MissedFor ||", "r.Recency() < 0 ||"}},
		test:   "TestReportsAgreeOnUndoneWork", in: "./test/sim",
	},
	{
		name: "cancelled-time-forgotten", promise: "a failure stays reported until its work is done.",
		breaks: "nothing names or repeats the time of a cancelled run",
		edits:  []edit{{"fsm/done.go", "&& (row.Failure.IsCancelledOnRequest(", "&& (!row.Failure.IsCancelledOnRequest("}},
		test:   "TestReportsAgreeOnUndoneWork", in: "./test/sim",
	},
	{
		name: "stall-unnoticed", promise: "reports are truthful.", breaks: "a job whose runs hang counts as healthy",
		edits: []edit{{"fsm/fire.go", "	countDueFire(c, stats, f, at)\n", ""}},
		test:  "TestFeaturesInCombination", in: "./fsm",
	},
}

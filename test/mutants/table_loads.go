package main

// loadMutants break the rules of incremental loads.
var loadMutants = []mutant{
	{
		name: "skipped-load-counts", breaks: "a run that has skipped its load advances run.last_success.",
		promise: "an incremental load has no gap.",
		edits:   []edit{{"fsm/run.go", `r.SkippedLoad = skippedLoad(c, &r)`, ``}},
		test:    "^TestARunThatSkipsItsLoadMovesNoLastSuccess$", in: "./fsm",
	},
	{
		name: "side-run-moves-load", breaks: "a side run advances run.last_success.",
		promise: "a side run changes nothing for the regular work.",
		edits:   []edit{{"fsm/run_lastsuccess.go", `return r.Side || r.Part != nil`, `return r.Part != nil`}},
		test:    "^TestASideRunMovesOnlyTheValuesOfItsOwnParams$", in: "./fsm",
	},
	{
		name: "load-ignores-consumers", breaks: "run.task_last_success advances although the task that stores the data has failed.",
		promise: "an incremental load has no gap.",
		edits:   []edit{{"fsm/done_incremental.go", `steps := l.Steps(first, l.wasNotChosen)`, `steps := first`}},
		test:    "^TestATaskSuccessWaitsForItsConsumers$", in: "./fsm",
	},
	{
		name: "load-covers-awaited-time", breaks: "a later load covers a time that another job still needs.",
		promise: "followers and waiters get each time.",
		edits:   []edit{{"fsm/done_covered.go", ` && !v.IsAwaited(version.Spec())`, ``}},
		test:    "^TestALaterLoadCoversAFailedTime$", in: "./fsm",
	},
	{
		name: "retry-loads-all", breaks: "the retry of a first load starts from nothing after later loads have succeeded.",
		promise: "all data is loaded again only with --again.",
		edits:   []edit{{"fsm/retry_plan.go", `, v.checkRetriedLoads(p))`, `)`}},
		test:    "^TestARetryDoesNotLoadAllDataAgain$", in: "./fsm",
	},
	{
		name: "old-load-starts-empty", breaks: "a run for an old time gets an empty last success.",
		promise: "all data is loaded again only with --again.",
		edits:   []edit{{"fsm/run_lastsuccess.go", `r.SuccessUnknown = readsSuccesses(r)`, `r.SuccessUnknown = false && readsSuccesses(r)`}},
		test:    "^TestARunForAnOldTimeNeedsItsLastSuccessOrAgain$", in: "./fsm",
	},
}

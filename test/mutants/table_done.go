package main

// doneMutants break the rule that decides when work is done, and the way in which it is made up.
var doneMutants = []mutant{
	{
		name: "side-run-counts", promise: "a success means that the work was done.",
		breaks: "a run with other params counts for the regular work",
		edits:  []edit{{"fsm/done_run.go", "return !matches(due)", "return !matches(due) && false"}},
		test:   "TestASideRunChangesNothingForTheRegularWork", in: "./fsm",
	},
	{
		name: "run-by-hand-not-counted", promise: "a known success is not repeated.",
		breaks: "a run that was given a past time does not count for it",
		edits:  []edit{{"fsm/run_start.go", "} else if run.For != 0 {", "} else if false {"}},
		test:   "TestARunByHandCountsForItsTime", in: "./fsm",
	},
	{
		name: "idle-run-works", promise: "a success means that the work was done.",
		breaks: "a run that has skipped all tasks starts followers",
		edits:  []edit{{"fsm/run.go", "model.RunSucceeded, c.isIdle(&r)", "model.RunSucceeded, false"}},
		test:   "TestAnIdleRunIsNoRecovery", in: "./fsm",
	},
	{
		name: "made-up-time-undone", promise: "a known success is not repeated.",
		breaks: "a time stays undone after another run for it has succeeded",
		edits:  []edit{{"fsm/done.go", "b.EndedAt == 0 || b.EndedAt >= f.EndedAt", "b.EndedAt == 0"}},
		test:   "TestARunByHandCountsForItsTime", in: "./fsm",
	},
	{
		name: "skipped-task-recovers", promise: "a failure stays reported until its work is done.",
		breaks: "a failure recovers although the task that failed was skipped",
		edits:  []edit{{"fsm/done_recovery.go", "len(tasks) == 0 && !r.Idle", "!r.Idle"}},
		test:   "TestASuccessMustRunTheTaskThatFailed", in: "./fsm",
	},
	{
		name: "heal-starts-over", promise: "a known success is not repeated.",
		breaks: "a heal repeats the tasks and shards that have succeeded",
		edits:  []edit{{"fsm/done_resume.go", "if !b.Resumes {", "if true {"}},
		test:   "TestAHealResumesTheFailedRun", in: "./fsm",
	},
	{
		name: "resume-after-cleanup", promise: "a success means that the work was done.",
		breaks: "a heal keeps a task that a cleanup has undone",
		edits:  []edit{{"scheduling/redo/resume.go", "&& isReopened &&", "&& isReopened && false &&"}},
		test:   "TestDoubtsAndStoredAnswers", in: "./scheduling/redo",
	},
	{
		name: "resume-after-later-run", promise: "a success means that the work was done.",
		breaks: "a heal keeps a result that a later run has replaced",
		edits:  []edit{{"scheduling/redo/kept.go", "if isLater && other.ID", "if isLater && false && other.ID"}},
		test:   "TestAnAnswerDecidesWhatRuns", in: "./scheduling/redo",
	},
	{
		name: "heal-ignores-readers", promise: "a success means that the work was done.",
		breaks: "a heal replaces a result before a follower has read it",
		edits:  []edit{{"scheduling/redo/readers.go", "if !b.IsRepair() ||", "if true || !b.IsRepair() ||"}},
		test:   "TestAHealLetsReadersUseEachResult", in: "./test/sim",
	},
	{
		name: "empty-redo-succeeds", promise: "a success means that the work was done.",
		breaks: "a run that skips the task that it was to make up succeeds",
		edits:  []edit{{"fsm/run.go", ", c.SkippedOwed(&r) != nil:", ":"}},
		test:   "TestARedoThatSkipsTheFailedTaskFails", in: "./fsm",
	},
	{
		name: "partial-run-forgotten", promise: "a known success is not repeated.",
		breaks: "a run that a heal would resume leaves memory",
		edits:  []edit{{"fsm/run.go", " || v.awaitsMakeUp(r)", ""}},
		test:   "TestARunStaysInMemoryUntilItsTimeIsDone", in: "./fsm",
	},
	{
		name: "heal-causes-misses", promise: "every scheduled time has one outcome.",
		breaks: "a time that falls due during a make-up is skipped",
		edits:  []edit{{"fsm/fire.go", "\tc.waitForMakeUp(run, d.Schedule)\n", ""}},
		test:   "TestATimeThatFallsDueWaitsForAMakeUp", in: "./fsm",
	},
	{
		name: "archived-heal-ignored", promise: "a known success is not repeated.",
		breaks: "a time that only the archive shows as done is healed again",
		edits:  []edit{{"fsm/done_archive.go", "countPastRun(c, r)\n", "_ = r\n"}},
		test:   "TestMakingUpReadsTheArchive", in: "./scheduling/report",
	},
}

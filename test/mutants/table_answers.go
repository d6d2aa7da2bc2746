package main

// answerMutants break what operators rely on when they ask, heal and pause.
var answerMutants = []mutant{
	{
		name: "first-schedule-decides", promise: "reports are truthful.",
		breaks: "a shared time is predicted by the first schedule that has it",
		edits:  []edit{{"scheduling/timetable/cronspec/timetable.go", "case due.Time == best.Time &&", "case false &&"}},
		test:   "TestPredictionsComeTrue", in: "./test/sim",
	},
	{
		name: "jitter-moves-the-period", promise: "reports are truthful.",
		breaks: "plan assigns a run to the day of its time after jitter",
		edits:  []edit{{"scheduling/report/warn/period.go", "b.Zone()).Add(b.Offset()))", "b.Zone()))"}},
		test:   "TestWarningsAboutEditsComeTrue", in: "./scheduling/leader",
	},
	{
		name: "stored-links-unchecked", promise: "reports are truthful.", breaks: "plan ignores the stored jobs that use an edited job",
		edits: []edit{{"scheduling/report/warn/links.go", " || affected[link.To]", ""}},
		test:  "TestAnEditWarnsOfTheStoredJobsThatItBreaks", in: "./scheduling/leader",
	},
	{
		name: "foreign-deletion-reviewed", promise: "no access without the right.",
		breaks: "a dry run describes the jobs of a hidden namespace",
		edits:  []edit{{"transport/httpapi/internal/apply/putjobs.go", "visible := a.View(r)", "visible := v"}},
		test:   "TestDeletionsAreReviewedOnlyInVisibleNamespaces", in: "./transport/httpapi",
	},
	{
		name: "cause-forgotten", promise: "every scheduled time has one outcome.", breaks: "a skipped time keeps no cause",
		edits: []edit{{"fsm/fire.go", "f.Cause = causeOfSkip(c, f, run,", "_ = causeOfSkip(c, f, run,"}},
		test:  "TestCauses", in: "./fsm",
	},
	{
		name: "dropped-uncounted", promise: "every scheduled time has one outcome.",
		breaks: "a row that leaves the ledger is in no sum",
		edits:  []edit{{"fsm/history_prune.go", "stats.Sums = stats", "_ = stats"}},
		test:   "TestAccountBalances", in: "./scheduling/report",
	},
	{
		name: "healed-twice", promise: "every scheduled time has one outcome.", breaks: "a second heal runs a time again",
		edits: []edit{{"fsm/fire_backfillrequest.go", "case !cmd.Again && repeatsRequest(b, old), ", "case "}},
		test:  "TestHealRunsOnce", in: "./fsm",
	},
	{
		name: "resumes-too-much", promise: "nothing acknowledged is lost.",
		breaks: "the end of a pause of many resumes a job that was paused by its name",
		edits:  []edit{{"fsm/job_pausemany.go", "case own:", "case pause.Ending:"}},
		test:   "TestResumeRestoresWhatWasPaused", in: "./fsm",
	},
	{
		name: "wait-unexplained", promise: "reports are truthful.", breaks: "the leader keeps to itself what a run waits for",
		edits: []edit{{"scheduling/leader/waits.go", "len(note.Waits) > 0", "false"}},
		test:  "TestWhyOfAClock", in: "./test/sim",
	},
}

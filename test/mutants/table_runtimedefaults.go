package main

// runtimeDefaultMutants break the defaults that keep a running task from losing work or reporting a false success.
var runtimeDefaultMutants = []mutant{
	{
		name: "usual-duration-ignored", breaks: "a young task of a long job is killed after 30 s without contact.",
		promise: "a task survives an outage that is shorter than its job's usual duration, up to two minutes (rule 27).",
		edits:   []edit{{"fsm/shard_stopafter.go", `v.Stats(run.JobKey()).UsualDuration(v.Spec(run).ExpectedDuration)`, `v.Spec(run).ExpectedDuration`}},
		test:    "^TestYoungTasksOfLongJobsSurviveAnOutage$", in: "./test/sim",
	},
	{
		name: "delete-skips-cleanup", breaks: "deleting a job skips its tasks with run_if_stopped.",
		promise: "a task with run_if_stopped runs however its run is stopped, except by force.",
		edits:   []edit{{"fsm/run_cleanup.go", `!v.supports(model.FeatureCleanupOnDelete) && `, ``}},
		test:    "^TestDeleteRunsTheCleanup$", in: "./fsm",
	},
	{
		name: "oom-kill-succeeds", breaks: "an attempt succeeds although one of its processes was killed at its memory limit.",
		promise: "an OOM kill fails the attempt.",
		edits:   []edit{{"scheduling/executor/proc/limits.go", `v.OOM && r.Outcome == model.AttemptSucceeded`, `false`}},
		test:    "^TestAnOOMKillFailsAnAttemptThatExitsWithZero$", in: "./scheduling/executor/proc",
	},
	{
		name: "missing-value-is-empty", breaks: "a reference to a label that the node lacks is empty text.",
		promise: "a missing value fails the task, unless the expression handles it.",
		edits:   []edit{{"scheduling/language/expr/segments.go", `read := e.required`, `read := e.plain`}},
		test:    "^TestAMissingValueIsAnErrorUnlessItIsHandled$", in: "./scheduling/language/expr",
	},
	{
		name: "vanished-workspace-is-empty", breaks: "a task gets an empty directory in place of a workspace that is gone.",
		promise: "a task finds the files of the earlier tasks, or fails.",
		edits:   []edit{{"scheduling/executor/workspace.go", `if w.filled {`, `if false {`}},
		test:    "^TestAVanishedWorkspaceIsNotReplacedByAnEmptyOne$", in: "./scheduling/executor",
	},
	{
		name: "open-upload-starts-run", breaks: "a path trigger starts a run during a pause in an upload.",
		promise: "a run waits while a changed file is open for writing.",
		edits:   []edit{{"scheduling/executor/trigger/path.go", `waits || err != nil`, `waits && err != nil`}},
		test:    "^TestAChangeWaitsWhileItsFileIsOpenForWriting$", in: "./scheduling/executor/trigger",
	},
	{
		name: "crontab-guard-fails", breaks: "an imported crontab line fails whenever its leading test is false.",
		promise: "a false guard skips the task.",
		edits:   []edit{{"scheduling/importer/crontab/guard.go", `if tests < 1 {`, `if tests < 9 {`}},
		test:    "^TestAFalseGuardSkips$", in: "./scheduling/importer/crontab",
	},
	{
		name: "heal-loads-again", breaks: "a heal loads an old period again for the sake of a follower.",
		promise: "a heal leaves out a time for which it would repeat work.",
		edits:   []edit{{"scheduling/redo/loads.go", `len(steps) > 0`, `len(steps) > 9`}},
		test:    "^TestMakingUpDoesNotLoadAPeriodAgain$", in: "./scheduling/report",
	},
}

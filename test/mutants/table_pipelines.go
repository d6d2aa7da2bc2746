package main

// pipelineMutants break expressions, waits and workspaces.
var pipelineMutants = []mutant{
	{
		name: "stale-condition", breaks: "the answer to a condition counts after a retry.",
		promise: "a decision counts at most once (rule 36).",
		edits:   []edit{{"fsm/wait.go", ` || s.ModifyIndex != d.Seen`, ``}},
		test:    "^TestARetryKeepsAConditionUnlessADependencyRunsAgain$", in: "./fsm",
	},
	{
		name: "no-opener", breaks: "a run that begins with a waiting task starts without a node.",
		promise: "only a node decides overlap (rule 35).",
		edits:   []edit{{"fsm/placeholder.go", `case run.State != model.RunPending:`, `case true:`}},
		test:    "^TestAWaitingFirstTaskLeavesOverlapToANode$", in: "./fsm",
	},
	{
		name: "workspace-anywhere", breaks: "a task is armed on another node than its workspace.",
		promise: "the tasks of a run share their files (rule 37).",
		edits:   []edit{{"fsm/workspace.go", `bound != "" && bound != n.ID`, `bound == "none"`}},
		test:    "^TestAWorkspaceKeepsARunOnOneNode$", in: "./fsm",
	},
	{
		name: "workspace-of-late-success", breaks: "a run that a late success resumes gets an empty workspace on another node.",
		promise: "the tasks of a run share their files (rule 37).",
		edits:   []edit{{"fsm/resume.go", `if s.InWorkspace {`, `if false {`}},
		test:    "^TestALateSuccessKeepsTheRunAtItsWorkspace$", in: "./fsm",
	},
	{
		name: "removal-crosses-mounts", breaks: "a removal enters a mounted file system. The test requires root.",
		promise: "rota never deletes data that is not its own (P13).",
		edits:   []edit{{"transport/dirtree/mountpoint.go", `unix.RESOLVE_NO_XDEV`, `0`}},
		test:    "^TestRemovalStopsAtMountPoints$", in: "./transport/dirtree",
	},
	{
		name: "computed-code", breaks: "a string that is computed from an operator's parameter can become code.",
		promise: "an operator's values stay data.",
		edits:   []edit{{"fsm/model/computedvalues.go", `checkParams && !in.Run.ParamsTrusted`, `checkParams && false`}},
		test:    "^TestComputedValuesOfAnOperatorStayData$", in: "./scheduling/jobspec",
	},
	{
		name: "secret-operand", breaks: "an expression can compute with a secret.",
		promise: "a secret is a result, never an operand.",
		edits:   []edit{{"scheduling/expr/compile.go", `if !at.secrets {`, `if false {`}},
		test:    "^TestCompileRefuses$", in: "./scheduling/expr",
	},
	{
		name: "early-verdict", breaks: "the first skipped or failed dependency ends a task.",
		promise: "no task starts before its ancestors have ended (P14).",
		edits:   []edit{{"fsm/graph.go", `if c.supports(model.FeatureAncestorsFirst) {`, `if false {`}},
		test:    "^TestGraphsMatchTheManualInEveryOrder$", in: "./fsm",
	},
	{
		name: "cleanups-unordered", breaks: "a cancelled task between two cleanup tasks lets both start.",
		promise: "no task starts before its ancestors have ended (P14).",
		edits:   []edit{{"fsm/cleanup.go", `if deps.unmet > 0 && v`, `if false && v`}},
		test:    "^TestSmallestGraphsThatRanOutOfOrder$", in: "./fsm",
	},
	{
		name: "condition-opens-run", breaks: "a run starts in order to evaluate its first condition.",
		promise: "nothing starts after its start deadline (P4).",
		edits:   []edit{{"fsm/placeholder.go", `(isUndecided(t, rt) || c.lacksWorkspace(run, t))`, `false`}},
		test:    "^TestOpeningARunUsesNoAttempt$", in: "./fsm",
	},
	{
		name: "poll-without-clock", breaks: "the timeout of a poll does not count while the first check runs.",
		promise: "every timeout holds in every state.",
		edits:   []edit{{"fsm/report.go", `startPollClock(c, &s, at)`, ``}},
		test:    "^TestAPollTimesOutInEveryState$", in: "./fsm",
	},
	{
		name: "approval-bypassed", breaks: "a changed task does not wait for its renewed approval.",
		promise: "an approval covers the tasks after it.",
		edits:   []edit{{"fsm/runtask.go", ` || c.renewedBefore(run, t).unmet > 0`, ``}},
		test:    "^TestAnApprovalCoversItsQuestionAndItsDescendants$", in: "./fsm",
	},
	{
		name: "call-within-quota", breaks: "the runs behind a caller keep it from calling a job.",
		promise: "no limit makes a run wait for the runs that wait for it.",
		edits:   []edit{{"fsm/quota.go", `return r.Caller != nil &&`, `return false &&`}},
		test:    "^TestACallIsNotHeldUpByTheRunsBehindItsCaller$", in: "./fsm",
	},
	{
		name: "relay-forgotten", breaks: "a task passes on the output of a less trusted job unmarked.",
		promise: "an operator's values stay data.",
		edits:   []edit{{"fsm/runif.go", `d.relays = max(d.relays, rt.Relays)`, ``}},
		test:    "^TestAResultIsRelayedOnlyIfTheJobReadsIt$", in: "./fsm",
	},
	{
		name: "field-unmasked", breaks: "a field that an expression takes from a secret is shown.",
		promise: "no secret in clear outside its job (P9).",
		edits:   []edit{{"scheduling/expr/derived.go", `if len(secrets) == 0 ||`, `if true ||`}},
		test:    "^TestValuesOfARun$", in: "./test/e2e",
	},
	{
		name: "output-in-reason", breaks: "a receiver with no_output gets an error that quotes output.",
		promise: "no secret in clear outside its job (P9).",
		edits:   []edit{{"scheduling/notifier/output.go", `omitQuotedOutput(&shown[i].Event, version)`, ``}},
		test:    "^TestValuesOfARun$", in: "./test/e2e",
	},
	{
		name: "halt-ignored", breaks: "a task creates further shards after too many have failed.",
		promise: "max_failures stops a rolling change.",
		edits:   []edit{{"fsm/runtask.go", `if t.Shards.HaltsAt(rt.Failed) {`, `if false {`}},
		test:    "^TestAHaltRetractsArmedShardsAndLetsRunningShardsEnd$", in: "./fsm",
	},
	{
		name: "outdated-call-counts", breaks: "a repeated task takes the result of a call from before the retry.",
		promise: "a success means that the work was done (P14).",
		edits:   []edit{{"fsm/retryrun.go", `s.State, s.Child = model.ShardCancelled, ""`, `s.State = model.ShardCancelled`}},
		test:    "^TestARepeatedTaskDoesNotTakeTheResultsOfItsEarlierCalls$", in: "./fsm",
	},
	{
		name: "repeat-lost", breaks: "a job no longer repeats after a restore.",
		promise: "a repeating job always has a next run.",
		edits:   []edit{{"fsm/restorerows.go", `syncAllRepeats(s.change, s.cmd.At)`, ``}},
		test:    "^TestTheNextRepeat$", in: "./fsm",
	},
	{
		name: "last-success-early", breaks: "a queued run is armed before its predecessor has a result.",
		promise: "run.last_success is fixed when the run starts (rule 39).",
		edits:   []edit{{"fsm/shard.go", `run.ReadsLastSuccess || v.Takes`, `v.Takes`}},
		test:    "^TestLastSuccessIsFixedWhenTheRunStarts$", in: "./fsm",
	},
}

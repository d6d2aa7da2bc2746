package main

// lostNodeMutants break what happens while a node is out of reach, and when it returns.
var lostNodeMutants = []mutant{
	{
		name: "wait-restarts", breaks: "a new leader counts the silence of a lost node from its election.",
		promise: "lost work restarts although the leader changes (rule 32).",
		edits:   []edit{{"scheduling/leader/leader.go", `l.Leases.resumeWaits(nodes)`, ``}},
		test:    "^TestTheWaitForALostNodeSurvivesElections$", in: "./scheduling/leader",
	},
	{
		name: "revoked-granted", breaks: "a heartbeat that raced with a revocation gets a lease.",
		promise: "one attempt at a time (rule 32).",
		edits:   []edit{{"scheduling/leader/leases.go", ` || registered < n.revoked`, ``}},
		test:    "^TestARevokedNodeGetsNoLeaseBeforeItRegisters$", in: "./scheduling/leader",
	},
	{
		name: "late-ignored", breaks: "the result of an attempt that was marked as lost is ignored.",
		promise: "a known success is not repeated (rule 33).",
		edits:   []edit{{"fsm/shard_displace.go", `outcome == model.AttemptLost && c.supports`, `false && c.supports`}},
		test:    "^TestASuccessDuringACutIsNotRepeated$", in: "./test/sim",
	},
	{
		name: "late-unasked", breaks: "a late result ends a shard whose replacement is armed.",
		promise: "a run that has ended has no process (rule 33).",
		edits:   []edit{{"fsm/shard_lateresult.go", `offerResult(c, s, r)`, `countUnreplaced(c, s, r, at)`}},
		test:    "^TestALateResultAndItsReplacement$", in: "./fsm",
	},
	{
		name: "own-result-last", breaks: "a node starts the replacement of an attempt whose result it has.",
		promise: "a known success is not repeated (rule 33).",
		edits:   []edit{{"scheduling/executor/reconcile.go", `case e.owesResult(s):`, `case false:`}},
		test:    "^TestAResultIsKeptUntilTheLogHasIt$", in: "./scheduling/executor",
	},
	{
		name: "success-killed", breaks: "a program that exits with 0 before a signal reaches it counts as killed.",
		promise: "a known success is not repeated (rule 10).",
		edits:   []edit{{"scheduling/executor/proc/attempt.go", `r.ExitCode == 0 && !a.interrupted`, `false`}},
		test:    "^TestASuccessBeforeTheSignalIsNoKill$", in: "./scheduling/executor/proc",
	},
	{
		name: "wait-replaced", breaks: "a task that lost contact never kills is replaced after a timeout.",
		promise: "one attempt at a time (rule 34).",
		edits:   []edit{{"scheduling/leader/losswait.go", `case task.WaitsForNode():`, `case false:`}},
		test:    "^TestATaskThatWaitsForItsNode$", in: "./scheduling/leader",
	},
	{
		name: "wait-fenced", breaks: "a task that waits for its node is killed when contact lapses.",
		promise: "lost contact never kills such a task (rule 34).",
		edits:   []edit{{"scheduling/executor/start.go", `req.ContactBase = 0`, `_ = req`}},
		test:    "^TestATaskThatWaitsOutlivesTheLossOfContact$", in: "./test/sim",
	},
}

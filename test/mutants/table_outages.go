package main

// outageMutants break the rules by which tasks survive an outage, and by which due work leaves a failed node.
var outageMutants = []mutant{
	{
		name: "age-ignored-by-node", breaks: "a supervisor kills an old task as early as a young one.",
		promise: "a task survives an outage that is shorter than its age (rule 27).",
		edits:   []edit{{"scheduling/executor/proc/fence.go", `model.Duration(contact-a.admitted)`, `model.Duration(0)`}},
		test:    "^TestStopAfterGrowsWithAge$", in: "./scheduling/executor/proc",
	},
	{
		name: "age-ignored-by-leader", breaks: "the leader replaces an old task as early as a young one.",
		promise: "one attempt at a time (rule 19).",
		edits:   []edit{{"scheduling/leader/losswait.go", `bounds.ForAge(age)`, `bounds.ForAge(age*0)`}},
		test:    "^TestTheWaitFollowsTheAge$/^old$", in: "./test/sim",
	},
	{
		name: "bounds-not-stored", breaks: "the leader derives the bounds of stop_after from the run's current version.",
		promise: "one attempt at a time (rule 19).",
		edits: []edit{{
			"scheduling/leader/losswait.go", `	age := `,
			`	if v.Spec(run).PinnedNode(task) == "" {
		bounds.Lower = model.Duration(t.StopAfter)
	}
	age := `,
		}},
		test: "^TestAnUpdateKeepsTheWaitOfAPinnedTask$", in: "./test/sim",
	},
	{
		name: "bounds-for-old-node", breaks: "an attempt gets a growing stop_after on a node that does not support it.",
		promise: "an older supervisor keeps working (rule 27).",
		edits:   []edit{{"fsm/shard_stopafter.go", `!node.StopAfterGrows`, `node == nil`}},
		test:    "^TestTheWaitFollowsTheAge$/^older_supervisor$", in: "./test/sim",
	},
	{
		name: "clock-restart-ignored", breaks: "the leader trusts the age of an attempt after cluster time has gone back.",
		promise: "one attempt at a time (rule 19).",
		edits:   []edit{{"fsm/shard_stopafter.go", `settings.ClockRestarts++`, ``}},
		test:    "^TestAReplacementWaitsThroughChanges$/^all_servers", in: "./test/sim",
	},
	{
		name: "clock-restart-late", breaks: "a leader uses a time from wall clocks although the log has not recorded that.",
		promise: "one attempt at a time (rule 19).",
		edits: []edit{{
			"cmd/rota/agent/bootstrapclock/resume.go", `if err := record(ctx); err != nil {`,
			`b.begin(choice); if err := record(ctx); err != nil {`,
		}},
		test: "^TestResumeRecordsTheRestartFirst$", in: "./cmd/rota/agent/bootstrapclock",
	},
	{
		name: "clock-restart-moves", breaks: "an attempt that has started is moved because cluster time has gone back.",
		promise: "one attempt at a time (rule 16).",
		edits:   []edit{{"scheduling/leader/reassign.go", `l.Timing.earliestStart(v, run, s)`, `max(s.Current.ArmedAt, run.StartFrom(s))`}},
		test:    "^TestAStartedAttemptIsNotMovedAfterTimeWentBack$", in: "./test/sim",
	},
	{
		name: "clock-restart-old-sample", breaks: "a leader continues from a time that a restart has replaced.",
		promise: "one attempt at a time (rule 0).",
		edits:   []edit{{"cmd/rota/agent/bootstrapclock/resume.go", ` && r.Restarts == restarts`, ` && restarts > 0`}},
		test:    "^TestResumeContinuesOnlyTheLatestTime$", in: "./cmd/rota/agent/bootstrapclock",
	},
	{
		name: "clock-restart-under-lease", breaks: "cluster time is restarted while a node may have a lease.",
		promise: "one attempt at a time (rule 0).",
		edits:   []edit{{"cmd/rota/agent/bootstrapclock/resume.go", `max(choice.wait, b.cfg.LeaseExpiry)`, `choice.wait`}},
		test:    "^TestResumeContinuesOnlyTheLatestTime$", in: "./cmd/rota/agent/bootstrapclock",
	},
	{
		name: "claim-not-awaited", breaks: "a node starts an attempt that the log shows as unclaimed.",
		promise: "one attempt at a time (rule 40).",
		edits:   []edit{{"scheduling/executor/reconcile.go", `case s.Current.Unclaimed:`, `case false:`}},
		test:    "^TestNothingIsDecidedBeforeTheClaim$/^started$", in: "./scheduling/executor",
	},
	{
		name: "claim-only-for-starts", breaks: "a node skips an attempt that the log shows as unclaimed.",
		promise: "runs of a job do not overlap (rules 23 and 40).",
		edits:   []edit{{"scheduling/executor/reconcile.go", `case s.Current.Unclaimed:`, `case s.Current.Unclaimed && e.conditionMet(snapshot, run):`}},
		test:    "^TestNothingIsDecidedBeforeTheClaim$/^skipped$", in: "./scheduling/executor",
	},
	{
		name: "claim-not-rechecked", breaks: "the leader moves an attempt whose claim has overtaken its decision.",
		promise: "one attempt at a time (rule 40).",
		edits:   []edit{{"fsm/shard_displace.go", ` || cmd.Kind == DisplaceUnclaimed && !s.Current.Unclaimed`, ``}},
		test:    "^TestTheLogOrdersAClaimAndAMove$", in: "./fsm",
	},
	{
		name: "claim-by-anyone", breaks: "a claim counts for the attempt of another node.",
		promise: "a worker speaks only for itself (rules 40 and W7).",
		edits:   []edit{{"fsm/shard_claim.go", ` && s.Current.Node == c.Node`, ``}},
		test:    "^TestTheLogOrdersAClaimAndAMove$", in: "./fsm",
	},
	{
		name: "claim-of-old-node", breaks: "an attempt is marked as unclaimed on a node that starts it without a claim.",
		promise: "one attempt at a time (rule 40).",
		edits:   []edit{{"fsm/shard_claim.go", `InFormat(node.Format)`, `InFormat(max(node.Format, model.Format))`}},
		test:    "^TestWhichAttemptsNeedAClaim$", in: "./fsm",
	},
	{
		name: "unclaimed-waits", breaks: "the leader waits for an unclaimed attempt as if it may have started.",
		promise: "due work leaves a dead machine within seconds (rule 40).",
		edits:   []edit{{"scheduling/leader/reassign.go", `unstarted && s.Current.Unclaimed &&`, `false &&`}},
		test:    "^TestDueWorkLeavesAFailedNode$/^a_worker", in: "./test/sim",
	},
	{
		name: "unclaimed-maybe-started", breaks: "after a reboot, an unclaimed attempt counts as possibly started.",
		promise: "work that never started is not reported as lost (rules 13 and 40).",
		edits:   []edit{{"scheduling/executor/reconcile.go", ` || s.Current.Unclaimed {`, ` {`}},
		test:    "^TestWhatAnEarlierAgentMayHaveStarted$", in: "./scheduling/executor",
	},
	{
		name: "claim-behind-reports", breaks: "a claim waits for the commands that were queued before it.",
		promise: "a healthy cluster is punctual (rule 40).",
		edits:   []edit{{"membership/raftnode/proposer/proposer.go", `op == model.OpClaimAttempts`, `false`}},
		test:    "^TestAClaimOvertakesQueuedCommands$", in: "./membership/raftnode/proposer",
	},
	{
		name: "recovery-trusts-mark", breaks: "a recovered cluster treats an unclaimed attempt as never started.",
		promise: "work that may have started is never skipped (rules 20 and 40).",
		edits:   []edit{{"fsm/cluster_begin.go", `Kind: DisplaceLose`, `Kind: DisplaceUnclaimed`}},
		test:    "^TestARecoveredClusterTrustsNoMark$", in: "./fsm",
	},
}

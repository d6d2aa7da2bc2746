package main

// startMutants break how a node decides on a start: its lease, its conditions, and what
// it reports.
var startMutants = []mutant{
	{
		name: "lease-from-receipt", breaks: "a lease counts from when its answer came, not from when it was asked for.",
		promise: "one attempt at a time (rule 3).",
		edits:   []edit{{"cmd/rota/agent/heartbeat.go", `h.keeper.Renew(sent`, `h.keeper.Renew(received`}},
		test:    "^TestALeaseCountsFromTheSending$", in: "./test/sim",
	},
	{
		name: "floor", breaks: "a lease counts before its node has applied the log up to the floor.",
		promise: "one attempt at a time, nothing after a retraction (rule 4).",
		edits:   []edit{{"scheduling/executor/lease.go", `now < end && applied >= l.floor`, `now < end`}},
		test:    "^(TestLease|TestLeaseCountsFromItsFloor)$", in: "./scheduling/executor",
	},
	{
		name: "start-lease", breaks: "a start needs no lease that is still valid.",
		promise: "one attempt at a time (rule 8).",
		edits: []edit{
			{"scheduling/executor/lease.go", `end = l.base + int64(l.length)`, `end = now + int64(l.length)`},
			{"scheduling/executor/lease.go", ` && now < end`, ``},
		},
		test: "^(TestLease|TestNoLeaseNoStart|TestLeaseThatLapsesBeforeTheInstant)$", in: "./scheduling/executor",
	},
	{
		name: "drop-first", breaks: "an agent that stops keeps its lease until it is gone.",
		promise: "nothing starts on a node that has reported that nothing will (rule 7).",
		edits: []edit{{"cmd/rota/agent/stop.go", `	a.lease.Drop()
`, ``}},
		test: "^TestAStoppingNodeStartsNothing$", in: "./test/sim",
	},
	{
		name: "not-before", breaks: "a start does not wait for its time.",
		promise: "never early.",
		edits:   []edit{{"scheduling/executor/reconcile.go", `due := run.StartFrom(s)`, `due := run.StartFrom(s) - 1e9`}},
		test:    "^TestStartsAtItsInstantAndNotBefore$", in: "./scheduling/executor",
	},
	{
		name: "deadline", breaks: "a start deadline is not looked at.",
		promise: "never past its deadline (rule 8).",
		edits: []edit{
			{"scheduling/executor/reconcile.go", `> run.StartDeadline`, `> run.StartDeadline.Add(model.Duration(time.Hour))`},
			{"scheduling/executor/reconcile.go", `bounded := run.BoundsStart(s)`, `bounded := false`},
		},
		test: "^(TestDeadline|TestExpiryIsTheEarlierOfLeaseAndDeadline)$", in: "./scheduling/executor",
	},
	{
		name: "token", breaks: "a start that goes to the process manager carries no expiry.",
		promise: "one attempt at a time, never past a deadline (rule 9).",
		edits: []edit{
			{"scheduling/executor/reconcile.go", `expiry = min(`, `_ = min(`},
			{"scheduling/executor/reconcile.go", `s, base, expiry)`, `s, base, 0)`},
		},
		test: "^TestExpiryIsTheEarlierOfLeaseAndDeadline$", in: "./scheduling/executor",
	},
	{
		name: "condition", breaks: "a run starts although one that it must not overlap with is active.",
		promise: "overlap (rules 22, 23).",
		edits:   []edit{{"scheduling/executor/reconcile.go", `Blocked: !e.conditionMet(snapshot, run)`, `Blocked: !e.conditionMet(snapshot, run) && run.StartDeadline != 0`}},
		test:    "^TestForbidSkipsWhileAnotherRunIsActive$", in: "./scheduling/executor",
	},
	{
		name: "condition-final", breaks: "a run whose attempt failed here counts as ended, although it is tried again.",
		promise: "overlap (rule 23).",
		edits:   []edit{{"scheduling/executor/reconcile.go", `return a.report.Outcome == model.AttemptSucceeded`, `return true`}},
		test:    "^TestConditionByLocalKnowledge$", in: "./scheduling/executor",
	},
	{
		name: "older-incarnation", breaks: "a new agent starts what was armed for the one before it.",
		promise: "one attempt at a time (rule 13).",
		edits:   []edit{{"scheduling/executor/reconcile.go", ` s.Current.Incarnation < e.cfg.Incarnation,`, ``}},
		test:    "^TestAnArmingOfAnOlderIncarnation$", in: "./scheduling/executor",
	},
	{
		name: "reboot", breaks: "after a restart of the machine what has no record counts as never started.",
		promise: "one attempt at a time, skipped means not started (rule 13).",
		edits: []edit{{"scheduling/executor/reconcile.go", `return s.Current.ArmedAt < boot && due < boot.Add(bootTolerance)`, `_ = due < boot
	return false`}},
		test: "^TestPowerFails$", in: "./test/sim",
	},
	{
		name: "decision-kept", breaks: "a decision not to start is reported before the process manager has recorded it.",
		promise: "skipped means not started (rule 24).",
		edits: []edit{{"scheduling/executor/reconcile.go", `	err := e.cfg.Processes.Tombstone(`, `	e.queueReport(ref, tombstoned, fsm.AttemptReport{AttemptRef: ref, Kind: kind})
	err := e.cfg.Processes.Tombstone(`}},
		test: "^TestADecisionIsKeptBeforeItIsTold$", in: "./scheduling/executor",
	},
	{
		name: "superseded-lives", breaks: "a process of an attempt that the log has given up goes on.",
		promise: "one attempt at a time (rule 28).",
		edits:   []edit{{"scheduling/executor/reconcile.go", `e.kill(ctx, ref, proc.ReasonLost, rc)`, `_ = ref`}},
		test:    "^TestSupersededIsKilledOnceCaughtUp$", in: "./scheduling/executor",
	},
}

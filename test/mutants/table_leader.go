package main

// leaderMutants break what the leader does: leases, placing, and moving from nodes that
// are silent or dead.
var leaderMutants = []mutant{
	{
		name: "quorum-age", breaks: "a grant counts as new, however old the proof of a quorum is that it rests on.",
		promise: "one attempt at a time (rule 2).",
		edits:   []edit{{"scheduling/leader/leases.go", `Age: time.Duration(now - l.verified), Floor: n.floor`, `Age: 0, Floor: n.floor`}},
		test:    "^TestAGrantIsAsOldAsTheProofOfAQuorum$", in: "./scheduling/leader",
	},
	{
		name: "hold", breaks: "a node gets a lease while a decision to take work from it is under way.",
		promise: "one attempt at a time (rule 5).",
		edits: []edit{{"scheduling/leader/leases.go", `	if n.holds > 0 || n.quarantined {
		return model.Grant{}
	}
`, ``}},
		test: "^(TestNothingIsGranted|TestADecisionHoldsTheLease)$", in: "./scheduling/leader",
	},
	{
		name: "new-leader", breaks: "a new leader counts the nodes as silent for long, not as answered at its election.",
		promise: "one attempt at a time (rule 6).",
		edits:   []edit{{"scheduling/leader/leases.go", `answered: l.mono(), floor: barrier`, `answered: l.mono() - int64(time.Hour), floor: barrier`}},
		test:    "^(TestContact|TestTerms)$", in: "./scheduling/leader",
	},
	{
		name: "moved-unproven", breaks: "what was due before a silent node's lease has lapsed is moved as if it had not started.",
		promise: "one attempt at a time (rule 16).",
		edits:   []edit{{"scheduling/leader/reassign.go", ` && earliestStart >= f.leaseEnd`, ``}},
		test:    "^TestASilentNode$", in: "./scheduling/leader",
	},
	{
		name: "skew", breaks: "clocks of two nodes are taken for equal when work is moved.",
		promise: "one attempt at a time (rules 16, 17).",
		edits:   []edit{{"scheduling/leader/losswait.go", `.Add(-model.Duration(t.Skew))`, ``}},
		test:    "^(TestASilentNode|TestANodeThatIsKnownDead)$", in: "./scheduling/leader",
	},
	{
		name: "refused-at", breaks: "the note of a refused connection covers what was due before the refusal.",
		promise: "one attempt at a time (rule 17).",
		edits:   []edit{{"scheduling/leader/reassign.go", ` && earliestStart > f.refusedAt`, ``}},
		test:    "^TestANodeThatIsKnownDead$", in: "./scheduling/leader",
	},
	{
		name: "note-incarnation", breaks: "the note of a refused connection covers attempts of a newer life of the agent.",
		promise: "one attempt at a time (rule 17).",
		edits:   []edit{{"scheduling/leader/reassign.go", ` && s.Current.Incarnation <= f.refusedIncarnation`, ``}},
		test:    "^TestANodeThatIsKnownDead$", in: "./scheduling/leader",
	},
	{
		name: "reset-proves", breaks: "a connection that broke off proves as much as one that its peer has ended.",
		promise: "one attempt at a time (rule 17).",
		edits:   []edit{{"transport/watch.go", `errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF)`, `err != nil`}},
		test:    "^TestAddressThatChangedHandsProvesNoDeath$", in: "./transport",
	},
	{
		name: "proven-life", breaks: "the proof that a machine was ended covers what it has started since.",
		promise: "one attempt at a time (rule 31).",
		edits:   []edit{{"scheduling/leader/reassign.go", `s.Current.Incarnation <= f.node.DeadLife`, `f.node.DeadLife != 0`}},
		test:    "^TestAProofIsOfOneLife$", in: "./scheduling/leader",
	},
	{
		name: "fence-wait", breaks: "what ran on a lost node is started elsewhere at once.",
		promise: "one attempt at a time (rule 19).",
		edits:   []edit{{"scheduling/leader/losswait.go", `time.Duration(stopAfter+task.KillGrace()) + drift + t.Margin`, `drift + t.idempotentAfter()`}},
		test:    "^TestASilentNode$", in: "./scheduling/leader",
	},
	{
		name: "clock-stays-ahead", breaks: "a node ignores a slow response that proves that its clock is ahead of the leader's.",
		promise: "no job starts early (rule 0).",
		edits:   []edit{{"scheduling/clustertime/clock.go", `slow && !ahead {`, `slow && (ahead || !ahead) {`}},
		test:    "^TestASlowSampleCorrectsAClockThatIsAhead$", in: "./scheduling/clustertime",
	},
	{
		name: "sample-of-another-leader", breaks: "a node prefers a quick sample of the previous leader to a slower one of the new leader.",
		promise: "one attempt at a time (rules 0, 16, 17).",
		edits:   []edit{{"scheduling/clustertime/clock.go", ` && source == c.source`, ``}},
		test:    "^TestWhenASlowerSampleReplacesAQuickOne$", in: "./scheduling/clustertime",
	},
	{
		name: "doubt-forgotten", breaks: "a new leader forgets by how much its predecessor's time may have been late.",
		promise: "one attempt at a time (rules 0, 16, 17).",
		edits:   []edit{{"scheduling/clustertime/clock.go", `= c.doubt+c.leaderDoubt, 0`, `= c.doubt, 0`}},
		test:    "^TestDoubtPassesFromLeaderToLeader$", in: "./scheduling/clustertime",
	},
	{
		name: "rebooted-leader-clock", breaks: "a leader that has rebooted makes its own wall clock cluster time.",
		promise: "no job starts early (rule 0).",
		edits:   []edit{{"cmd/rota/agent/leadership.go", `err = a.bootstrapper.resumeTime(ctx)`, ``}},
		test:    "^TestOneWrongClockAfterAPowerCut$", in: "./test/sim",
	},
	{
		name: "late-release", breaks: "a release of spent times that is delivered late discards newer outcomes.",
		promise: "one outcome a fire.",
		edits:   []edit{{"fsm/fire_releasetimes.go", " || spent.End() != item.End", ""}},
		test:    "^TestSpentTimesRunOnceAfterTheirRelease$", in: "./fsm",
	},
	{
		name: "old-clock-file", breaks: "the saved cluster time counts as a new sample, however old it is.",
		promise: "no job starts early (rule 0).",
		edits:   []edit{{"cmd/rota/agent/clockfile/clockfile.go", `Restore(saved.Offset, saved.Doubt, saved.At)`, `Restore(saved.Offset, saved.Doubt, 1<<62)`}},
		test:    "^TestAnOldFileDoesNotOutweighASlowSample$", in: "./cmd/rota/agent/clockfile",
	},
	{
		name: "former-leader", breaks: "what a node had while it led does not count as a sample of cluster time.",
		promise: "on time, whichever node leads (rule 0).",
		edits:   []edit{{"scheduling/clustertime/clock.go", `c.leading, c.sampled = false, now`, `c.leading = false`}},
		test:    "^TestALeaderThatWasKeepsItsTime$", in: "./scheduling/clustertime",
	},
	{
		name: "schedule-cache", breaks: "compiled schedules are kept by name and version, which begins anew once a job was deleted.",
		promise: "one outcome a fire.",
		edits:   []edit{{"scheduling/leader/schedules.go", ` && known.from == spec`, ``}},
		test:    "^TestCompiledSchedulesFollowTheSpec$", in: "./scheduling/leader",
	},
	{
		name: "shared-instant", breaks: "the schedule that stands first in the file decides a fire time for the others.",
		promise: "a fire time runs if any schedule of its job wants it.",
		edits: []edit{
			{"scheduling/leader/firingorder.go", `model.CompareSkips(a.skip, b.skip), cmp.Compare(a.notBefore, b.notBefore)`, `cmp.Compare(a.cur.Schedule, b.cur.Schedule)`},
		},
		test: "^TestSharedInstant$", in: "./scheduling/leader",
	},
	{
		name: "per-node-rules", breaks: "a per_node task has a shard for a node that may not take it.",
		promise: "every run ends.",
		edits: []edit{
			{"scheduling/leader/placement/pernode.go", `!getsShard(n, anyVersion, s.Weight)`, `OutOfService(n) || anyVersion == nil`},
			{"scheduling/leader/placement/pernode.go", `	case !mayEverTake(n, rules, s.Weight):
		return "its node no longer meets the task's requirements"
`, ``},
		},
		test: "^TestPerNodeWhereItMay$", in: "./scheduling/leader",
	},
}

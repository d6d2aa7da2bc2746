package main

// stateMutants break the replicated state, and how a node takes part in it.
var stateMutants = []mutant{
	{
		name: "readers-wait", breaks: "readers of the state wait while a large entry is committed.",
		promise: "a slow entry costs no node its lease.",
		edits:   []edit{{"fsm/store.go", `st.draft.EntryWrites() > smallCommit`, `false`}},
		test:    "^TestReadersDoNotWaitForApply$", in: "./fsm",
	},
	{
		name: "unbounded-entry", breaks: "a command does all its work in one entry, whatever its budget.",
		promise: "no entry stalls a node.",
		edits:   []edit{{"fsm/store_budget.go", `return !c.atomic && c.exhausted()`, `return false && c.exhausted()`}},
		test:    "^TestApplyIsBounded$", in: "./fsm",
	},
	{
		name: "backlog-abandoned", breaks: "no leader continues the work that an entry has postponed.",
		promise: "nothing acknowledged is lost.",
		edits:   []edit{{"scheduling/leader/backlog.go", `; hasBacklog(v) {`, `; hasBacklog(v) && false {`}},
		test:    "^TestNewLeaderContinuesTheBacklog$", in: "./test/sim",
	},
	{
		name: "fire-dedupe", breaks: "a fire that was decided is decided again.",
		promise: "one outcome a fire.",
		edits: []edit{
			{"fsm/fire.go", ` || cur.Next != d.Instant || d.Instant <= cur.Decided`, ``},
			{"fsm/fire.go", `!c.trimFirstTime(f, old)`, `old.Version != d.Version`},
		},
		test: "^(TestOneRunPerFire|TestDecisionsRefused)$", in: "./fsm",
	},
	{
		name: "stale-plan", breaks: "a placement is taken although its shard has had another attempt since.",
		promise: "one attempt at a time: apply refuses what was decided on an older state.",
		edits:   []edit{{"fsm/shard.go", `old.State != model.ShardPending || old.Current.Number != p.Attempt`, `old.State != model.ShardPending && old.State != model.ShardArmed`}},
		test:    "^TestStalePlacements$", in: "./fsm",
	},
	{
		name: "stale-report", breaks: "a report of an attempt that is not the current one any more is taken.",
		promise: "one outcome a fire; no run ends by what another attempt did (rule 14).",
		edits: []edit{
			{"fsm/shard_report.go", `s.Current.Number != r.Attempt || s.Current.Node != cmd.Node || cmd.Incarnation < s.Current.Incarnation`, `s.Current.Node != cmd.Node`},
		},
		test: "^TestStaleReports$", in: "./fsm",
	},
	{
		name: "maybe-started", breaks: "a fire that may have started on a lost node is skipped or missed like any other.",
		promise: "one outcome a fire, skipped means not started (rule 20).",
		edits: []edit{
			{"fsm/shard_displace.go", ` || s.Maybe`, ``},
			{"scheduling/leader/placement/ready.go", ` || s.Maybe`, ``},
		},
		test: "^TestWhatMayHaveStartedIsNotSkipped$", in: "./scheduling/leader",
	},
	{
		name: "one-decider", breaks: "the leader decides on a fire that a node holds.",
		promise: "one outcome a fire, skipped means not started (rule 25).",
		edits:   []edit{{"fsm/shard_displace.go", `s.State != model.ShardPending || run.Opened`, `run.Opened`}},
		test:    "^TestTransitions$", in: "./fsm",
	},
	{
		name: "live-snapshot", breaks: "a snapshot is written from the live store, not from the state at its index.",
		promise: "replicas are identical.",
		edits: []edit{
			{"fsm/store_snapshot.go", `	view *View
	base`, `	st   *state
	base`},
			{"fsm/store_snapshot.go", `	err := writeState(w, s.view, snapshotHeader{snapshotVersion, s.view.index`, `	view := s.st.view()
	err := writeState(w, view, snapshotHeader{snapshotVersion, view.index`},
			{"fsm/store.go", `&snapshot{st.view()`, `&snapshot{st`},
		},
		test: "^TestSnapshotIsOfItsMoment$", in: "./fsm",
	},
	{
		name: "success-kept", breaks: "a success is forgotten for a follower that is at work.",
		promise: "what a job follows makes a run, at once or once it is free.",
		edits: []edit{{"fsm/run.go", `	follows := ended == nil || ended.Version != job.Version || len(c.Spec(ended).After) > 0
	if follows && c.supports(model.FeatureDeferredFollowers) {
		startIfDue(c, key, "", at)
	}
`, ``}},
		test: "^TestAfterIsKept$", in: "./fsm",
	},
	{
		name: "barrier", breaks: "a new leader does not wait until it has applied what was committed before it.",
		promise: "nothing acknowledged is lost, one attempt at a time (rule 4).",
		edits:   []edit{{"cmd/rota/agent/leadership.go", `_, err := a.raft.Barrier(ctx)`, `var err error`}},
		test:    "^TestALeaderHasAppliedWhatWasCommitted$", in: "./test/sim",
	},
	{
		name: "wrong-node", breaks: "a node answers for the one that was at its address before.",
		promise: "nothing acknowledged is lost.",
		edits:   []edit{{"membership/raftnode/identity/identity.go", `g.To.Node != i.node`, `false`}},
		test:    "^TestWipedVoterIsNobody$", in: "./test/sim",
	},
	{
		name: "merged", breaks: "members of another cluster are taken.",
		promise: "nothing acknowledged is lost.",
		edits:   []edit{{"membership/otherclusters.go", `!areStrangers(own.Cluster, said.Cluster)`, `true`}},
		test:    "^TestClustersKeepApart$", in: "./membership",
	},
	{
		name: "update-one-shard", breaks: "a run of one shard gets more tasks while a node holds it.",
		promise: "runs of a job do not overlap (rule 23).",
		edits:   []edit{{"fsm/retry_update.go", `run.TasksTotal == 1 && `, `false && `}},
		test:    "^TestARunOfOneHeldShardGetsNoMoreTasks$", in: "./fsm",
	},
	{
		name: "deferred-armed", breaks: "a shard beyond a lowered max_parallel is placed by an older plan.",
		promise: "max_parallel holds.",
		edits:   []edit{{"fsm/shard.go", `old.Deferred || `, ``}},
		test:    "^TestMaxParallelOfARunningRun$", in: "./fsm",
	},
}

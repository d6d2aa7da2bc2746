package main

const (
	relayDir  = "membership/worker/relay"
	uplinkDir = "membership/worker/uplink"
)

// workerMutants break the rules W1 to W8, and the limits on what a worker receives.
var workerMutants = []mutant{
	{
		name: "worker-partial-slice", breaks: "a worker installs an update that lacks a run which blocks one of its runs.",
		promise: "overlap (rule W1).",
		edits:   []edit{{"fsm/nodestate/slice.go", `for _, id := range value.Condition {`, `for _, id := range value.Condition[:0] {`}},
		test:    "^TestAnUpdateWithoutAnyOneRowIsRefused$", in: "./fsm/nodestate",
	},
	{
		name: "worker-older-slice", breaks: "a worker installs a slice that is older than its own.",
		promise: "one attempt at a time (rule W2).",
		edits:   []edit{{"fsm/nodestate/slice.go", `if u.Index < old.index {`, `if false {`}},
		test:    "^TestAnOlderUpdateIsRefused$", in: "./fsm/nodestate",
	},
	{
		name: "worker-lagging-subscription", breaks: "a relay sends a slice before its replica has reached the worker's.",
		promise: "one attempt at a time (rule W2).",
		edits:   []edit{{relayDir + "/follow.go", ` || v.Index() < sub.from`, ``}},
		test:    "^TestALaggingRelaySendsNoOlderSlice$", in: "./" + relayDir,
	},
	{
		name: "worker-unchanged-too-early", breaks: "a relay reports a slice as unchanged through an index that it has not applied.",
		promise: "one attempt at a time (rule W3).",
		edits:   []edit{{relayDir + "/follow.go", "	floor := sub.floor.Load()\n", "	floor := sub.floor.Load()\n	update.Index = max(update.Index, floor)\n"}},
		test:    "^TestTheSliceReachesTheFloorOnlyWithTheReplica$", in: "./" + relayDir,
	},
	{
		name: "worker-lease-from-receipt", breaks: "a worker's lease counts from when the response arrived.",
		promise: "one attempt at a time (rule W4).",
		edits:   []edit{{"scheduling/executor/heartbeat/worker.go", `Renew(r.Sent,`, `Renew(r.NotAfter,`}},
		test:    "^TestAWorkersContactCountsFromTheSending$", in: "./test/sim",
	},
	{
		name: "worker-held-time-in-lease", breaks: "the time for which a relay held a heartbeat is added to the lease.",
		promise: "one attempt at a time (rule W5).",
		edits:   []edit{{uplinkDir + "/heartbeat.go", `Sent: sent,`, `Sent: sent + int64(grant.HeldBefore),`}},
		test:    "^TestHoldingTimesNarrowTheSampleButNotTheLease$", in: "./" + uplinkDir,
	},
	{
		name: "worker-clock-ahead", breaks: "the leader counts a delay before it read its clock as time after it.",
		promise: "no start is early (rule W5).",
		edits: []edit{{
			"scheduling/leader/noderequests/workers.go", "	now = clock.Uncorrected().Now()\n	return now, clock.Mono()\n",
			"	mono = clock.Mono()\n	return clock.Uncorrected().Now(), mono\n",
		}},
		test: "^TestSlowLeaderSetsNoWorkerAhead$", in: "./scheduling/leader/noderequests",
	},
	{
		name: "worker-no-standby", breaks: "no heartbeat is sent to the standby while the primary does not answer.",
		promise: "the loss of one server costs no running job (rule W6).",
		edits:   []edit{{uplinkDir + "/heartbeat.go", "		target = u.standby\n", ""}},
		test:    "^TestAWorkerOutlastsItsRelay$", in: "./test/sim",
	},
	{
		name: "worker-keeps-lagging-relay", breaks: "a worker stays with a relay whose replica has stopped.",
		promise: "a dead server delays no fire (rule W6).",
		edits:   []edit{{uplinkDir + "/heartbeat.go", `if !grant.Lagging {`, `if true {`}},
		test:    "^TestAWorkerOutlastsItsRelay$", in: "./test/sim",
	},
	{
		name: "worker-foreign-report", breaks: "a relay forwards a report in the name of the node that holds the attempt.",
		promise: "one attempt at a time (rule W7).",
		edits: []edit{{relayDir + "/reports.go", "		switch open, err := checkReport(v, s.node, r, now); {\n",
			"		own.Node = v.Shard(r.RunID, r.Task, r.Shard).Current.Node\n		switch open, err := checkReport(v, own.Node, r, now); {\n"}},
		test: "^TestAReportOnAnotherNodesAttemptIsRefused$", in: "./" + relayDir,
	},
	{
		name: "worker-clone-beside-original", breaks: "a clone is registered while the original has a lease.",
		promise: "one attempt at a time (rule W8).",
		edits:   []edit{{"scheduling/leader/workerhost.go", `!l.isSilent(node) || `, ``}},
		test:    "^TestACloneOfAnIdleWorkerIsRefused$", in: "./test/sim",
	},
	{
		name: "worker-clone-takes-work", breaks: "a clone is taken for the original after a reboot, while that still runs its work.",
		promise: "one attempt at a time (rule W8).",
		edits:   []edit{{"fsm/model/worker.go", ` && a[0] == b[0] && a[1] != b[1]`, ``}},
		test:    "^TestACloneWaitsForTheOriginalsWork$", in: "./test/sim",
	},
	{
		name: "worker-secret-after-loss", breaks: "a worker keeps receiving the secrets of an attempt that was taken from it.",
		promise: "no secret outside the job that uses it.",
		edits:   []edit{{"fsm/nodestate/feed.go", `b.addShard(s, kindPastRun)`, "b.addShard(s, kindPastRun)\n			b.addHeld(s)"}},
		test:    "^TestALostAttemptKeepsItsRowsButNotItsSecret$", in: "./fsm/nodestate",
	},
}

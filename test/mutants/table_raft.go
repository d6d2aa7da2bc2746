package main

const raftnodeDir = "membership/raftnode"

var raftMutants = []mutant{
	{
		name: "votes-with-foreign-state", breaks: "a server starts on the Raft state of another server.",
		promise: "nothing acknowledged is lost.",
		edits: []edit{
			{raftnodeDir + "/owner.go", "if recorded != id {", "if false {"},
			{raftnodeDir + "/watch.go", "string(owner) != w.owner", "owner == nil"},
		},
		test: "^TestWipedVoterIsNobody$", in: "./test/sim",
	},
	{
		name: "votes-without-snapshot", breaks: "a server starts although it has lost the snapshot that replaced its log.",
		promise: "nothing acknowledged is lost.",
		edits:   []edit{{raftnodeDir + "/store.go", " || max(covered, last) < needed", ""}},
		test:    "^TestWipedVoterIsNobody$", in: "./test/sim",
	},
	{
		name: "identity-outlives-state", breaks: "a server keeps its identity when its Raft state is gone.",
		promise: "nothing acknowledged is lost.",
		edits: []edit{
			{"cmd/rota/agent/open.go", "\tif !hasState {\n", "\tif false {\n"},
			{raftnodeDir + "/owner.go", "if joined || len(snapshots) > 0 {", "if len(snapshots) > 0 {"},
			{raftnodeDir + "/owner.go", "if owner.Joined && !used {", "if false && !used {"},
		},
		test: "^TestWipedVoterIsNobody$", in: "./test/sim",
	},
	{
		name: "writes-to-deleted-log", breaks: "a server acknowledges an entry although its log was deleted during the write.",
		promise: "nothing acknowledged is lost.",
		edits:   []edit{{raftnodeDir + "/guard.go", "return g.log.check()", "return nil"}},
		test:    "^TestLogDeletedDuringWrite$", in: "./" + raftnodeDir,
	},
	{
		name: "quorum-counts-non-voters", breaks: "a quorum check counts the responses of servers that have no vote.",
		promise: "a deposed leader grants no lease and serves no consistent read.",
		edits: []edit{{raftnodeDir + "/contact.go", "\t\tif s.Suffrage != raft.Voter {\n\t\t\tcontinue\n\t\t}\n\t\tvoters++\n",
			"\t\tif s.Suffrage == raft.Voter {\n\t\t\tvoters++\n\t\t}\n"}},
		test: "^TestQuorumCheckIgnoresNonVoters$", in: "./" + raftnodeDir,
	},
	{
		name: "quorum-counts-earlier-requests", breaks: "a quorum check counts responses to requests that were sent before it began.",
		promise: "a deposed leader grants no lease and serves no consistent read.",
		edits:   []edit{{raftnodeDir + "/contact.go", "max(p.confirmed, checks)", "max(c.checks, checks)"}},
		test:    "^TestQuorumCheckIgnoresEarlierRequests$", in: "./" + raftnodeDir,
	},
	{
		name: "timings-ignore-own-round-trip", breaks: "a node uses only the timings that the cluster has agreed on.",
		promise: "a cluster on slow links elects a stable leader.",
		edits:   []edit{{raftnodeDir + "/timings.go", "model.Duration(n.ownRoundTrip())", "0"}},
		test:    "^TestSlowLinksElectAStableLeader$", in: "./" + raftnodeDir,
	},
	{
		name: "heartbeats-wait", breaks: "a leader waits for the response to a heartbeat, however long its lease is.",
		promise: "a cluster across regions keeps its leader.",
		edits:   []edit{{raftnodeDir + "/observed.go", "slack > 0 && isHeartbeat(args)", "slack < 0 && isHeartbeat(args)"}},
		test:    "^TestABareQuorumSurvivesLoss$", in: "./" + raftnodeDir,
	},
	{
		name: "lease-never-ends", breaks: "overlapping heartbeats count as successful however long a follower is silent.",
		promise: "a leader that is cut off steps down.",
		edits:   []edit{{raftnodeDir + "/overlap.go", "recent = time.Since(p.heard) < slack", "recent = slack > 0"}},
		test:    "^TestALeaderStepsDownAfterTheLeaseInForce$", in: "./" + raftnodeDir,
	},
	{
		name: "calls-outlive-leader", breaks: "a call to the leader continues after another leader has been elected.",
		promise: "a silent leader delays work only until the election.",
		edits:   []edit{{"membership/leadercall/tracker.go", "func() { cancel(ErrReplaced) }", "func() {}"}},
		test:    "^TestReportsDoNotWaitForASilentLeader$", in: "./test/sim",
	},
}

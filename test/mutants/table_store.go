package main

var storeMutants = []mutant{
	{
		name: "watch-forgets", breaks: "a watch that is older than the remembered commits is compared with those that are left.",
		promise: "a loop is woken by each change of what it has read (P2).",
		edits:   []edit{{"fsm/memstore/watch.go", ` || len(w.read) > 0 && h.count-w.compared > keptCommits`, ``}},
		test:    "^TestWatchMissesNothing$", in: "./fsm/memstore",
	},
	{
		name: "fire-unwatched", breaks: "a fire that is written within its page wakes no watch of that fire.",
		promise: "a loop is woken by each change of what it has read (P2).",
		edits:   []edit{{"fsm/firepages.go", "\tdb.Touch(x.index.number, key)\n", ``}},
		test:    "^TestWatch$", in: "./fsm",
	},
	{
		name: "packed-short", breaks: "every fire with a run is packed in the short form, whatever else it has.",
		promise: "an outcome is kept with its reason (P2).",
		edits:   []edit{{"fsm/ledger/row.go", ` && unpack(f.JobKey(), f.ScheduledAt, k, plain[len(body):]) == *f`, ``}},
		test:    "^TestEveryFieldOfAFireIsKept$", in: "./fsm",
	},
	{
		name: "cache-keeps-deleted", breaks: "entries that were cut off the log are still read from its cache.",
		promise: "replicas are identical (P6).",
		edits:   []edit{{"cmd/rota/agent/raftnode/logcache.go", "\tc.entries, c.bytes = nil, 0\n\tc.mu.Unlock()", "\tc.mu.Unlock()"}},
		test:    "^TestLogCache$", in: "./cmd/rota/agent/raftnode",
	},
	{
		name:    "answer-before-own-write",
		breaks:  "a follower's answer counts before the leader has stored the entry.",
		promise: "nothing acknowledged is lost (P1).",
		edits:   []edit{{"cmd/rota/agent/raftnode/overlap.go", "t.log.await(args.Entries[len(args.Entries)-1].Index)", "nil"}},
		test:    "^TestFollowersWriteWhileTheLeaderDoes$", in: "./cmd/rota/agent/raftnode",
	},
	{
		name:    "single-voter-overlaps",
		breaks:  "the only voter commits before it has stored the entry.",
		promise: "nothing acknowledged is lost (P1).",
		edits:   []edit{{"cmd/rota/agent/raftnode/overlap.go", "voters > 1", "voters > 0"}},
		test:    "^TestASingleVoterCommitsAfterItsWrite$", in: "./cmd/rota/agent/raftnode",
	},
	{
		name:    "term-before-own-write",
		breaks:  "a deposed leader follows the next one with an entry that is not on its disk.",
		promise: "nothing acknowledged is lost (P1).",
		edits:   []edit{{"cmd/rota/agent/raftnode/overlap.go", "_ = s.log.await(everything)", ""}},
		test:    "^TestWhatWaitsForAnOverlappedWrite$", in: "./cmd/rota/agent/raftnode",
	},
}

package main

var storeMutants = []mutant{
	{
		name: "watch-forgets", breaks: "a watch that is older than the remembered commits is compared with those that are left.",
		promise: "a loop is woken by each change of what it has read.",
		edits:   []edit{{"fsm/memstore/watch.go", ` || len(w.read) > 0 && h.count-w.compared > keptCommits`, ``}},
		test:    "^TestWatchMissesNothing$", in: "./fsm/memstore",
	},
	{
		name: "fire-unwatched", breaks: "a fire that is written within its page wakes no watch of that fire.",
		promise: "a loop is woken by each change of what it has read.",
		edits:   []edit{{"fsm/internal/storage/firepages.go", "\tdb.Touch(x.index.Number, key)\n", ``}},
		test:    "^TestWatch$", in: "./fsm",
	},
	{
		name: "packed-short", breaks: "every fire with a run is packed in the short form, whatever else it has.",
		promise: "an outcome is kept with its reason.",
		edits:   []edit{{"fsm/ledger/row.go", `if read == *f {`, `if read.RunID == f.RunID {`}},
		test:    "^TestEveryFieldOfAFireIsKept$", in: "./fsm",
	},
	{
		name: "cache-keeps-deleted", breaks: "entries that were cut off the log are still read from its cache.",
		promise: "replicas are identical.",
		edits:   []edit{{"membership/raftnode/logcache.go", "\tc.entries, c.bytes = nil, 0\n\tc.mu.Unlock()", "\tc.mu.Unlock()"}},
		test:    "^TestLogCache$", in: "./membership/raftnode",
	},
	{
		name: "served-without-greeting", breaks: "a server accepts a Raft connection that has no greeting.",
		promise: "a wiped server does not vote under its old identity.",
		edits:   []edit{{"transport/stream.go", "\tcase ungreetedPreface:\n", "\tcase ungreetedPreface:\n\t\treturn nil\n\tcase \"\":\n"}},
		test:    "^TestNoConnectionWithoutAGreeting$", in: "./transport",
	},
}

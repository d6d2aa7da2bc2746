package main

// runtimeDefaultMutants break the defaults that keep a running task from losing work or reporting a false success.
var runtimeDefaultMutants = []mutant{
	{
		name: "usual-duration-ignored", breaks: "a young task of a long job is killed after 30 s without contact.",
		promise: "a task survives an outage that is shorter than its job's usual duration, up to two minutes (P16, rule 27).",
		edits:   []edit{{"fsm/shard_stopafter.go", `cmp.Or(stats.LastTook, usual)`, `cmp.Or(usual)`}},
		test:    "^TestYoungTasksOfLongJobsSurviveAnOutage$", in: "./test/sim",
	},
}

package main

// jobDefaultMutants break the defaults and the refusals that hold when a job is applied.
var jobDefaultMutants = []mutant{
	{
		name: "absent-node-is-skipped", breaks: "a per_node task succeeds although a host was down.",
		promise: "absent_nodes defaults to fail.",
		edits:   []edit{{"fsm/model/jobdefaults.go", `s.defaultAbsentNodes(AbsentFail)`, `s.defaultAbsentNodes(AbsentSkip)`}},
		test:    "^TestDefaultsAreFilledInAtApply$", in: "./transport/httpapi",
	},
	{
		name: "calls-overlap", breaks: "two calls of a job run at once.",
		promise: "the calls of a job queue by default.",
		edits:   []edit{{"fsm/model/jobdefaults.go", `s.RunOverlap = OverlapQueue`, `s.RunOverlap = OverlapAllow`}},
		test:    "^TestDefaultsAreFilledInAtApply$", in: "./transport/httpapi",
	},
	{
		name: "edit-moves-daily-run", breaks: "an edit of a stored job moves its daily run to local midnight.",
		promise: "reading a stored job and writing it back keeps its behavior.",
		edits:   []edit{{"fsm/model/jobdefaults.go", `{ return FromEpoch }`, `{ return "" }`}},
		test:    "^TestWritingBackAStoredJobChangesNothing$", in: "./transport/httpapi",
	},
	{
		name: "choices-are-optional", breaks: "an all_done task without run_if_stopped is accepted.",
		promise: "a job must choose where either default would often be wrong.",
		edits:   []edit{{"scheduling/language/jobspec/refusals.go", `(*model.JobSpec).CheckRequiredChoices,`, ``}},
		test:    "^TestMistakesAreRefusedInHCLAndJSON$", in: "./scheduling/language/jobspec",
	},
}

package main

// scalingMutants break the bounds of the autoscaler.
var scalingMutants = []mutant{
	{
		name: "buys-while-missing", promise: "the bill is bounded.", breaks: "machines are bought while others have not joined.",
		edits: []edit{{"scheduling/leader/autoscale/plan.go", "missing := v.MissingMachines(); len(missing) > 0", "missing := v.MissingMachines(); false"}},
		test:  "^TestMachinesThatDoNotJoinStopTheBuying$", in: "./scheduling/leader",
	},
	{
		name: "gives-up-needed-voter", promise: "scaling down keeps the quorum.", breaks: "a voter is given up that the quorum needs.",
		edits: []edit{{"scheduling/leader/autoscale/plan.go", "others <= len(needs.voters)/2", "others < len(needs.voters)/2"}},
		test:  "^TestScaleDownIsCheckedAgain$", in: "./scheduling/leader",
	},
}

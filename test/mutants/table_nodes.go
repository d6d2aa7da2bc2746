package main

// nodeMutants break what keeps work from nodes on which it cannot start.
var nodeMutants = []mutant{
	{
		name: "faulty-majority", promise: "the cluster recovers by itself.", breaks: "most nodes can be faulty at once",
		edits: []edit{{"fsm/node_fault.go", "case !c.MayBeFaulty(1):", "case false:"}},
		test:  "TestNeverAMajorityIsFaulty", in: "./fsm",
	},
	{
		name: "failed-start-counts", promise: "every scheduled time has one outcome.",
		breaks: "a fire fails because its node is broken",
		edits:  []edit{{"fsm/shard_failedstart.go", "moves := r.Fault == model.FaultOfNode || ", "moves := "}},
		test:   "TestAStartThatFailsByItsNodeCostsNeitherFireNorTry", in: "./fsm",
	},
	{
		name: "faulty-by-a-job", promise: "the cluster recovers by itself.", breaks: "a node keeps its fault although its probe passes",
		edits: []edit{{"scheduling/executor/fault.go", "r.Outcome == model.AttemptSucceeded:\n		return r, nil", "r.Outcome == model.AttemptSucceeded:\n		return r, errors.New(\"failed\")"}},
		test:  "TestAJobThatNoNodeCanFork", in: "./test/sim",
	},
}

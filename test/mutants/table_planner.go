package main

// plannerMutants make the incremental planner overlook a change.
var plannerMutants = []mutant{
	forgetful("planner-ignores-runs", "a run that waits for another is not placed when that ends", "alarms.go",
		`subjects = append(subjects, runSubject(last.ID))`, ``),
	forgetful("planner-ignores-nodes", "a shard is not placed when its node returns", "plan.go",
		`subjects = append(subjects, nodeSubject(node))`, ``),
	forgetful("planner-ignores-deadlines", "a run waits beyond its start deadline", "plan.go",
		`times = append(times, run.StartDeadline+1)`, ``),
	forgetful("planner-ignores-quotas", "waiting work does not see a new quota", "follow.go",
		"case *model.Quota:\n\t\treturn false", `case *model.Quota:`),
	forgetful("planner-mixes-pools", "work for a free pool waits behind work for a full one", "queue.go",
		`class.pools += use.Name + "=" + strconv.Itoa(use.Weight) + " "`, `_ = strconv.Itoa(use.Weight)`),
	forgetful("planner-keeps-lost-plans", "a plan that was never committed keeps its room", "cluster.go",
		`c.held.changed[n.node.ID] = struct{}{}`, `_ = n`),
	forgetful("planner-reserves-once", "only the first overdue shard of a lane reserves room", "planner.go",
		`q.schedule(w.lane.firstAfter(w.request.Line))`, ``),
	{
		name: "planner-trusts-old-leases", promise: "due work leaves a dead machine within seconds.",
		breaks: "work is armed on a node whose lease has expired",
		edits:  []edit{{"scheduling/leader/placement/place.go", `fits > 0 && c.poll(best.node)`, `fits < 0`}},
		test:   "^TestARoundAsksAboutFewNodes$", in: "./scheduling/leader/placement",
	},
}

// forgetful returns a mutant of the placement package that the comparison with a full pass must catch.
func forgetful(name, breaks, file, from, to string) mutant {
	return mutant{
		name: name, promise: "no waiting shard is forgotten.", breaks: breaks,
		edits: []edit{{"scheduling/leader/placement/" + file, from, to}},
		test:  "^TestThePlannerDecidesLikeAFullPass$", in: "./scheduling/leader/placement",
	}
}

package main

// teamMutants break the limits on who starts or approves a run, and on where it runs.
var teamMutants = []mutant{
	{
		name: "selection-ignored", breaks: "a run on selected nodes is placed on all nodes.",
		promise: "a run stays on the hosts that were chosen for it.",
		edits:   []edit{{"scheduling/leader/placement/rules.go", `rules == nil || !isLimited(v, run, s)`, `rules == nil || isLimited(v, run, s) || true`}},
		test:    "^TestASelectionNarrowsTheNodesOfATask$", in: "./scheduling/leader/placement",
	},
	{
		name: "other-host-recovers", breaks: "a success on one host ends the failure on another.",
		promise: "a failure stays reported until its work is done (P15).",
		edits:   []edit{{"fsm/done_recovery.go", `case r.IsPartial() && !v.repeatsPartialRun(t, r):`, `case r.Side && !v.repeatsPartialRun(t, r):`}},
		test:    "^TestASuccessOnOtherNodesEndsNoFailure$", in: "./fsm",
	},
	{
		name: "retrier-approves", breaks: "a person who has retried a run can approve it.",
		promise: "an approval with exclude_starter needs a second person (P9).",
		edits:   []edit{{"fsm/retry.go", `c.addRequesters(plan.run, c.actor.String())`, ``}},
		test:    "^TestWhoeverAskedForARunCannotApproveIt$", in: "./transport/httpapi",
	},
	{
		name: "runner-lists-all-runs", breaks: "a runner lists the runs of other people.",
		promise: "no access without the right (P9).",
		edits:   []edit{{"fsm/catalog/runs.go", `(q.Only == nil || q.Only(r)) &&`, ``}},
		test:    "^TestARunnerReadsOnlyItsJobsAndRuns$", in: "./transport/httpapi",
	},
	{
		name: "sensitive-param-shown", breaks: "the value of a sensitive parameter is stored and shown in clear.",
		promise: "no secret is in clear outside the job that uses it (P9).",
		edits:   []edit{{"fsm/access_seal.go", `masked = spec.MaskSensitive(given, masked)`, ``}},
		test:    "^TestASensitiveParamIsNeverRepeated$", in: "./transport/httpapi",
	},
}

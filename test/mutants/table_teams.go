package main

// teamMutants break the separation of teams that share a cluster, and the limits on who starts a run, and where.
var teamMutants = []mutant{
	{
		name: "scope-shows-all-rows", promise: "no access without the right.",
		breaks: "an isolated token reads the rows of other namespaces",
		edits:  []edit{{"fsm/access_scope.go", "if !v.Scope().Has(namespace) {", `if namespace == "" {`}},
		test:   "TestIsolatedTokensReadOnlyTheirNamespaces", in: "./transport/httpapi",
	},
	{
		name: "causes-name-other-teams", promise: "no access without the right.",
		breaks: "a cause names the job of another namespace to an isolated token",
		edits:  []edit{{"fsm/model/scope.go", "if s == nil || !strings", "if len(s) < 9 || !strings"}},
		test:   "TestIsolatedTokensReadOnlyTheirNamespaces", in: "./transport/httpapi",
	},
	{
		name: "quota-not-enforced", promise: "no access without the right.",
		breaks: "two plans together exceed the weight quota of a namespace",
		edits:  []edit{{"fsm/shard.go", " && c.fitsQuota(s)", ""}},
		test:   "TestWeightQuotaIsNeverExceeded", in: "./fsm",
	},
	{
		name: "binding-pause-ends", promise: "no access without the right.", breaks: "an operator ends a binding pause",
		edits: []edit{{"transport/httpapi/internal/jobs/pausemany.go", "return caller.IsAdmin(), nil", "return true, nil"}},
		test:  "TestOnlyAdminsBindAPause", in: "./transport/httpapi",
	},
	{
		name: "calls-push-out-changes", promise: "no access without the right.",
		breaks: "requests for runs push changes out of the audit",
		edits:  []edit{{"fsm/audit_scope.go", "return auditRuns", "return auditJobs"}},
		test:   "TestAuditClassesHaveTheirOwnLimits", in: "./fsm",
	},
	{
		name: "idle-connections-stay", promise: "no access without the right.",
		breaks: "idle connections without a credential lock admins out",
		edits:  []edit{{"transport/evict.go", "if !s.evicts ||", "if s.evicts ||"}},
		test:   "TestIdleConnectionsMakeRoom", in: "./transport",
	},
	{
		name: "selection-ignored", breaks: "a run on selected nodes is placed on all nodes.",
		promise: "a run stays on the hosts that were chosen for it.",
		edits:   []edit{{"scheduling/leader/placement/rules.go", `if isLimited(v, run, s) {`, `if isLimited(v, run, s) && false {`}},
		test:    "^TestASelectionNarrowsTheNodesOfATask$", in: "./scheduling/leader/placement",
	},
	{
		name: "other-host-recovers", breaks: "a success on one host ends the failure on another.",
		promise: "a failure stays reported until its work is done.",
		edits:   []edit{{"fsm/done_recovery.go", `case r.IsPartial() && !v.repeatsPartialRun(t, r)`, `case r.Side && !v.repeatsPartialRun(t, r)`}},
		test:    "^TestASuccessOnOtherNodesEndsNoFailure$", in: "./fsm",
	},
	{
		name: "retrier-approves", breaks: "a person who has retried a run can approve it.",
		promise: "an approval with exclude_starter needs a second person.",
		edits:   []edit{{"fsm/retry.go", `c.addRequesters(plan.run, c.actor.String())`, ``}},
		test:    "^TestWhoeverAskedForARunCannotApproveIt$", in: "./transport/httpapi",
	},
	{
		name: "runner-lists-all-runs", breaks: "a runner lists the runs of other people.",
		promise: "no access without the right.",
		edits:   []edit{{"fsm/catalog/runs.go", `(q.Only == nil || q.Only(r)) &&`, ``}},
		test:    "^TestARunnerReadsOnlyItsJobsAndRuns$", in: "./transport/httpapi",
	},
	{
		name: "sensitive-param-shown", breaks: "the value of a sensitive parameter is stored and shown in clear.",
		promise: "no secret is in clear outside the job that uses it.",
		edits:   []edit{{"fsm/access_seal.go", `masked = spec.MaskSensitive(given, masked)`, ``}},
		test:    "^TestASensitiveParamIsNeverRepeated$", in: "./transport/httpapi",
	},
	{
		name: "named-node-omitted", breaks: "a run succeeds without a node that was named for it.",
		promise: "succeeded means that the work was done.",
		edits:   []edit{{"scheduling/leader/placement/pernode.go", `cmp.Or(c.whyNamedIsLost(s, anyVersion), `, `cmp.Or("", `}},
		test:    "^TestARunFailsWithoutANamedHost$", in: "./test/e2e",
	},
}

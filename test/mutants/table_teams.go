package main

// teamMutants break the separation of teams that share a cluster.
var teamMutants = []mutant{
	{
		name: "scope-shows-all-rows", promise: "P9", breaks: "an isolated token reads the rows of other namespaces",
		edits: []edit{{"fsm/access_scope.go", "if !v.Scope().Has(namespace) {", `if namespace == "" {`}},
		test:  "TestIsolatedTokensReadOnlyTheirNamespaces", in: "./transport/httpapi",
	},
	{
		name: "causes-name-other-teams", promise: "P9", breaks: "a cause names the job of another namespace to an isolated token",
		edits: []edit{{"fsm/model/scope.go", "if s == nil || !strings", "if len(s) < 9 || !strings"}},
		test:  "TestIsolatedTokensReadOnlyTheirNamespaces", in: "./transport/httpapi",
	},
	{
		name: "quota-not-enforced", promise: "P9", breaks: "two plans together exceed the weight quota of a namespace",
		edits: []edit{{"fsm/shard.go", " && c.fitsQuota(s)", ""}},
		test:  "TestWeightQuotaIsNeverExceeded", in: "./fsm",
	},
	{
		name: "binding-pause-ends", promise: "P9", breaks: "an operator ends a binding pause",
		edits: []edit{{"transport/httpapi/internal/jobs/pausemany.go", "return caller.IsAdmin(), nil", "return true, nil"}},
		test:  "TestOnlyAdminsBindAPause", in: "./transport/httpapi",
	},
	{
		name: "calls-push-out-changes", promise: "P9", breaks: "requests for runs push changes out of the audit",
		edits: []edit{{"fsm/audit_scope.go", "return auditRuns", "return auditJobs"}},
		test:  "TestAuditClassesHaveTheirOwnLimits", in: "./fsm",
	},
	{
		name: "idle-connections-stay", promise: "P9", breaks: "idle connections without a credential lock admins out",
		edits: []edit{{"transport/evict.go", "if !s.evicts ||", "if s.evicts ||"}},
		test:  "TestIdleConnectionsMakeRoom", in: "./transport",
	},
}

package main

// apiMutants break what the API answers, and to which callers.
var apiMutants = []mutant{
	{
		name: "stale-read", breaks: "a read that asked for the leader's answer gets that of the replica it came to.",
		promise: "jobs are linearizable.",
		edits: []edit{
			{"transport/httpapi/internal/pipeline/read.go", `		if consistent && !a.cfg.Cluster.IsLeader() {
			return a.forward(w, r)
		}
`, ``},
			{"transport/httpapi/internal/pipeline/read.go", `if consistent {`, `if consistent && a.cfg.Cluster.IsLeader() {`},
		},
		test: "^TestLinearizable$", in: "./test/sim",
	},
	{
		name: "unverified-read", breaks: "a leader answers a read without making sure that it still leads.",
		promise: "jobs are linearizable.",
		edits: []edit{{"transport/httpapi/internal/pipeline/read.go", `		if consistent {
			if err := a.confirm(r.Context()); err != nil {
				return err
			}
		}
`, ``}},
		test: "^TestConsistentRead$", in: "./transport/httpapi",
	},
	{
		name: "handshake", breaks: "a pause is answered before the nodes have given back what they hold.",
		promise: "nothing starts after a pause was acknowledged (rule 21).",
		edits: []edit{
			{"transport/httpapi/internal/jobs/jobstate.go", `settled, err := a.Holds(r, wait, func(v *fsm.View) bool { return len(outstanding(v, key)) == 0 })`,
				`settled, err := a.Holds(r, wait, func(*fsm.View) bool { return true })`},
		},
		test: "^TestPauseWaitsForRetraction$", in: "./transport/httpapi",
	},
	{
		name: "access-hook", breaks: "a notify block of an operator's job may run as any user.",
		promise: "a caller can do only what its rights allow.",
		edits: []edit{{"fsm/model/rights.go", `		if err := check(fmt.Sprintf("notify[%d], an exec,", i), n.User); err != nil {
			return err
		}
`, ``}},
		test: "^TestCheckUsers$", in: "./fsm",
	},
	{
		name: "access-namespace", breaks: "an operator may change the runs of every namespace.",
		promise: "a caller can do only what its rights allow.",
		edits:   []edit{{"transport/httpapi/internal/auth/scope.go", `, right(r, v, v.Run(id)))`, `)`}},
		test:    "^TestOperatorKeepsToItsNamespaces$", in: "./transport/httpapi",
	},
	{
		name: "access-param", breaks: "a caller who may run a job may have it run other commands.",
		promise: "a caller can do only what its rights allow.",
		edits:   []edit{{"transport/httpapi/internal/runs/startrun.go", `c.MayGive(spec, cmd.Params)`, `nil`}},
		test:    "^TestParamsAreNoCommands$", in: "./transport/httpapi",
	},
	{
		name: "access-plain", breaks: "a node passes credentials on without TLS.",
		promise: "a caller can do only what its rights allow; no secret in clear on the wire.",
		edits: []edit{{"transport/httpapi/internal/auth/access.go", `		out.Header.Del("Authorization")
`, ``}},
		test: "^TestForwardedCredentials$", in: "./transport/httpapi", flags: "-timeout 60s",
	},
	{
		name: "access-stream", breaks: "what is open goes on after its token was revoked.",
		promise: "a caller can do only what its rights allow.",
		edits:   []edit{{"transport/httpapi/internal/auth/accessloss.go", ` || c.token != nil`, ``}},
		test:    "^TestLongRequestsEndWithTheirToken$", in: "./transport/httpapi", flags: "-timeout 60s",
	},
}

package main

// handlerMutants break the rules for calls of the xxl-job driver.
var handlerMutants = []mutant{
	{
		name: "handler-sent-again", promise: "one attempt at a time.",
		breaks: "an agent that restarts forgets a call that it may have sent",
		edits:  []edit{{"scheduling/executor/handlerstart.go", "e.cfg.Processes.Tombstone(ctx, ref.String(), noteOf(to.Choice))", "ctx.Err()"}},
		test:   "TestHandlerCallIsNeverSentTwice", in: "./scheduling/executor",
	},
	{
		name: "unsent-call-handed-over", promise: "one attempt at a time.",
		breaks: "a call that its node may still send moves to another server",
		edits:  []edit{{"fsm/xxljob_call.go", " || !old.Current.Call.WasSent():", ":"}},
		test:   "TestOnlySentCallsAreHandedOver", in: "./fsm",
	},
	{
		name: "callback-lost-with-node", promise: "nothing acknowledged is lost.",
		breaks: "an acknowledged result is lost with the node that follows the call",
		edits:  []edit{{"fsm/shard_displace.go", "case old.Current.Call.HasResult():", "case false:"}},
		test:   "TestAcknowledgedResultSurvivesItsNode", in: "./fsm",
	},
	{
		name: "kill-without-lease", promise: "a known success is not repeated.",
		breaks: "a node that is cut off kills the handler of a later run",
		edits:  []edit{{"scheduling/executor/handlerfollow.go", " || !f.e.hasLease() || ", " || "}},
		test:   "TestNodeWithoutALeaseKillsNoHandler", in: "./scheduling/executor",
	},
	{
		name: "job-id-reused", promise: "nothing acknowledged is lost.",
		breaks: "an attempt gets the result of a handler that was killed before it",
		edits:  []edit{{"fsm/xxljob_jobid.go", "Generation: call.Generation + 1})", "Generation: call.Generation})"}},
		test:   "TestCallAfterAKillHasANewJobID", in: "./scheduling/executor",
	},
	{
		name: "executor-anywhere", promise: "no access without the right.",
		breaks: "rota calls an address outside the networks of the app",
		edits:  []edit{{"scheduling/executor/xxljob/client.go", " || !app.Allows(peer.Addr())", " || !peer.IsValid()"}},
		test:   "TestOnlyTheNetworksOfTheAppAreCalled", in: "./scheduling/executor/xxljob",
	},
}

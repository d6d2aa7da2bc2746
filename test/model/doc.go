// Package model is an explicit-state model of the firing and fencing protocol (docs/design/protocol.md). In the model,
// any message can be delayed or lost, any process can die between any two steps, and the search tries every order of
// steps.
//
// Each rule of the protocol that can be disabled has a name (rules.go). The tests check two things. With all rules
// enabled, no reachable state violates an invariant (invariants.go). With one rule disabled, the configuration for that
// rule leads to a short trace that violates one. That trace is the quickest way to learn why a rule exists.
//
// # Changing the protocol
//
// Change the model first. Find the trace that the change should prevent, and add the name of the new rule and its scene
// to the tests. A scene is a bounded configuration of the model. The tests pin the number of states and steps of each
// scene that is searched exhaustively. If these numbers change, the model has changed, and you should be able to
// explain why.
//
//	go test ./test/model                                        a selection: half a minute of one core
//	go test -short ./test/model                                 two seconds
//	go run ./test/model/check                                   every scene: ten minutes
//	go run ./test/model/check -config 'q:*,r:*' -seconds 60     some scenes for longer
//	go run ./test/model/check -config m:chain -off SkipKept     the trace without a rule
//	go run ./test/model/check -config 'all-*' -seconds 90 -seed 11
//
// # Reading a trace
//
// This is the end of the trace without the rule AskBack, in which a pause retracts fires without asking their node:
//
//	t=3
//	    leader arms run 0 on A
//	    A applies the log
//	    agent A decides to start run 0
//	    agent A hands run 0 to its supervisor
//	    supervisor A checks the start of run 0
//	    supervisor A forks run 0, if it still may
//	    PAUSE is asked for
//	  = leader C, deposed -, log 2, started {0}, paused 1
//	  = run 0: skipped: paused, attempt 0
//	  = A: agent 1 (life 1), supervisor 1, frozen 0, lease from 3, ...; run 0 LIVE (attempt 0)
//
// Steps in capital letters are optional events: faults and requests from users. Lines that begin with "=" show the
// final state, first the log's record of each run and then each executor. A life is an incarnation of an agent, and {0
// 2} is a set of runs. A breadth-first search finds a shortest trace, whereas the trace of a random walk may be long.
//
// # Files
//
//   - state.go defines a state, and normalise.go removes its irrelevant parts.
//   - apply.go, manual.go and operate.go define the effects of log entries.
//   - lostnode.go covers revoked leases, late results, and tasks that wait for their node.
//   - outage.go defines the limit that grows with an attempt's age, and clockrestart.go a cluster time that goes back.
//   - claim.go defines claims and the move of unclaimed attempts.
//   - actions_*.go define the steps, grouped by actor: time and faults, connections, heartbeats, supervisors, agents,
//     the leader and users.
//   - worker_*.go define the states, steps and invariants of the scenes in which node A is a worker.
//   - invariants.go defines the safety and liveness properties.
//   - configs*.go define the scenes, each built around one race. configs.go explains their names.
//   - search.go is the breadth-first search, and walk.go runs random schedules. fair.go checks that everything ends
//     within 70 ticks after the last fault.
//
// # Bounds
//
// The model gives bounded evidence, not a proof.
//
//   - Nodes A and B run attempts, and node C only leads. Voters that are not modeled side with the nodes that are not
//     cut off.
//   - Time is counted in ticks. A lease lasts 2 ticks, stop_after 3 and the grace period 1, and clocks differ by at
//     most 1. In the scenes "all-", these values are 3, 5, 1 and 1. A tick is therefore about as long as the protocol's
//     margins, and the events within a tick are tried in every order.
//   - A process can take any time between two steps, so a slow or stopped agent needs no separate step. The exception
//     is a supervisor whose contact has lapsed: it kills its attempts within the grace period, unless its host is
//     frozen.
//   - There are at most three runs of one job, one additional shard, and one or two faults of each kind.
//   - Each node has at most one report and one heartbeat in flight, and the leader one decision. A lost report is
//     repeated.
//   - Most scenes keep B reachable and healthy, and deliver the response to a heartbeat immediately (AtomicBeats). The
//     random schedules do neither.
//   - States are distinguished by a 64-bit hash.
//
// The model does not cover clocks that run at different rates or differ by more than the skew (except after a restart
// of cluster time), an agent that replays an older prefix of the log after a restart, a supervisor that is stopped
// while its agent runs, the interval between the last check and the exec, retries with backoff, catch-up runs, the
// effect of capacity on placement, resuming a job, or more than one job.
//
// # Outages
//
// In the scenes "s:", "all-outage" and "all-reboot", stop_after is the age of an attempt at the last contact, within a
// lower and an upper bound (rules 19 and 27). The invariant KilledEarly states that no shorter silence kills it. The
// scenes "s:" span up to 11 ticks, so they take the steps of a start at once (Config.Prompt) and place every
// replacement on B. The random schedules do neither.
//
// When all servers reboot, the executors stand for workers that keep running, and cluster time may go back. The leader
// that takes its time from wall clocks follows these rules:
//
//   - It commits a record of the restart before it adopts the time (RestartFirst).
//   - It adopts the time only after all earlier leases have expired (RestartWaits).
//   - An attempt that was armed before the record waits for its upper bound (ClockRestart), and is not moved by rule 16
//     or 17 (RestartNoMove).
//   - No later leader continues from a sample of cluster time that is older than the record (RestartSamples).
//
// These scenes have no start deadline, and a node takes cluster time only from a response that extends its lease.
//
// # Claims
//
// In the scenes "c:" and "all-claim*", a node claims an attempt before it starts, skips or misses it (rule 40). A claim
// can be delayed, lost or repeated, and can outlive its agent; each node has at most one in flight. The leader may move
// an unclaimed attempt at any time, without a hold or a floor. The invariant LostUnclaimed states that such an attempt
// never counts as lost or as possibly started.
//
// After a power cut, a node's applied log may lack claims that it showed before. The node therefore trusts the mark
// only once it has passed the floor (ClaimFloor). This is the only replay of an older log that the model covers.
// The scene "c:power-elect" adds an election; it is too large for the tests, so only the check command searches it.
//
// The scene "c:anonymous" shows that safety does not depend on the attempt, node and incarnation that a claim names.
// They only keep a stale claim from clearing the mark of a replacement. The recovery of a cluster is not modeled.
//
// # Workers
//
// The scenes "k:" and "all-worker" check rules W1 to W8. They have their own state, with two relays, a clone of the
// worker, and at most two runs. The scenes "k:long-" are too large for the tests; only the check command searches them.
//
// These scenes keep rules 2 to 5, 13, 14, 16, 19, 23, 27 and 34 in a simpler form. Of those rules, only Floor and Hold
// can be disabled there. The scenes have these further bounds:
//
//   - A start is one step, and a supervisor kills exactly at stop_after. The waits have no margin, so a lease that is
//     one tick too long violates an invariant.
//   - One update is in flight at a time. A change of the primary drops it, which models the check of the subscription
//     number.
//   - One heartbeat is in flight through each relay. The time between a relay and the leader counts as network time.
//   - A relay stops at some time after its replica has fallen behind; the limit of 2 s is not modeled. Progress is
//     guaranteed only if at most one relay fails.
//   - There are no pauses, manual runs, revocations, late results or trigger notes, and no clone of a machine's memory.
package model

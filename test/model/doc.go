// Package model is the firing and fencing protocol (docs/design/protocol.md) as an
// explicit-state model: a small system of states and steps in which every message may be
// late or lost, every process may die between any two steps, and every order is tried.
//
// Each rule of the protocol that can be left out has a name (rules.go). With all of them in
// force no state that the search reaches breaks an invariant (invariants.go). With one left
// out, the configuration named for it leads to a short trace that does. That is what the
// tests of this package check, and the quickest answer to why a rule is there.
//
// # To change the protocol
//
// Change the model first. Find the trace that the change is to prevent, and add a name for
// the new rule with its scene to the tests. They pin the number of states and steps of the
// scenes that are searched to their end: when these numbers change, the model has changed,
// and that wants a reason.
//
//	go test ./test/model                                        a selection: half a minute of one core
//	go test -short ./test/model                                 two seconds
//	go run ./test/model/check                                   every scene: ten minutes
//	go run ./test/model/check -config 'q:*,r:*' -seconds 60     some scenes for longer
//	go run ./test/model/check -config m:chain -off SkipKept     the trace without a rule
//	go run ./test/model/check -config 'all-*' -seconds 90 -seed 11
//
// # To read a trace
//
// This is the end of the one without AskBack, where a pause retracts fires without asking
// their node:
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
// Steps in capitals need not happen: faults, and what people ask for. Lines with "=" are the
// last state: what the log holds of each run, then each executor. A life is an incarnation of
// an agent, and {0 2} is a set of runs. A search is breadth first, so no trace to that end is
// shorter. A walk's may be long.
//
// # Where to read
//
//   - state.go: what a state holds; normalise.go: what of it does not matter
//   - apply.go, manual.go, operate.go: what an entry of the log changes
//   - lostnode.go: revoked leases, late results, and tasks that wait for their node
//   - actions_*.go: the steps, by who takes them: time and faults, connections,
//     heartbeats, supervisors, agents, the leader, people
//   - worker_*.go: the states, steps and promises of the scenes in which node A is a worker
//   - invariants.go: what must never be, and what must be in the end
//   - configs*.go: bounded scenes, each around one race; configs.go explains their names
//   - search.go, walk.go, fair.go: breadth first, random schedules, and whether
//     everything ends within 70 ticks once the faults are over
//
// # What bounds it
//
// The model is bounded evidence, not a proof.
//
//   - Nodes A and B execute, node C only leads. Voters that are not shown side with the nodes
//     that are not cut off.
//   - Time is counted in ticks. A lease has 2, stop_after 3, the grace 1, and clocks are at
//     most 1 apart; in the scenes "all-" 3, 5, 1 and 1. So a tick is about as long as the
//     protocol's margins, and what happens within one happens in every order.
//   - A process may take any time between two steps, so a slow or stopped agent needs no step
//     of its own. One thing is urgent: a supervisor whose contact has lapsed kills within the
//     grace, unless its host is frozen.
//   - There are at most three runs of one job, one second shard, and one or two faults of a kind.
//   - Of each node one report and one heartbeat are under way at a time, and one decision of
//     the leader. A lost report is repeated.
//   - Most scenes keep B in touch and healthy, and let the answer to a heartbeat arrive at
//     once (AtomicBeats). The random schedules do neither.
//   - States are distinguished by 64 bits of hash.
//
// Not in the model: clocks that run at different rates or are further apart than the skew; an
// agent that replays an older prefix of the log after a restart; a supervisor that is stopped
// alone; the gap between the last check and the exec; retries with backoff; catch-up runs;
// what capacity does to placement; resuming a job; more jobs than one.
//
// # Workers
//
// The scenes "k:" and "all-worker" check rules W1 to W8. They have a state of their own, with
// two relays, a clone of the worker, and at most two runs. The scenes "k:long-" are too large
// for the tests; only the check command searches them.
//
// These scenes keep rules 2 to 5, 13, 14, 16, 19, 23, 27 and 34 in a simpler form. Of those,
// only Floor and Hold can be switched off there. They have these further bounds:
//
//   - A start is one step, and a supervisor kills exactly at stop_after. The waits have no
//     margin, so a lease that is one tick too long breaks a promise.
//   - One update is under way at a time. A change of the primary drops it, which stands for
//     the check of the subscription number.
//   - One heartbeat is under way through each relay. The time between a relay and the leader
//     counts as network time.
//   - A relay stops at some time after its replica has fallen behind; the limit of 2 s is not
//     modeled. Progress is promised only if at most one relay fails.
//   - There are no pauses, manual runs, revocations, late results or trigger notes, and no
//     clone of a machine's memory.
package model

// Package leader implements the leader's decisions: when jobs are due, where their work runs, and what happens to
// the work of unreachable nodes.
//
// # Guarantees
//
// Decisions, such as [Cluster.Place] and the misfire rules, are pure functions of a snapshot. The loops that call them
// ([Leader]) run only while this node is the leader. They read the replicated store and change it only by proposing
// commands. Safety does not depend on this node actually being the leader, because Apply refuses a command that was
// based on an outdated state.
//
// # The horizon
//
// A fire is committed before its scheduled time, already placed on a node and marked not to start early. The node
// starts it from its own timer, so the failure of the leader during those seconds causes no delay. Comments in this
// package refer to the numbered rules in docs/design/protocol.md.
//
// # Terms
//
// A term begins when the agent has passed a barrier, which ensures that this node has applied everything that earlier
// leaders committed. The node then becomes the source of cluster time, resets the lease table as if every node had just
// been granted a lease, and runs the loops until the term's context is canceled. The lease table is the only state that
// the loops of different terms share.
//
// # Failures
//
// If a proposal fails, the loop pauses and then decides again from the current state. If the outcome of a proposal is
// unknown, the affected node gets no lease for the rest of the term. A schedule that cannot be evaluated stops firing
// and is logged; other schedules are not affected.
package leader

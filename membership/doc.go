// Package membership tracks the servers of the cluster through gossip, and keeps the Raft configuration consistent with
// them.
//
// # Gossip
//
// [Gossip] wraps memberlist. It discovers peers, detects when they fail or leave, and distributes the [Attributes] of
// each node. A node is identified by the UUID in its data directory ([LoadIdentity]); its name is only for display.
// From this node's point of view, a member is in one of these states:
//
//	          joins                  leaves gracefully
//	(unknown) -----> alive -------------------------> left
//	                 |  ^                              |
//	  stops replying |  | replies again                | joins again
//	                 v  |                              v
//	               failed                            alive
//
// A member that has failed or left counts as replaced once a live member has its name or its Raft address. There is no
// suspect state, because memberlist does not expose it.
//
// Gossip is only a hint. It does not choose leaders, and "failed" does not mean that the node's processes have stopped.
//
// # Raft configuration
//
// [DecideBootstrap] determines when a new node may bootstrap the cluster. On the leader, [Reconciler] adds members as
// non-voters, lets autopilot promote stable members until at most five vote, and removes members that have left, were
// replaced, or have been dead for a long time.
//
// # Failures
//
// An unreachable peer is retried indefinitely with a capped backoff. After a partition, the two sides find each other
// through the join list and the addresses of failed members.
//
// If two live nodes have the same name, both log an error, and the newer node is kept out of Raft until one of them is
// gone. A node whose data was wiped returns with a new UUID, and its old identity is removed, so it cannot vote twice
// in a term. A lost or damaged identity results in an error with instructions; it is never silently replaced.
package membership

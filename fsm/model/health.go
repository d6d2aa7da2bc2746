package model

// Health is the leader's current assessment of its contact with a node. It is not replicated.
type Health string

// Values of Health.
const (
	// HealthOK means that the node's heartbeats arrive.
	HealthOK Health = "ok"
	// HealthSuspect means that some heartbeats are missing, or that gossip reports the node as failed. The node gets
	// only work that no other node can take.
	HealthSuspect Health = "suspect"
	// HealthDown means that the node's agent is known to be dead, or that the node has been unreachable for about
	// 40 s. Its attempts may still be running.
	HealthDown Health = "down"
)

// Gossip is the state of a node according to gossip, or "" if gossip does not know the node. It is only a hint.
type Gossip string

// Values of Gossip.
const (
	GossipAlive Gossip = "alive"
	// GossipFailed means that the node does not respond.
	GossipFailed Gossip = "failed"
	// GossipLeft means that the node has left the cluster gracefully.
	GossipLeft Gossip = "left"
)

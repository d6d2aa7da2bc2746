// Package placement chooses nodes for work. Its decisions are functions of a snapshot of the state and of the leader's
// information about the nodes.
//
// A [Cluster] is that snapshot. For each [Request], [Cluster.Place] selects the nodes that pass every filter
// (filter.go), and chooses the one with the highest score (score.go). Each placement is taken into account for the next
// request.
//
// A [Planner] decides about the pending shards in queue order (plan.go), and reserves capacity for shards that have waited
// too long (reserve.go). It follows the changes of the store (follow.go), and in each round visits only the shards that
// those changes may have freed (queue.go).
//
// [Explainer] and [Cluster.WhyNot] use the same filters to explain why a shard cannot be placed. To add a rule for
// nodes, add a filter or a scorer; the explanations are derived from it.
package placement

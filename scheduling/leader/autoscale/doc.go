// Package autoscale grows and shrinks a cluster to match its load.
//
// A [Scaler] runs on the leader. It samples the load, lets [DecideScale] choose a new size, plans which nodes to add
// or remove, and carries the plan out through a [NodeProvider]. The plan and the outcome of each step are recorded
// in the log, so a new leader continues with the same requests.
//
// The tests that need a running leader are in package leader.
package autoscale

// Package datadir handles the files in a node's data directory that both the agent and the recover command check
// before they use it: the lock, and the marker of a secured cluster.
package datadir

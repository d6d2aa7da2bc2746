// Package proposer writes commands to the Raft log. It batches concurrent commands into one entry, so that they
// share the cost of an fsync.
package proposer

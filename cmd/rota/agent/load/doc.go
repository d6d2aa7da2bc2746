// Package load measures the load of this machine, and keeps the loads and the progress that nodes report to the leader.
package load

// Package load measures the load of this machine, and keeps the loads that nodes report to the leader.
package load

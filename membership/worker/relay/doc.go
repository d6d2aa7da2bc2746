// Package relay is a server's side of its sessions with workers. Every server is a relay, whether it leads or not, so a
// change of leader does not disconnect any worker.
//
// A relay does three things for a worker:
//
//   - It forwards heartbeats to the leader in batches, and returns the leader's grants (heartbeats.go).
//   - It sends the worker's slice and its changes, which it computes from its own replica (follow.go).
//   - It forwards reports and other requests, in the name of the node that the session has proved (requests.go).
//
// A relay decides nothing: only the leader grants leases and registers workers. It trusts nothing that a worker sends.
package relay

// Package worker has no code. Its packages implement the protocol with which a worker runs jobs without taking part in
// Raft or gossip:
//
//   - wire defines the messages of a session between a worker and a server.
//   - uplink is the worker's side of a session.
//   - relay is the server's side. It sends each worker its part of the state, and passes its requests to the leader.
//
// The leader's side is scheduling/leader/noderequests, and scheduling/executor/heartbeat keeps a worker's lease.
// docs/design/protocol.md has the rules for workers.
package worker

// Package agent wires the components of rota into a node. It makes no decisions
// about jobs: it creates the components, connects them, starts them in order and
// stops them in the reverse order.
//
// # Layout
//
// Components with logic and state of their own are packages below this one. Each
// declares its dependencies as a Config or as constructor arguments, and none
// imports this package. This package has:
//
//   - Agent, which creates the components (open.go), runs them (agent.go,
//     leadership.go) and stops them (drain.go, stop.go).
//   - cluster, the node's view of its cluster: its replica, the connections to the
//     other nodes, and the current leader.
//   - Code that connects most of the components: a server's heartbeats, the routes
//     for requests from other nodes (nodeservice.go) and the bootstrap.
//   - Adapters that implement one package's interface with another package, such
//     as output.go.
//   - The `rota agent` command.
//
// # States of a node
//
//	starting -> member -> (leader <-> member)* -> stopping -> stopped
//
// A node leads in terms. A term begins with a barrier, which ensures that this
// node has applied everything that earlier leaders committed. The node then
// accepts writes, and runs the loops of package leader and the reconciler of
// package membership until Raft ends the term. A single goroutine runs all terms,
// so each term has stopped completely before the next one begins.
//
// # Stopping
//
// The node first gives up its lease permanently. From then on it starts no new
// work, so other nodes can safely conclude that from a refused connection. It
// then transfers the leadership, stops its processes and reports their results,
// and closes its listeners.
//
// # Two processes
//
// `rota agent` runs as two processes: a supervisor (package
// scheduling/executor/supervisor, started by package supervision) and its child,
// the agent that this package implements. The supervisor owns the processes of
// jobs, and only a stop that the supervisor orders kills them. An agent that
// fails, is killed or is replaced by a newer program leaves them running for the
// next agent. If the supervisor does not respond within a second, the agent sends
// no heartbeats until it does, because a frozen supervisor could not kill jobs
// when the node loses contact.
//
// # Failures
//
// The process exits with an error that names the cause if the disk fails or
// hangs, the log has an entry that this version does not know, or a listener
// breaks. A node that can no longer meet its guarantees must not remain a member.
// All other failures, such as unreachable peers, a missing leader or a timeout,
// are retried until the operation succeeds.
package agent

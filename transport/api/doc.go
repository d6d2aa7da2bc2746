// Package api is the Go client for rota's HTTP API. It also defines the API's request and
// response types and its error codes.
//
// Create a [Client] with [NewClient] and the address of any agent; agents forward requests to the
// leader when necessary. Given several addresses, the client uses the first agent that is
// reachable. If the cluster is secured, call [Client.SetCredential] before the first request.
// A Client is safe for concurrent use.
//
// Jobs, runs and the other types that the cluster stores are defined in package
// [github.com/rota-scheduler/rota/fsm/model]. Neither package depends on the server or on Raft.
//
// # Reading
//
// By default an agent responds from its own copy of the state, which may lag slightly behind the
// leader. Set Consistent in [Read] to read from the leader, or After and Wait to block until the
// result changes. Methods that return a [List] return one page at a time; see [Page].
//
// # Errors
//
// A request that the agent rejects returns a [*StatusError]. Use [ErrorCode] to compare its code
// with constants such as [CodeNotFound]. An error that wraps [ErrNoServer] means that no agent was
// reachable and the request was not sent.
//
// If the connection breaks during a write, the write may or may not have been applied. The client
// then returns an error with the code [CodeUnknownFate] and does not retry. To retry the start of a
// run safely, pass the same idempotency key to [Client.RunJob] each time.
package api

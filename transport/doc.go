// Package transport implements the connections between nodes: Raft's stream layer, the HTTP server, request forwarding,
// JSON calls between nodes, and the long-lived connection through which a node detects that a peer has died.
//
// # Guarantees
//
// Connections, bodies, waits and retries are all bounded. Every goroutine that the package starts ends with the
// corresponding Close, Shutdown or context. A request that may have reached another node is never sent again, unless it
// is safe to repeat.
//
// # Errors
//
// A failed request to another node returns one of these errors:
//
//	ErrNoLeader           no leader became known in time
//	ErrUnreachable        no connection was established, so the request was not delivered
//	model.ErrUnknownFate  the request was sent, but the connection ended before the response
//	*APIError             the other node responded with an error
//
// # Trust
//
// A [Link] holds the cluster's key. In a secured cluster, both ports require TLS, and Raft and the calls between nodes
// also require a certificate that is derived from the key.
//
// In an open cluster, anyone who can reach the Raft port and sends its preface can speak Raft. The preface is not a
// secret; it only rejects scanners and misdirected traffic before they reach Raft's decoder. That decoder allocates
// memory gradually as bytes arrive, so a sender cannot exhaust memory just by declaring a huge length. However, the
// decoder has no size limit, and a well-formed message with false content can stop the node.
package transport

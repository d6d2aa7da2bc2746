// Package wire is the protocol between a worker and a server. docs/design/protocol.md has its rules, W1 to W8.
//
// A worker opens a TLS connection to the HTTP port of a server and sends [Hello]. The server responds with [Welcome], or
// with [Refusal] and closes the connection. The rest of the session consists of these messages:
//
//	worker        server
//	Heartbeat     Grant, unless the server cannot reach the leader
//	Subscribe     Update, and another one after each change of the worker's slice
//	Request       Response
//	ping          ping
//	              Refusal, if the worker loses its access
//
// A message is one or more frames. A frame has a header of four bytes: the kind, a flag that is 1 if the message
// continues in a later frame, and the length of the payload in big-endian order. The payload is MessagePack. Small
// messages may come between the frames of a large one, so a large message does not delay heartbeats.
//
// # Versions
//
// Workers may be older or newer than their servers. Both sides ignore fields and kinds of messages that they do not
// know. [Version] increases only when that is not enough.
package wire

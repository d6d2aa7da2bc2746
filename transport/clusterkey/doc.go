// Package clusterkey reads a cluster's key file and derives keys and credentials from it.
//
// Anyone who can read the file can act as a server and as an admin. The same file is copied to every server, so servers
// need no enrollment and no certificates to be issued or renewed. Each line is a key. The first key is used, and all
// are accepted. To rotate a key, append a new line, move it to the top, and delete the old line, reloading all agents
// after each step.
//
// From each line, HKDF-SHA256 derives a P-256 key for TLS, a key for gossip, an admin credential, a key for secrets at
// rest and a key for sessions. None of these reveals the line or another derived key.
//
// # Connections
//
// Servers, and clients that have the key file, request the TLS server name [NodeName] and present self-signed
// certificates to each other. A certificate is accepted if its public key is derived from the file. Its names, dates
// and issuer are ignored, so clocks do not matter. For any other server name, a node presents its [PublicKey] and does
// not request a client certificate.
//
// A worker has no key file. It presents its own [WorkerKey], and recognizes a server by the [PublicKey] that its join
// token names.
//
// [Ring] and [PublicKey] are immutable and safe for concurrent use.
package clusterkey

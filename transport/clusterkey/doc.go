// Package clusterkey reads a cluster's key file and makes of it all that it opens.
//
// Who can read the file is a node and an admin. One file is copied to every machine of a
// cluster; nothing is signed, renewed or enrolled. Each line is a key: the first is used, all
// are accepted, so that a key is replaced by appending a line, moving it to the top, and
// deleting the old one, with a reload of all agents after each step.
//
// HKDF-SHA256 makes from each line a P-256 key for TLS, a key for gossip, an admin's
// credential, a key for secrets at rest, and a key for sessions. None of them gives away the line or another.
//
// # Connections
//
// Nodes, and people who hold the file, ask for the server name [NodeName] and show each other a
// certificate that they have signed themselves. Its public key must be one of the file's; its
// names, dates and issuer mean nothing, so clocks do not matter. For every other name a node
// shows people its [PublicKey], which no certificate is asked for.
//
// A worker has no key file. It presents a [WorkerKey] of its own, and recognizes a server by the
// [PublicKey] that its join token names.
//
// A [Ring] and a [PublicKey] never change and may be used concurrently.
package clusterkey

// Package uplink is a worker's side of its sessions with the servers.
//
// An [Uplink] keeps two sessions to different servers. The primary delivers the worker's slice and carries its requests.
// The standby is used for heartbeats while the primary does not answer them, and replaces the primary when that fails
// (rule W6). Both are outgoing connections, so a worker needs no open port and may be behind NAT or a TCP proxy.
//
// An [Identity] is what a worker keeps in its data directory.
package uplink

// Package peers keeps a connection to every other node. The connections show when a node's agent has died, and whether
// a node runs twice because its data directory was copied.
package peers

// Package registrar runs on the leader and updates a node's row in the store when the node's heartbeat describes it
// differently.
package registrar

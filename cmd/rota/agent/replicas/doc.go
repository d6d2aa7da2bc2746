// Package replicas compares the state of all nodes at one log entry. A node whose state differs from the majority's
// stops, and refuses to start on that state again.
package replicas

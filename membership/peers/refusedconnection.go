package peers

// RefusedConnection records that a node's connection was lost, and that its host then refused a new one (rule 17).
type RefusedConnection struct {
	// Incarnation is the incarnation that the connection belonged to.
	Incarnation uint64
	// At is the monotonic time of the refusal.
	At int64
}

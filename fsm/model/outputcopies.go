package model

// OutputCopies is a node's report on the copying of job output.
//
// It is part of the node's heartbeat, and is not replicated.
type OutputCopies struct {
	// Waiting counts the attempts whose output the node has yet to copy.
	Waiting int `json:"waiting,omitempty"`
	// Delay is the time for which the oldest uncopied attempt has been waiting.
	Delay Duration `json:"delay,omitempty"`
	// Error explains why the node's latest attempt to copy output failed, or why a drain leaves some output without a
	// copy.
	Error string `json:"error,omitempty"`
	// TooLarge is true if, within the last hour, some output was not copied because it did not fit the budget of a server.
	TooLarge bool `json:"too_large,omitempty"`
	// Finished is true if the node is being drained and no longer needs to stay for its copies: they are complete, or
	// copying has been failing for too long.
	Finished bool `json:"finished,omitempty"`
	// NodeStatus is the status of the node to which finished applies. A drain requires more copies to be complete than
	// maintenance does.
	NodeStatus NodeStatus `json:"node_status,omitempty"`
	// StoreDelay is how long the server has been unable to move all its copies to the object store.
	StoreDelay Duration `json:"store_delay,omitempty"`
	// StoreError explains why the server's latest request to the object store failed.
	StoreError string `json:"store_error,omitempty"`
}

// AwaitsCopies reports whether the drain of a node still waits for copies of output. load is the node's latest report,
// or nil if there is none. The caller must not wait for a node that is unreachable.
func (n *Node) AwaitsCopies(load *NodeLoad) bool {
	if !n.Status.Drains() {
		return false
	}
	return load == nil || load.Copies == nil || !load.Copies.Finished || load.Copies.NodeStatus != n.Status
}

package model

import "time"

// Grant is the leader's response to a node's heartbeat.
type Grant struct {
	// OK is true if the response renews the node's lease.
	OK bool `json:"ok"`
	// Contact is true if the lease is not renewed, but the node's running attempts may continue.
	Contact bool `json:"contact,omitempty"`
	// Age is the time since the leader last confirmed its quorum.
	Age time.Duration `json:"age"`
	// Floor is the log index that the node must have applied before the lease is valid (rule 4).
	Floor uint64 `json:"floor"`
}

package model

// HandoverPause delays the next move of the leadership to the preferred region.
//
// It is replicated so that the delay also binds later leaders.
type HandoverPause struct {
	// Until is the earliest time of the next handover.
	Until Time `codec:"u" json:"until"`
	// Length is the duration of the pause, from which the next pause is computed.
	Length Duration `codec:"l" json:"length"`
	// Manual is true if an operator moved the leadership. Otherwise the pause follows an automatic handover.
	Manual bool `codec:"m,omitempty" json:"manual,omitempty"`
}

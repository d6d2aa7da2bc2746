package wire

import "github.com/rota-scheduler/rota/fsm/model"

// ActivityQuery asks a worker what one of its attempts is printing.
type ActivityQuery struct {
	// Number identifies the query in the ActivityResult.
	Number  uint64           `codec:"n"`
	Attempt model.AttemptRef `codec:"a"`
}

// ActivityResult is the response to an ActivityQuery. It has JSON names too, because servers use it between them.
type ActivityResult struct {
	Number   uint64         `codec:"n" json:"-"`
	Activity model.Activity `codec:"a" json:"activity"`
	// Error is empty after a success.
	Error string `codec:"e,omitempty" json:"error,omitempty"`
}

package fsm

import (
	"iter"

	"github.com/rota-scheduler/rota/fsm/model"
)

// These are the functions of package query with which the tests of this package observe the state. The tests cannot
// import that package, because it imports this one, so query_test.go sets them.
var (
	ResumesAtQuery         func(*View, *model.Job) model.Time
	BindingPauseCauseQuery func(*View, *model.Run) *model.Cause
	QuarantinesOnQuery     func(*View, string, model.Time) iter.Seq2[*model.Quarantine, *model.QuarantinedNode]
)

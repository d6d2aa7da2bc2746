package fsm_test

import (
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/query"
)

func init() {
	fsm.ResumesAtQuery, fsm.BindingPauseCauseQuery, fsm.QuarantinesOnQuery = query.ResumesAt, query.BindingPauseCause, query.QuarantinesOn
}

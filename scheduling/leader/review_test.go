package leader

import (
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/warn"
)

// warningsOf returns the warnings of [warn.Review] for jobs and pools that are applied now.
func warningsOf(v *fsm.View, jobs []model.PutJob, pools []model.PoolResult) []string {
	_, warnings := warn.Review(v, &model.Edit{PutJobs: model.PutJobs{At: model.At(time.Now()), Jobs: jobs}, Result: model.ApplyResult{Pools: pools}})
	return warnings
}

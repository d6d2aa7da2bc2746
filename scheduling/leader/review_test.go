package leader

import (
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/warn"
)

// Review returns the changes that an edit makes to the times of jobs, and the warnings about it. v is the state before
// the edit.
func Review(v *fsm.View, edit *model.Edit) ([]model.TimeChange, []string) {
	return warn.Review(v, edit)
}

// Warnings returns the warnings of [Review] for jobs and pools that are applied now.
func Warnings(v *fsm.View, jobs []model.PutJob, pools []model.PoolResult) []string {
	_, warnings := Review(v, &model.Edit{PutJobs: model.PutJobs{At: model.At(time.Now()), Jobs: jobs}, Result: model.ApplyResult{Pools: pools}})
	return warnings
}

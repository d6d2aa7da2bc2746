package apply

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// maxQuotaWarnings bounds the warnings of quotaWarnings.
const maxQuotaWarnings = 20

// quotaWarnings names the jobs that ask for more priority or weight than the quota of their namespace allows.
func quotaWarnings(v *fsm.View, jobs []model.PutJob) (warnings []string) {
	for i := 0; i < len(jobs) && len(warnings) < maxQuotaWarnings; i++ {
		spec := &jobs[i].Spec
		quota := v.Quota(spec.Namespace)
		if spec.Priority != nil && quota.Priority(spec) < spec.Rank() {
			warnings = append(warnings, fmt.Sprintf("job %s: priority %d counts as %d, the max_priority of its namespace", spec.Key(), spec.Rank(), quota.Priority(spec)))
		}
		for j := 0; j < len(spec.Tasks) && quota.LimitsWeight(); j++ {
			if task := &spec.Tasks[j]; task.Load() > *quota.MaxWeight {
				warnings = append(warnings, fmt.Sprintf("job %s: task %q cannot start: its weight is %d, but the max_weight of its namespace is %d",
					spec.Key(), task.Name, task.Load(), *quota.MaxWeight))
				break
			}
		}
	}
	return warnings
}

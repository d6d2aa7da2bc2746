package fsm

import (
	"github.com/rota-scheduler/rota/fsm/model"
)

// ReleaseJob ends the shadow mode of a job. Repeated, it changes nothing.
type ReleaseJob struct {
	At  model.Time   `codec:"at"`
	Job model.JobKey `codec:"j"`
}

func applyReleaseJob(c *change, cmd *ReleaseJob) (any, error) {
	old, err := c.liveJob(cmd.Job)
	if err != nil || !old.Shadow {
		return nil, err
	}
	job := *old
	job.Shadow, job.ReleasedAt = false, cmd.At
	c.putJob(&job)
	syncRepeat(c, cmd.Job, cmd.At)
	return nil, nil
}

// shadowCause is that of each time which shadow mode skips.
var shadowCause = &model.Cause{Kind: model.CauseShadow, Text: "the job was in shadow mode, which starts nothing"}

// inShadow is the refusal of what would start a job that is in shadow mode.
func inShadow(job model.JobKey) error {
	return model.Reason("job_in_shadow").Errorf(`%w: job %s is in shadow mode: "rota shadow release" activates it`, model.ErrConflict, job)
}

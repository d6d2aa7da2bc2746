package fsm

import "github.com/rota-scheduler/rota/fsm/model"

// SetPaused pauses or resumes a job.
type SetPaused struct {
	At     model.Time   `codec:"at"`
	Job    model.JobKey `codec:"j"`
	Paused bool         `codec:"p"`
}

func applySetPaused(c *change, cmd *SetPaused) (any, error) {
	old, err := c.liveJob(cmd.Job)
	if err != nil {
		return nil, err
	}
	switch {
	case cmd.Paused && old.PauseID != 0: // from now on it is paused by its name
		job := *old
		job.PauseID = 0
		c.putJob(&job)
	case old.Paused == cmd.Paused:
	case cmd.Paused:
		pauseJob(c, old, &model.Pause{By: c.actor.String()}, cmd.At)
	default:
		if err := c.checkUnbound(cmd.Job, "resumed"); err != nil {
			return nil, err
		}
		resumeJob(c, old, cmd.At)
	}
	return nil, nil
}

// pauseAsDeclared pauses a job whose new version brings paused = true, and resumes one whose version drops it,
// unless a pause of many jobs holds it.
func pauseAsDeclared(c *change, version *model.JobVersion, was, is bool, at model.Time) {
	if was == is {
		return
	}
	job := *c.Job(version.JobKey())
	switch many := c.pauseOf(version, nil); {
	case is && !job.Paused:
		pauseJob(c, &job, &model.Pause{By: c.actor.String()}, at)
	case is:
		job.PauseID = 0
		c.putJob(&job)
	case !job.Paused:
	case many != nil:
		job.PauseID = many.ID
		c.putJob(&job)
	default:
		resumeJob(c, &job, at)
	}
}

// pauseJob pauses a job that is not paused. The pause of that job alone has no ID.
func pauseJob(c *change, old *model.Job, pause *model.Pause, at model.Time) {
	job := *old
	job.Paused, job.PausedAt, job.ResumedAt = true, at, 0
	if c.supports(model.FeaturePauseOrigin) {
		job.PausedBy, job.PauseID = pause.By, pause.ID
	}
	c.putJob(&job)
	pauseRuns(c, job.Key(), at)
}

func resumeJob(c *change, old *model.Job, at model.Time) {
	job := *old
	job.Paused, job.ResumedAt, job.PauseID = false, at, 0
	c.putJob(&job)
	releaseHolds(c, &job, at)
	c.chargeReads(c.activeRunCount(job.Key()))
	resumeStalls(c, &job, at)
	if c.supports(model.FeatureResumeStartsWaitingRuns) {
		startIfDue(c, job.Key(), "", at)
		startTriggered(c, &job, at)
		startBackfills(c, job.Key(), at)
	}
}

// PauseCause returns the last pause of a job as the cause of what it skips.
func (v *View) PauseCause(j *model.Job) *model.Cause {
	text := "the job was paused" + model.By(j.PausedBy) + " at " + j.PausedAt.Seconds()
	for _, p := range v.Settings().Pauses {
		if p.ID == j.PauseID {
			text += ", with " + p.String()
		}
	}
	return &model.Cause{Kind: model.CausePaused, Text: text, By: j.PausedBy, From: j.PausedAt, Until: j.ResumedAt}
}

// pauseRuns applies a pause to each run that has not started, as its origin requires. Runs that have started
// continue, including their retries and later tasks.
func pauseRuns(c *change, key model.JobKey, at model.Time) {
	if c.supports(model.FeatureOriginRules) {
		for run := range c.ActiveRuns(key) { // first, because the end of a skipped run looks at the others
			if c.holdsOnPause(run) {
				holdRun(c, run)
			}
		}
	}
	c.chargeReads(3 * c.activeRunCount(key))
	defer overtakeHeld(c, key)
	for run := range c.ActiveRuns(key) {
		if c.holdsOnPause(run) || c.supports(model.FeaturePauseSparesManualRuns) && run.ByHand() {
			continue
		}
		if len(run.WaitsFor) > 0 { // a manual run, or one that is retried
			cancelUnstarted(c, run, model.ReasonPaused, at)
			continue
		}
		if run.Opened {
			continue
		}
		gate := c.Shard(run.ID, run.Gate, 0)
		switch gate.State {
		case model.ShardArmed, model.ShardRetracting:
			retract(c, gate, model.WhyPause)
		case model.ShardPending:
			dropUnstarted(c, run, gate, model.ReasonPaused, at)
		}
	}
}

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
	case cmd.Paused && old.PauseID != 0:
		keepPausedByName(c, *old, cmd.At)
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
		keepPausedByName(c, job, at)
	case !job.Paused:
	case many != nil:
		job.PauseID, job.NamedPauseBy, job.NamedPauseAt = many.ID, "", 0
		c.putJob(&job)
	default:
		resumeJob(c, &job, at)
	}
}

// keepPausedByName makes a paused job independent of its bulk pause, so that it must be resumed by name.
func keepPausedByName(c *change, job model.Job, at model.Time) {
	if job.PauseID != 0 && c.supports(model.FeatureCurrentPause) {
		job.NamedPauseBy, job.NamedPauseAt = c.actor.String(), at
	}
	job.PauseID = 0
	c.putJob(&job)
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
	job.NamedPauseBy, job.NamedPauseAt = "", 0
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

// PauseCause returns the pause that applies to a job as a cause. If the job has been resumed, it returns the last pause.
func (v *View) PauseCause(j *model.Job) *model.Cause {
	by, at, scope := j.PausedBy, j.PausedAt, ""
	if j.NamedPauseAt != 0 {
		by, at = j.NamedPauseBy, j.NamedPauseAt
	}
	for _, p := range v.Settings().Pauses {
		if p.ID == j.PauseID {
			scope = ", with " + p.String()
			if v.supports(model.FeatureCurrentPause) {
				by, at = p.By, p.At
			}
		}
	}
	text := "the job was paused" + model.By(by) + " at " + at.Seconds() + scope
	return &model.Cause{Kind: model.CausePaused, Text: text, By: by, From: at, Until: j.ResumedAt}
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

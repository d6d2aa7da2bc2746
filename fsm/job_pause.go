package fsm

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// SetPaused pauses or resumes a job.
type SetPaused struct {
	At     model.Time   `codec:"at"`
	Job    model.JobKey `codec:"j"`
	Paused bool         `codec:"p"`
	// Until is the end of a timed pause. A resume with Until is automatic, and applies only to a pause with that end.
	// Until and Reason require FeatureTimedPauses.
	Until  model.Time `codec:"u,omitempty"`
	Reason string     `codec:"r,omitempty"`
}

func applySetPaused(c *change, cmd *SetPaused) (any, error) {
	old, err := c.liveJob(cmd.Job)
	pause := &model.Pause{By: c.actor.String(), Until: cmd.Until, Reason: cmd.Reason}
	if err := cmp.Or(err, c.CheckPauseTerms(cmd.Until, cmd.Reason)); err != nil {
		return nil, err
	}
	switch {
	case cmd.Paused && !old.Paused:
		pauseJob(c, old, pause, cmd.At)
	case cmd.Paused && cmd.Until != 0 && old.PausedUntil == 0 && c.Version(cmd.Job, old.Version).Outline().Paused:
		return nil, model.Reason("paused_by_file").Errorf("%w: job %s is already paused by its file, and a time limit would start it: to run it again, remove paused = true", model.ErrConflict, cmd.Job)
	case cmd.Paused:
		if changesOwnPause(old, pause) {
			keepPausedByName(c, *old, pause, cmd.At)
		}
	case cmd.Until != 0:
		if old.PausedUntil == cmd.Until {
			endOwnPause(c, *old, c.Version(cmd.Job, old.Version), cmd.At)
		}
	case old.Paused:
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
	pause := &model.Pause{By: c.actor.String()}
	switch {
	case is && !job.Paused:
		pauseJob(c, &job, pause, at)
	case is:
		keepPausedByName(c, job, pause, at)
	case job.Paused:
		endOwnPause(c, job, version, at)
	}
}

// endOwnPause resumes a job, unless a bulk pause includes its version. The job then stays paused until that pause ends.
func endOwnPause(c *change, job model.Job, version *model.JobVersion, at model.Time) {
	bulk := c.pauseOf(version, nil)
	if bulk == nil {
		resumeJob(c, &job, at)
		return
	}
	clearOwnPause(&job)
	job.PauseID = bulk.ID
	c.putJob(&job)
}

func clearOwnPause(job *model.Job) {
	job.NamedPauseBy, job.NamedPauseAt, job.PausedUntil, job.PauseReason = "", 0, 0, ""
}

// changesOwnPause reports whether a request to pause a job that is already paused has any effect.
func changesOwnPause(job *model.Job, request *model.Pause) bool {
	return job.PauseID != 0 || changesTerms(job.PausedUntil, job.PauseReason, request)
}

// keepPausedByName makes a paused job independent of its bulk pause, and gives it the end and the reason of a request.
func keepPausedByName(c *change, job model.Job, request *model.Pause, at model.Time) {
	if changesOwnPause(&job, request) && c.supports(model.FeatureCurrentPause) {
		job.NamedPauseBy, job.NamedPauseAt = request.By, at
	}
	job.PauseID, job.PausedUntil, job.PauseReason = 0, request.Until, cmp.Or(request.Reason, job.PauseReason)
	c.putJob(&job)
}

// pauseJob pauses a job that is not paused. The pause of that job alone has no ID.
func pauseJob(c *change, old *model.Job, pause *model.Pause, at model.Time) {
	job := *old
	job.Paused, job.PausedAt, job.ResumedAt = true, at, 0
	if c.supports(model.FeaturePauseOrigin) {
		job.PausedBy, job.PauseID = pause.By, pause.ID
	}
	if pause.ID == 0 {
		job.PausedUntil, job.PauseReason = pause.Until, pause.Reason
	}
	c.putJob(&job)
	pauseRuns(c, job.Key(), at)
	syncRepeat(c, job.Key(), at)
}

func resumeJob(c *change, old *model.Job, at model.Time) {
	job := *old
	job.Paused, job.ResumedAt, job.PauseID = false, at, 0
	clearOwnPause(&job)
	c.putJob(&job)
	releaseHolds(c, &job, at)
	c.chargeReads(c.activeRunCount(job.Key()))
	resumeStalls(c, &job, at)
	if c.supports(model.FeatureResumeStartsWaitingRuns) {
		startIfDue(c, job.Key(), "", at)
		startTriggered(c, &job, at)
		startBackfills(c, job.Key(), at)
	}
	syncRepeat(c, job.Key(), at)
}

// CurrentPause returns the pause that applies to a job: its bulk pause, or its individual pause, whose ID is 0. If the
// job has been resumed, only By and At of its last pause are set.
func (v *View) CurrentPause(j *model.Job) model.Pause {
	own := model.Pause{By: j.PausedBy, At: j.PausedAt, Until: j.PausedUntil, Reason: j.PauseReason}
	if j.NamedPauseAt != 0 {
		own.By, own.At = j.NamedPauseBy, j.NamedPauseAt
	}
	for _, p := range v.Settings().Pauses {
		if p.ID == j.PauseID {
			if !v.supports(model.FeatureCurrentPause) {
				p.By, p.At = own.By, own.At
			}
			return p
		}
	}
	return own
}

// PauseCause returns CurrentPause as a cause.
func (v *View) PauseCause(j *model.Job) *model.Cause {
	p := v.CurrentPause(j)
	text := "the job was paused" + model.By(p.By) + " at " + p.At.Seconds()
	if p.ID != 0 {
		text += ", with " + p.String()
	}
	return &model.Cause{Kind: model.CausePaused, Text: text, By: p.By, From: p.At, Until: j.ResumedAt}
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

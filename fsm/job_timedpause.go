package fsm

import (
	"cmp"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// The terms of a pause are its end and its reason. When the end has come, the leader proposes a resume that names it.
// Apply ignores that resume if the pause has another end by then, so a late command cannot end a newer pause.

// CheckPauseTerms returns an error if a pause cannot have this end and this reason. Both are optional.
func (v *View) CheckPauseTerms(until model.Time, reason string) error {
	switch {
	case until == 0 && reason == "":
		return nil
	case len(reason) > model.MaxPauseReason:
		return model.Reason("reason_too_long").Errorf("%w: the reason for the pause has %d bytes, at most %d are allowed", model.ErrInvalid, len(reason), model.MaxPauseReason)
	}
	return v.Settings().CheckFeature(model.FeatureTimedPauses)
}

// changesTerms reports whether a request changes an existing pause. A request without an end removes the time limit,
// because its caller expects the jobs to stay paused. A request without a reason keeps the reason.
func changesTerms(until model.Time, reason string, request *model.Pause) bool {
	return request.Until != until || cmp.Or(request.Reason, reason) != reason
}

// pauseEndKey orders the jobs whose individual pause ends automatically.
func pauseEndKey(j *model.Job) []byte {
	if j.PausedUntil == 0 || j.Deleting {
		return nil
	}
	return rowkey.Timed(j.PausedUntil, rowkey.Job(j.Key()))
}

// TimedPauses yields the jobs whose individual pause ends automatically, the earliest end first.
func (v *View) TimedPauses() iter.Seq[*model.Job] { return scan[model.Job](v, tableJobs, byDue, nil) }

// shiftPauseEnds keeps the remaining length of individual pauses when cluster time is set. It includes deleted jobs,
// because a rollback restores their pauses.
func shiftPauseEnds(c *change, by model.Duration) {
	for _, old := range slices.Collect(c.TimedPauses()) {
		j := *old
		shift(by, &j.PausedUntil)
		c.putJob(&j)
	}
	for old := range c.DeletedJobs() {
		if old.PausedUntil != 0 {
			j := *old
			shift(by, &j.PausedUntil)
			c.put(tableDeleted, &j)
		}
	}
}

// describeTerms returns the terms of a pause for the audit log.
func describeTerms(until model.Time, reason string) (text string) {
	if until != 0 {
		text = " until " + until.Seconds()
	}
	if reason != "" {
		text += ", reason: " + reason
	}
	return text
}

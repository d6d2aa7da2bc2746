package fsm

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file keeps the troubles of a job, one for each group that has failed or has missed a time. Health, the metrics and
// the alerts all follow them: the alerts of a trouble are resolved by the entry that ends it.

// troubleAfterFailure returns the trouble of a failed run's group, with that run counted.
func (v *View) troubleAfterFailure(stats *model.JobStats, r *model.Run) model.Trouble {
	t := stats.TroubleOf(v.Spec(r).GroupOfRun(r))
	t.FailedInRow, t.FailingSince = failedInRow(t.FailedInRow, r), cmp.Or(t.FailingSince, r.EndedAt)
	t.FailedFor, t.RunID = max(t.FailedFor, recencyAt(r, r.EndedAt)), r.ID
	t.UndoneFrom = model.Earliest(t.UndoneFrom, r.FireTime())
	return t
}

// troubleAfterSuccess returns the part of a trouble that a successful run does not resolve. It returns t itself if the
// run belongs to another group, or is too old to change anything.
func troubleAfterSuccess(stats *model.JobStats, t *model.Trouble, r *model.Run) *model.Trouble {
	if r.Recency() < t.FailedFor || !t.Group.Includes(r.Params) || t.Group.ID == "" && !endsStall(stats, r) {
		return t
	}
	left := &model.Trouble{Group: t.Group, UndoneFrom: t.UndoneFrom}
	if r.Recency() < t.MissedFor {
		left.MissedAt, left.MissedFor, left.MissedReason = t.MissedAt, t.MissedFor, t.MissedReason
	}
	return left
}

// countTroubles records the result of a run in a copy of its job's counts. stale is the result of isStale.
func countTroubles(c *change, stats *model.JobStats, r *model.Run, stale bool) {
	troubles := stats.Troubles()
	c.chargeReads(len(troubles))
	switch {
	case r.State == model.RunFailed && !stale:
		stats.PutTrouble(c.troubleAfterFailure(stats, r))
	case r.State == model.RunSucceeded && len(troubles) > 0:
		left := make([]*model.Trouble, len(troubles))
		for i, t := range troubles {
			left[i] = troubleAfterSuccess(stats, t, r)
		}
		stats.SetTroubles(left)
	}
}

// recoverGroups resolves the alerts of the groups whose trouble a successful run ends. It must be called before the job's
// counts include the run.
func recoverGroups(c *change, r *model.Run, at model.Time) {
	stats := c.Stats(r.JobKey())
	if stats == nil || len(stats.Troubled) == 0 {
		return
	}
	for _, t := range stats.Troubled {
		if t.Group.ID == "" {
			continue
		}
		if left := troubleAfterSuccess(stats, t, r); left != t {
			isOver := func(a *model.Alert) bool { return a.Name != model.EventMissed || left.MissedAt == 0 }
			resolveAlerts(c, r.JobKey(), t.Group.ID, isOver, describeRecovery(r, t, at))
		}
	}
	// A group that the job no longer has cannot recover. Groups that exceed the budget are left to the next success.
	spec := c.currentSpec(r.JobKey())
	isObsolete := func(t *model.Trouble) bool { return !t.Group.Includes(r.Params) && !spec.HasGroup(t.Group) }
	closeTroubles(c, r.JobKey(), isObsolete, c.mustYield, "the job no longer runs with these params", at)
}

// describeRecovery returns a function that completes the event for the end of a trouble.
func describeRecovery(r *model.Run, t *model.Trouble, at model.Time) func(*model.Event) {
	return func(e *model.Event) {
		e.OccurredAt, e.FailedInRow = at, t.FailedInRow
		e.SetTrouble(t)
		describeRun(e, r)
	}
}

// closeTroubles ends the chosen troubles of a job although their work was not done, and closes their alerts. It stops
// early if mustStop returns true, and reports whether it has finished.
func closeTroubles(c *change, key model.JobKey, chosen func(*model.Trouble) bool, mustStop func() bool, why string, at model.Time) (finished bool) {
	troubles := c.Stats(key).Troubles()
	if !slices.ContainsFunc(troubles, chosen) {
		return true
	}
	finished = true
	left := slices.DeleteFunc(slices.Clone(troubles), func(t *model.Trouble) bool {
		if !finished || !chosen(t) {
			return false
		}
		finished = !mustStop()
		if finished {
			closeAlertsOf(c, key, t, why, at)
		}
		return finished
	})
	stats := c.statsFor(key)
	stats.SetTroubles(left)
	c.putStats(stats)
	return finished
}

// closeAlertsOf closes the alerts of a trouble that ends without a success.
func closeAlertsOf(c *change, key model.JobKey, t *model.Trouble, why string, at model.Time) {
	stalled := c.Stats(key).Stall != nil && t.Group.ID == "" // the stall shares the alert missed, and keeps it open
	ofTrouble := func(a *model.Alert) bool {
		return a.Name == model.EventFailure || a.Name == model.EventMissed && !stalled
	}
	resolveAlerts(c, key, t.Group.ID, ofTrouble, func(e *model.Event) {
		e.OccurredAt, e.Reason, e.Closed = at, why, true
		e.Namespace, e.Job, e.Version = key.Namespace, key.Name, c.Job(key).Version
		e.SetTrouble(t)
		identifyEvent(e, "closed", rowkey.Number(c.index))
	})
}

// noteMissed records that scheduled times of a group were missed, and returns the trouble that counts them.
func noteMissed(c *change, key model.JobKey, group model.ParamGroup, first, last model.Time, reason string) *model.Trouble {
	if !c.supports(model.FeatureTroubles) {
		return &model.Trouble{}
	}
	stats := c.statsFor(key)
	t := stats.TroubleOf(group)
	if last >= t.MissedFor {
		t.MissedAt, t.MissedFor, t.MissedReason = last, last, reason
	}
	t.UndoneFrom = model.Earliest(t.UndoneFrom, first)
	stats.PutTrouble(t)
	c.putStats(stats)
	c.chargeReads(len(stats.Troubled))
	return &t
}

// changeTroubles changes each stored trouble of a job in a copy of its counts. The caller changes the fields for the job as a whole,
// which are all that older log formats have.
func changeTroubles(c *change, stats *model.JobStats, change func(*model.Trouble)) {
	troubles := c.Stats(stats.JobKey()).Troubles()
	if len(troubles) == 0 || !c.supports(model.FeatureTroubles) {
		return
	}
	changed := make([]*model.Trouble, len(troubles))
	for i, t := range troubles {
		changed[i] = new(*t)
		change(changed[i])
	}
	stats.SetTroubles(changed)
}

// DismissFailures ends the failures and missed times of a job without a successful run, and closes their alerts. Its
// result is true if it has used its budget and must be proposed again.
type DismissFailures struct {
	At  model.Time   `codec:"at"`
	Job model.JobKey `codec:"j"`
	// Params selects the groups that have these values. Without any, all groups are selected.
	Params map[string]string `codec:"p,omitempty"`
}

func applyDismissFailures(c *change, cmd *DismissFailures) (any, error) {
	if _, err := c.liveJob(cmd.Job); err != nil {
		return nil, err
	}
	chosen := func(t *model.Trouble) bool { return t.Group.Matches(cmd.Params) }
	return !closeTroubles(c, cmd.Job, chosen, c.mustYield, "it was dismissed"+model.By(c.actor.String()), cmd.At), nil
}

func (cmd *DismissFailures) subject() string {
	subject := "job " + cmd.Job.String()
	if len(cmd.Params) > 0 { // the values may be personal data, which the audit log could not erase
		subject += ": by " + few(slices.Sorted(maps.Keys(cmd.Params)))
	}
	return subject
}

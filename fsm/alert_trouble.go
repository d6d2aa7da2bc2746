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
	v.noteFailedTasks(&t, r)
	t.FailedInRow, t.FailingSince = failedInRow(t.FailedInRow, r), cmp.Or(t.FailingSince, r.EndedAt)
	t.FailedFor, t.RunID = max(t.FailedFor, recencyAt(r, r.EndedAt)), r.ID
	if !r.Side {
		t.UndoneFrom = model.Earliest(t.UndoneFrom, r.FireTime())
	}
	return t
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
			left[i] = cmp.Or(c.recoveryBy(stats, t, r).left, c.forgetRepairedTasks(t, r))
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
		if rec := c.recoveryBy(stats, t, r); rec.left != nil {
			resolveAlerts(c, r.JobKey(), t.Group.ID, rec.ends, describeRecovery(r, t, rec.doubt, at))
		}
	}
	if r.Side {
		return
	}
	// A group that the job no longer has cannot recover. Groups that exceed the budget are left to the next success.
	spec := c.currentSpec(r.JobKey())
	isObsolete := func(t *model.Trouble) bool { return !t.Group.Includes(r.Params) && !spec.HasGroup(t.Group) }
	closeTroubles(c, r.JobKey(), isObsolete, c.mustYield, "the job no longer runs with these params", at)
}

// describeRecovery returns a function that completes the event for the end of a trouble. doubt is as in recovery.
func describeRecovery(r *model.Run, t *model.Trouble, doubt string, at model.Time) func(*model.Event) {
	return func(e *model.Event) {
		e.OccurredAt, e.FailedInRow = at, t.FailedInRow
		e.SetTrouble(t)
		describeRun(e, r)
		if doubt != "" {
			e.Reason, e.Closed = doubt, true
		}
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

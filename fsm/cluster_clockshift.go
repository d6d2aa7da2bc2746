package fsm

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// shift moves times that are set.
func shift(by model.Duration, times ...*model.Time) {
	for _, t := range times {
		if *t != 0 {
			*t = t.Add(by)
		}
	}
}

// shiftTimes moves the times of all that is under way along with cluster time, so that each
// deadline, pause and wait lasts as long as it would have. Due times stay: they are keys.
func shiftTimes(c *change, now model.Time, by model.Duration) {
	for _, r := range slices.Collect(c.AllActiveRuns()) {
		shiftRun(c, r, now, by)
	}
	for _, old := range slices.Collect(c.Nodes()) {
		n := *old
		shift(by, &n.StatusSetAt, &n.EvictAt, &n.JoinedAt, &n.DeadAt)
		shiftFault(&n, by)
		if n.Revoked != nil {
			n.Revoked = new(*n.Revoked)
			shift(by, &n.Revoked.Since)
		}
		n.Crashes = slices.Clone(n.Crashes)
		for i := range n.Crashes {
			shift(by, &n.Crashes[i])
		}
		c.putNode(&n)
	}
	shiftJobs(c, by)
	shiftQuarantines(c, by)
	shiftHandoverPause(c, by)
	shiftDeliveries(c, by)
	shiftSilences(c, by)
	shiftProblems(c, by)
	for _, old := range slices.Collect(c.WatchedJobs()) {
		w := *old
		shift(by, &w.Since)
		c.put(tableWatches, &w)
	}
	for _, old := range slices.Collect(c.Tokens()) {
		if old.ExpiresAt == 0 {
			continue
		}
		t := *old
		shift(by, &t.CreatedAt, &t.ExpiresAt, &t.RevokedAt)
		c.putToken(&t)
	}
	for _, old := range slices.Collect(c.scaleEvents()) {
		e := *old
		e.Steps = slices.Clone(old.Steps)
		shift(by, &e.At, &e.EndedAt)
		for i := range e.Steps {
			shift(by, &e.Steps[i].Since)
		}
		c.put(tableScaling, &e)
	}
}

// shiftJobs moves the times in jobs and in their counts, backfills and unconsumed successes.
//
// A time that is compared with due times moves only backward. Moved forward, it would come after the due times that
// the change passes over: they would count as part of a pause that has long ended, and a retry of the failed run
// would be too old to recover from the failure.
func shiftJobs(c *change, by model.Duration) {
	if !c.supports(model.FeatureClockMovesJobs) {
		return
	}
	back := min(by, 0)
	for old := range c.Jobs(model.JobKey{}) {
		if old.PausedAt != 0 && back != 0 {
			j := *old
			shift(back, &j.PausedAt, &j.ResumedAt, &j.NamedPauseAt)
			c.putJob(&j)
		}
	}
	for old := range c.AllStats() {
		stats := *old
		shift(by, &stats.FailingSince, &stats.LastEndedAt, &stats.LastSuccessAt, &stats.DueSince, &stats.SuccessDroppedAt)
		shift(back, &stats.FailedFor)
		changeTroubles(c, &stats, func(t *model.Trouble) {
			shift(by, &t.FailingSince)
			shift(back, &t.FailedFor, &t.MissedFor)
			t.Parts = slices.Clone(t.Parts)
			for i := range t.Parts {
				shift(back, &t.Parts[i].For)
			}
			t.Tasks = slices.Clone(t.Tasks)
			for i := range t.Tasks {
				shift(back, &t.Tasks[i].For)
			}
		})
		if old.Stall != nil {
			stats.Stall = new(*old.Stall)
			shift(by, &stats.Stall.From)
		}
		c.putStats(&stats)
	}
	for old := range scan[model.Backfill](&c.View, tableBackfills, indexID, nil) {
		b := *old
		shift(by, &b.RequestedAt, &b.EndedAt)
		if b.Prior != nil {
			b.Prior = new(*b.Prior)
			shift(by, &b.Prior.EndedAt)
		}
		c.put(tableBackfills, &b)
	}
	shiftFollows(c, by)
	shiftPauseEnds(c, by)
	if s := *c.Settings(); len(s.Pauses) > 0 {
		s.Pauses = slices.Clone(s.Pauses)
		for i := range s.Pauses {
			shift(by, &s.Pauses[i].At, &s.Pauses[i].Until)
		}
		c.putSettings(&s)
	}
}

func shiftFollows(c *change, by model.Duration) {
	for old := range scan[Follow](&c.View, tableFollows, indexID, nil) {
		if old.At == 0 && len(old.Days) == 0 {
			continue
		}
		f := *old
		f.Days = slices.Clone(old.Days)
		shift(by, &f.At)
		for i := range f.Days {
			shift(by, &f.Days[i].At)
		}
		c.putFollow(&f)
	}
}

// shiftDeliveries moves the times of notifications that wait, and those of receivers and their alerts.
func shiftDeliveries(c *change, by model.Duration) {
	for _, old := range c.pendingNotifications() {
		n := *old
		shift(by, &n.FirstTryAt, &n.NextAt, &n.Since)
		c.putNotification(&n)
	}
	for old := range c.Receivers() {
		r := *old
		shift(by, &r.SentAt, &r.WindowFrom, &r.FailingSince, &r.RestsUntil, &r.Burst.Since)
		c.putReceiver(&r)
	}
	for old := range scan[model.Alert](&c.View, tableAlerts, indexID, nil) {
		a := *old
		shift(by, &a.Since, &a.NotifiedAt)
		shift(min(by, 0), &a.For)
		c.put(tableAlerts, &a)
	}
}

// shiftRun moves the times of a run that has not ended. A fire that is committed ahead starts
// at the moment at which it would have. One that waits for the end of a blackout goes on
// waiting for that.
func shiftRun(c *change, old *model.Run, now model.Time, by model.Duration) {
	r := *old
	shift(by, &r.CreatedAt, &r.StartedAt, &r.Deadline, &r.SlowAt, &r.StoppedAt, &r.EndedBefore, &r.CleanupCheck)
	if c.supports(model.FeaturePipelines) { // run.time stays
		r.TimeOffset -= model.Duration(r.WorkTime() - old.WorkTime())
	}
	if r.NotBefore <= now.Add(committedAhead) {
		shift(by, &r.NotBefore, &r.StartDeadline, &r.LateAt)
	}
	c.putRun(&r)
	for _, old := range slices.Collect(c.Tasks(r.ID)) {
		t := *old
		shift(by, &t.StartedAt, &t.EndedAt)
		c.putTask(&t)
	}
	for _, old := range slices.Collect(c.Shards(r.ID)) {
		s := *old
		s.Past = slices.Clone(old.Past)
		shift(by, &s.NotBefore, &s.Line, &s.PollUntil)
		if s.Wait != nil {
			s.Wait = new(*s.Wait)
			shift(by, &s.Wait.Until)
		}
		shiftAttempt(&s.Current, by)
		for i := range s.Past {
			shiftAttempt(&s.Past[i], by)
		}
		c.putShard(&s)
	}
}

func shiftAttempt(a *model.Attempt, by model.Duration) {
	shift(by, &a.ArmedAt, &a.StartedAt, &a.EndedAt)
	if a.Late != nil {
		late := *a.Late
		shift(by, &late.StartedAt, &late.EndedAt)
		a.Late = &late
	}
}

// rewindJobs has every schedule go on from a cluster time that was set back. Only the leader
// can tell what is due next: a cursor that is rewound stands on that time until it has.
func rewindJobs(c *change, to model.Time) {
	rewindLosses(c, to)
	for _, old := range slices.Collect(c.Jobs(model.JobKey{})) {
		rewindJob(c, old, to)
	}
	for _, old := range slices.Collect(c.AllStats()) {
		rewindSums(c, old, to)
		rewindRemoved(c, old, to)
		rewindLastSuccess(c, old.JobKey(), to)
	}
	for _, old := range slices.Collect(scan[model.Cursor](&c.View, tableCursors, indexID, nil)) {
		rewindCursor(c, old, to)
	}
}

// rewindJob ensures that times from to on do not count as preceding the job's restore or its release from shadow mode.
func rewindJob(c *change, old *model.Job, to model.Time) {
	if max(old.RestoredAt, old.ReleasedAt) >= to {
		j := *old
		j.RestoredAt, j.ReleasedAt = min(j.RestoredAt, to-1), min(j.ReleasedAt, to-1)
		c.putJob(&j)
	}
}

// rewindSums removes the times from to on from a job's sums, because they will have new outcomes.
func rewindSums(c *change, old *model.JobStats, to model.Time) {
	if old.Sums != nil && old.Sums.Until >= to {
		stats := c.statsFor(old.JobKey())
		stats.Sums = old.Sums.Before(to)
		c.putStats(stats)
	}
}

// rewindCursor makes the leader decide the times from to on, including to itself.
func rewindCursor(c *change, old *model.Cursor, to model.Time) {
	if old.Next != 0 && old.Next <= to {
		return
	}
	cur := *old
	cur.Next, cur.Decided, cur.Rewound = to-1, min(old.Decided, to-2), true
	c.putCursor(&cur)
}

// forgetFires removes the outcomes of the scheduled times in (after, until], so that they can be decided again. A range
// that also covers later times keeps those. It reports false if stop ended the work early.
func forgetFires(c *change, key model.JobKey, after, until model.Time, stop func() bool) (finished bool) {
	stats := c.statsFor(key)
	before := stats.Fires
	finished = true
	for f := range c.firesBetween(key, after+1, until) {
		if stop() {
			finished = false
			break
		}
		if f.Outcome == "" || c.RunActive(f.RunID) {
			continue
		}
		c.deleteFire(f)
		if rest := *f; f.Until > until && c.Fire(key, until+1) == nil {
			rest.ScheduledAt, rest.Count, rest.Own = until+1, 0, nil // how many those are is not known here
			c.putFire(&rest)
			continue
		}
		stats.Fires--
	}
	if stats.Fires != before {
		c.putStats(stats)
	}
	return finished
}

// findAgain moves a cursor that was rewound to what is due next.
func findAgain(c *change, cur *model.Cursor, d *FireDecision) error {
	moved := c.advanced(cur, d)
	moved.Rewound = false
	c.putCursor(&moved)
	return nil
}

// dropOldFires forgets a job's oldest outcomes until no more than limit are kept. After
// cluster time was set back, those from before stand behind the newest.
func dropOldFires(c *change, key model.JobKey, stats *model.JobStats, limit int, now model.Time) {
	before := stats.Fires
	drop := func(fires func(func(*model.Fire) bool), from, until model.Time) {
		for old := range fires {
			if stats.Fires <= limit || c.exhausted() && stats.Fires < before || old.JobKey() != key || (until != 0 && old.ScheduledAt >= until) {
				return
			}
			if old.ScheduledAt >= from && old.Outcome != "" && !c.RunActive(old.RunID) {
				dropFire(c, old, stats, now)
			}
		}
	}
	if stats.Fires <= limit {
		return
	}
	if c.AheadOf(key, now) != nil {
		drop(c.Fires(key), 0, c.Settings().Clock.To)
		ahead := now.Add(committedAhead)
		drop(from[model.Fire](&c.View, tableFires, indexID, rowkey.Fire(key, ahead)), ahead, 0)
	}
	drop(c.Fires(key), 0, 0)
}

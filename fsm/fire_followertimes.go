package fsm

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file records the times of followers in their ledgers. A follower's time is the WorkTime of the upstream run. Its row
// is undecided until the run starts, like that of a scheduled time, and a later run for the same time replaces the row.

// newFollowerRun returns a run that follows a success. All runs for one day of same_day get the time of the first.
func (c *change) newFollowerRun(job *model.Job, spec *model.JobSpec, upstream *Success, at model.Time) *model.Run {
	origin := model.Origin{Trigger: model.TriggerAfter, UpstreamRunID: upstream.RunID, UpstreamAt: upstream.For, UpstreamDay: upstream.Day}
	if upstream.Day != "" && c.supports(model.FeatureFollowerTimes) {
		origin.UpstreamAt = cmp.Or(c.timeOfDay(job.Key(), upstream), upstream.For)
	}
	return c.newRun(job, spec, origin, followRunID(job.Key(), c.index, upstream.RunID, at), at)
}

// timeOfDay returns the time under which a job's ledger has the day of a success, or 0.
func (v *View) timeOfDay(job model.JobKey, s *Success) model.Time {
	const longestDay = model.Day + model.Day/12
	read := 0
	for f := range v.firesBetween(job, s.For.Add(-longestDay), s.For.Add(longestDay)) {
		if f.Upstream != nil && f.Upstream.Day == s.Day {
			return f.ScheduledAt
		}
		read++
		if read == maxRowsBack {
			break
		}
	}
	return 0
}

// queuesFollowerRuns reports whether a follower's next run waits for its turn although the job's policy is forbid. That is
// so during a pause, during a run for a past time, and if the policy is only the default of the job's schedules.
func (v *View) queuesFollowerRuns(job *model.Job, spec *model.JobSpec) bool {
	forbids := func(s model.Schedule) bool { return s.Overlap == model.OverlapForbid }
	isWritten := spec.RunOverlap != "" || slices.ContainsFunc(spec.Schedules, forbids)
	return job.Paused || !isWritten || v.counted(tableRuns, backfillCount, rowkey.Job(job.Key())) > 0
}

// makeRoomForSuccess is called before a success is noted in a follower's entry, and returns the current entry. If the
// success displaces a time that is waiting for a run and still cannot get one, that time is recorded as skipped.
func makeRoomForSuccess(c *change, f *Follow, s Success, past bool) *Follow {
	key := f.JobKey()
	job, spec := c.Job(key), c.currentSpec(key)
	if job == nil || job.Deleting || c.displacedBy(f, spec) == nil {
		return f
	}
	startAfter(c, key, Success{}, past, s.At)
	f = c.Follow(key, f.Upstream)
	if lost := c.displacedBy(f, spec); lost != nil && lost.For != s.For {
		skipFollowerTime(c, c.newFollowerRun(job, spec, lost, s.At), spec)
	}
	return f
}

// displacedBy returns the due time that a further success in an entry would displace, or nil.
func (c *change) displacedBy(f *Follow, spec *model.JobSpec) *Success {
	if len(f.Days) >= maxDays && c.hasDay(spec, f.Days[0].Day) {
		return &f.Days[0]
	}
	successes := successesFor(c, spec)
	if len(successes) == 0 {
		return nil
	}
	last := lastOf(successes)
	return &Success{RunID: last.RunID, For: cmp.Or(last.For, c.workTimeOf(last.RunID))}
}

// skipFollowerTime records that a time gets no run, unless an earlier run has left an outcome for it. run is the run that
// it would have got, which is not stored.
func skipFollowerTime(c *change, run *model.Run, spec *model.JobSpec) {
	key, at := run.JobKey(), run.CreatedAt
	old := c.Fire(key, run.UpstreamAt)
	neverRan := old == nil || old.Upstream != nil && old.Result == model.RunCancelled && old.StartedAt == 0
	if run.UpstreamAt == 0 || !neverRan {
		return
	}
	inheritTimes(c, run)
	inheritZone(c, run, spec)
	f := newFollowerFire(c, run, run.UpstreamAt)
	f.Outcome, f.Reason = model.OutcomeSkipped, model.ReasonOverlap
	job, blocker := c.Job(key), First(c.ActiveRuns(key))
	switch {
	case blocker != nil && run.OverlapPolicy().Skips && c.activeRunCount(key) < MaxQueuedRuns && !c.queuesFollowerRuns(job, spec):
		f.Cause = c.blockedBy(blocker, true).Bounded()
	case job.Paused:
		f.Cause = &model.Cause{Kind: model.CauseQueueFull, Text: "the job is paused, and cannot hold any more runs"}
	default:
		f.Cause = &model.Cause{Kind: model.CauseQueueFull, Text: "the job cannot queue any more runs"}
	}
	settleFire(c, f, nil, at)
}

// recordFollowerTime gives a new run a row in the ledger if it follows a run of another job. A time that is also a
// scheduled time of the job keeps the row of the schedule.
func recordFollowerTime(c *change, run *model.Run) {
	follows := run.Trigger == model.TriggerAfter || run.Trigger == model.TriggerNotify
	if !follows || run.RetryOf != "" || run.UpstreamAt == 0 || !c.supports(model.FeatureFollowerTimes) {
		return
	}
	key := run.UpstreamAt
	if hasGivenParams(run) {
		// Runs with different params do different work for one time, so each set of params gets its own fraction of the
		// second as its key.
		sum := sha256.Sum256(model.Marshal(run.Params))
		key = key.WholeSeconds() + 1 + model.Time(binary.BigEndian.Uint32(sum[:])%999_999)
	}
	old := c.Fire(run.JobKey(), key)
	if old != nil && old.Upstream == nil {
		return
	}
	f := newFollowerFire(c, run, key)
	f.RunID, run.FollowedAt = run.ID, key
	run.Owed = c.owedByNewRun(run.JobKey(), model.Origin{FollowedAt: key})
	if prior := LatestRun(old, c.Backfill(run.JobKey(), key)); prior.Result != "" {
		f.Prior = &prior
	} else if old != nil {
		f.Prior = old.Prior
	}
	c.putFire(f)
}

// restoreFollowerTime is called for an ended run. If that is a repeat of a follower's time and never started, the earlier run
// decides about the time again. If a repeat is still waiting, the ended run becomes that earlier run.
func restoreFollowerTime(c *change, r *model.Run) {
	if r.FollowedAt == 0 || r.Side {
		return
	}
	old := c.Fire(r.JobKey(), r.FollowedAt)
	if old == nil {
		return
	}
	f := *old
	switch prior := old.Prior; {
	case old.RunID != r.ID && old.Outcome == "" && !r.NeverRan():
		f.Prior = &model.RunForTime{RunID: r.ID, Result: r.State, EndedAt: r.EndedAt, NoWork: c.didNoWork(r)}
	case old.RunID != r.ID || !r.NeverRan():
		return
	case c.activeFollowerRun(r) != "":
		f.RunID, f.Result, f.EndedAt, f.NoWork, f.Failure = c.activeFollowerRun(r), "", 0, false, nil
	case prior != nil:
		f.RunID, f.Result, f.EndedAt, f.NoWork, f.Prior = prior.RunID, prior.Result, prior.EndedAt, prior.NoWork, nil
		if prior.Result != model.RunCancelled {
			f.Failure = cmp.Or(c.Run(prior.RunID), &model.Run{}).Failure
		}
	default:
		return
	}
	c.putFire(&f)
}

// activeFollowerRun returns the ID of the newest active run that follows a job for the same time as r, or "".
func (v *View) activeFollowerRun(r *model.Run) (id string) {
	for other := range v.rivalsOf(r) {
		if other.FollowedAt == r.FollowedAt && other.HasOwnFire() {
			id = other.ID
		}
	}
	return id
}

func hasGivenParams(run *model.Run) bool {
	return run.Trigger == model.TriggerNotify && len(run.Defaulted) < len(run.Params)
}

// newFollowerFire returns an undecided row for the time of a run. The caller must store it, because the row that it
// replaces is no longer counted.
func newFollowerFire(c *change, run *model.Run, key model.Time) *model.Fire {
	if old := c.Fire(run.JobKey(), key); old != nil && old.Outcome != "" {
		stats := c.statsFor(run.JobKey())
		stats.Fires--
		c.putStats(stats)
	}
	return &model.Fire{
		Namespace: run.Namespace, Job: run.Job, ScheduledAt: key, Version: run.Version,
		Upstream: &model.FireUpstream{
			RunID: run.UpstreamRunID, DueAt: run.CreatedAt, Day: run.UpstreamDay, HadParams: hasGivenParams(run),
			Zone: run.InheritedZone, TimeOffset: run.TimeOffset, Moved: run.Moved,
		},
	}
}

// withFollowerTime completes the origin of a run for a past time. u is nil unless that is the time of an upstream run.
func withFollowerTime(o model.Origin, u *model.FireUpstream) model.Origin {
	if u != nil {
		o.FollowedAt, o.UpstreamAt, o.UpstreamRunID, o.UpstreamDay = o.For, o.For, u.RunID, u.Day
		o.Zone, o.TimeOffset, o.Moved, o.Jitter = u.Zone, u.TimeOffset, u.Moved, 0
	}
	return o
}

// inheritZone gives a new run the time zone of the run that started it, if its job has none. A follower's other runs get
// the zone of the job.
func inheritZone(c *change, run *model.Run, spec *model.JobSpec) {
	if run.InheritedZone != "" || !spec.LacksZone() || run.UpstreamRunID == "" && len(spec.After) == 0 {
		return
	}
	version := c.Version(run.JobKey(), run.Version)
	if !version.InheritsZone {
		return
	}
	if upstream := c.Run(run.UpstreamRunID); upstream != nil && run.UpstreamDay == "" && c.Version(upstream.JobKey(), upstream.Version) != nil {
		run.InheritedZone = cmp.Or(c.Spec(upstream).ZoneOfRun(upstream), "UTC")
	} else {
		run.InheritedZone = c.ZoneOfJob(version)
	}
}

// ZoneOfJob returns the name of a job's time zone, or "" if it has none. A follower that inherits its zone has the zone
// of its days, or else that of the first job that it follows.
func (v *View) ZoneOfJob(version *model.JobVersion) string {
	const maxSteps = 32
	for i := 0; i < maxSteps && version != nil; i++ {
		spec := version.Spec()
		if !version.InheritsZone || len(spec.After) == 0 {
			name, _ := spec.Zone()
			return name
		}
		if spec.AfterTimezone != "" {
			return spec.AfterTimezone
		}
		version = v.UpstreamVersion(spec.Namespace, spec.After[0])
	}
	return ""
}

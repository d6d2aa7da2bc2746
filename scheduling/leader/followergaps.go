package leader

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

const (
	// maxGapRuns bounds the archived runs of one upstream job that are read for a gap. The newest ones are kept.
	maxGapRuns = 20_000
	// maxMissedTimes bounds one entry of the log.
	maxMissedTimes = 200
)

// closeFollowerGaps records the times that followers have missed, as soon as they can see their upstream jobs again.
func (l *Leader) closeFollowerGaps(ctx context.Context) error {
	for ctx.Err() == nil {
		v := l.Store.Watch()
		var commands []fsm.RecordMissedTimes
		for f := range v.FollowerGaps() {
			if commands = l.commandsForGap(v, f); len(commands) > 0 {
				break
			}
		}
		if len(commands) == 0 {
			l.wait(ctx, v, 0)
		}
		for _, cmd := range commands {
			cmd.At = l.Clock.Now()
			if _, ok := l.commit(ctx, model.OpRecordMissedTimes, cmd, "cannot record the times that a follower has missed; trying again", "job", cmd.Job); !ok {
				break
			}
		}
	}
	return nil
}

// commandsForGap returns the commands that close the gap of an entry, or nil if that must wait.
func (l *Leader) commandsForGap(v *fsm.View, f *fsm.Follow) (commands []fsm.RecordMissedTimes) {
	job := v.Job(f.JobKey())
	spec := v.Version(job.Key(), job.Version).Spec()
	upstreams := spec.After
	if spec.AfterWhen == model.AfterAny {
		upstreams = []string{f.Upstream}
	}
	zone, err := cron.LoadZone(spec.AfterTimezone) // assignSuccessDates reports an error
	if err != nil || job.Deleting || slices.ContainsFunc(upstreams, func(name string) bool { return v.UpstreamJob(f.Namespace, name) == nil }) {
		return nil
	}
	var successes []upstreamSuccess
	if !job.Shadow {
		successes = l.successesSince(v, spec, upstreams, pairingStart(v, spec, f), zone)
	}
	times, spent, unpaired := pairSuccesses(successes, len(upstreams), f)

	cmd := fsm.RecordMissedTimes{Job: job.Key(), Version: job.Version, Upstream: f.Upstream, GapUntil: f.GapUntil}
	cmd.Cause = causeOfGap(job, f, successes)
	for cmd.Times = range slices.Chunk(times, maxMissedTimes) {
		commands = append(commands, cmd)
	}
	cmd.Times, cmd.Closes = nil, true
	for _, name := range upstreams {
		cmd.Spent = append(cmd.Spent, slices.DeleteFunc(notedRuns(v.Follow(job.Key(), name)), func(id string) bool { return !spent[id] })...)
	}
	// After a restore, the follower may already have run for such a success.
	noted := notedRuns(f)
	unpaired = slices.DeleteFunc(unpaired, func(s fsm.Success) bool { return job.SkippedByRestore(s.At) || slices.Contains(noted, s.RunID) })
	cmd.Unpaired = unpaired[max(0, len(unpaired)-maxMissedTimes):]
	return append(commands, cmd)
}

// causeOfGap explains why the successes in the gap of a follower's entry have not started it.
func causeOfGap(follower *model.Job, f *fsm.Follow, successes []upstreamSuccess) *model.Cause {
	cause := &model.Cause{Kind: model.CauseUnfollowed, From: f.GapFrom, Until: f.GapUntil}
	opensGap := func(s upstreamSuccess) bool { return s.marked && s.upstream == f.Upstream && s.Success.At == f.GapFrom }
	switch {
	case slices.ContainsFunc(successes, opensGap):
		cause.Text = "job " + f.Upstream + " was marked as done, which starts no follower"
	case f.GapFrom >= follower.CreatedAt:
		cause.Text = "job " + f.Upstream + " was not shared with this namespace when it succeeded"
	default:
		cause.Text = "the job was deleted when job " + f.Upstream + " succeeded"
	}
	return cause
}

// notedSuccesses returns the successes that an entry has noted.
func notedSuccesses(f *fsm.Follow) []fsm.Success {
	if f.RunID == "" {
		return slices.Clone(f.Days)
	}
	return []fsm.Success{{RunID: f.RunID, At: f.At, For: f.For}}
}

// notedRuns returns the IDs of the runs whose successes an entry has noted.
func notedRuns(f *fsm.Follow) (ids []string) {
	for _, s := range notedSuccesses(f) {
		ids = append(ids, s.RunID)
	}
	return ids
}

// pairingStart returns the earliest end of a success that may form a time together with a success in the gap of an entry.
func pairingStart(v *fsm.View, spec *model.JobSpec, f *fsm.Follow) model.Time {
	switch {
	case len(spec.After) == 1 || spec.AfterWhen == model.AfterAny:
		return f.GapFrom
	case spec.AfterWhen == model.AfterSameDay:
		return f.GapFrom.Add(-2 * model.Day)
	}
	var lastDue model.Time // that run has used all earlier successes
	for row := range v.Fires(spec.Key()) {
		if row.Upstream != nil && row.DueAt() < f.GapFrom {
			lastDue = max(lastDue, row.DueAt()+1)
		}
	}
	return cmp.Or(lastDue, f.GapFrom.Add(-model.Day))
}

// upstreamSuccess is a success of the job that a follower calls upstream.
type upstreamSuccess struct {
	upstream string
	fsm.MissedTime
	// marked is set if the run has only marked its time as done.
	marked bool
}

// successesSince returns the successes of a follower's upstream jobs from a time on, in the order in which they ended.
func (l *Leader) successesSince(v *fsm.View, follower *model.JobSpec, upstreams []string, from model.Time, zone *time.Location) (found []upstreamSuccess) {
	for _, name := range upstreams {
		key := model.KeyIn(follower.Namespace, name)
		var runs []*model.Run
		if l.ArchivedRuns != nil {
			runs = l.ArchivedRuns(v, key, from, maxGapRuns)
		}
		if len(runs) >= maxGapRuns {
			l.Logger.Warn("a follower has missed too many times to record them all; backfill its upstream job for the earlier ones", "job", follower.Key(), "limit", maxGapRuns)
		}
		// A success that the follower has noted still waits for a partner, however old it is.
		noted := notedSuccesses(v.Follow(follower.Key(), name))
		for _, r := range slices.AppendSeq(runs, v.Runs(key)) {
			if !r.ReachesFollowers() || r.EndedAt < from {
				continue
			}
			noted = slices.DeleteFunc(noted, func(s fsm.Success) bool { return s.RunID == r.ID })
			s := fsm.Success{RunID: r.ID, For: r.WorkTime(), At: r.EndedAt}
			if follower.AfterWhen == model.AfterSameDay {
				s.Day = s.For.Time().In(zone).Format(time.DateOnly)
			}
			found = append(found, upstreamSuccess{name, fsm.MissedTime{Success: s, TimeOffset: r.TimeOffset, Moved: r.Moved}, r.MarksDone()})
		}
		for _, s := range noted {
			found = append(found, upstreamSuccess{upstream: name, MissedTime: fsm.MissedTime{Success: s}})
		}
	}
	slices.SortStableFunc(found, func(a, b upstreamSuccess) int { return cmp.Compare(a.Success.At, b.Success.At) })
	return found
}

// pairSuccesses forms the times of a follower that needs a success of each of several jobs, as Apply would have. It returns the
// times that depend on the gap of an entry, the IDs of their runs, and the successes of the entry's job that are left over.
func pairSuccesses(successes []upstreamSuccess, jobs int, f *fsm.Follow) (times []fsm.MissedTime, spent map[string]bool, unpaired []fsm.Success) {
	spent = map[string]bool{}
	waiting := map[string]map[string]fsm.Success{} // by day and upstream job; without same_day, the day is always ""
	for _, s := range successes {
		day := s.Success.Day
		if waiting[day] == nil {
			waiting[day] = map[string]fsm.Success{}
		}
		set := waiting[day]
		if set[s.upstream] = s.Success; len(set) < jobs {
			continue
		}
		delete(waiting, day)
		if at := set[f.Upstream].At; at >= f.GapFrom && at <= f.GapUntil {
			times = append(times, s.MissedTime)
			for _, used := range set {
				spent[used.RunID] = true
			}
		}
	}
	for _, day := range slices.Sorted(maps.Keys(waiting)) {
		if s, ok := waiting[day][f.Upstream]; ok {
			unpaired = append(unpaired, s)
		}
	}
	slices.SortStableFunc(times, func(a, b fsm.MissedTime) int { return cmp.Compare(a.Success.For, b.Success.For) })
	return times, spent, unpaired
}

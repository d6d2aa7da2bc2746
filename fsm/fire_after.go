package fsm

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"iter"
	"slices"

	"github.com/oklog/ulid/v2"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Follow is one entry of a job's after list, seen from the job that it names.
type Follow struct {
	// Namespace and Job name the follower. Upstream is the entry as it is written, so it may name another namespace.
	Namespace string `codec:"ns" json:"namespace"`
	Upstream  string `codec:"u" json:"upstream"`
	Job       string `codec:"j" json:"job"`
	// RunID is the upstream job's latest run that succeeded since the follower's
	// last run of this kind; empty if there is none.
	RunID string `codec:"r,omitempty" json:"run_id,omitempty"`
	// At is when that run ended.
	At model.Time `codec:"at,omitempty" json:"at,omitzero"`
	// For is the WorkTime of that run. It requires FeatureFollowerTimes.
	For model.Time `codec:"f,omitempty" json:"-"`
	// Nodes is as in [Success].
	Nodes *model.NodeSelection `codec:"no,omitempty" json:"-"`
	// Days takes the place of RunID for a follower of the same day: the successes that no run has followed yet.
	Days []Success `codec:"d,omitempty" json:"-"`
	// GapFrom and GapUntil span the ends of the successes that may not have reached the follower; see [RecordMissedTimes].
	GapFrom  model.Time `codec:"gf,omitempty" json:"-"`
	GapUntil model.Time `codec:"gu,omitempty" json:"-"`
}

func (f *Follow) key() []byte {
	upstream := f.upstreamKey()
	return rowkey.Follow(upstream.Namespace, upstream.Name, f.nameAtUpstream())
}

func (f *Follow) upstreamKey() model.JobKey { return model.KeyIn(f.Namespace, f.Upstream) }

// nameAtUpstream returns the name by which the follower is listed among those of the upstream job.
func (f *Follow) nameAtUpstream() string { return f.JobKey().NameIn(f.upstreamKey().Namespace) }

// JobKey returns the name of the follower.
func (f *Follow) JobKey() model.JobKey { return model.JobKey{Namespace: f.Namespace, Name: f.Job} }

// Follow returns the entry of a job's after list that has that name, or nil.
func (v *View) Follow(job model.JobKey, upstream string) *Follow {
	return get[Follow](v, tableFollows, (&Follow{Namespace: job.Namespace, Upstream: upstream, Job: job.Name}).key())
}

// Followers yields the entries that name a job, in the order of the jobs' names. It includes the followers with which the job is
// no longer shared.
func (v *View) Followers(upstream model.JobKey) iter.Seq[*Follow] {
	return scan[Follow](v, tableFollows, indexID, rowkey.Job(upstream))
}

// NotedFollowers returns the jobs that follow others and have a success noted, each once.
func (v *View) NotedFollowers() (jobs []model.JobKey) {
	seen := map[model.JobKey]bool{}
	for f := range scan[Follow](v, tableFollows, indexID, nil) {
		if (f.RunID != "" || len(f.Days) > 0) && !seen[f.JobKey()] {
			seen[f.JobKey()], jobs = true, append(jobs, f.JobKey())
		}
	}
	return jobs
}

// putFollows brings the entries of a job in line with its after list. What an
// upstream job has done already stays noted. Either spec may be nil.
//
// A new list that is fulfilled already begins anew: to apply a job starts no run.
func putFollows(c *change, job model.JobKey, old, now *model.JobSpec) {
	if now != nil {
		clearOrphans(c, job, old == nil || !slices.Equal(old.SharedWith, now.SharedWith))
	}
	if old != nil && now != nil {
		stallUnshared(c, old, now)
	}
	old, now = cmp.Or(old, &model.JobSpec{}), cmp.Or(now, &model.JobSpec{})
	for _, name := range old.After {
		if !slices.Contains(now.After, name) {
			c.remove(tableFollows, &Follow{Namespace: job.Namespace, Upstream: name, Job: job.Name})
		}
	}
	sameRule := old.AfterWhen == now.AfterWhen && old.AfterTimezone == now.AfterTimezone
	for _, name := range now.After {
		if !slices.Contains(old.After, name) {
			c.putFollow(&Follow{Namespace: job.Namespace, Upstream: name, Job: job.Name})
		} else if !sameRule {
			c.putFollow(c.renoted(c.Follow(job, name), now))
		}
	}
	if slices.Equal(old.After, now.After) && sameRule || !c.supports(model.FeatureDeferredFollowers) {
		return
	}
	for day := c.commonDay(now); day != nil; day = c.commonDay(now) {
		useDay(c, now, day.Day)
	}
	for _, f := range successesFor(c, now) {
		c.putFollow(&Follow{Namespace: f.Namespace, Upstream: f.Upstream, Job: f.Job})
	}
}

// noteSuccess notes a success for one follower, and starts it if it waited only for this success. past is set for a
// run of heal or backfill.
func noteSuccess(c *change, f *Follow, s Success, past bool) {
	if model.IsForeign(f.Upstream) {
		s.Nodes = nil
	}
	noted := *f
	if c.supports(model.FeatureFollowerTimes) {
		noted = *makeRoomForSuccess(c, f, s, past)
	}
	if c.followsByDay(f.JobKey()) {
		noted.addSuccess(s)
	} else {
		noted.RunID, noted.Nodes = s.RunID, s.Nodes
		if c.supports(model.FeatureDeferredFollowers) {
			noted.At = s.At
		}
		if c.supports(model.FeatureFollowerTimes) {
			noted.For = s.For
		}
	}
	c.putFollow(&noted)
	if !c.supports(model.FeatureBacklog) {
		s.For = 0 // older programs look the time up in the run
	}
	due := !past && c.supports(model.FeatureStalls) && successesFor(c, c.currentSpec(f.JobKey())) != nil
	if startAfter(c, f.JobKey(), s, past, s.At); due {
		countDueEvent(c, f.JobKey(), s.At)
	}
	c.chargeFollower(f)
}

// startIfDue starts a run of a job if the jobs that it follows have succeeded since
// its last run of this kind, as its after_when asks. What a job cannot take now, because its queue is full or its
// overlap policy forbids another run, stays noted: startIfDue is called again when
// it is resumed, and at the end of each of its runs. latest is the run that has just
// succeeded, if one has.
func startIfDue(c *change, key model.JobKey, latest string, at model.Time) {
	startAfter(c, key, Success{RunID: latest}, false, at)
}

// startAfter is startIfDue for a success whose run may have left the history while the success was in the backlog.
func startAfter(c *change, key model.JobKey, upstream Success, past bool, at model.Time) {
	job, latest := c.Job(key), upstream.RunID
	if job == nil || job.Deleting || job.Paused && !c.supports(model.FeatureFollowerTimes) {
		return
	}
	spec := c.Version(key, job.Version).Spec()
	if spec.AfterWhen == model.AfterSameDay {
		if !job.Paused { // the days wait in the entries, so that they start in order
			startDays(c, job, spec, at)
		}
		return
	}
	successes := successesFor(c, spec)
	if len(successes) == 0 {
		return
	}
	if latest == "" {
		if slices.ContainsFunc(successes, func(f *Follow) bool { return f.At == 0 }) {
			return // from before format 3, when nothing was kept for later: it may be months old
		}
		last := lastOf(successes)
		latest, upstream.For = last.RunID, last.For
	}
	for _, f := range successes {
		fresh := *f
		fresh.RunID, fresh.At, fresh.For, fresh.Nodes = "", 0, 0, nil
		c.putFollow(&fresh)
		upstream.Nodes = cmp.Or(upstream.Nodes, f.Nodes)
	}
	upstream.RunID, upstream.For = latest, cmp.Or(c.workTimeOf(latest), upstream.For)
	if job.Shadow || startFollower(c, job, spec, &upstream, past, at) {
		return
	}
	for _, f := range successes {
		c.putFollow(f)
	}
}

// lastOf returns the entry whose success was noted last.
func lastOf(successes []*Follow) *Follow {
	return slices.MaxFunc(successes, func(a, b *Follow) int { return cmp.Compare(a.At, b.At) })
}

// workTimeOf returns the WorkTime of a run; unset if that is not known.
func (v *View) workTimeOf(id string) model.Time {
	if run := v.Run(id); run != nil && v.supports(model.FeatureUpstreamTime) {
		return run.WorkTime()
	}
	return 0
}

// successesFor returns the noted successes that a job's next run of this kind is
// due for; nil if one is missing.
func successesFor(c *change, spec *model.JobSpec) []*Follow {
	var successes []*Follow
	for _, name := range spec.After {
		if f := c.Follow(spec.Key(), name); f.RunID != "" {
			successes = append(successes, f)
		} else if spec.AfterWhen != model.AfterAny {
			return nil
		}
	}
	return successes
}

// Awaited returns the jobs of an after list whose success the job still waits for: any of them will do under
// after_when = "any". For a follower of the same day it is about the latest day on which one has succeeded; day is "" otherwise.
func (v *View) Awaited(spec *model.JobSpec) (jobs []string, day string) {
	for _, name := range spec.After {
		for _, s := range v.Follow(spec.Key(), name).Days {
			day = max(day, s.Day)
		}
	}
	for _, name := range spec.After {
		if f := v.Follow(spec.Key(), name); f.RunID == "" && f.successOn(day) == nil {
			jobs = append(jobs, name)
		} else if spec.AfterWhen == model.AfterAny {
			return nil, ""
		}
	}
	return jobs, day
}

// startFollower makes a run of a job whose turn has come, and reports whether it
// did: the overlap policy may forbid it for now. The run for a success of heal or backfill, for which past is set,
// waits for its turn instead.
func startFollower(c *change, job *model.Job, spec *model.JobSpec, upstream *Success, past bool, at model.Time) bool {
	run := c.newFollowerRun(job, spec, upstream, at)
	if upstream.Nodes != nil {
		run.Selection, run.InheritsNodes = &model.RunSelection{NodeSelection: *upstream.Nodes}, true
	} else if overflows(c, run, spec) && queueAsMakeUp(c, run, spec) {
		return true
	}
	if job.Paused && c.activeRunCount(job.Key()) >= MaxQueuedRuns {
		return false
	}
	run.FollowsMakeUp = past && c.supports(model.FeatureFollowerTimes)
	if before := c.Run(upstream.RunID); before != nil {
		c.setStarter(run, JobAsStarter(before.JobKey().NameIn(job.Namespace)))
	} else if len(spec.After) == 1 { // the run has left memory while this job was busy
		c.setStarter(run, JobAsStarter(spec.After[0]))
	}
	c.inheritRequesters(run, upstream.RunID)
	for _, name := range spec.After {
		if f := c.Follow(job.Key(), name); f != nil {
			c.inheritRequesters(run, cmp.Or(f.successOn(upstream.Day), &Success{RunID: f.RunID}).RunID)
		}
	}
	if run.OverlapPolicy().Skips && c.supports(model.FeatureFollowerTimes) && (past || c.queuesFollowerRuns(job, spec)) {
		run.Overlap = model.OverlapQueue
	}
	if admitRequestedRun(c, job, run) != nil {
		if c.supports(model.FeatureDeferredFollowers) {
			return false
		}
		createRun(c, run, spec, model.AttemptRef{})
		cancelUnstarted(c, c.Run(run.ID), model.ReasonOverlap, at)
		return true
	}
	if len(run.Condition) > 0 && run.Overlap == model.OverlapQueue && c.supports(model.FeatureWaitingRuns) {
		run.Condition = conditionAheadOf(c, run, func(other *model.Run) bool {
			return other.Trigger == model.TriggerAfter && other.Overlap == model.OverlapQueue && other.WorkTime() > run.WorkTime()
		})
	}
	createRun(c, run, spec, model.AttemptRef{})
	return true
}

// noteAgain gives back the successes that a run was started by which could not
// start after all.
func noteAgain(c *change, run *model.Run, at model.Time) {
	job := c.Job(run.JobKey())
	if !c.supports(model.FeatureDeferredFollowers) || run.Trigger != model.TriggerAfter || run.RetryOf != "" || job == nil || job.Deleting {
		return
	}
	had, now := c.Spec(run), c.Version(job.Key(), job.Version).Spec()
	if had.AfterWhen == model.AfterAny && now.AfterWhen != model.AfterAny {
		return // which of them had succeeded is not known
	}
	for _, name := range now.After {
		noted := *c.Follow(run.JobKey(), name)
		switch {
		case noted.RunID != "" || !slices.Contains(had.After, name):
			continue
		case now.AfterWhen == model.AfterSameDay:
			noted.addSuccess(Success{RunID: run.UpstreamRunID, For: run.WorkTime(), At: at, Day: run.UpstreamDay, Nodes: run.Selection.Chosen()})
		default:
			noted.RunID, noted.At, noted.For, noted.Nodes = run.UpstreamRunID, at, run.FollowedAt, run.Selection.Chosen()
		}
		c.putFollow(&noted)
	}
}

// followRunID returns the identity of the run that an upstream run's success
// makes. The index keeps it apart from that of the same run's success after it
// was retried.
func followRunID(job model.JobKey, index uint64, upstream string, at model.Time) string {
	h := sha256.New()
	h.Write(rowkey.Job(job))
	h.Write(rowkey.Text(upstream))
	h.Write(binary.BigEndian.AppendUint64(nil, index))
	var id ulid.ULID
	_ = id.SetTime(uint64(max(at, 0) / 1e6)) // fails only past the year 10889
	copy(id[6:], h.Sum(nil))
	return id.String()
}

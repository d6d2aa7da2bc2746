package fsm

import (
	"cmp"
	"fmt"
	"iter"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// QueueBackfills has jobs run for past times, the oldest first. Its answer is, for each job, how many times
// it has queued: none that was asked for before, so that it is safe to repeat.
type QueueBackfills struct {
	At model.Time `codec:"at"`
	// Trigger is model.TriggerHeal, for times that were skipped alone, or model.TriggerBackfill.
	Trigger  string `codec:"tr"`
	Parallel int    `codec:"p,omitempty"`
	// Again takes times too that have run, by their schedule or by an earlier request.
	Again bool          `codec:"ag,omitempty"`
	Jobs  []BackfillJob `codec:"j"`
	// Failed limits Again to the times whose latest run has failed.
	Failed bool `codec:"f,omitempty"`
	// Given are the parameters of the runs, if there is only one job. It requires FeaturePipelines.
	Given *model.BackfillParams `codec:"g,omitempty"`
	// Undone limits Again to the times for which [UndoneAs] returns a way. It requires FeatureHealUndone.
	Undone bool `codec:"u,omitempty"`
	// Anew gives each time a new run, even if that repeats work. Otherwise the times of Failed and Undone resume their
	// runs, unless the request gives parameters. It also sets [model.Run.Again].
	Anew bool `codec:"an,omitempty"`
	// Answer is stored with each time, for the leader that plans it. It requires FeaturePlannedRedo.
	Answer *model.Answer `codec:"aw,omitempty"`
}

// BackfillJob is the times of one job.
type BackfillJob struct {
	Job   model.JobKey   `codec:"j"`
	Times []BackfillTime `codec:"t"`
}

// BackfillTime is a time, and the key of the row of the ledger that stands for it; unset if there is none.
type BackfillTime struct {
	Time model.Time `codec:"t"`
	Row  model.Time `codec:"r,omitempty"`
	// Jitter is the amount by which the schedule's jitter has delayed Time.
	Jitter model.Duration `codec:"ji,omitempty"`
	// Moved is the amount by which the schedule's calendar has moved Time.
	Moved model.Duration `codec:"md,omitempty"`
	// Schedules and ScheduleDigest are as in [model.Backfill].
	Schedules      model.ScheduleSet `codec:"sc,omitempty"`
	ScheduleDigest string            `codec:"sd,omitempty"`
	// Archived is the row that covers Time, if memory does not show that the time is undone, but the archive does. Apply cannot
	// read the archive. It requires FeatureResumingHeals.
	Archived *model.Fire `codec:"ar,omitempty"`
	// LoadsFrom is the value of [model.Run.LoadsFrom] for the run. It requires FeatureRunParts.
	LoadsFrom model.Time `codec:"lf,omitempty"`
}

// CancelBackfills takes the times of a job out of the queue that have no run yet. Its answer is how many.
type CancelBackfills struct {
	At  model.Time   `codec:"at"`
	Job model.JobKey `codec:"j"`
}

// Backfill returns the request for a time of a job, or nil.
func (v *View) Backfill(k model.JobKey, t model.Time) *model.Backfill {
	return get[model.Backfill](v, tableBackfills, rowkey.Fire(k, t))
}

// Backfills yields the requests of a job for the times from t on.
func (v *View) Backfills(k model.JobKey, t model.Time) iter.Seq[*model.Backfill] {
	return whileOf(v, k, from[model.Backfill](v.Whole(), tableBackfills, indexID, rowkey.Fire(k, t)))
}

// QueuedBackfills yields the requests of a job that wait for their run, the oldest time first.
func (v *View) QueuedBackfills(k model.JobKey) iter.Seq[*model.Backfill] {
	return scan[model.Backfill](v, tableBackfills, byPending, rowkey.Job(k))
}

// JobsWithQueuedBackfills yields each job that has a queued time. Its cost depends only on the number of such jobs,
// not on the length of their queues.
func (v *View) JobsWithQueuedBackfills() iter.Seq[model.JobKey] {
	return func(yield func(model.JobKey) bool) {
		b := First(from[model.Backfill](v, tableBackfills, byPending, nil))
		for b != nil && yield(b.JobKey()) {
			next := rowkey.Job(b.JobKey())
			next[len(next)-1]++ // raising the terminator of the name skips the job's other rows
			b = First(from[model.Backfill](v, tableBackfills, byPending, next))
		}
	}
}

// BackfillsBlocked explains why the queued times of a job cannot start, and how to continue. It returns "" if none
// is queued, or if they only wait for their turn.
func (v *View) BackfillsBlocked(k model.JobKey) string {
	job := v.Job(k)
	if job == nil || First(v.QueuedBackfills(k)) == nil {
		return ""
	}
	if why := obstacleFor(First(v.QueuedBackfills(k)), v.Version(k, job.Version)); why != "" {
		return why
	}
	switch commands, staysPaused := v.Unbinding(job); {
	case commands != "" && staysPaused:
		return fmt.Sprintf(`the job is under a binding pause: the queue continues after an admin runs "%s" and the job is then resumed by name`, commands)
	case commands != "":
		return fmt.Sprintf(`the job is under a binding pause: the queue continues after an admin runs "%s"`, commands)
	case job.Paused:
		return `the job is paused: "rota resume" continues the queue`
	}
	return ""
}

// BackfillObstacle explains why queued times cannot run with a version of a job, and how to continue; "" if they can.
func BackfillObstacle(spec *model.JobSpec) string {
	for i := range spec.Params {
		if p := &spec.Params[i]; p.Default == nil {
			return fmt.Sprintf(`param %q has no default: apply a version in which it has one, or drop the queue with "rota backfill %s --cancel"`, p.Name, spec.Name)
		}
	}
	return ""
}

const requestAgain = `drop the queue with "rota backfill %s --cancel", and repeat the request`

// ScheduleObstacle explains why a queued time cannot get the parameters of a version's schedules; "" if it can.
func ScheduleObstacle(b *model.Backfill, spec *model.JobSpec) string {
	if digest := spec.ScheduleDigest(); digest == "" || digest == b.ScheduleDigest {
		return ""
	}
	return fmt.Sprintf("the schedules have changed since the request, so the params of each time must be determined again: "+requestAgain, b.Job)
}

// obstacleFor is like BackfillObstacle for one queued time, which may have parameters of its own.
func obstacleFor(b *model.Backfill, version *model.JobVersion) string {
	switch why := ScheduleObstacle(b, version.Spec()); {
	case why != "":
		return why
	case b.Given == nil:
		return BackfillObstacle(version.Spec())
	case !b.Given.Trusted && b.Given.Version != version.Version:
		return fmt.Sprintf("the job has changed since an operator gave the params, so they must be checked again: "+requestAgain, b.Job)
	}
	if _, err := version.Spec().ResolveLoggedParams(b.Given.Params); err != nil {
		return fmt.Sprintf("the given params do not fit version %d of the job: "+requestAgain, version.Version, b.Job)
	}
	return ""
}

func applyQueueBackfills(c *change, cmd *QueueBackfills) (any, error) {
	if cmd.Trigger != model.TriggerHeal && cmd.Trigger != model.TriggerBackfill || cmd.Parallel < 0 || cmd.Parallel > model.MaxParallel {
		return nil, model.Reason("invalid_parallel").Errorf("%w: %.20s with parallel %d: use 1 to %d", model.ErrInvalid, cmd.Trigger, cmd.Parallel, model.MaxParallel)
	}
	if err := c.Settings().CheckFormat(model.OpQueueBackfills); err != nil {
		return nil, err
	}
	if err := c.Settings().CheckFeature(model.FeatureHealUndone); err != nil && cmd.Undone {
		return nil, err
	}
	if err := c.Settings().CheckFeature(model.FeaturePlannedRedo); err != nil && cmd.Answer != nil {
		return nil, err
	}
	queued := make([]int, len(cmd.Jobs))
	for i, j := range cmd.Jobs {
		if err := c.checkBackfillJob(j, cmd.Given); err != nil {
			return nil, err
		}
		if c.postponed(backlogUnqueue, j.Job, "") {
			return nil, fmt.Errorf("%w: the backfill queue of job %s is still being cancelled: repeat the request in a moment", model.ErrConflict, j.Job)
		}
		stats := c.statsFor(j.Job)
		for _, t := range j.Times {
			if queueBackfill(c, cmd, stats, t) {
				queued[i]++
			}
		}
		if err := checkRoomForRequests(j.Job, stats.Backfills); err != nil {
			return nil, err
		}
		if queued[i] > 0 {
			c.putStats(stats)
		}
		if queued[i] > 0 || c.supports(model.FeatureBackfillsResume) {
			startBackfills(c, j.Job, cmd.At)
		}
	}
	return queued, nil
}

// CheckBackfill refuses a job that cannot run for a past time: it is gone, or a param has no default.
// params are the parameters that the request gives; their patterns are not checked.
func (v *View) CheckBackfill(key model.JobKey, params map[string]string) error {
	job, err := v.liveJob(key)
	if err != nil {
		return err
	}
	if job.Shadow {
		return inShadow(key)
	}
	if _, err := v.Version(key, job.Version).Spec().ResolveLoggedParams(params); err != nil {
		return fmt.Errorf("job %s: %w", key, err)
	}
	return v.Settings().CheckParamSize(params)
}

func (v *View) checkBackfillJob(j BackfillJob, given *model.BackfillParams) error {
	if given == nil {
		return v.CheckBackfill(j.Job, nil)
	}
	if err := cmp.Or(v.Settings().CheckFeature(model.FeaturePipelines), v.CheckBackfill(j.Job, given.Params)); err != nil {
		return err
	}
	if v.Job(j.Job).Version != given.Version {
		return model.Reason("job_changed").Errorf("%w: job %s is no longer at version %d: repeat the request", model.ErrConflict, j.Job, given.Version)
	}
	if size := len(model.Marshal(given.Params)); size*len(j.Times) > model.MaxBackfillParamBytes {
		return fmt.Errorf("%w: the params take %d bytes for each of %d times, and at most %d bytes are allowed in all: ask for a shorter period",
			model.ErrInvalid, size, len(j.Times), model.MaxBackfillParamBytes)
	}
	return nil
}

// startBackfills makes runs for the queue of a job, as many as may be active. A pause holds the queue.
func startBackfills(c *change, key model.JobKey, at model.Time) {
	if stats := c.Stats(key); stats == nil || stats.Backfills == 0 {
		return
	}
	for b := c.dueRequest(key); b != nil; b = c.dueRequest(key) {
		if c.activeRequests(key) > 0 && c.exhausted() || c.supports(model.FeatureResumingHeals) && c.yieldJob(backlogStart, key) {
			return
		}
		switch version := c.Version(key, c.Job(key).Version); {
		case !c.supports(model.FeaturePlannedRedo):
			if !decideQueuedTime(c, b, version, at) {
				return
			}
		case c.needsPlan(b):
			return
		default:
			startRunForRequest(c, b, version, at)
		}
	}
}

// runForRequest returns a new run for a queued time, which is not stored yet.
func runForRequest(c *change, b *model.Backfill, version *model.JobVersion, at model.Time) *model.Run {
	key := b.JobKey()
	origin := withFollowerTime(model.Origin{Trigger: b.Trigger, For: b.Time, Jitter: b.Jitter, Moved: b.Moved}, b.Upstream)
	run := c.newRun(c.Job(key), version.Spec(), origin, followRunID(key, c.index, b.RunID+b.Time.String(), at), at)
	c.setStarter(run, b.By)
	run.Again, run.LoadsFrom = b.Again, b.LoadsFrom
	useScheduleParams(run, version.Spec(), b.Schedules)
	if b.Given != nil {
		params, _ := version.Spec().ResolveLoggedParams(version.Spec().WithScheduleParams(b.Given.Params, b.Schedules)) // obstacleFor has checked them
		giveParams(run, version.Spec(), params, nil)
		run.Defaulted, run.ParamsGiven, run.ParamsTrusted = defaulted(version.Spec(), b.Given.Params), true, b.Given.Trusted
		run.Side = c.IsSideRequest(version.Spec(), b.Given.Params, b.Schedules)
	}
	if run.Side {
		run.Owed = nil
	}
	return run
}

// startRunForRequest creates a new run for a queued time.
func startRunForRequest(c *change, b *model.Backfill, version *model.JobVersion, at model.Time) {
	run, exclusive := runForRequest(c, b, version, at), version.Spec().Exclusive()
	run.Overlap, run.Opened = model.OverlapAllow, !exclusive
	if exclusive { // behind all that is active: it is neither skipped, nor does it end another
		run.Overlap = model.OverlapQueue
		for r := range c.rivalsOf(run) {
			run.Condition = append(run.Condition, r.ID)
		}
		c.chargeReads(len(run.Condition))
	}
	linkBackfill(c, b, run)
	createRun(c, run, version.Spec(), model.AttemptRef{})
}

func applyCancelBackfills(c *change, cmd *CancelBackfills) (any, error) {
	if _, err := c.liveJob(cmd.Job); err != nil {
		return nil, err
	}
	queued := count(c.QueuedBackfills(cmd.Job))
	unqueueBackfills(c, cmd.Job, backlogUnqueue)
	return queued, nil
}

// unqueueBackfills empties the queue of a job, and reports whether it has finished. If not, it leaves the rest to a
// backlog item of the given kind.
func unqueueBackfills(c *change, key model.JobKey, kind string) (done bool) {
	if First(c.QueuedBackfills(key)) == nil {
		return true
	}
	stats := c.statsFor(key)
	defer c.putStats(stats)
	for old := range c.QueuedBackfills(key) {
		if c.yieldJob(kind, key) {
			return false
		}
		unqueueBackfill(c, stats, old)
	}
	return true
}

// unqueueBackfill removes a time from the queue, and updates stats, which the caller must store.
func unqueueBackfill(c *change, stats *model.JobStats, old *model.Backfill) {
	if old.RunID == "" {
		c.remove(tableBackfills, old)
		stats.Backfills--
		return
	}
	b := *old // it has run before
	b.Queued, b.Given, b.Answer = false, nil, nil
	c.put(tableBackfills, &b)
}

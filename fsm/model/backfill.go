package model

import "cmp"

// Limits of backfills.
const (
	// MaxBackfills is the maximum number of backfill times that are stored for a job.
	MaxBackfills = 50_000
	MaxParallel  = 100
)

// Backfill is a past scheduled time for which a user has requested a run. While it is stored, repeating the request
// starts no further run.
type Backfill struct {
	// Namespace is the namespace of the job.
	Namespace string `codec:"ns" json:"namespace"`
	// Job is the name of the job.
	Job string `codec:"j" json:"job"`
	// Time is the past scheduled time.
	Time Time `codec:"t" json:"time"`
	// Row is the key of the ledger row that records the time as skipped. It is unset if the time was not skipped.
	Row Time `codec:"ro,omitempty" json:"-"`
	// Healed is true if a run has succeeded and was counted for that row.
	Healed bool `codec:"h,omitempty" json:"-"`
	// Trigger is the kind of request: heal or backfill. For a run that was started otherwise and counts for the time, it
	// is the trigger of that run, such as manual.
	Trigger string `codec:"tr" json:"trigger"`
	// Queued is true while the time is waiting for its run. The run is created once fewer than parallel such runs of the
	// job are active.
	Queued bool `codec:"q,omitempty" json:"queued"`
	// Parallel is the maximum number of heal and backfill runs of the job that may be active at once.
	Parallel int `codec:"p,omitempty" json:"parallel"`
	// RunID is the ID of the latest run for this time.
	RunID string `codec:"r,omitempty" json:"run_id,omitempty"`
	// Result is the final state of the latest run. It is omitted until that run has ended.
	Result RunState `codec:"re,omitempty" json:"result,omitempty"`
	// By identifies who made the request.
	By string `codec:"b,omitempty" json:"by,omitempty"`
	// RequestedAt is the time of the request.
	RequestedAt Time `codec:"a" json:"requested_at"`
	// EndedAt is the time at which the latest run ended.
	EndedAt Time `codec:"e,omitempty" json:"ended_at,omitzero"`
	// Jitter is the amount by which the schedule's jitter has delayed Time.
	Jitter Duration `codec:"ji,omitempty" json:"-"`
	// Given is set if the request gave parameters.
	Given *BackfillParams `codec:"g,omitempty" json:"-"`
	// HadParams is set if the latest run was given parameters.
	HadParams bool `codec:"hp,omitempty" json:"-"`
	// Moved is the amount by which the schedule's calendar has moved Time.
	Moved Duration `codec:"md,omitempty" json:"-"`
	// Schedules selects the schedules whose parameters the run gets. It is valid for the versions that have ScheduleDigest.
	Schedules      ScheduleSet `codec:"sc,omitempty" json:"-"`
	ScheduleDigest string      `codec:"sd,omitempty" json:"-"`
	// UnlessDone is set if the time was requested because it had not succeeded. If an earlier run for the time succeeds
	// after all, that run becomes the run of the request.
	UnlessDone bool `codec:"ud,omitempty" json:"-"`
	// Again is the value of [Run.Again] for the run.
	Again bool `codec:"ag,omitempty" json:"-"`
	// Resumes is set if the queued time continues its failed run, provided that a part of that run has succeeded.
	Resumes bool `codec:"rs,omitempty" json:"-"`
	// Answer is the person's answer to the doubts about a queued time, if any.
	Answer *Answer `codec:"aw,omitempty" json:"-"`
	// LoadsFrom is the value of [Run.LoadsFrom] for the run.
	LoadsFrom Time `codec:"lf,omitempty" json:"-"`
	// Repeats is set if an earlier request has asked to repeat the time, so that no later run covers it.
	Repeats bool `codec:"rp,omitempty" json:"-"`
	// Uncounted is true if the latest run does not decide whether the time is done, because it is a side run or was
	// cancelled before it started.
	Uncounted bool `codec:"un,omitempty" json:"uncounted,omitempty"`
	// NoWork is set if the latest run did no work. Prior is the previous run that counted for the time.
	NoWork bool        `codec:"nw,omitempty" json:"-"`
	Prior  *RunForTime `codec:"pr,omitempty" json:"-"`
	// Overflow is set if a follower has queued the time itself, because it had no room for another run.
	Overflow bool `codec:"ov,omitempty" json:"-"`
	// Upstream is copied from the time's ledger row, which may leave memory before the run is created.
	Upstream *FireUpstream `codec:"up,omitempty" json:"-"`
}

// RunForTime describes a run in the records of its time, which outlive the run.
type RunForTime struct {
	RunID   string   `codec:"r"`
	Result  RunState `codec:"re,omitempty"`
	EndedAt Time     `codec:"e,omitempty"`
	// NoWork is set if the run is known to have ended without doing any work.
	NoWork bool `codec:"nw,omitempty"`
}

// Run returns the latest run of the request. b may be nil.
func (b *Backfill) Run() RunForTime {
	if b == nil {
		return RunForTime{}
	}
	return RunForTime{RunID: b.RunID, Result: b.Result, EndedAt: b.EndedAt, NoWork: b.NoWork}
}

// RepeatsPart reports whether the time is queued for a new run of some tasks.
func (b *Backfill) RepeatsPart() bool {
	return b.Again && b.Answer != nil && len(b.Answer.FromTasks) > 0
}

// IsRepair reports whether the time was requested because it had failed or was skipped.
func (b *Backfill) IsRepair() bool { return b.UnlessDone || b.Trigger == TriggerHeal }

// MarksDone reports whether the time is queued to be marked as done.
func (b *Backfill) MarksDone() bool { return b.Answer != nil && b.Answer.Done }

// IsSide reports whether the time is queued for a side run.
func (b *Backfill) IsSide() bool { return b.Given != nil && b.Given.Side }

// Counted returns the request without the runs that do not count for its time. b may be nil.
func (b *Backfill) Counted() *Backfill {
	if b == nil || !b.Uncounted && !b.IsSide() {
		return b
	}
	counted := *b
	counted.Queued, counted.Uncounted, counted.Given = b.Queued && !b.IsSide(), false, nil
	if b.Uncounted {
		prior := cmp.Or(b.Prior, &RunForTime{})
		counted.RunID, counted.Result, counted.EndedAt, counted.NoWork = prior.RunID, prior.Result, prior.EndedAt, prior.NoWork
		counted.HadParams = false
	}
	return &counted
}

// BackfillParams are the parameters that a backfill request gives to each of its runs.
type BackfillParams struct {
	Params map[string]string `codec:"p"`
	// Version is the version of the job against which they were checked.
	Version uint64 `codec:"v"`
	// Trusted is set if an admin gave them. Values of an operator are valid only for Version.
	Trusted bool `codec:"t,omitempty"`
	// Side is set in a stored request if they make its run a side run.
	Side bool `codec:"s,omitempty"`
}

// MaxBackfillParamBytes bounds the size of a request's parameters multiplied by the number of its times.
const MaxBackfillParamBytes = 4 << 20

// JobKey returns the name of its job.
func (b *Backfill) JobKey() JobKey { return JobKey{b.Namespace, b.Job} }

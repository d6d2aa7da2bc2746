package model

import "fmt"

// PutJobs applies job specs atomically. If one is refused, none is applied.
type PutJobs struct {
	At   Time     `codec:"at"`
	Jobs []PutJob `codec:"j"`
}

// PutJob is one spec, with the values that the proposer computed for it.
type PutJob struct {
	Spec JobSpec `codec:"s"`
	// Next holds, for each schedule, the first scheduled time after At.
	Next []Time `codec:"n,omitempty"`
	// Version, if not zero, must equal the job's current version.
	Version uint64 `codec:"v,omitempty"`
	// Source is stored if the spec creates a new version. It requires FeatureCauses.Format().
	Source *JobSource `codec:"so,omitempty"`
	// Shadow makes a new job begin in shadow mode. It requires FeatureTriggers.Format().
	Shadow bool `codec:"sh,omitempty"`
	// KeepPause means that a job which was deleted while it was paused comes back paused. It needs [FeatureRevivePaused].
	KeepPause bool `codec:"kp,omitempty"`
	// Basis is set if the job has or had a schedule that moves times. It needs [FeaturePinnedTimes].
	Basis *PinBasis `codec:"b,omitempty"`
	// MustBeNew refuses the command if the job exists. It needs [FeatureNewJobsOnly].
	MustBeNew bool `codec:"mn,omitempty"`
	// Local is empty, or holds [Cursor.Local] for each time in Next. It needs [FeatureLocalTimes].
	Local []Time `codec:"lo,omitempty"`
	// InheritsZone sets [JobVersion.InheritsZone]. It needs [FeatureInheritedZones].
	InheritsZone bool `codec:"iz,omitempty"`
	// Passed lists the times of Spec that the update moves from the future into the past, so that they would get no run.
	// It needs [FeaturePassedTimes].
	Passed []PassedTime `codec:"ps,omitempty"`
}

// PassedTime is a past time that an update of a job's schedules affects.
type PassedTime struct {
	Time     Time `codec:"t"`
	Schedule int  `codec:"s,omitempty"`
	// Undo is set if an earlier update has recorded Time as missed, and this one moves it back into the future.
	Undo bool `codec:"u,omitempty"`
}

// JobExists returns the error for a job that was to be created and exists already.
func JobExists(key JobKey) error {
	return fmt.Errorf("%w: a job named %s already exists: choose another name, or edit that job", ErrConflict, key)
}

// PutResult is the result of applying one job.
type PutResult struct {
	// Job identifies the job.
	Job JobKey `json:"job"`
	// Version is the version of the job after the request.
	Version uint64 `json:"version"`
	// Created is true if the job did not exist before.
	Created bool `json:"created"`
	// Changed is true if the request created the job or a new version of it.
	Changed bool `json:"changed"`
	// Paused is true if the job is paused.
	Paused bool `json:"paused,omitempty"`
	// Shadow is true if the job is in shadow mode.
	Shadow bool `json:"shadow,omitempty"`
}

// SkippedByPause reports whether a scheduled time lies within the job's last pause.
func (j *Job) SkippedByPause(t Time) bool {
	return j.Paused || (j.ResumedAt != 0 && t >= j.PausedAt && t <= j.ResumedAt)
}

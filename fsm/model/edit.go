package model

// Edit is a change to jobs whose consequences are to be reported. It is not stored.
type Edit struct {
	PutJobs
	// Result is the result of applying the jobs, or of a dry run.
	Result ApplyResult
	// Deleted lists the jobs that are deleted afterwards.
	Deleted []JobKey
}

// TimeChange compares the old and the new schedules of a job around the present.
type TimeChange struct {
	// Job identifies the job.
	Job JobKey `json:"job"`
	// Timezone is the time zone of the job's first schedule.
	Timezone string `json:"timezone"`
	// LastRun is the scheduled time of the job's latest run. If that is no longer kept, it is the time at which a run
	// last ended. It is null if the job has not run.
	LastRun Time `json:"last_run"`
	// OldNext is the time of the next run without the change, or null if there is none.
	OldNext Time `json:"old_next"`
	// NewNext is the time of the next run with the change, or null if there is none.
	NewNext Time `json:"new_next"`
	// Missed is the first time that the change moves from the future into the past. It is recorded as skipped, so that it
	// can be healed.
	Missed Time `json:"missed,omitzero"`
}

package api

// OutdatedRuns reports which of some failed or cancelled runs would be retried with an old version of a job.
type OutdatedRuns struct {
	// Runs maps the ID of each such run to the jobs that have changed. It omits all other runs.
	Runs map[string][]ChangedJob `json:"runs"`
}

// ChangedJob is a job that has changed since a run, or a run that it has called, used it.
type ChangedJob struct {
	// Job is the name of the job, in the namespace of the run.
	Job string `json:"job"`
	// Version is the version that the run has used.
	Version uint64 `json:"version"`
	// CurrentVersion is the job's current version.
	CurrentVersion uint64 `json:"current_version"`
}

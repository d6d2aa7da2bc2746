package model

// BackupHeader holds the metadata of a backup.
type BackupHeader struct {
	// Version is the version of the backup's file format.
	Version int `json:"version"`
	// CreatedAt is the cluster time at which the backup's state was read. Runs that were due later had not started in
	// that state.
	CreatedAt Time `json:"created_at"`
	// Node is the name of the node that wrote the backup.
	Node string `json:"node"`
	// RotaVersion is the version of rota that wrote the backup.
	RotaVersion string `json:"rota_version"`
	// Index is the log index of the state in the backup.
	Index uint64 `json:"index"`
	// Format is the log format of the cluster that was backed up.
	Format int `json:"format"`
}

// RestoreOptions are the options of a restore.
type RestoreOptions struct {
	// NoHistory omits runs, notifications and the outcomes of past fires.
	NoHistory bool `codec:"nh,omitempty" json:"no_history,omitempty"`
	// CatchUp applies the misfire policies to the times that were due since the backup. Otherwise, all those times are
	// skipped.
	CatchUp bool `codec:"cu,omitempty" json:"catch_up,omitempty"`
	// Force allows the restore to replace a cluster that has jobs.
	Force bool `codec:"f,omitempty" json:"force,omitempty"`
	// KeepTokens makes the tokens valid that only the backup knows, although they may have been revoked since. If there
	// are such tokens, the restore needs either KeepTokens or RevokeTokens.
	KeepTokens bool `codec:"-" json:"keep_tokens,omitempty"`
	// RevokeTokens restores those tokens as revoked. It requires FeatureRestoreRevokesTokens.
	RevokeTokens bool `codec:"rt,omitempty" json:"revoke_tokens,omitempty"`
	// Partial allows the restore of a scheduled backup without its archive files.
	Partial bool `codec:"-" json:"partial,omitempty"`
	// ArchiveOnly adds the archived records that the cluster lacks, and changes nothing else.
	ArchiveOnly bool `codec:"-" json:"archive_only,omitempty"`
}

// RestoreResult describes a restored backup and the effects of restoring it.
type RestoreResult struct {
	BackupHeader
	// Jobs is the number of jobs that were restored.
	Jobs int `json:"jobs"`
	// Runs is the number of runs that were restored.
	Runs int `json:"runs"`
	// ArchivedRuns is the number of runs that were added to the archive.
	ArchivedRuns int `json:"archived_runs,omitempty"`
	// ArchiveIncomplete is true if the cluster lacks archived records from before the backup, because the backup did not
	// have them.
	ArchiveIncomplete bool `json:"archive_incomplete,omitempty"`
	// Ended is the number of runs that were active in the backup, and that the restore ended.
	Ended int `json:"ended_runs"`
	// Cancelled is the number of runs that the cluster had accepted after the backup, and that had not ended. They are in
	// the archive as cancelled runs.
	Cancelled int `json:"cancelled_runs,omitempty"`
	// Unqueued is the number of times that heal or backfill had queued in the backup or in the cluster. They do not start.
	Unqueued int `json:"unqueued_times,omitempty"`
	// UndoneFrom is the earliest time whose work the restore may have left undone.
	UndoneFrom Time `json:"undone_from,omitzero"`
	// Dropped is the number of notifications that were pending in the backup, and that the restore dropped.
	Dropped int `json:"dropped_notifications"`
	// Replaced is the number of jobs that the cluster had before the restore.
	Replaced int `json:"replaced_jobs"`
	// Tokens is the number of tokens in the backup that were left out because they are no longer valid in this cluster.
	Tokens int `json:"dropped_tokens,omitempty"`
	// RestoredTokens is the number of tokens in the backup that are valid in this cluster. This can include tokens that
	// were revoked after the backup was made.
	RestoredTokens int `json:"restored_tokens,omitempty"`
	// RevokedTokens is the number of tokens in the backup that the restore has revoked.
	RevokedTokens int `json:"revoked_tokens,omitempty"`
	// Revived holds the tokens that RestoredTokens counts.
	Revived []RevivedToken `json:"-"`
	// KeptPauses lists the bulk pauses that the cluster had before the restore. They also apply to the restored jobs.
	KeptPauses []Pause `json:"kept_pauses,omitempty"`
	// Resumed lists up to 1,000 jobs that were paused, deleted or in shadow mode before the restore, and can now run
	// or are held back only by one of kept_pauses.
	Resumed []JobKey `json:"resumed_jobs,omitempty"`
	// ResumedTotal is the number of such jobs, including those that resumed_jobs omits.
	ResumedTotal int `json:"resumed_total,omitempty"`
	// Backup describes how the connections of the backup's cluster were secured.
	Backup Security `json:"-"`
}

// RevivedToken is a token that a restore makes valid.
type RevivedToken struct {
	Name, Role string
	// Workers are the names of the workers that had enrolled with the token, and can use it to enroll again.
	Workers []string
}

// MaxNamedResumed is the maximum length of RestoreResult.Resumed.
const MaxNamedResumed = 1000

// ResumedNames returns the names of at most limit resumed jobs, followed by the number of the others.
func (r *RestoreResult) ResumedNames(limit int) string {
	names := make([]string, r.ResumedTotal)
	for i := range min(len(r.Resumed), len(names)) {
		names[i] = r.Resumed[i].String()
	}
	return Few(names, min(limit, len(r.Resumed)))
}

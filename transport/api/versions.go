package api

import (
	"context"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/model"
)

// JobVersion describes how a version of a job was created.
type JobVersion struct {
	// Version is the version number.
	Version uint64 `json:"version"`
	// CreatedAt is the time at which the version was applied.
	CreatedAt model.Time `json:"created_at"`
	// By identifies who applied the version, and from which address. It is omitted if that is not known.
	By *model.Actor `json:"by,omitempty"`
	// File is the name of the job file, as the client gave it.
	File string `json:"file,omitempty"`
	// Commit is the Git commit that the file was applied from, as the client reported it. It ends in "-dirty" if the
	// working tree had uncommitted changes.
	Commit string `json:"commit,omitempty"`
	// RollbackOf is the version that was copied, if a rollback created this version.
	RollbackOf uint64 `json:"rollback_of,omitempty"`
	// Summary describes briefly how the version differs from the previous version.
	Summary string `json:"summary,omitempty"`
	// DeletedAt is the time at which the job was deleted, if it was deleted at this version.
	DeletedAt model.Time `json:"deleted_at,omitzero"`
	// DeletedBy identifies who deleted the job, if it was deleted at this version.
	DeletedBy string `json:"deleted_by,omitempty"`
}

// Forms in which the text of a version can be returned.
const (
	// FormBlock is the job's own block, as it was applied.
	FormBlock = "hcl"
	// FormSpec is a job file in JSON that is generated from the spec.
	FormSpec = "json"
)

// VersionSource is the source text of a version of a job, with its secrets masked.
type VersionSource struct {
	JobVersion
	// Form is the form of the text: hcl for the job's block as it was applied, or json for its spec. The form json is
	// also used if no block is stored or the block does not match the spec.
	Form string `json:"form"`
	// Text is the source text.
	Text string `json:"text"`
	// Verified is false if the block does not evaluate to the spec, for example because it uses variables or a default has changed.
	// The text is then only what the client sent with the spec.
	Verified bool `json:"verified"`
}

// JobDiff describes the differences between two versions of a job.
type JobDiff struct {
	// From is the older version.
	From JobVersion `json:"from"`
	// To is the newer version.
	To JobVersion `json:"to"`
	// Changes lists the attributes that differ between the two specs.
	Changes []SpecChange `json:"changes"`
	// Unified is a unified diff of the two source texts.
	Unified string `json:"unified"`
	// Verified is true if both source texts are known to match their specs.
	Verified bool `json:"verified"`
}

// Rollback is the optional body of a request to roll back a job.
type Rollback struct {
	// Version is the version to apply again. Defaults to the version before the current version, or to the last version
	// of a deleted job.
	Version uint64 `json:"version,omitempty"`
}

// RolledBack is the result of a rollback.
type RolledBack struct {
	model.PutResult
	// RollbackOf is the version that was applied again.
	RollbackOf uint64 `json:"rollback_of"`
	// Changes lists the attributes that the rollback changed.
	Changes []SpecChange `json:"changes"`
	// Warnings lists messages about likely mistakes, such as a task that no node can run.
	Warnings []string `json:"warnings,omitempty"`
}

// JobVersions lists the retained versions of a job, newest first. It also works for a deleted job.
func (c *Client) JobVersions(ctx context.Context, key model.JobKey, opt Read) (List[JobVersion], error) {
	return readOne[List[JobVersion]](ctx, c, jobPath(key)+"/versions", jobQuery(key), opt)
}

// JobSource returns the text of a version of a job. Version 0 means the newest. If form is empty, it returns the
// original block if that was stored; FormSpec always returns JSON.
func (c *Client) JobSource(ctx context.Context, key model.JobKey, version uint64, form string) (VersionSource, error) {
	q := queryOf("namespace", key.Namespace, "version", unless0(int64(version)), "form", form)
	return readOne[VersionSource](ctx, c, jobPath(key)+"/source", q, Read{})
}

// JobDiff compares two versions of a job. If to is 0, it means the newest version. If from is 0, it means the version
// before to.
func (c *Client) JobDiff(ctx context.Context, key model.JobKey, from, to uint64) (JobDiff, error) {
	q := queryOf("namespace", key.Namespace, "from", unless0(int64(from)), "to", unless0(int64(to)))
	return readOne[JobDiff](ctx, c, jobPath(key)+"/diff", q, Read{})
}

// RollbackJob applies an older version again, which creates a new version. If dryRun is true, nothing is changed.
func (c *Client) RollbackJob(ctx context.Context, key model.JobKey, to Rollback, dryRun bool) (RolledBack, error) {
	q := queryOf("namespace", key.Namespace, "dry_run", ifTrue(dryRun))
	return writeJSON[RolledBack](ctx, c, request{method: http.MethodPost, path: jobPath(key) + "/rollback", query: q}, to)
}

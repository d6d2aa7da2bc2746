package api

import (
	"context"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/model"
)

// JobVersion says how a version of a job came about.
type JobVersion struct {
	Version   uint64     `json:"version"`
	CreatedAt model.Time `json:"created_at"`
	// By is who applied it, and from which address; missing if that is not known.
	By *model.Actor `json:"by,omitempty"`
	// File is the name of the job file, as the client gave it.
	File string `json:"file,omitempty"`
	// Commit is the Git commit that the file was applied from, as the client reported it. It ends in "-dirty" if the
	// working tree had uncommitted changes.
	Commit string `json:"commit,omitempty"`
	// RollbackOf is the version that a rollback has copied.
	RollbackOf uint64 `json:"rollback_of,omitempty"`
	// Summary says in a few words what differs from the version before.
	Summary string `json:"summary,omitempty"`
	// DeletedAt and DeletedBy are set if the job was deleted at this version.
	DeletedAt model.Time `json:"deleted_at,omitzero"`
	DeletedBy string     `json:"deleted_by,omitempty"`
}

// Forms of the text of a version.
const (
	// FormBlock is the job's own block, as it was applied.
	FormBlock = "hcl"
	// FormSpec is a job file in JSON, printed from the spec.
	FormSpec = "json"
)

// VersionSource is a version of a job as text, with its secrets masked.
type VersionSource struct {
	JobVersion
	// Form is hcl for the job's own block as applied. It is json, printed from the spec, where no block is
	// kept or the block does not match the spec.
	Form string `json:"form"`
	Text string `json:"text"`
	// Verified is false for a block that cannot be evaluated by itself, as one with variables: it is what
	// the client sent with the spec.
	Verified bool `json:"verified"`
}

// JobDiff is what differs between two versions of a job.
type JobDiff struct {
	From JobVersion `json:"from"`
	To   JobVersion `json:"to"`
	// Changes are those of the specs: of what runs.
	Changes []SpecChange `json:"changes"`
	// Unified compares the sources line by line. Verified is whether both are.
	Unified  string `json:"unified"`
	Verified bool   `json:"verified"`
}

// Rollback is the body of POST /v1/jobs/{name}/rollback.
type Rollback struct {
	// Version is the one to apply again. If it is missing, that is the one before the current, or the last
	// one of a deleted job.
	Version uint64 `json:"version,omitempty"`
}

// RolledBack is the outcome of a rollback.
type RolledBack struct {
	model.PutResult
	// RollbackOf is the version that was applied again.
	RollbackOf uint64       `json:"rollback_of"`
	Changes    []SpecChange `json:"changes"`
	Warnings   []string     `json:"warnings,omitempty"`
}

// JobVersions lists the versions that are kept of a job, deleted or not, newest first.
func (c *Client) JobVersions(ctx context.Context, key model.JobKey, opt Read) (List[JobVersion], error) {
	return readOne[List[JobVersion]](ctx, c, jobPath(key)+"/versions", jobQuery(key), opt)
}

// JobSource returns a version of a job as text; 0 is the newest. form is FormSpec, or empty for the block
// where there is one.
func (c *Client) JobSource(ctx context.Context, key model.JobKey, version uint64, form string) (VersionSource, error) {
	q := queryOf("namespace", key.Namespace, "version", unless0(int64(version)), "form", form)
	return readOne[VersionSource](ctx, c, jobPath(key)+"/source", q, Read{})
}

// JobDiff compares two versions of a job. If to is 0 it is the newest; if from is, the one before to.
func (c *Client) JobDiff(ctx context.Context, key model.JobKey, from, to uint64) (JobDiff, error) {
	q := queryOf("namespace", key.Namespace, "from", unless0(int64(from)), "to", unless0(int64(to)))
	return readOne[JobDiff](ctx, c, jobPath(key)+"/diff", q, Read{})
}

// RollbackJob applies an older version again, as a new one. With dryRun nothing is changed.
func (c *Client) RollbackJob(ctx context.Context, key model.JobKey, to Rollback, dryRun bool) (RolledBack, error) {
	q := jobQuery(key)
	if dryRun {
		q.Set("dry_run", "true")
	}
	return writeJSON[RolledBack](ctx, c, request{method: http.MethodPost, path: jobPath(key) + "/rollback", query: q}, to)
}

package lookup

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/api/jobdiff"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// JobHistory is a job, deleted or not, with the versions that are kept of it, oldest first.
type JobHistory struct {
	Job      *model.Job
	Deleted  bool
	Versions []*model.JobVersion
}

// JobHistoryOf returns the stored versions of a job, which may have been deleted.
func JobHistoryOf(v *fsm.View, key model.JobKey) (*JobHistory, error) {
	h := &JobHistory{Job: v.Job(key), Versions: slices.Collect(v.Versions(key))}
	if deleted := v.DeletedJob(key); deleted != nil {
		h.Job, h.Deleted = &deleted.Job, true
	}
	switch {
	case h.Job == nil:
		return nil, model.Reason("no_job").Errorf("job %s: %w", key, model.ErrNotFound)
	case len(h.Versions) == 0:
		return nil, model.Reason("versions_removed").Wrap(respond.NotKept("job %s was deleted%s at %s, and its versions are no longer kept; apply its file",
			key, model.By(h.Job.DeletedBy), h.Job.DeletedAt.Seconds()), key)
	}
	return h, nil
}

// Version returns the one of that number; the newest for 0.
func (h *JobHistory) Version(n uint64) (*model.JobVersion, error) {
	for _, v := range h.Versions {
		if v.Version == cmp.Or(n, h.Job.Version) {
			return v, nil
		}
	}
	return nil, model.Reason("no_version").Wrap(respond.NotKept("job %s has no version %d; \"rota history\" lists those that are kept, from %d to %d",
		h.Job.Key(), n, h.Versions[0].Version, h.Job.Version), h.Job.Key(), n)
}

// VersionOrBefore returns the one of that number; for 0, the one before another.
func (h *JobHistory) VersionOrBefore(n uint64, other *model.JobVersion) (*model.JobVersion, error) {
	if n == 0 && other.Version == 1 {
		return nil, respond.NotKept("job %s has no version before 1; \"rota history --source\" shows that one", h.Job.Key())
	}
	return h.Version(cmp.Or(n, other.Version-1))
}

// RollbackTarget returns the version of that number. For 0 it returns the last version of a deleted job, and otherwise
// the newest version that differs from the current one in more than calendars, which a rollback does not change.
func (h *JobHistory) RollbackTarget(n uint64) (*model.JobVersion, error) {
	current := h.Versions[len(h.Versions)-1]
	switch {
	case n != 0 || h.Deleted || h.Job.Deleting:
		return h.Version(cmp.Or(n, current.Version))
	case len(h.Versions) == 1:
		return h.VersionOrBefore(0, current)
	}
	for _, v := range slices.Backward(h.Versions) {
		if !v.SameButForCalendars(current) {
			return v, nil
		}
	}
	return nil, respond.NotKept("no kept version of job %s differs from the current one, except in its calendar, which a rollback does not change; "+
		"apply the earlier file of the job or of the calendar", h.Job.Key())
}

// Row describes a version, without its summary.
func (h *JobHistory) Row(v *model.JobVersion) api.JobVersion {
	row := api.JobVersion{Version: v.Version, CreatedAt: v.CreatedAt, By: v.By, DeletedAt: v.DeletedAt, DeletedBy: v.DeletedBy}
	if v.Source != nil {
		row.File, row.Commit, row.RollbackOf = v.Source.File, v.Source.Commit, v.Source.RollbackOf
	}
	if v.Version == h.Job.Version {
		row.DeletedAt, row.DeletedBy = h.Job.DeletedAt, h.Job.DeletedBy
	}
	return row
}

// Summary says what the version at a place of the list has changed.
func (h *JobHistory) Summary(i int) (string, error) {
	v := h.Versions[i]
	switch {
	case v.Version == 1:
		return "created", nil
	case i == 0 || h.Versions[i-1].Version != v.Version-1:
		return "the version before is not kept", nil
	}
	changes, err := jobdiff.Compare(h.Versions[i-1].ExplicitSpec(), v.ExplicitSpec())
	if h.Versions[i-1].DeletedAt != 0 {
		return "created again, " + jobdiff.Summary(changes), err
	}
	return jobdiff.Summary(changes), err
}

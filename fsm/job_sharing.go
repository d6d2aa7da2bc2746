package fsm

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file decides what a job can know of the jobs that it follows or waits for in other namespaces. For such a job, one
// that is not shared with its namespace does not exist.

// UpstreamJob returns the job that a job of a namespace means by a name in after or in a task, or nil if there is none
// for that namespace. Even a limited view returns a shared job, so a caller must reveal only its times and results.
func (v *View) UpstreamJob(namespace, reference string) *model.Job {
	key := model.KeyIn(namespace, reference)
	if key.Namespace == namespace {
		return v.Job(key)
	}
	if whole := v.Whole(); whole.currentSpec(key).Admits(namespace) {
		return whole.Job(key)
	}
	return nil
}

// UpstreamVersion is like UpstreamJob, but returns the job's latest version. A deleted job has one only for its own namespace.
func (v *View) UpstreamVersion(namespace, reference string) *model.JobVersion {
	if model.IsForeign(reference) && v.UpstreamJob(namespace, reference) == nil {
		return nil
	}
	return v.Whole().LatestVersion(model.KeyIn(namespace, reference))
}

// stallUnshared treats the followers from which a new version withdraws a job like the followers of a deleted job.
func stallUnshared(c *change, old, now *model.JobSpec) {
	if slices.ContainsFunc(old.SharedWith, func(namespace string) bool { return !now.Admits(namespace) }) {
		stallFollowers(c, now.Key(), "", c.Job(now.Key()).UpdatedAt)
	}
}

// hideForeign replaces the names of other namespaces' jobs on a path that begins in a namespace, because not all of them
// may be shared with it.
func hideForeign(path []string) (shown []string) {
	const hidden = "(another namespace)"
	for _, name := range path {
		switch {
		case !model.IsForeign(name):
			shown = append(shown, name)
		case len(shown) == 0 || shown[len(shown)-1] != hidden:
			shown = append(shown, hidden)
		}
	}
	return shown
}

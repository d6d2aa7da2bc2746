package report

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/archive"
	"github.com/rota-scheduler/rota/transport/api"
)

// maxFailures is the number of failed runs that are grouped.
const maxFailures = 10_000

// failedIn selects the runs that have failed in a range. Cancelling a retry does not undo the failure.
func failedIn(jobs model.Selector, r model.Range) catalog.RunQuery {
	return catalog.RunQuery{Jobs: jobs, Range: r, By: catalog.Ended, States: catalog.FailureStates(), FailureGroup: catalog.AnyFailure}
}

// countFailed counts the runs that have failed in a range, in memory and in the archive.
func (s *State) countFailed(jobs model.Selector, r model.Range) (n int) {
	for range s.Catalog().Runs(failedIn(jobs, r)) {
		n++
	}
	if keys := s.archivedJobs(jobs, r.From, runsLeftUntil); len(keys) > 0 {
		s.archived().ScanRuns(keys, model.Range{}, r, nil, func(e *archive.Entry) bool {
			if e.Class().Result() == model.RunFailed {
				n++
			}
			return true
		})
		q := failedIn(jobs, r)
		q.States = []model.RunState{model.RunCancelled} // the index does not say which of them had failed
		retried, _ := s.archived().Runs(keys, &q, 0, maxFailures)
		n += len(retried)
	}
	return n
}

// Failures groups the runs that have failed in a range by their cause.
func (s *State) Failures(jobs model.Selector, r model.Range) api.Failures {
	q := failedIn(jobs, r)
	page := s.RunPage(q, s.Catalog().NewestRuns(q, maxFailures+1), maxFailures)
	byCause := map[string][]failure{}
	for _, run := range page.Items {
		for _, f := range run.Failures() {
			id := catalog.GroupOfFailure(run, f)
			if group := byCause[id]; len(group) == 0 || group[len(group)-1].run != run { // a run counts once in a group
				byCause[id] = append(group, failure{f, run})
			}
		}
	}
	groups := make([]api.FailureGroup, 0, len(byCause))
	for id, failures := range byCause {
		groups = append(groups, s.failureGroup(id, failures))
	}
	slices.SortFunc(groups, compareFailureGroups)
	return api.Failures{Range: r, Runs: len(page.Items), Groups: groups, Truncated: page.Next != nil, Incomplete: page.Incomplete}
}

// failure is one of the failures of a run.
type failure struct {
	model.TaskFailure
	run *model.Run
}

// failureGroup describes the failures that have one cause. It reorders them.
func (s *State) failureGroup(id string, failures []failure) api.FailureGroup {
	slices.SortStableFunc(failures, func(a, b failure) int { return cmp.Compare(b.run.EndedAt, a.run.EndedAt) })
	latest := failures[0]
	group := api.FailureGroup{
		ID: id, Runs: len(failures), FirstAt: failures[len(failures)-1].run.EndedAt, LastAt: latest.run.EndedAt,
		ErrorLine: latest.ErrorLine, Failure: latest.Failure, RetryCancelled: latest.run.State == model.RunCancelled,
	}
	slices.SortStableFunc(failures, func(a, b failure) int { return catalog.CompareKeys(a.run.JobKey(), b.run.JobKey()) })
	for i, f := range failures {
		run := f.run
		if i == 0 || run.JobKey() != failures[i-1].run.JobKey() {
			group.Jobs = append(group.Jobs, api.FailedJob{Namespace: run.Namespace, Job: run.Job})
		}
		job := &group.Jobs[len(group.Jobs)-1]
		job.Runs++
		isCurrent := !job.Failing && s.isCurrentFailure(run)
		if isCurrent || job.RunID == "" {
			job.Failing, job.RunID, job.EndedAt, job.Archived = isCurrent, run.ID, run.EndedAt, run.Archived
			job.TaskFailure = f.TaskFailure
		}
	}
	return group
}

// isCurrentFailure reports whether a run is one of the failures by which its job is failing now. A retry of any other
// failed run could undo the work of a later success.
func (s *State) isCurrentFailure(run *model.Run) bool {
	job := s.Catalog().Job(run.JobKey())
	if job == nil || job.Row == nil || job.Version == nil {
		return false
	}
	return slices.ContainsFunc(job.Stats.Troubles(), func(t *model.Trouble) bool {
		return t.FailedInRow > 0 && t.FailingSince <= run.EndedAt && (t.Group.ID == "" || t.Group.ID == job.Version.Spec().GroupOfRun(run).ID)
	})
}

// compareFailureGroups does not consider times, so that a list does not change its order with every new failure.
func compareFailureGroups(a, b api.FailureGroup) int {
	rank := func(g api.FailureGroup) int {
		if slices.ContainsFunc(g.Jobs, func(j api.FailedJob) bool { return j.Failing }) {
			return 0
		}
		return 1
	}
	return cmp.Or(
		rank(a)-rank(b), len(b.Jobs)-len(a.Jobs),
		strings.Compare(a.Jobs[0].Namespace, b.Jobs[0].Namespace), strings.Compare(a.Jobs[0].Job, b.Jobs[0].Job), strings.Compare(a.ID, b.ID),
	)
}

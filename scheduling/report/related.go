package report

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// This file finds the runs that an erasure must include, because they can have received the parameters of an erased run.

// passingTriggers are the triggers of the runs that get their parameters from another job's run.
var passingTriggers = []string{model.TriggerJob, model.TriggerNotify}

// relatedPage is how many archived runs a search holds at a time.
const relatedPage = 1000

// relatedSearch finds related runs one generation after the other.
type relatedSearch struct {
	state     *State
	namespace string
	// erased holds the IDs of the erased run and of those that were found.
	erased map[string]bool
	found  []api.RelatedRun
	// job is set if all ended runs of that job are erased.
	job string
	// lowest is the lowest CreateIndex in the latest generation, and jobs holds its jobs. A run is newer than the one that
	// has started it.
	lowest uint64
	jobs   map[string]bool
}

// RunsRelatedToRun returns the runs that a run has called or notified, the new runs that have repeated it, and so on for
// each of those. It searches memory and the archive.
func (s *State) RunsRelatedToRun(ctx context.Context, run *model.Run) ([]api.RelatedRun, error) {
	search := &relatedSearch{state: s, namespace: run.Namespace, erased: map[string]bool{run.ID: true}, lowest: run.CreateIndex, jobs: map[string]bool{run.Job: true}}
	return search.run(ctx)
}

// RunsRelatedToJob is like RunsRelatedToRun for all ended runs of a job. It returns only runs of other jobs.
func (s *State) RunsRelatedToJob(ctx context.Context, job model.JobKey) ([]api.RelatedRun, error) {
	search := &relatedSearch{state: s, namespace: job.Namespace, erased: map[string]bool{}, job: job.Name}
	return search.run(ctx)
}

func (s *relatedSearch) run(ctx context.Context) ([]api.RelatedRun, error) {
	inNamespace := model.Selector{Namespace: s.namespace}
	archived := s.state.archivedJobs(inNamespace, 0, runsLeftUntil)
	for before := -1; before < len(s.found); {
		before = len(s.found)
		lowest, repeatable := s.lowest, slices.Sorted(maps.Keys(s.jobs))
		s.lowest, s.jobs = math.MaxUint64, map[string]bool{}
		for job := range s.state.Catalog().Jobs(inNamespace, model.JobKey{}) {
			for run := range s.state.Runs(job.Key) {
				s.consider(run)
			}
		}
		err := s.searchArchive(ctx, archived, passingTriggers, lowest)
		for _, name := range repeatable { // a run that repeats another has that run's job and trigger
			err = cmp.Or(err, s.searchArchive(ctx, []model.JobKey{{Namespace: s.namespace, Name: name}}, nil, lowest))
		}
		if err = cmp.Or(err, s.check(ctx)); err != nil {
			return nil, err
		}
	}
	slices.SortFunc(s.found, func(a, b api.RelatedRun) int { return cmp.Compare(a.ID, b.ID) })
	return s.found, nil
}

// searchArchive considers the archived runs of some jobs that have one of the triggers, or any trigger if there are none.
func (s *relatedSearch) searchArchive(ctx context.Context, jobs []model.JobKey, triggers []string, lowest uint64) error {
	query := &catalog.RunQuery{Triggers: triggers}
	for more := s.state.archived() != nil && len(jobs) > 0; more; more = query.After != nil {
		runs, rest := s.state.archived().Runs(jobs, query, lowest, relatedPage)
		for _, run := range runs {
			s.consider(run)
		}
		query.After = rest
		if rest == nil && len(runs) == relatedPage {
			query.After = runs[len(runs)-1]
		}
		if err := s.check(ctx); err != nil {
			return err
		}
	}
	return nil
}

// check returns an error if the search must stop.
func (s *relatedSearch) check(ctx context.Context) error {
	if len(s.found) <= model.MaxRelatedRuns {
		return ctx.Err()
	}
	jobs := map[string]bool{}
	for _, run := range s.found {
		jobs[run.Job] = true
	}
	return fmt.Errorf("%w: more than %d runs were called or notified by the runs to erase: first erase all runs of %s, or erase the namespace",
		model.ErrConflict, model.MaxRelatedRuns, model.Few(slices.Sorted(maps.Keys(jobs)), 5))
}

func (s *relatedSearch) consider(run *model.Run) {
	if s.erased[run.ID] || run.Job == s.job || !s.isRelated(run) {
		return
	}
	s.erased[run.ID], s.jobs[run.Job], s.lowest = true, true, min(s.lowest, run.CreateIndex)
	s.found = append(s.found, api.RelatedRun{ID: run.ID, Job: run.Job})
}

// isRelated reports whether an erased run has started a run. The first run of a series and the root of a chain of calls
// count too, because a run in between may no longer be kept.
func (s *relatedSearch) isRelated(run *model.Run) bool {
	first, _, _ := strings.Cut(run.Series, " ")
	if s.erased[run.RetryOf] || s.erased[first] {
		return true
	}
	if !slices.Contains(passingTriggers, run.Trigger) {
		return false
	}
	return s.erased[run.UpstreamRunID] || run.Caller != nil && s.erased[run.Caller.Root] || s.job != "" && s.isFromJob(run)
}

// isFromJob reports whether a run of the erased job has called or notified a run, and is erased itself.
func (s *relatedSearch) isFromJob(run *model.Run) bool {
	if upstream := s.state.Run(run.UpstreamRunID); upstream != nil {
		return upstream.Job == s.job && !s.state.IsInUse(upstream)
	}
	if run.StartedBy != "" && run.RetryOf == "" {
		return run.StartedBy == fsm.JobAsStarter(s.job)
	}
	isUpstream := func(r *model.Run) bool { return r.ID == run.UpstreamRunID && r.Job == s.job }
	return run.UpstreamRunID != "" && slices.ContainsFunc(s.state.ArchivedRuns(run.UpstreamRunID), isUpstream)
}

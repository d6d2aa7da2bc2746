package jobs

import (
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
)

// selected yields the jobs of the listing that follow a key. It counts a job as a user of a pool or a calendar exactly
// if the job prevents its deletion.
func (l *jobListing) selected(s *report.State, after model.JobKey) iter.Seq[*catalog.Job] {
	ofCalendar := l.calendarUsers(s)
	return func(yield func(*catalog.Job) bool) {
		for j := range s.JobsIn(l.jobs, l.states, after) {
			matches := (l.calendar == "" || ofCalendar[j.Key]) && (l.pool == "" || usesPool(j.Version, l.pool))
			if matches && (j.Row == nil || !j.Row.AdHoc) && l.seen(j.Key) && !yield(j) {
				return
			}
		}
	}
}

// calendarUsers returns the jobs that use a calendar with the listing's name, in any of its namespaces.
func (l *jobListing) calendarUsers(s *report.State) map[model.JobKey]bool {
	if l.calendar == "" {
		return nil
	}
	users := map[model.JobKey]bool{}
	for c := range s.Calendars() {
		if c.Name != l.calendar || l.jobs.Namespace != "" && l.jobs.Namespace != c.Namespace {
			continue
		}
		for version := range s.JobsOfCalendar(c.Key()) {
			users[version.JobKey()] = true
		}
	}
	return users
}

// usesPool decodes only a version that contains the pool's name.
func usesPool(version *model.JobVersion, pool string) bool {
	return version != nil && version.Mentions(pool) && slices.Contains(version.Spec().PoolNames(), pool)
}

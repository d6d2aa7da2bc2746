package apply

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"sync"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// withCalendars gives each schedule of the jobs a copy of the calendar that it names. It changes no list that they had.
func withCalendars(v *fsm.View, jobs []model.JobSpec, brought []model.WorkCalendar) error {
	var wrong []api.Diagnostic
	sizes, total := map[*model.WorkCalendar]int{}, 0
	sent := make(map[model.JobKey]*model.WorkCalendar, len(brought))
	for i := range brought {
		sent[brought[i].Key()] = &brought[i]
	}
	for i := range jobs {
		job := &jobs[i]
		job.Schedules = slices.Clone(job.Schedules)
		for n := range job.Schedules {
			s := &job.Schedules[n]
			if s.Calendar, s.Pins = nil, nil; s.CalendarName() == "" {
				continue
			}
			key := model.JobKey{Namespace: job.Namespace, Name: s.CalendarName()}
			if s.Calendar = cmp.Or(sent[key], v.Calendar(key)); s.Calendar == nil && len(wrong) < maxDiagnostics {
				wrong = append(wrong, api.Diagnostic{Summary: fmt.Sprintf(
					`job %s: schedule[%d] only_on: there is no calendar %q in these files, or in the namespace %s: declare it beside the jobs; "rota calendars" lists the existing calendars`,
					job.Key(), n, key.Name, key.Namespace)})
			}
			if sizes[s.Calendar] == 0 {
				sizes[s.Calendar] = len(model.Marshal(s.Calendar))
			}
			if total += sizes[s.Calendar]; total > model.MaxCommandBytes {
				return fmt.Errorf("%w: the jobs' copies of their calendars take more than %d bytes: leave past years out of calendar %s, or share its jobs among several calendars",
					model.ErrTooLarge, model.MaxCommandBytes, key)
			}
		}
	}
	return respond.Refused(wrong)
}

// dependents returns the current versions of the jobs that name a calendar which the request changes, and are not in it.
func dependents(v *fsm.View, put *api.PutJobs) (found []*model.JobVersion) {
	if len(put.Calendars) == 0 {
		return nil
	}
	have := model.KeysOf(put.Jobs)
	for i := range put.Calendars {
		c := &put.Calendars[i]
		if old := v.Calendar(c.Key()); old == nil || bytes.Equal(model.Marshal(old), model.Marshal(c)) {
			continue
		}
		for version := range v.JobsOfCalendar(c.Key()) {
			if !have[version.JobKey()] {
				have[version.JobKey()], found = true, append(found, version)
			}
		}
	}
	return found
}

// declaredWarnings returns what is hardly meant about the calendars, the defaults and the shadow mode of a request.
func declaredWarnings(v *fsm.View, put *api.PutJobs, jobs *model.PutJobs, results model.ApplyResult) (found []string) {
	for _, c := range calendarsOf(put, jobs) {
		if text := cronspec.CalendarWarning(c, jobs.At.Time()); text != "" {
			found = append(found, text)
		}
	}
	var real []string
	for _, r := range results.Jobs[:min(len(results.Jobs), len(put.Jobs))] {
		if put.Shadow && !r.Shadow {
			real = append(real, r.Job.String())
		}
	}
	if len(real) > 0 {
		found = append(found, "shadow mode applies only to new jobs; these jobs are already active, and keep running: "+respond.Few(real))
	}
	have := sync.OnceValue(func() map[model.JobKey]bool { return model.KeysOf(put.Jobs) })
	for _, r := range results.Declared {
		if r.Kind == model.DeclaredDefaults && r.Changed && hasOthers(v, r.Namespace, have()) {
			found = append(found, fmt.Sprintf("%s: its jobs that are not in these files keep their values until they are applied again", r))
		}
	}
	return found
}

// calendarsOf returns those that a request brings or its jobs name, each once.
func calendarsOf(put *api.PutJobs, jobs *model.PutJobs) (all []*model.WorkCalendar) {
	for i := range put.Calendars {
		all = append(all, &put.Calendars[i])
	}
	for i := range jobs.Jobs {
		for _, s := range jobs.Jobs[i].Spec.Schedules {
			if s.Calendar != nil && !slices.Contains(all, s.Calendar) {
				all = append(all, s.Calendar)
			}
		}
	}
	return all
}

// hasOthers reports whether a namespace has a job that is not in the request.
func hasOthers(v *fsm.View, namespace string, have map[model.JobKey]bool) bool {
	for j := range v.Catalog().Jobs(model.Selector{Namespace: namespace}, model.JobKey{}) {
		if j.Row != nil && !have[j.Key] {
			return true
		}
	}
	return false
}

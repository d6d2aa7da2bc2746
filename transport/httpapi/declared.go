package httpapi

import (
	"bytes"
	"cmp"
	"fmt"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// checkDeclared checks the calendars and the defaults of a request.
func (a *API) checkDeclared(v *fsm.View, put *api.PutJobs) error {
	if len(put.Calendars)+len(put.Defaults) > 0 || put.Shadow {
		if err := v.Settings().CheckFeature(model.FeatureDeclarations); err != nil {
			return fmt.Errorf("calendars, defaults of namespaces and shadow mode: %w", err)
		}
	}
	var wrong []api.Diagnostic
	note := func(what string, err error) {
		if err != nil {
			wrong = append(wrong, api.Diagnostic{Summary: what + err.Error()})
		}
	}
	for i := range put.Calendars {
		note("", a.cfg.Jobs.CheckCalendar(&put.Calendars[i])) // it names the calendar
	}
	for i := range put.Defaults {
		d := &put.Defaults[i]
		note("defaults of namespace "+d.Namespace+": ", cmp.Or(model.CheckName(d.Namespace), a.cfg.Jobs.CheckDefaults(&d.Defaults)))
	}
	if len(wrong) > 0 {
		return refused(wrong)
	}
	return nil
}

// withDefaults returns the jobs of a request with the defaults of their namespaces, of which the request may bring new
// ones. The notify blocks among them are an admin's, so the caller's rights are checked before those are added.
func withDefaults(c *caller, v *fsm.View, put *api.PutJobs) ([]model.JobSpec, error) {
	jobs := slices.Clone(put.Jobs)
	for i := range jobs {
		d := v.Defaults(jobs[i].Namespace)
		if n := slices.IndexFunc(put.Defaults, func(d model.NamespaceDefaults) bool { return d.Namespace == jobs[i].Namespace }); n >= 0 {
			d = &put.Defaults[n]
		}
		if d != nil {
			own := d.Defaults
			own.Notify = nil
			own.Fill(&jobs[i])
		}
		if err := c.mayApplyJob(&jobs[i]); err != nil {
			return nil, err
		}
		if d != nil {
			d.Fill(&jobs[i])
		}
	}
	return jobs, nil
}

// withoutInherited returns a stored job without the notify blocks that it would get from its namespace.
func withoutInherited(v *fsm.View, stored *model.JobSpec) *model.JobSpec {
	bare, filled := *stored, *stored
	bare.Notify = stored.NotifyOf(true)
	if d := v.Defaults(stored.Namespace); d != nil {
		filled.Notify = bare.Notify
		if d.Fill(&filled); bytes.Equal(model.Marshal(filled.Notify), model.Marshal(stored.Notify)) {
			return &bare
		}
	}
	return stored
}

// withCalendars gives each schedule of the jobs a copy of the calendar that it names. It changes no list that they had.
func withCalendars(v *fsm.View, jobs []model.JobSpec, brought []model.WorkCalendar) error {
	var wrong []api.Diagnostic
	sizes, total := map[*model.WorkCalendar]int{}, 0
	for i := range jobs {
		job := &jobs[i]
		job.Schedules = slices.Clone(job.Schedules)
		for n := range job.Schedules {
			s := &job.Schedules[n]
			if s.Calendar = nil; s.CalendarName() == "" {
				continue
			}
			key := model.JobKey{Namespace: job.Namespace, Name: s.CalendarName()}
			if at := slices.IndexFunc(brought, func(c model.WorkCalendar) bool { return c.Key() == key }); at >= 0 {
				s.Calendar = &brought[at]
			} else if s.Calendar = v.Calendar(key); s.Calendar == nil {
				wrong = append(wrong, api.Diagnostic{Summary: fmt.Sprintf(
					"job %s: schedule[%d] only_on: there is no calendar %q in these files, or in the namespace %s: declare it beside the jobs; \"rota calendars\" lists those there are",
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
	if len(wrong) > 0 {
		return refused(wrong)
	}
	return nil
}

// dependents returns the current versions of the jobs that name a calendar which the request changes, and are not in it.
func dependents(v *fsm.View, put *api.PutJobs) (found []*model.JobVersion) {
	if len(put.Calendars) == 0 {
		return nil
	}
	have := make(map[model.JobKey]bool, len(put.Jobs))
	for i := range put.Jobs {
		have[put.Jobs[i].Key()] = true
	}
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

// completedSpecs returns, without their secrets, the jobs of a command that are not as they were sent.
func completedSpecs(sent []model.JobSpec, command *model.PutJobs) (specs []model.JobSpec) {
	for i := range command.Jobs {
		if spec := &command.Jobs[i].Spec; i >= len(sent) || !bytes.Equal(model.Marshal(spec), model.Marshal(&sent[i])) {
			specs = append(specs, *spec.Redacted())
		}
	}
	return specs
}

// declaredWarnings returns what is hardly meant about the calendars, the defaults and the shadow mode of a request.
func (a *API) declaredWarnings(v *fsm.View, put *api.PutJobs, jobs *model.PutJobs, results model.ApplyResult) (found []string) {
	for _, c := range calendarsOf(put, jobs) {
		if text := a.cfg.Jobs.CalendarWarning(c, jobs.At.Time()); text != "" {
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
		found = append(found, "shadow mode is for new jobs; these are real already, and go on starting: "+few(real))
	}
	for _, r := range results.Declared {
		if r.Kind == model.DeclaredDefaults && r.Changed && hasOthers(v, r.Namespace, put) {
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
func hasOthers(v *fsm.View, namespace string, put *api.PutJobs) bool {
	have := make(map[model.JobKey]bool, len(put.Jobs))
	for i := range put.Jobs {
		have[put.Jobs[i].Key()] = true
	}
	for j := range v.Catalog().Jobs(model.Selector{Namespace: namespace}, model.JobKey{}) {
		if j.Row != nil && !have[j.Key] {
			return true
		}
	}
	return false
}

// listCalendars serves GET /v1/calendars, by namespace and name.
func (a *API) listCalendars(r *http.Request) (reader, error) {
	ns, badNamespace := namespaceFilter(r.URL.Query())
	p, badPage := pageOf(r.URL.Query(), 2)
	place := func(c *model.WorkCalendar) []string { return []string{c.Namespace, c.Name} }
	return func(v views) (reply, error) {
		rows := []api.ListedCalendar{}
		for c := range v.watch.Calendars() {
			if ns != everyNamespace && c.Namespace != ns || slices.Compare(place(c), p.after) <= 0 {
				continue
			}
			if rows = append(rows, api.ListedCalendar{WorkCalendar: *c, Warning: a.cfg.Jobs.CalendarWarning(c, a.cfg.Clock().Time())}); len(rows) > p.size {
				break
			}
		}
		return reply{body: listOf(rows, p, v.index(), func(c *api.ListedCalendar) []string { return place(&c.WorkCalendar) })}, nil
	}, cmp.Or(badNamespace, badPage)
}

// deleteCalendar serves DELETE /v1/calendars/{name}: one that no job names.
func (a *API) deleteCalendar(w http.ResponseWriter, r *http.Request) error {
	key, err := jobKeyOf(r)
	if err != nil {
		return err
	}
	_, index, err := a.propose(r, model.OpDeleteCalendar, &fsm.DeleteCalendar{At: a.cfg.Clock(), Calendar: key})
	if err != nil {
		return err
	}
	setIndex(w, index)
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// listDefaults serves GET /v1/defaults, by namespace.
func (a *API) listDefaults(r *http.Request) (reader, error) {
	p, err := pageOf(r.URL.Query(), 1)
	place := func(d *model.NamespaceDefaults) []string { return []string{d.Namespace} }
	return func(v views) (reply, error) {
		rows := []model.NamespaceDefaults{}
		for d := range v.watch.AllDefaults() {
			if slices.Compare(place(d), p.after) > 0 && len(rows) <= p.size {
				rows = append(rows, d.Redacted())
			}
		}
		return reply{body: listOf(rows, p, v.index(), place)}, nil
	}, err
}

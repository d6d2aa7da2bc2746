package fsm

import (
	"bytes"
	"fmt"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// DeleteCalendar removes a calendar that no job names.
type DeleteCalendar struct {
	At       model.Time   `codec:"at"`
	Calendar model.JobKey `codec:"c"`
}

func applyApplyDeclared(c *change, cmd *model.ApplyDeclared) (any, error) {
	if err := c.checkRevisions(cmd.Expect); err != nil {
		return nil, err
	}
	results, err := putDeclared(c, cmd)
	if err != nil {
		return nil, err
	}
	answer, err := applyApplyReceivers(c, &cmd.Rest)
	if err != nil {
		return nil, err
	}
	if err := c.checkUsersOfCalendars(results[:len(cmd.Calendars)]); err != nil {
		return nil, err
	}
	result, _ := answer.(model.ApplyResult)
	result.Declared = results
	return result, nil
}

// checkUsersOfCalendars refuses a request that has changed a calendar but not all jobs that name it: such a job was
// applied after the leader had looked. It visits the jobs of a namespace once, however many calendars have changed.
func (v *View) checkUsersOfCalendars(calendars []model.DeclaredResult) error {
	changed := map[model.JobKey]bool{}
	var namespaces []string
	for _, r := range calendars {
		if r.Changed && !r.Created {
			changed[model.JobKey{Namespace: r.Namespace, Name: r.Name}] = true
			namespaces = append(namespaces, r.Namespace)
		}
	}
	slices.Sort(namespaces)
	for _, namespace := range slices.Compact(namespaces) {
		isChanged := func(s model.Schedule) bool {
			return changed[model.JobKey{Namespace: namespace, Name: s.CalendarName()}]
		}
		for version := range v.versionsMentioning(namespace, ".workdays", ".holidays") {
			if !slices.ContainsFunc(version.Spec().Schedules, isChanged) {
				continue
			}
			if err := v.checkCalendars(version.Spec()); err != nil {
				return fmt.Errorf("job %s: %w", version.JobKey(), err)
			}
		}
	}
	return nil
}

// putDeclared puts the calendars, the defaults and the executor apps, and returns their results in that order.
func putDeclared(c *change, cmd *model.ApplyDeclared) ([]model.DeclaredResult, error) {
	results := declaredIn(cmd)
	if len(results)-len(cmd.Apps) > model.MaxCalendars+model.MaxNamespaceDefaults {
		return nil, errTooManyDeclared
	}
	seen := make(map[model.DeclaredResult]bool, len(results))
	for _, r := range results {
		if err := c.checkName(r.Namespace); err != nil {
			return nil, fmt.Errorf("%s: %w", r, err)
		}
		if seen[r] {
			return nil, fmt.Errorf("%w: %s: twice in one request", model.ErrInvalid, r)
		}
		seen[r] = true
	}
	for i := range cmd.Calendars {
		row, r := &cmd.Calendars[i], &results[i]
		if err := row.ValidateLogged(c.checkName); err != nil {
			return nil, err
		}
		old := c.Calendar(row.Key())
		r.Created, r.Changed = old == nil, !sameEncoding(old, row)
		c.put(tableCalendars, row)
	}
	for i := range cmd.Defaults {
		if err := putDefaults(c, &cmd.Defaults[i], &results[len(cmd.Calendars)+i]); err != nil {
			return nil, err
		}
	}
	if count(c.Calendars()) > model.MaxCalendars || count(c.AllDefaults()) > model.MaxNamespaceDefaults {
		return nil, errTooManyDeclared
	}
	return results, putExecutorApps(c, cmd.Apps, results[len(results)-len(cmd.Apps):])
}

var errTooManyDeclared = fmt.Errorf("%w: a cluster has at most %d calendars, and defaults for %d namespaces",
	model.ErrInvalid, model.MaxCalendars, model.MaxNamespaceDefaults)

// declaredIn names the calendars, the defaults and the executor apps of a command.
func declaredIn(cmd *model.ApplyDeclared) (all []model.DeclaredResult) {
	for i := range cmd.Calendars {
		all = append(all, model.DeclaredResult{Kind: model.DeclaredCalendar, Namespace: cmd.Calendars[i].Namespace, Name: cmd.Calendars[i].Name})
	}
	for i := range cmd.Defaults {
		all = append(all, model.DeclaredResult{Kind: model.DeclaredDefaults, Namespace: cmd.Defaults[i].Namespace})
	}
	for i := range cmd.Apps {
		all = append(all, model.DeclaredResult{Kind: model.DeclaredApp, Namespace: cmd.Apps[i].Namespace, Name: cmd.Apps[i].Name})
	}
	return all
}

// putDefaults replaces those of a namespace. Empty ones have no row.
func putDefaults(c *change, row *model.NamespaceDefaults, r *model.DeclaredResult) error {
	if errs := row.Sample().ValidateLogged(false, c.checkName); len(errs) > 0 {
		return fmt.Errorf("%s: %w", r, errs[0])
	}
	if row.Timeout != 0 || len(row.Env) > 0 {
		if err := c.Settings().CheckFeature(model.FeatureTaskDefaults); err != nil {
			return fmt.Errorf("%s cannot have timeout or env: %w", r, err)
		}
	}
	old := c.Defaults(row.Namespace)
	switch {
	case !row.Empty():
		r.Created, r.Changed = old == nil, !sameEncoding(old, row)
		c.put(tableDefaults, row)
	case old != nil:
		r.Changed = true
		c.remove(tableDefaults, old)
	}
	return nil
}

func sameEncoding[T any](a, b *T) bool { return bytes.Equal(model.Marshal(a), model.Marshal(b)) }

// checkCalendars refuses a job whose copy of a calendar is not the calendar.
func (v *View) checkCalendars(spec *model.JobSpec) error {
	for i := range spec.Schedules {
		s := &spec.Schedules[i]
		if s.OnlyOn == "" {
			continue
		}
		key := model.JobKey{Namespace: spec.Namespace, Name: s.CalendarName()}
		if calendar := v.Calendar(key); calendar == nil || !sameEncoding(calendar, s.Calendar) {
			return fmt.Errorf("%w: it and its calendar %s were changed at the same time: repeat the request", model.ErrConflict, key)
		}
	}
	return nil
}

func applyDeleteCalendar(c *change, cmd *DeleteCalendar) (any, error) {
	calendar := c.Calendar(cmd.Calendar)
	if calendar == nil {
		return nil, model.Reason("no_object").Errorf("calendar %s: %w", cmd.Calendar, model.ErrNotFound)
	}
	var users []string
	for version := range c.JobsOfCalendar(cmd.Calendar) {
		users = append(users, version.Name)
	}
	if len(users) > 0 {
		return nil, model.Reason("calendar_in_use").Errorf("%w: calendar %s is named by the jobs %s: change or delete them first", model.ErrConflict, cmd.Calendar, few(users))
	}
	c.remove(tableCalendars, calendar)
	return nil, nil
}

// Calendar returns a calendar, or nil.
func (v *View) Calendar(key model.JobKey) *model.WorkCalendar {
	return get[model.WorkCalendar](v, tableCalendars, rowkey.Job(key))
}

// Calendars yields all calendars, by namespace and name.
func (v *View) Calendars() iter.Seq[*model.WorkCalendar] {
	return scan[model.WorkCalendar](v, tableCalendars, indexID, nil)
}

// JobsOfCalendar yields the current version of each job that names a calendar and is not being deleted. It looks at
// every job of the namespace, and decodes few others.
func (v *View) JobsOfCalendar(key model.JobKey) iter.Seq[*model.JobVersion] {
	names := func(s model.Schedule) bool { return s.CalendarName() == key.Name }
	return func(yield func(*model.JobVersion) bool) {
		for version := range v.versionsMentioning(key.Namespace, key.Name+".") {
			if slices.ContainsFunc(version.Spec().Schedules, names) && !yield(version) {
				return
			}
		}
	}
}

// versionsMentioning yields the current version of each job of a namespace that contains one of the strings and is not
// being deleted. It decodes no version.
func (v *View) versionsMentioning(namespace string, texts ...string) iter.Seq[*model.JobVersion] {
	return func(yield func(*model.JobVersion) bool) {
		for version := range scan[model.JobVersion](v, tableVersions, indexID, rowkey.Text(namespace)) {
			if !slices.ContainsFunc(texts, version.Mentions) {
				continue
			}
			if job := v.Job(version.JobKey()); job != nil && !job.Deleting && job.Version == version.Version && !yield(version) {
				return
			}
		}
	}
}

// Defaults returns those of a namespace, or nil.
func (v *View) Defaults(namespace string) *model.NamespaceDefaults {
	return get[model.NamespaceDefaults](v, tableDefaults, rowkey.Text(namespace))
}

// AllDefaults yields those of all namespaces that have some, by name.
func (v *View) AllDefaults() iter.Seq[*model.NamespaceDefaults] {
	return scan[model.NamespaceDefaults](v, tableDefaults, indexID, nil)
}

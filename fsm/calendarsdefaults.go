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
	results, err := putDeclared(c, cmd)
	if err != nil {
		return nil, err
	}
	answer, err := applyApplyReceivers(c, &cmd.Rest)
	if err != nil {
		return nil, err
	}
	for _, r := range results[:len(cmd.Calendars)] {
		if !r.Changed || r.Created {
			continue
		}
		for version := range c.JobsOfCalendar(model.JobKey{Namespace: r.Namespace, Name: r.Name}) {
			if err := c.checkCalendars(version.Spec()); err != nil { // it was applied since the leader looked
				return nil, fmt.Errorf("job %s: %w", version.JobKey(), err)
			}
		}
	}
	result, _ := answer.(model.ApplyResult)
	result.Declared = results
	return result, nil
}

// putDeclared puts the calendars, then the defaults, and returns their results in that order.
func putDeclared(c *change, cmd *model.ApplyDeclared) ([]model.DeclaredResult, error) {
	results := declaredIn(cmd)
	if len(results) > model.MaxCalendars+model.MaxNamespaceDefaults {
		return nil, errTooManyDeclared
	}
	for i, r := range results {
		if err := c.checkName(r.Namespace); err != nil {
			return nil, fmt.Errorf("%s: %w", r, err)
		}
		if slices.Contains(results[:i], r) {
			return nil, fmt.Errorf("%w: %s: twice in one request", model.ErrInvalid, r)
		}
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
	return results, nil
}

var errTooManyDeclared = fmt.Errorf("%w: a cluster has at most %d calendars, and defaults for %d namespaces",
	model.ErrInvalid, model.MaxCalendars, model.MaxNamespaceDefaults)

// declaredIn names the calendars and the defaults of a command.
func declaredIn(cmd *model.ApplyDeclared) (all []model.DeclaredResult) {
	for i := range cmd.Calendars {
		all = append(all, model.DeclaredResult{Kind: model.DeclaredCalendar, Namespace: cmd.Calendars[i].Namespace, Name: cmd.Calendars[i].Name})
	}
	for i := range cmd.Defaults {
		all = append(all, model.DeclaredResult{Kind: model.DeclaredDefaults, Namespace: cmd.Defaults[i].Namespace})
	}
	return all
}

// putDefaults replaces those of a namespace. Empty ones have no row.
func putDefaults(c *change, row *model.NamespaceDefaults, r *model.DeclaredResult) error {
	if errs := row.Sample().ValidateLogged(false, c.checkName); len(errs) > 0 {
		return fmt.Errorf("%s: %w", r, errs[0])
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
		return nil, fmt.Errorf("calendar %s: %w", cmd.Calendar, model.ErrNotFound)
	}
	var users []string
	for version := range c.JobsOfCalendar(cmd.Calendar) {
		users = append(users, version.Name)
	}
	if len(users) > 0 {
		return nil, fmt.Errorf("%w: calendar %s is named by the jobs %s: change or delete them first", model.ErrConflict, cmd.Calendar, few(users))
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
		for job := range scan[model.Job](v, tableJobs, indexID, rowkey.Text(key.Namespace)) {
			version := v.Version(job.Key(), job.Version)
			if !job.Deleting && version.Mentions(key.Name+".") && slices.ContainsFunc(version.Spec().Schedules, names) && !yield(version) {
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

package model

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
)

// Takes is the set of references that the value of an attribute may contain.
type Takes uint8

// Sets of references.
const (
	// TakesReferences allows references to the run.
	TakesReferences Takes = 1
	// TakesSecrets allows references to secrets too.
	TakesSecrets = 2 | TakesReferences
)

// Has reports whether the set includes another.
func (t Takes) Has(other Takes) bool { return t&other == other }

// TaskAttribute describes an attribute of a task.
type TaskAttribute struct {
	// Name is the name in a job file. It occurs twice in the table if two drivers store it in different fields.
	Name string
	// Feature is the log format that a task needs if it sets the attribute. It is 0 for the base format.
	Feature Feature
	// Takes is the set of references that the value may contain.
	Takes Takes
	// Max is the largest value of a number or a size.
	Max int64
	// Drivers lists the drivers that accept the attribute. It is nil if the attribute belongs to no particular driver.
	Drivers []string

	// textOrder is the position in [Task.Texts] of an attribute that takes references. The expressions of a stored task
	// are numbered in this order, so a new attribute must come last.
	textOrder int
	// field returns a pointer to the attribute's field. The task must have the part that contains the field.
	field func(*Task) any
	// part is nil if the field is in the Task itself.
	part *taskPart
}

// taskPart is an optional struct of a task that holds the attributes of a driver.
type taskPart struct {
	exists func(*Task) bool
	// renew replaces the struct with a copy, or creates it if the task has none.
	renew func(*Task)
}

var (
	inContainer = &taskPart{func(t *Task) bool { return t.Container != nil }, func(t *Task) { t.Container = new(*cmp.Or(t.Container, &Container{})) }}
	inHTTP      = &taskPart{func(t *Task) bool { return t.HTTP != nil }, func(t *Task) { t.HTTP = new(*cmp.Or(t.HTTP, &HTTPCall{})) }}
	inHandler   = &taskPart{func(t *Task) bool { return t.Handler != nil }, func(t *Task) { t.Handler = new(*cmp.Or(t.Handler, &Handler{})) }}
	inOther     = &taskPart{func(t *Task) bool { return t.Other != nil }, func(t *Task) { t.Other = new(*cmp.Or(t.Other, &OtherJob{})) }}
)

// onlyFor restricts attributes to some drivers, and sets the part that contains their fields.
func onlyFor(drivers []string, part *taskPart, attributes []TaskAttribute) []TaskAttribute {
	for i := range attributes {
		attributes[i].Drivers, attributes[i].part = drivers, part
	}
	return attributes
}

// lastHandCheckedFormat is the last log format whose task attributes have their own entries in specFeatures and their own
// validation. Apply's results depend on those, so they remain. Later attributes are checked according to their rows.
const lastHandCheckedFormat = 11

// Subsets of taskAttributes.
var (
	driverAttributes     = attributesWhere(func(a *TaskAttribute) bool { return a.Drivers != nil })
	rowCheckedAttributes = attributesWhere(func(a *TaskAttribute) bool { return !a.Feature.InFormat(lastHandCheckedFormat) })
	textAttributes       = slices.SortedFunc(slices.Values(attributesWhere(func(a *TaskAttribute) bool { return a.Takes != 0 })),
		func(a, b *TaskAttribute) int { return a.textOrder - b.textOrder })
)

func attributesWhere(keep func(*TaskAttribute) bool) (found []*TaskAttribute) {
	for i := range taskAttributes {
		if a := &taskAttributes[i]; keep(a) {
			found = append(found, a)
		}
	}
	return found
}

// TaskAttributes returns the attributes of a task, in the order in which they are printed. The caller must not modify
// the result.
func TaskAttributes() []TaskAttribute { return taskAttributes }

// TaskTexts returns the names of a task's attributes that take a set of references.
func TaskTexts(takes Takes) (names []string) {
	for _, a := range textAttributes {
		if a.Takes.Has(takes) && !slices.Contains(names, a.Name) {
			names = append(names, a.Name)
		}
	}
	return names
}

// AppliesTo reports whether the task's driver accepts the attribute.
func (a *TaskAttribute) AppliesTo(t *Task) bool {
	return a.Drivers == nil || slices.Contains(a.Drivers, t.DriverName())
}

// Field returns a pointer to the attribute's field in a task, or nil if the task lacks the struct that contains it.
func (a *TaskAttribute) Field(t *Task) any {
	if a.part != nil && !a.part.exists(t) {
		return nil
	}
	return a.field(t)
}

// MakeField is like Field, but first creates the struct that contains the field if necessary.
func (a *TaskAttribute) MakeField(t *Task) any {
	if a.Field(t) == nil {
		a.part.renew(t)
	}
	return a.field(t)
}

// IsSet reports whether the attribute has a value in a task. An empty list or map is not a value.
func (a *TaskAttribute) IsSet(t *Task) bool {
	switch field := a.Field(t).(type) {
	case *string:
		return *field != ""
	case *bool:
		return *field
	case *Duration:
		return *field != 0
	case *int:
		return *field != 0
	case *int64:
		return *field != 0
	case *float64:
		return *field != 0
	case *[]string:
		return len(*field) > 0
	case *map[string]string:
		return len(*field) > 0
	case *[]PoolUse:
		return len(*field) > 0
	}
	return false
}

// Problem returns the error message for a task that sets a driver's attribute of this name, or "" if its driver accepts
// the name.
func (a *TaskAttribute) Problem(t *Task) string {
	var names []string
	for _, other := range driverAttributes {
		if other.Name == a.Name {
			names = append(names, other.Drivers...)
		}
	}
	if slices.Contains(names, t.DriverName()) {
		return ""
	}
	slices.Sort(names)
	return fmt.Sprintf(`%q needs driver = "%s"`, a.Name, strings.Join(names, `" or "`))
}

// setsAttribute returns a function that reports whether a task of a job sets one of the named attributes.
func setsAttribute(names ...string) func(*JobSpec) bool {
	named := attributesWhere(func(a *TaskAttribute) bool { return slices.Contains(names, a.Name) })
	return func(s *JobSpec) bool {
		return slices.ContainsFunc(named, func(a *TaskAttribute) bool { return s.anyTask(a.IsSet) })
	}
}

// taskAttribute checks that a number or a duration is within its range, and that a word is one of its choices.
func (v *validator) taskAttribute(path string, a *TaskAttribute, t *Task) {
	if !a.IsSet(t) {
		return
	}
	path += " " + a.Name
	switch field := a.Field(t).(type) {
	case *Duration:
		v.duration(path, *field)
	case *int:
		v.between(path, int64(*field), 0, a.Max)
	case *int64:
		v.between(path, *field, 0, a.Max)
	case *float64:
		if math.IsNaN(*field) || *field < 0 || *field > float64(a.Max) {
			v.add(path, "%v is outside 0 to %d", *field, a.Max)
		}
	case *string:
		if choices[a.Name] != nil {
			v.choice(path, *field)
		}
	}
}

// otherDrivers refuses the attributes that belong to other drivers than the task's.
func (v *validator) otherDrivers(path string, t *Task) {
	for _, a := range driverAttributes {
		if a.IsSet(t) && !a.AppliesTo(t) && a.Problem(t) != "" {
			v.addTitled("Wrong attribute", path+" "+a.Name, 0, "%s", a.Problem(t))
			return
		}
	}
	// In JSON, the object that holds the attributes of another driver can also be empty.
	switch d := t.DriverKind(); {
	case t.HTTP != nil && !d.Request, t.Container != nil && !d.Image, t.usesHandler() && !d.Handler, t.Other != nil && !t.CallsJob() && !t.AwaitsRun():
		v.add(path+" driver", "one of http, container, handler, per_executor and other does not belong to the %s driver: remove it", d.Name)
	}
}

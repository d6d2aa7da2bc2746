package model

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// Takes is a set of the forms that the value of an attribute may have, in addition to a plain value of its type.
type Takes uint8

// Forms of values.
const (
	// TakesReferences allows references to the run. Task.mapTexts must list the attribute.
	TakesReferences Takes = 1
	// TakesSecrets allows references to secrets too.
	TakesSecrets = 2 | TakesReferences
	// TakesSingleValue allows a single string in place of a list.
	TakesSingleValue Takes = 4
)

// Has reports whether the set includes a form.
func (t Takes) Has(form Takes) bool { return t&form == form }

// attribute is an attribute in the table of drivers.
type attribute struct {
	// Name is the name in a job file.
	Name string
	// field is the path of the field in Task, whose type is bool, string, []string or map[string]string.
	field string
	Takes Takes
}

// DriverAttribute is an attribute of a task that only some drivers accept.
type DriverAttribute struct {
	attribute
	drivers []string
	index   []int // the field's path for package reflect
}

var driverAttributes = func() (all []DriverAttribute) {
	for _, d := range drivers {
		for _, a := range d.attributes {
			if i := slices.IndexFunc(all, func(known DriverAttribute) bool { return known.attribute == a }); i >= 0 {
				all[i].drivers = append(all[i].drivers, d.Name)
				continue
			}
			outer, inner, nested := strings.Cut(a.field, ".")
			field, _ := reflect.TypeFor[Task]().FieldByName(outer) // a test checks the paths
			index := field.Index
			if nested {
				field, _ = field.Type.Elem().FieldByName(inner)
				index = slices.Concat(index, field.Index)
			}
			all = append(all, DriverAttribute{a, []string{d.Name}, index})
		}
	}
	return all
}()

// DriverAttributes returns the attributes of all drivers. A name occurs twice if two drivers store it in different
// fields. The caller must not modify the result.
func DriverAttributes() []DriverAttribute { return driverAttributes }

// AppliesTo reports whether the task's driver has the attribute.
func (a *DriverAttribute) AppliesTo(t *Task) bool { return slices.Contains(a.drivers, t.DriverName()) }

// Value returns the attribute's value in a task, or nil if it is empty.
func (a *DriverAttribute) Value(t *Task) any {
	v := reflect.ValueOf(t).Elem().Field(a.index[0])
	if v.Kind() == reflect.Pointer && !v.IsNil() {
		v = v.Elem().Field(a.index[1])
	}
	if v.IsZero() || v.Kind() != reflect.Bool && v.Len() == 0 {
		return nil
	}
	return v.Interface()
}

// Field returns a pointer to the attribute's field in a task. It allocates the struct that holds the field if necessary.
func (a *DriverAttribute) Field(t *Task) any {
	task := reflect.ValueOf(t).Elem()
	if outer := task.Field(a.index[0]); outer.Kind() == reflect.Pointer && outer.IsNil() {
		outer.Set(reflect.New(outer.Type().Elem()))
	}
	return task.FieldByIndex(a.index).Addr().Interface()
}

// Problem returns the error message for a task that sets an attribute of this name, or "" if its driver accepts the name.
func (a *DriverAttribute) Problem(t *Task) string {
	var names []string
	for _, other := range driverAttributes {
		if other.Name == a.Name {
			names = append(names, other.drivers...)
		}
	}
	if slices.Contains(names, t.DriverName()) {
		return ""
	}
	slices.Sort(names)
	return fmt.Sprintf(`%q needs driver = "%s"`, a.Name, strings.Join(names, `" or "`))
}

// commonTexts lists the attributes that take references and do not belong to particular drivers.
var commonTexts = []attribute{
	{"command", "Command", TakesReferences}, {"args", "Args", TakesReferences}, {"env", "Env", TakesSecrets},
	{"dir", "Dir", TakesReferences}, {"when", "When", TakesReferences},
}

// TaskAttributes returns the names of a task's attributes that take a form of values.
func TaskAttributes(form Takes) (names []string) {
	all := slices.Clone(commonTexts)
	for i := range drivers {
		all = append(all, drivers[i].attributes...)
	}
	for _, a := range all {
		if a.Takes.Has(form) && !slices.Contains(names, a.Name) {
			names = append(names, a.Name)
		}
	}
	return names
}

// otherDrivers refuses the attributes that belong to other drivers than the task's.
func (v *validator) otherDrivers(path string, t *Task) {
	for i := range driverAttributes {
		if a := &driverAttributes[i]; !a.AppliesTo(t) && a.Value(t) != nil && a.Problem(t) != "" {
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

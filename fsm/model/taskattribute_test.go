package model

import (
	"reflect"
	"slices"
	"strings"
	"testing"
)

// taskWith returns a task that sets only the given attribute.
func taskWith(a *TaskAttribute, driver string) *Task {
	task := &Task{Driver: driver}
	switch field := reflect.ValueOf(a.MakeField(task)).Elem(); {
	case field.Kind() == reflect.Bool:
		field.SetBool(true)
	case field.CanInt(), field.CanFloat():
		field.Set(reflect.ValueOf(1).Convert(field.Type()))
	default:
		fillStrings(field)
	}
	return task
}

func TestEveryFieldOfATaskIsAnAttributeOrABlock(t *testing.T) {
	others := strings.Fields("Name Retry NoRunIfStopped Shards Exprs Poll ExitCodes Files Constraints Affinities Spreads")
	var task Task
	listed := map[any]bool{}
	for _, a := range taskAttributes {
		listed[a.MakeField(&task)] = true
	}
	if len(listed) != len(taskAttributes) {
		t.Error("two attributes have the same field")
	}
	var check func(reflect.Value)
	check = func(v reflect.Value) {
		for field, value := range v.Fields() {
			switch {
			case slices.Contains(others, field.Name), listed[value.Addr().Interface()]:
			case reflect.Indirect(value).Kind() == reflect.Struct:
				check(reflect.Indirect(value))
			default:
				t.Errorf("%s.%s needs a row in taskAttributes", v.Type().Name(), field.Name)
			}
		}
	}
	check(reflect.ValueOf(&task).Elem())
}

func TestAttributesNeedTheirFormats(t *testing.T) {
	for _, a := range taskAttributes {
		task := taskWith(&a, "")
		if !a.IsSet(task) || a.IsSet(&Task{}) {
			t.Errorf("IsSet does not support the type of %s", a.Name)
		}
		spec := JobSpec{Tasks: []Task{{}, *task}}
		if got, want := spec.Format(), max(a.Feature.Format(), BaseFormat); got != want || got > Format {
			t.Errorf("%s needs format %d, but its row says %d, and the newest format is %d", a.Name, got, want, Format)
		}
	}
}

// The test uses released attributes, whose rows have the same form as those that are checked this way.
func TestChecksFollowFromARow(t *testing.T) {
	for name, task := range map[string]Task{
		"idle_timeout": {IdleTimeout: -1}, "weight": {Weight: MaxWeight + 1}, "output_limit": {OutputLimit: -1}, "cpu": {CPU: MaxCPU + 1}, "on_idle": {OnIdle: "x"},
	} {
		a := attributesWhere(func(a *TaskAttribute) bool { return a.Name == name })[0]
		var v validator
		v.taskAttribute("task", a, &Task{})
		if v.taskAttribute("task", a, &task); len(v.errs) != 1 || v.errs[0].Path != "task "+name {
			t.Errorf("%s: got the errors %v, want one", name, v.errs)
		}
		if usedBy := setsAttribute(name); !usedBy(&JobSpec{Tasks: []Task{{}, task}}) || usedBy(&JobSpec{Tasks: []Task{{}}}) {
			t.Errorf("the use of %s is not detected", name)
		}
	}
}

// A change of this order would renumber the expressions of a job that is applied again.
func TestTextsKeepTheirOrder(t *testing.T) {
	const want = "command args env dir image volumes url query headers body params when message params time "
	var task Task
	fillStrings(reflect.ValueOf(&task).Elem())
	var got string
	for name := range task.Texts() {
		got += name + " "
	}
	if !strings.HasPrefix(got, want) {
		t.Errorf("got %q, want it to begin with %q", got, want)
	}
}

func TestMapTextsLeavesTheOriginalUnchanged(t *testing.T) {
	var task Task
	fillStrings(reflect.ValueOf(&task).Elem())
	mapped, _ := task.MapTexts(func(string, string) (string, error) { return "new", nil })
	for want, task := range map[string]*Task{param: &task, "new": mapped} {
		for name, text := range task.Texts() {
			if text != want {
				t.Errorf("%s is %q, want %q", name, text, want)
			}
		}
	}
}

// TestAttributesOfOtherDriversAreRefused also pins the rule for Apply, which must not change.
func TestAttributesOfOtherDriversAreRefused(t *testing.T) {
	for _, a := range driverAttributes {
		for _, driver := range Drivers() {
			task, v := taskWith(a, driver), validator{}
			if v.otherDrivers("task", task); (len(v.errs) == 0) != a.AppliesTo(task) {
				t.Errorf("%s with the driver %s: errors %v", a.Name, driver, v.errs)
			}
		}
	}
	for _, task := range []Task{{HTTP: &HTTPCall{}}, {Container: &Container{}}, {Handler: &Handler{}}, {Other: &OtherJob{}}} {
		var v validator
		v.otherDrivers("task", &task)
		if len(v.errs) == 0 {
			t.Errorf("an empty object is accepted: %+v", task)
		}
	}
}

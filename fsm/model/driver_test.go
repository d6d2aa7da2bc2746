package model

import (
	"maps"
	"reflect"
	"slices"
	"testing"
)

func TestTableOfDriversListsTheExpandedAttributes(t *testing.T) {
	var task Task
	fillStrings(reflect.ValueOf(&task).Elem())
	expanded, listed := slices.Sorted(maps.Keys(maps.Collect(task.Texts()))), slices.Sorted(slices.Values(TaskAttributes(TakesReferences)))
	if !slices.Equal(expanded, listed) {
		t.Errorf("Task.mapTexts expands %v, but the table lists %v", expanded, listed)
	}
}

// TestAttributesOfOtherDriversAreRefused also pins the rule for Apply, which must not change.
func TestAttributesOfOtherDriversAreRefused(t *testing.T) {
	for _, a := range DriverAttributes() {
		for _, driver := range Drivers() {
			task, v := Task{Driver: driver}, validator{}
			fillStrings(reflect.ValueOf(a.Field(&task)).Elem())
			if flag, ok := a.Field(&task).(*bool); ok {
				*flag = true
			}
			v.otherDrivers("task", &task)
			if a.Value(&task) == nil || (len(v.errs) == 0) != a.AppliesTo(&task) {
				t.Errorf("%s with the driver %s: value %v, errors %v", a.field, driver, a.Value(&task), v.errs)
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

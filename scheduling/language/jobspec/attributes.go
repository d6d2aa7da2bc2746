package jobspec

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/joblang"
)

// attributes reads the attributes of a task, except those that decodePipeline and inherit read.
func (f *taskBlock) attributes(name string) model.Task {
	task := model.Task{Name: name}
	for _, a := range model.TaskAttributes() {
		switch a.Name {
		case "driver", "when", "workspace", "copy_output":
		case "memory":
			task.Memory = f.memory()
		case "pools":
			task.Pools = f.poolUses()
		default:
			if a.Drivers == nil && f.has(a.Name) {
				f.decodeAttribute(&a, &task)
			}
		}
	}
	if task.RunIf == model.RunIfAllDone && !task.RunIfStopped && !f.failed["run_if_stopped"] {
		_, task.NoRunIfStopped = f.value("run_if_stopped")
	}
	f.decodeDriver(&task)
	if f.failed["idle_timeout"] {
		f.fail("on_idle") // it is not missing
	}
	return task
}

// decodeDriver reads the driver and its attributes, and reports the attributes of other drivers.
func (f *taskBlock) decodeDriver(task *model.Task) {
	if f.text("driver") == model.DriverDocker { // validation explains the alternatives
		task.Driver = model.DriverDocker
		return
	}
	if !f.failed["driver"] {
		task.Driver = cmp.Or(f.word("driver"), model.DefaultDriver)
	}
	known := !f.failed["driver"]
	for _, a := range model.TaskAttributes() {
		switch {
		case !known || a.Drivers == nil || !f.has(a.Name) || f.failed[a.Name]:
		case a.AppliesTo(task):
			f.decodeAttribute(&a, task)
		case a.Problem(task) != "":
			f.errorf(a.Name, "Wrong attribute", "%s.", a.Problem(task))
			f.fail("driver")
		}
	}
	if f.failed["driver"] { // the attributes that the task needs are then unknown
		f.fail("command", "args", "url", "image")
	}
}

func (f *taskBlock) decodeAttribute(a *model.TaskAttribute, task *model.Task) {
	field := a.MakeField(task)
	if word, ok := field.(*string); ok && f.lang.Child(a.Name).Values != nil {
		*word = f.word(a.Name)
	} else {
		f.decodeField(a.Name, field, a.Max)
	}
}

// decodeField reads an attribute into the field that the pointer refers to. limit is the maximum of a number or a size.
func (f *fields) decodeField(name string, pointer any, limit int64) {
	switch field := pointer.(type) {
	case *string:
		*field = f.text(name)
	case *bool:
		*field = f.flag(name)
	case *model.Duration:
		*field = f.duration(name)
	case *int:
		*field = int(f.count(name, limit))
	case *int64:
		*field = f.size(name, limit)
	case *float64:
		*field = f.amount(name, float64(limit))
	case *map[string]string:
		*field = f.mergedTable(name)
	case *[]string:
		if entry := f.lang.Child(name); entry.Type == joblang.OneOrList {
			*field = f.textOrTexts(name)
		} else {
			*field = f.texts(name, entry.Values == nil && entry.NamesBlock == "") // words and names are never numbers
		}
	}
}

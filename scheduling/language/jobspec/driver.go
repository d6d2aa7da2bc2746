package jobspec

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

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
	for _, a := range model.DriverAttributes() {
		switch {
		case !known || !f.has(a.Name) || f.failed[a.Name]:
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

func (f *taskBlock) decodeAttribute(a *model.DriverAttribute, task *model.Task) {
	switch field := a.Field(task).(type) {
	case *bool:
		*field = f.flag(a.Name)
	case *map[string]string:
		*field = f.mergedTable(a.Name)
	case *[]string:
		if a.Takes.Has(model.TakesSingleValue) {
			*field = f.textOrTexts(a.Name)
		} else {
			*field = f.texts(a.Name, true)
		}
	case *string:
		if f.lang.Child(a.Name).Values != nil {
			*field = f.word(a.Name)
		} else {
			*field = f.text(a.Name)
		}
	}
}

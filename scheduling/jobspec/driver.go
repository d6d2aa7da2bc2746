package jobspec

import (
	"cmp"
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/model"
)

// withDriverAttributes adds the attributes of all drivers to a schema.
func withDriverAttributes(schema []hcl.AttributeSchema) []hcl.AttributeSchema {
	for _, a := range model.DriverAttributes() {
		if attribute := (hcl.AttributeSchema{Name: a.Name}); !slices.Contains(schema, attribute) {
			schema = append(schema, attribute)
		}
	}
	return schema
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
	case *map[string]string:
		*field = f.table(a.Name)
	case *[]string:
		if a.Takes.Has(model.TakesSingleValue) {
			*field = f.textOrTexts(a.Name)
		} else {
			*field = f.texts(a.Name, true)
		}
	case *string:
		switch {
		case a.Name == "routing":
			*field = f.word(a.Name, model.RoutingBroadcast)
		case model.Choices(a.Name) != nil:
			*field = f.word(a.Name)
		default:
			*field = f.text(a.Name)
		}
	}
}

package jobspec

import (
	"slices"

	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/fsm/model"
)

// containerAttributes are those of the podman driver.
var containerAttributes = []string{"image", "container_user", "volumes", "network", "pull"}

// container reads what the podman driver runs; nil without any of its attributes.
func (f *taskBlock) container() *model.Container {
	if !slices.ContainsFunc(containerAttributes, f.has) {
		return nil
	}
	return &model.Container{
		Image:   f.text("image"),
		User:    f.text("container_user"),
		Volumes: f.texts("volumes", true),
		Network: f.text("network"),
		Pull:    f.word("pull"),
	}
}

// driver reads the name of the driver; empty if there is none, or a wrong one.
func (f *taskBlock) driver() string {
	if v, ok := f.value("driver"); ok && v.RawEquals(cty.StringVal(model.DriverDocker)) {
		f.errorf("driver", "No docker driver", "%s", sentence(model.NoDocker))
		return ""
	}
	return f.word("driver")
}

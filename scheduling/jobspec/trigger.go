package jobspec

import (
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/model"
)

var triggerSchema = &hcl.BodySchema{Attributes: []hcl.AttributeSchema{{Name: "path"}, {Name: "delay"}, {Name: "params"}}}

var triggerKinds = []string{model.TriggerBoot, model.TriggerPath, model.TriggerCall}

func (j *jobBlock) decodeTrigger(block *hcl.Block) {
	f := j.child(block, triggerSchema)
	t := model.Trigger{Kind: block.Labels[0], Path: f.text("path"), Delay: f.duration("delay"), Params: f.texts("params", false)}
	switch {
	case !slices.Contains(triggerKinds, t.Kind):
		f.errorAt("", block.DefRange, "Unknown kind of trigger", `There is no trigger %q.%s The kinds are "boot", "path" and "call".`, t.Kind, suggest(t.Kind, triggerKinds))
		return
	case f.failed[""]: // what it lacks may be among what HCL refused
		f.fail("path")
		f.fail("params")
	case t.Kind == model.TriggerPath && !f.has("path"):
		f.errorAt("path", f.header, "Missing path", `A "path" trigger needs the path to watch: path = "/srv/inbox/*.csv".`)
	}
	j.spec.Triggers = append(j.spec.Triggers, t)
	j.triggers = append(j.triggers, f)
}

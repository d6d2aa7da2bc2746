package jobspec

import (
	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/model"
)

func (j *jobBlock) decodeTrigger(block *hcl.Block) {
	f := j.child(block)
	f.refs = newSecretRefs([]string{"secret"})
	t := model.Trigger{Kind: block.Labels[0], Path: f.text("path"), Delay: f.duration("delay"), Params: f.texts("params", false), Secret: f.text("secret")}
	t.Events = f.texts("events", false)
	f.failIfIncomplete("path", "params", "delay", "secret", "events")
	j.spec.Triggers = append(j.spec.Triggers, t)
	j.triggers = append(j.triggers, f)
}

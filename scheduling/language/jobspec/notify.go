package jobspec

import (
	"fmt"

	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/model"
)

// decodeNotify reads a notify block of the job, or of a task with its fields and name.
func (j *jobBlock) decodeNotify(parent *fields, block *hcl.Block, task string) {
	n, f := decodeNotify(parent, block)
	n.Task = task
	j.spec.Notify = append(j.spec.Notify, n)
	j.notify = append(j.notify, f)
}

// decodeNotify reads a notify block of a job or of defaults.
func decodeNotify(parent *fields, block *hcl.Block) (model.Notify, *fields) {
	f := parent.child(block)
	f.refs = newSecretRefs(model.NotifySecretAttributes())
	if block.Labels[0] == model.NotifyJob {
		f.refs = &runRefs{texts: []string{"params"}, onlyPlain: true, escape: model.EscapeText}
	}
	n := model.Notify{
		Kind:       block.Labels[0],
		On:         f.texts("on", false),
		Timeout:    f.duration("timeout"),
		URL:        f.text("url"),
		Secret:     model.Secret(f.text("secret")),
		SecretFile: f.text("secret_file"),
		Command:    f.text("command"),
		Args:       f.texts("args", true),
		Env:        f.table("env"),
		User:       f.text("user"),
		Job:        f.text("job"),
		Params:     f.table("params"),
		ParamsFrom: f.text("params_from"),
	}
	if f.failed[""] { // what it lacks may be among what HCL refused
		for _, attribute := range f.lang.Children {
			f.fail(attribute.Name)
		}
	}
	f.checkSecret(n.Secret)
	return n, f
}

// checkSecret refuses an empty secret: whoever wrote it believes that the requests
// are signed.
func (f *fields) checkSecret(secret model.Secret) {
	if secret != "" || f.failed["secret"] {
		return
	}
	if _, given := f.value("secret"); given {
		f.errorf("secret", invalidValue, "secret is empty. Set a secret, or omit the attribute to send unsigned requests.")
	}
}

// notifyPath is how validation names the block i.
func notifyPath(i int) string { return fmt.Sprintf("notify[%d]", i) }

package jobspec

import (
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/model"
)

var notifySchema = &hcl.BodySchema{
	Attributes: []hcl.AttributeSchema{
		{Name: "on"}, {Name: "timeout"},
		{Name: "url"}, {Name: "secret"}, {Name: "secret_file"},
		{Name: "command"}, {Name: "args"}, {Name: "env"}, {Name: "user"},
		{Name: "job"}, {Name: "params"}, {Name: "params_from"},
	},
}

// notifyAttributes are those that only one kind of notify block has.
var notifyAttributes = map[string][]string{
	model.NotifyWebhook: {"url", "secret", "secret_file"},
	model.NotifyExec:    {"command", "args", "env", "user"},
	model.NotifyJob:     {"job", "params", "params_from"},
}

// decodeNotify reads a notify block of the job, or of a task with its fields and name.
func (j *jobBlock) decodeNotify(parent *fields, block *hcl.Block, task string) {
	n, f := decodeNotify(parent, block)
	n.Task = task
	if j.failed["expected_duration"] {
		f.fail("on") // there is one
	}
	j.spec.Notify = append(j.spec.Notify, n)
	j.notify = append(j.notify, f)
}

// checkSlowEvents reports the notify blocks that ask for the event slow in a job that cannot cause it. It is called
// after the tasks have been decoded.
func (j *jobBlock) checkSlowEvents() {
	unknown := slices.ContainsFunc(j.tasks, func(t *taskBlock) bool { return t.failed["on_idle"] })
	if j.has("expected_duration") || j.spec.CanBeSlow() {
		return
	}
	for i, f := range j.notify {
		switch n := &j.spec.Notify[i]; {
		case n.Task != "" || !slices.Contains(n.On, model.EventSlow):
		case unknown:
			f.fail("on")
		default:
			f.errorAt("on", f.element("on", slices.Index(n.On, model.EventSlow)), "Missing expectation",
				`A run can be slow only if the job has an expected_duration, or a task with idle_timeout and on_idle = "alert".`)
		}
	}
}

// decodeNotify reads a notify block of a job or of defaults.
func decodeNotify(parent *fields, block *hcl.Block) (model.Notify, *fields) {
	f := parent.child(block, notifySchema)
	if f.refs = newSecretRefs(notifySecret); block.Labels[0] == model.NotifyJob {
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
		for _, attribute := range notifySchema.Attributes {
			f.fail(attribute.Name)
		}
	}
	f.checkKind(n.Kind, block)
	f.checkSecret(n.Secret)
	f.checkEvents(n.On)
	return n, f
}

// checkKind reports an unknown kind, and attributes that belong to another one.
func (f *fields) checkKind(kind string, block *hcl.Block) {
	if notifyAttributes[kind] == nil {
		at := block.DefRange
		if len(block.LabelRanges) > 0 {
			at = block.LabelRanges[0]
		}
		hint := ""
		if model.ReceiverKindOf(kind).Name != "" {
			hint = fmt.Sprintf(` Or declare a receiver beside the jobs: receiver %q "NAME" { … }.`, kind)
		}
		f.errorAt("", at, "Unknown kind of notification", "There is no notify %q: use notify %q, %q or %q.%s", kind, model.NotifyWebhook, model.NotifyExec, model.NotifyJob, hint)
		return
	}
	for other, names := range notifyAttributes {
		for _, name := range names {
			if other != kind && f.has(name) {
				f.fail("")
				f.errorf(name, "Wrong attribute", "%q belongs to notify %q. A notify %q block accepts %s.", name, other, kind, strings.Join(append([]string{"on", "timeout"}, notifyAttributes[kind]...), ", "))
			}
		}
	}
}

// checkSecret refuses an empty secret: whoever wrote it believes that the requests
// are signed.
func (f *fields) checkSecret(secret model.Secret) {
	if secret != "" || f.failed["secret"] || !f.has("secret") {
		return
	}
	if _, given := f.value("secret"); given {
		f.errorf("secret", invalidValue, "secret is empty. Set a secret, or omit the attribute to send unsigned requests.")
	}
}

// checkEvents reports each event that is unknown or stands twice at its place in
// the list.
func (f *fields) checkEvents(on []string) {
	seen := map[string]bool{}
	for i, event := range on {
		at := f.element("on", i)
		switch {
		case !slices.Contains(model.EventNames, event) && slices.Contains(slices.Concat(model.JobEvents(), model.ClusterEvents()), event):
			f.errorAt("on", at, "Unknown event", `Only receivers get %q. Declare one beside the jobs: receiver "webhook" "NAME" { url = … }.`, event)
		case !slices.Contains(model.EventNames, event):
			f.errorAt("on", at, "Unknown event", "There is no event %q.%s The events are: %s.", event, suggest(event, model.EventNames), strings.Join(model.EventNames, ", "))
		case seen[event]:
			f.errorAt("on", at, "Duplicate event", "The list already names %q.", event)
		}
		seen[event] = true
	}
	if f.ok() && !f.has("on") {
		f.errorAt("on", f.header, "Missing events", "A notify block must list its events, as in on = [%q]. The events are: %s.", model.EventFailure, strings.Join(model.EventNames, ", "))
	}
}

// notifyPath is how validation names the block i.
func notifyPath(i int) string { return fmt.Sprintf("notify[%d]", i) }

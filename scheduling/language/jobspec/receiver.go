package jobspec

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/notifier/send"
)

// Blocks of a file that declare a receiver.
const receiverBlock, heartbeatBlock = "receiver", "heartbeat"

// CheckReceiver returns all errors in a completed receiver, including those in its time zones, template and addresses.
// It makes no network requests.
func CheckReceiver(spec *model.ReceiverSpec) []*model.FieldError {
	broken := spec.Validate()
	if len(broken) > 0 {
		return broken
	}
	broken = checkZone("timezone", spec.Timezone)
	for i, q := range spec.Quiet {
		broken = append(broken, checkZone(fmt.Sprintf("quiet[%d] timezone", i), q.Timezone)...)
	}
	if attribute, err := send.Check(spec); err != nil {
		broken = append(broken, &model.FieldError{Path: attribute, Message: err.Error()})
	}
	return broken
}

// receiver reads a receiver or a heartbeat block of a file.
func (d *decoder) receiver(file *fields, block *hcl.Block) {
	f := file.child(block)
	f.refs = newSecretRefs(model.ReceiverSecretAttributes())
	spec := f.receiverAttributes()
	spec.Kind = block.Labels[0]
	if block.Type == heartbeatBlock {
		spec.Name, spec.Every = model.HeartbeatName, cmp.Or(spec.Every, model.DefaultHeartbeatEvery)
	} else {
		spec.Name = block.Labels[1]
	}
	owners := map[string]*fields{}
	for i, inner := range f.blocks {
		q := f.child(inner)
		spec.Quiet = append(spec.Quiet, model.QuietHours{From: q.text("from"), To: q.text("to"), Days: q.weekdays("days"), Timezone: q.text("timezone")})
		owners[fmt.Sprintf("quiet[%d]", i)] = q
	}
	f.checkSecret(spec.Secret)
	spec.Complete(d.namespace)
	for _, e := range CheckReceiver(spec.WithoutMasks()) {
		f.reportReceiver(block, owners, e)
	}
	d.addReceiver(&spec, block.DefRange)
}

func (f *fields) receiverAttributes() model.ReceiverSpec {
	var spec model.ReceiverSpec
	for _, a := range model.ReceiverAttributes() {
		f.decodeField(a.Name, a.Field(&spec), a.Max)
	}
	if spec.On == nil && !f.failed["on"] {
		if _, given := f.value("on"); given {
			spec.On = []string{} // none, and not the default
		}
	}
	return spec
}

// weekdays reads names of days, short or whole and in any case.
func (f *fields) weekdays(name string) []string {
	whole := []string{"sunday", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday"}
	days := f.texts(name, false)
	for i := range days {
		if days[i] = strings.ToLower(days[i]); slices.Contains(whole, days[i]) {
			days[i] = days[i][:3]
		}
	}
	return days
}

// reportReceiver reports a broken rule at its label, attribute or inner block, unless that was reported.
func (f *fields) reportReceiver(block *hcl.Block, inner map[string]*fields, e *model.FieldError) {
	owner, attribute := f, e.Path
	if path, rest, found := strings.Cut(e.Path, " "); found && inner[path] != nil {
		owner, attribute = inner[path], rest
	}
	switch {
	case attribute == "kind":
		others := slices.DeleteFunc(model.ReceiverKinds(), func(kind string) bool { return kind == block.Labels[0] })
		f.errorAt(attribute, block.LabelRanges[0], "Unknown kind of "+block.Type, "%s%s", sentence(e.Message), input.Suggest(block.Labels[0], others))
	case attribute == "name":
		f.errorAt(attribute, block.LabelRanges[len(block.LabelRanges)-1], "Invalid name", "%s", sentence(e.Message))
	case owner.failed[attribute], owner.failed[""] && !owner.has(attribute): // it may be among what HCL refused
	case attribute == "":
		owner.errorf(attribute, invalidValue, "%s", sentence(e.Message))
	default:
		owner.errorf(attribute, "Invalid "+block.Type, "%s: %s.", attribute, e.Message)
	}
}

// jsonReceiver checks a receiver as the API does and adds it.
func (d *decoder) jsonReceiver(spec *model.ReceiverSpec, at hcl.Range) {
	spec.Complete(d.namespace)
	for _, e := range CheckReceiver(spec.WithoutMasks()) {
		d.report.errorf(at, invalidValue, "Receiver %s: %s.", spec.Key(), e)
	}
	d.addReceiver(spec, at)
}

func (d *decoder) addReceiver(spec *model.ReceiverSpec, at hcl.Range) {
	if d.register(receiverBlock, spec.Key().String(), spec, model.MaxReceivers, at) {
		d.content.Receivers = append(d.content.Receivers, *spec)
	}
}

// decodeSubscription reads a receiver block of a job.
func (j *jobBlock) decodeSubscription(block *hcl.Block) {
	f := j.child(block)
	j.spec.Receivers = append(j.spec.Receivers, model.Subscription{
		Name: block.Labels[0], Add: f.textOrTexts("add"), Mute: f.textOrTexts("mute"), AfterFailures: int(f.count("after_failures", model.MaxAfterFailures)),
	})
	if f.ok() && len(f.attrs) == 0 { // a list that a variable leaves empty causes only a warning
		f.errorf("", "Empty receiver block", "%s", sentence(model.Subscription{}.Problem()))
	}
	j.receivers = append(j.receivers, f)
}

package joblang

import (
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestAttributesOfTheModelAreDescribed(t *testing.T) {
	for _, a := range model.TaskAttributes() {
		if e := Find("job.task." + a.Name); e == nil || (e.OnlyFor == nil) != (a.Drivers == nil) {
			t.Errorf("the attribute %s of a task is not described, or not with its drivers", a.Name)
		}
	}
	for _, kind := range model.ReceiverKinds() {
		for _, name := range model.ReceiverKindOf(kind).Attributes(false) {
			if named(Find("receiver").Accepted(kind), name) == nil {
				t.Errorf("the attribute %s of a %s receiver is not described", name, kind)
			}
		}
	}
}

// A name of another tool that is also a name of the same block, or that two entries share, would give no hint or an
// arbitrary one.
func TestOtherNamesAreUnambiguous(t *testing.T) {
	for _, e := range File().descendants() {
		if !strings.HasSuffix(e.Summary, ".") {
			t.Errorf("the summary of %s is not a sentence", e.Path())
		}
		for _, name := range e.OtherNames {
			if e.parent.Child(name) != nil || knownAs(e.parent.Children, name) != e || normalName(name) != name {
				t.Errorf("%s does not lead to %s", name, e.Path())
			}
		}
	}
}

func TestSearch(t *testing.T) {
	for query, want := range map[string]string{
		"retry":          "job.task.retry",
		"retry.backoff":  "job.task.retry.backoff",
		"trigger_rule":   "job.task.run_if",
		"workingDir":     "job.task.dir",
		"needs":          "job.after job.task.depends_on",
		"ackoff":         "",
		"job.task.retry": "job.task.retry",
	} {
		var paths []string
		for _, e := range Search(query) {
			paths = append(paths, e.Path())
		}
		if got := strings.Join(paths, " "); got != want {
			t.Errorf("%s: got %q, want %q", query, got, want)
		}
	}
}

func TestAdviceIsReachable(t *testing.T) {
	blocks := map[string]*Entry{"file": File()}
	for _, e := range slices.Backward(File().descendants()) {
		if e.IsBlock() && e.Name != "file" {
			blocks[e.Name] = e
		}
	}
	for _, a := range slices.Concat(structureAdvice, commandAdvice, timeAdvice, placeAdvice) {
		for blockType := range strings.FieldsSeq(a.blocks) {
			for name := range strings.FieldsSeq(a.names) {
				if block := blocks[blockType]; block == nil || block.Child(name) != nil || block.adviceFor(name) != a.text {
					t.Errorf("the advice about %s in a %s is never given", name, blockType)
				}
			}
		}
	}
}

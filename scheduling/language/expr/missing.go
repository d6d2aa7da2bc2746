package expr

import (
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Some references have no value in some runs or on some nodes. Empty text in their place would change the meaning of a
// command, as in "rm -rf cache/${node.labels.tenant}". An expression that tests such a reference, or gives it a default,
// reads it as empty. Everywhere else it is an error.

// whyMissing explains why a reference whose text is empty has no value. It returns "" if the empty text is its value.
func (e *Evaluator) whyMissing(name string) string {
	var why string
	task, isOutput := model.TaskReference(name)
	switch {
	case isOutput:
		why = "Task " + task + " has printed nothing, or has not succeeded"
	case strings.HasPrefix(name, "node.labels."):
		why = "The node has no such label"
	case name == "node.region", name == "node.zone":
		why = "The node has no " + strings.TrimPrefix(name, "node.")
	case name == "run.scheduled_at":
		why = "The run has no scheduled time, but every run has run.time"
	case name == "run.upstream_id":
		why = "No other run has started this run"
	case name == "run.upstream_day":
		why = `The run was not started by after_when = "same_day"`
	default:
		return ""
	}
	return fmt.Sprintf(`%s. To use a default in that case, write coalesce(%s, "DEFAULT")`, why, name)
}

// required returns the text of a reference that is no expression, or an error if it has no value.
func (e *Evaluator) required(name string) (string, error) {
	text, err := e.plain(name)
	if err != nil || text != "" {
		return text, err
	}
	if why := e.whyMissing(name); why != "" {
		return "", &Error{Source: name, Detail: why}
	}
	return "", nil
}

// nonEmpty is a call of coalesce whose default is a reference. Only a default that the author has written out may be empty.
type nonEmpty struct{ *hclsyntax.FunctionCallExpr }

func (n *nonEmpty) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	v, diags := n.FunctionCallExpr.Value(ctx)
	if !diags.HasErrors() && v.RawEquals(cty.StringVal("")) {
		return failure(`All arguments of coalesce are empty. To allow that, add "" as the last one.`)
	}
	return v, diags
}

// checkPresent returns an error if the current expression needs a reference that has no value.
func (e *Evaluator) checkPresent(name, text string) error {
	if text != "" || !slices.Contains(e.current.required, name) {
		return nil
	}
	if why := e.whyMissing(name); why != "" {
		return sentence(why)
	}
	return nil
}

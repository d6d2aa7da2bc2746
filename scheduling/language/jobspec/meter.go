package jobspec

import (
	"fmt"
	"time"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/rota-scheduler/rota/scheduling/language/expr"
)

// Limits of evaluation. A file of a few lines can describe loops within loops, or
// a text that doubles with every line; what it asks for is counted, and refused
// before it is done.
const (
	// maxWork bounds what all expressions of one call do, in units of four bytes
	// of text or some fifty nanoseconds: one or two seconds.
	maxWork = 24_000_000
	// maxTime also bounds them, because the libraries take far longer for some steps than those are charged. For
	// example, converting a fraction to a string takes 50 µs, and almost any operation may do that.
	maxTime = 10 * time.Second
	// prepareCost is what reading one part of an expression costs, stepCost what
	// evaluating it does, and nodeCost what an element of a value does.
	prepareCost = 2
	stepCost    = 10
	nodeCost    = 10
	// byteShift: a unit pays for four bytes of text.
	byteShift = 2

	// Calls look at all their arguments several times, and so do splats.
	callFactor  = 4
	splatFactor = 4
	// localFactor is charged for a local value of a file, because it stays in memory.
	localFactor = 8

	maxValueNodes = 100_000 // elements of one value, those within included
	maxValueBytes = 1 << 20 // text of one value
	maxKeyBytes   = 1024
)

var valueLimits = expr.Limits{Bytes: maxValueBytes, Nodes: maxValueNodes}

// abort ends an evaluation from within. The HCL library goes on with loops after
// an error, so that returning one would not stop them. Without diagnostics, what
// is wrong has been reported.
type abort struct{ diags hcl.Diagnostics }

// stop ends the evaluation with one problem.
func stop(at hcl.Range, summary, format string, args ...any) {
	panic(&abort{hcl.Diagnostics{{
		Severity: hcl.DiagError, Summary: summary, Detail: fmt.Sprintf(format, args...), Subject: at.Ptr(),
	}}})
}

// meter counts the work of one call.
type meter struct {
	limit     int
	spent     int
	exhausted bool // and reported

	// timeLeft is the rest of maxTime. deadline is when that time runs out, and is zero while the stopwatch is stopped.
	timeLeft time.Duration
	deadline time.Time
	now      func() time.Time
}

func newMeter(work int) *meter { return &meter{limit: work, timeLeft: maxTime, now: time.Now} }

// stopwatch counts the time until the returned function is called. Only evaluations and conversions are timed, so the
// size of the files does not matter. Calls may be nested.
func (m *meter) stopwatch() (stop func()) {
	if !m.deadline.IsZero() {
		return func() {}
	}
	m.deadline = m.now().Add(m.timeLeft)
	return func() { m.timeLeft, m.deadline = m.deadline.Sub(m.now()), time.Time{} }
}

func (m *meter) hasTimeLeft() bool {
	if m.deadline.IsZero() {
		return m.timeLeft > 0
	}
	return m.now().Before(m.deadline)
}

// spend counts work, and ends the evaluation when there has been too much.
func (m *meter) spend(units int, at hcl.Range) {
	m.spent += units
	switch {
	case m.exhausted:
		panic(&abort{})
	case m.spent <= m.limit && m.hasTimeLeft():
	case m.spent <= m.limit:
		m.exhausted = true
		stop(at, tooMuch, "The expressions of these files have taken more than %d seconds, which is the limit. "+
			"Look for loops that compare many numbers or convert them to strings, or apply fewer files at once.", maxTime/time.Second)
	default:
		m.exhausted = true
		stop(at, tooMuch, "The expressions of these files are too expensive to evaluate; the limit was reached here. "+
			"Look for nested loops and for values that grow with each step.")
	}
}

const tooMuch = "Too much to evaluate"

func costOf(size expr.Size) int { return size.Nodes*nodeCost + size.Bytes>>byteShift }

// weigh counts a value that came into being, factor times.
func (m *meter) weigh(v cty.Value, factor int, at hcl.Range) {
	size, problem := valueLimits.Measure(v)
	m.spend(factor*costOf(size)+size.Exponents*nodeCost, at)
	if problem != "" {
		stop(at, tooMuch, "%s", problem)
	}
}

// metered is a part of an expression that counts what it does.
type metered struct {
	hclsyntax.Expression
	meter *meter
	// made is 0 for a part of a value that was weighed before, and otherwise how
	// many times it counts.
	made int
	// number: the value is needed as a number, of which divisor may not be zero.
	number, divisor bool
	// key: the value is looked up in another.
	key bool
}

// Value evaluates the part. It ends the whole evaluation at the first error.
func (e *metered) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	e.meter.spend(stepCost, e.Range())
	v, diags := e.Expression.Value(ctx)
	if diags.HasErrors() {
		panic(&abort{diags})
	}
	if e.made > 0 {
		e.meter.weigh(v, e.made, e.Range())
	}
	if e.number {
		v = e.asNumber(v)
	}
	if e.key {
		checkKey(v, e.Range())
	}
	return v, diags
}

func checkKey(v cty.Value, at hcl.Range) {
	if v.Type() == cty.String && v.IsKnown() && !v.IsNull() && len(v.AsString()) > maxKeyBytes {
		stop(at, invalidValue, "This key has %d bytes: use at most %d.", len(v.AsString()), maxKeyBytes)
	}
}

// asNumber converts what HCL would convert by itself, without looking at how
// large it is.
func (e *metered) asNumber(v cty.Value) cty.Value {
	if v.IsNull() || !v.IsKnown() || (v.Type() != cty.Number && v.Type() != cty.String) {
		return v // which HCL refuses, or leaves unknown
	}
	if v.Type() == cty.String {
		if len(v.AsString()) > expr.MaxNumberText {
			stop(e.Range(), wrongType, "A number is needed, but this is a string of %d bytes.", len(v.AsString()))
		}
		number, err := convert.Convert(v, cty.Number)
		if err != nil {
			return v
		}
		v = number
	}
	if problem := expr.CheckMagnitude(v); problem != "" {
		stop(e.Range(), invalidValue, "%s", problem)
	}
	if e.divisor && v.AsBigFloat().Sign() == 0 {
		stop(e.Range(), "Division by zero", "The divisor is zero.")
	}
	return v
}

// conditional evaluates the chosen branch alone. HCL's own evaluates both, and
// makes their types the same, which takes very long for some.
type conditional struct {
	*hclsyntax.ConditionalExpr
	env *env
}

func (e *conditional) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	condition, diags := e.Condition.Value(ctx)
	if diags.HasErrors() {
		return cty.DynamicVal, diags
	}
	if !condition.IsKnown() {
		return cty.DynamicVal, nil
	}
	if e.env.marks.isMarked(condition) {
		return e.env.deferCondition(e.ConditionalExpr, condition, ctx)
	}
	yes, err := convert.Convert(condition, cty.Bool)
	if err != nil || yes.IsNull() {
		return cty.DynamicVal, hcl.Diagnostics{{
			Severity: hcl.DiagError, Summary: wrongType, Subject: e.Condition.Range().Ptr(),
			Detail: "A condition must be true or false, but this is " + typeName(condition) + ".",
		}}
	}
	if yes.True() {
		return e.TrueResult.Value(ctx)
	}
	return e.FalseResult.Value(ctx)
}

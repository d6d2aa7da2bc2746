package jobspec

import (
	"fmt"
	"maps"
	"math/big"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/fsm/model"
)

// placingBlocks are the blocks of a job or a task about the nodes that take its
// work. They have no names: validation counts them.
type placingBlocks map[string]*fields

// decodePlacing reads one of the blocks.
func (f *fields) decodePlacing(block *hcl.Block, p *model.Placing, at placingBlocks) {
	switch block.Type {
	case "constraint":
		b := f.child(block)
		at[fmt.Sprintf("constraint[%d]", len(p.Constraints))] = b
		p.Constraints = append(p.Constraints, b.constraint())
	case "affinity":
		b := f.child(block)
		at[fmt.Sprintf("affinity[%d]", len(p.Affinities))] = b
		p.Affinities = append(p.Affinities, model.Affinity{Constraint: b.constraint(), Weight: b.points(-model.MaxPreference)})
	case "spread":
		b := f.child(block)
		at[fmt.Sprintf("spread[%d]", len(p.Spreads))] = b
		p.Spreads = append(p.Spreads, model.Spread{Attribute: b.text("attribute"), Weight: b.points(1)})
		b.failIfIncomplete("attribute")
	}
}

func (f *fields) constraint() model.Constraint {
	c := model.Constraint{
		Attribute: f.text("attribute"),
		Operator:  f.word("operator"),
		Values:    f.texts("values", true),
	}
	if value := f.literal("value"); value != nil {
		c.Value = *value
	}
	f.failIfIncomplete("attribute")
	for _, name := range []string{"", "operator", "value", "values"} {
		if f.failed[name] { // what the others should be is then unknown
			f.fail("value", "values")
		}
	}
	if !f.has("value") && !f.has("values") && f.ok() {
		f.errorAt("", f.header, "Missing value", `A constraint needs a value to compare its attribute with: write value = "...", or values = [...] with the operator "in".`)
		f.fail("value", "values")
	}
	return c
}

// points reads a weight of a preference: not 0, from low to the limit.
func (f *fields) points(low int) int {
	n, given := f.between("weight", int64(low), model.MaxPreference)
	if given && n == 0 {
		f.errorf("weight", invalidValue, "A weight of 0 has no effect. Remove the block.")
	}
	return int(n)
}

// between reads a whole number within bounds, and tells one that was given.
func (f *fields) between(name string, low, high int64) (n int64, given bool) {
	v, ok := f.number(name)
	if !ok {
		return 0, false
	}
	n, accuracy := v.AsBigFloat().Int64()
	if accuracy != big.Exact || n < low || n > high {
		f.errorf(name, invalidValue, "%s must be a whole number from %d to %d.", name, low, high)
		return 0, false
	}
	return n, true
}

// priority reads a number of which 0 is one; nil means that there is none.
func (f *fields) priority() *int {
	n, given := f.between("priority", 0, model.MaxPriority)
	if !given {
		return nil
	}
	return new(int(n))
}

// poolUses reads pool = "db", or pools = { db = 2 }.
func (f *taskBlock) poolUses() []model.PoolUse {
	if f.has("pool") && f.has("pools") {
		f.errorf("pools", invalidValue, "A task cannot have both pool and pools. List all of its pools in pools.")
		return nil
	}
	if name, given := f.givenText("pool"); given {
		return []model.PoolUse{{Name: name, Weight: 1}}
	}
	v, ok := f.value("pools")
	if !ok {
		return nil
	}
	if !v.Type().IsObjectType() && !v.Type().IsMapType() {
		f.errorf("pools", wrongType, "pools must be a map of numbers, such as { db = 2 }, but this is %s.", typeName(v))
		return nil
	}
	weights := v.AsValueMap()
	var uses []model.PoolUse
	for _, name := range slices.Sorted(maps.Keys(weights)) {
		w := weights[name]
		if w.IsNull() || w.Type() != cty.Number {
			f.errorAt("pools", f.item("pools", name), wrongType, "A task's share of a pool must be a number, but this is %s.", typeName(w))
			return nil
		}
		n, accuracy := w.AsBigFloat().Int64()
		if accuracy != big.Exact || n < 1 || n > model.MaxPoolLimit {
			f.errorAt("pools", f.item("pools", name), invalidValue, "A task's share of a pool must be a whole number from 1 to %d.", model.MaxPoolLimit)
			return nil
		}
		uses = append(uses, model.PoolUse{Name: name, Weight: int(n)})
	}
	return uses
}

// poolPlace returns where a task names a pool.
func (f *taskBlock) poolPlace(name string) hcl.Range {
	if f.has("pool") {
		return f.at("pool")
	}
	return f.item("pools", name)
}

package jobspec

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/rota-scheduler/rota/fsm/model"
)

func (j *jobBlock) decodeParam(block *hcl.Block) {
	f := j.child(block)
	name := block.Labels[0]
	for i := range j.spec.Params {
		if j.spec.Params[i].Name == name {
			j.errorAt("", block.DefRange, "Duplicate param", "The job already has a param %q, at %s.", name, place(j.params[i].header))
			return
		}
	}
	p := model.Param{
		Name:        name,
		Type:        f.paramType(),
		Description: f.text("description"),
		Default:     f.literal("default"),
		Required:    f.flag("required"),
		OneOf:       f.texts("one_of", true),
		Pattern:     f.text("pattern"),
		FreeText:    f.flag("free_text"),
		Sensitive:   f.flag("sensitive"),
	}
	if !f.ok() { // whether the default fits the rest is then unknown
		f.fail("default")
	}
	j.spec.Params = append(j.spec.Params, p)
	j.params = append(j.params, f)
}

// paramType reads a type, as a bare word as in a variable block, or in quotes.
func (f *fields) paramType() string {
	if attr := f.attrs["type"]; attr != nil {
		word := hcl.ExprAsKeyword(attr.Expr)
		if slices.Contains(model.Choices("type"), word) {
			return word
		}
	}
	return f.word("type")
}

// literal reads a string, number or bool as text; nil means that there is none.
func (f *fields) literal(name string) *string {
	v, ok := f.value(name)
	if !ok {
		return nil
	}
	if !v.Type().IsPrimitiveType() {
		f.errorf(name, wrongType, "%s must be a string, a number or a bool, but this is %s.", name, typeName(v))
		return nil
	}
	text, err := convert.Convert(f.env.written.fit(v, cty.String), cty.String)
	if err != nil {
		f.errorf(name, wrongType, "%s", sentence(err.Error()))
		return nil
	}
	return new(text.AsString())
}

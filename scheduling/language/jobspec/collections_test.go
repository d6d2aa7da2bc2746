package jobspec

import (
	"fmt"
	"strings"
	"testing"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
	"pgregory.net/rapid"
)

func drawType(t *rapid.T, depth int) cty.Type {
	switch kind := rapid.IntRange(0, min(2+5*depth, 7)).Draw(t, "kind"); kind {
	case 3:
		return cty.List(drawType(t, depth-1))
	case 4:
		return cty.Set(drawType(t, depth-1))
	case 5:
		return cty.Map(drawType(t, depth-1))
	case 6:
		return cty.Object(map[string]cty.Type{"k0": drawType(t, depth-1)})
	case 7:
		return cty.Tuple([]cty.Type{drawType(t, depth-1)})
	default:
		return []cty.Type{cty.String, cty.Number, cty.Bool}[kind]
	}
}

// drawValue returns a value as a job file would write it, which usually can be converted to the type.
func drawValue(t *rapid.T, want cty.Type) cty.Value {
	if want.IsPrimitiveType() || rapid.IntRange(0, 19).Draw(t, "misfit") == 19 {
		return rapid.SampledFrom([]cty.Value{cty.StringVal("1"), cty.NumberIntVal(2), cty.True, cty.StringVal("x"), cty.NullVal(cty.DynamicPseudoType)}).Draw(t, "value")
	}
	if want.IsObjectType() {
		return cty.ObjectVal(map[string]cty.Value{"k0": drawValue(t, want.AttributeType("k0")), "other": cty.True})
	}
	if want.IsTupleType() {
		return cty.TupleVal([]cty.Value{drawValue(t, want.TupleElementType(0))})
	}
	var elements []cty.Value
	attributes := map[string]cty.Value{}
	for i := range rapid.IntRange(0, 3).Draw(t, "length") {
		elements = append(elements, drawValue(t, want.ElementType()))
		attributes[fmt.Sprint("k", i)] = elements[i]
	}
	if want.IsMapType() {
		return cty.ObjectVal(attributes)
	}
	return cty.TupleVal(elements)
}

func TestCollectingDoesNotChangeAConversion(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		kind := drawType(t, 3)
		v := drawValue(t, kind)
		want, wantErr := convert.Convert(v, kind)
		collected := collect(v, kind)
		got, err := convert.Convert(collected, kind)
		if (err == nil) != (wantErr == nil) || err == nil && !got.RawEquals(want) {
			t.Fatalf("%#v as %#v: got %#v, %v; want %#v, %v", v, kind, got, err, want, wantErr)
		}
		if err == nil && kind.IsListType() && collected.Type().IsTupleType() && collected.LengthInt() > 0 {
			t.Fatalf("%#v as %#v: the slow conversion of the tuple is left to cty", v, kind)
		}
	})
}

// The stored form of a job must not depend on how its lists are converted.
func TestAPostponedCallKeepsItsArguments(t *testing.T) {
	file := "job \"a\" {\n  task \"t\" {\n    command = \"/bin/echo\"\n    args = [join(run.id, [" + strings.Repeat(`"a", `, 100) + "1, true])]\n  }\n}\n"
	content, diags := decode([]Source{{Name: "x", Bytes: []byte(file)}}, Options{}, testWork)
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	if source := content.Jobs[0].Tasks[0].Exprs[0].Source; !strings.Contains(source, `"a", 1, true]`) {
		t.Errorf("stored as %s", source)
	}
}

// BenchmarkLongLists reads files that convert a long list. Ten times the elements must take about ten times as long.
func BenchmarkLongLists(b *testing.B) {
	for name, text := range map[string]string{
		"join":     `locals { x = join("", LIST) }`,
		"zipmap":   `locals { x = zipmap(LIST, LIST) }`,
		"expanded": `locals { x = join("", [LIST]...) }`,
		"tuple":    "variable \"v\" {\n  type = tuple([list(string)])\n  default = [LIST]\n}",
		"lookup":   "variable \"v\" {\n  type = map(list(string))\n  default = {}\n}\nlocals { x = lookup(var.v, \"k\", LIST) }",
		"variable": "variable \"v\" {\n  type = map(object({ a = list(string) }))\n  default = { k = { a = LIST } }\n}",
	} {
		for _, length := range []int{4_000, 40_000} {
			file := strings.ReplaceAll(text, "LIST", "["+strings.Repeat(`"a", `, length)+"]") + "\njob \"a\" {\n  task \"t\" { driver = \"noop\" }\n}\n"
			b.Run(fmt.Sprintf("%s/%d", name, length), func(b *testing.B) {
				for b.Loop() {
					if _, diags := decode([]Source{{Name: "x", Bytes: []byte(file)}}, Options{}, maxWork); diags.HasErrors() {
						b.Fatal(diags)
					}
				}
			})
		}
	}
}

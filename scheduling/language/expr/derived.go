package expr

import (
	"slices"
	"strconv"

	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/fsm/mask"
)

// DerivedSecrets returns the values that the expressions have so far computed from the given secrets, such as a field of
// a JSON output. The caller must mask them too.
func (e *Evaluator) DerivedSecrets(secrets []string) (derived []string) {
	if len(secrets) == 0 || len(e.results) == 0 {
		return nil
	}
	computed := map[string][]string{} // by the text that they were computed from
	for _, r := range e.results {
		for _, piece := range r.pieces {
			for _, from := range piece.From {
				computed[r.inputs[from]] = append(computed[r.inputs[from]], piece.Text)
			}
		}
		for _, number := range append(slices.Clip(r.numbers), r.value) {
			if number.Type() != cty.Number || number.IsNull() {
				continue
			}
			whole, _ := number.AsBigFloat().Int64()
			for _, input := range r.inputs {
				computed[input] = append(computed[input], strconv.FormatInt(whole, 10))
			}
		}
	}
	set := mask.New(slices.Clone(secrets))
	for input, values := range computed {
		derived = append(derived, set.Derived(input, values...)...)
	}
	return derived
}

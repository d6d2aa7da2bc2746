package model

import "testing"

func TestURLEncodingNeedsItsFormat(t *testing.T) {
	for source, want := range map[string]bool{
		`upper(urlencode(run.id))`: true, `urlencode /* */ (run.id)`: true, `params.urlencode ? "application/x-www-form-urlencoded" : ""`: false,
	} {
		spec := JobSpec{Tasks: []Task{{Exprs: []Expr{{Source: source}}}}}
		if FeatureURLEncoding.InFormat(spec.Format()) != want {
			t.Errorf("%s needs format %d", source, spec.Format())
		}
	}
}

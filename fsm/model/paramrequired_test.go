package model

import "testing"

func TestARequiredParamRefusesAnEmptyValue(t *testing.T) {
	for _, c := range []struct {
		param   Param
		refused bool
	}{
		{Param{Name: "p", Required: true}, true},
		{Param{Name: "p", Required: true, Pattern: ".*"}, false},
		{Param{Name: "p", Required: true, OneOf: []string{"", "a"}}, false},
		{Param{Name: "p", Default: new("a")}, false},
	} {
		spec, given := &JobSpec{Name: "j", Params: []Param{c.param}}, map[string]string{"p": ""}
		if _, err := spec.ResolveParams(given); (err != nil) != c.refused {
			t.Errorf("%+v: %v", c.param, err)
		}
		if _, err := spec.ResolveLoggedParams(given); err != nil {
			t.Errorf("%+v in an existing log: %v", c.param, err)
		}
	}
}

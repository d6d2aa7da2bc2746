package runs

import (
	"maps"
	"testing"

	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
)

// TestParamsAsWritten: a version is no number to compute with.
func TestParamsAsWritten(t *testing.T) {
	var body api.StartRun
	if err := decode.JSON([]byte(`{"params":{"version":3.10,"rows":1e3,"id":12345678901234567890123,"on":true}}`), &body); err != nil {
		t.Fatal(err)
	}
	got, err := decode.Params(body.Params)
	want := map[string]string{"version": "3.10", "rows": "1e3", "id": "12345678901234567890123", "on": "true"}
	if !maps.Equal(got, want) || err != nil {
		t.Errorf("got %v, %v", got, err)
	}
}

func TestParamsMustBeUTF8(t *testing.T) {
	for body, valid := range map[string]bool{
		"name=M%FCller": false, "{\"name\": \"M\xfcller\"}": false, `{"name": "M\udcfcller"}`: false,
		"name=M%C3%BCller": true, `{"name": "\ufffd\ud83d\ude00"}`: true,
	} {
		if params, err := decode.Params(parseCallBody([]byte(body)).fields); (err == nil) != valid {
			t.Errorf("%q: got %q, %v", body, params, err)
		}
	}
}

package httpapi

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestTheTermsOfABulkPause(t *testing.T) {
	const path = "/v1/pause?namespace=default&"
	w := newWorld(t)
	wantError(t, w.call("POST", path+"for=2h", nil), 409, api.CodeUpgrading, "needs log format")
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	for query, want := range map[string]string{
		"for=":                 "for: ",
		"for=0s":               "from 1s",
		"for=-1h":              "for: ",
		"for=90000d":           "for: ",
		"pause_reason=a%1B[2J": "control character",
		"pause_reason=" + strings.Repeat("x", 257): "at most 256",
	} {
		if rec := w.call("POST", path+query, nil); rec.Code/100 != 4 || !strings.Contains(rec.Body.String(), want) {
			t.Errorf("%s: got %d %s, want a refusal with %q", query, rec.Code, rec.Body, want)
		}
	}
	rec := w.call("POST", path+"for=1d&pause_reason=freeze", nil)
	if pauses := w.store.Settings().Pauses; len(pauses) != 1 || pauses[0].Reason != "freeze" || pauses[0].Until != pauses[0].At.Add(model.Day) {
		t.Errorf("the pauses are %+v after the response %s", pauses, rec.Body)
	}
}

package troubleshoot

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestHealthKeepsTextAsText: what a job or a receiver has written means nothing to terminals, nor to Nagios.
func TestHealthKeepsTextAsText(t *testing.T) {
	const text = "a|b\n\x1b[2J end"
	h := api.ClusterHealth{Status: api.HealthDegraded, Summary: text, Findings: []api.Finding{
		{Text: text, Advice: text, Count: 9, Problems: []api.Problem{{Text: text}, {Text: text}}},
	}}
	var out app.Output
	writeHealth(&out, &h, true)
	first, rest, _ := strings.Cut(out.String(), "\n")
	if strings.ContainsAny(out.String(), "|\x1b") || !strings.HasSuffix(first, "end") || !strings.HasSuffix(rest, "and 7 more\n") {
		t.Errorf("%q", out.String())
	}
}

func TestHealthListsChecksThatAreOKOnlyOnRequest(t *testing.T) {
	h := api.ClusterHealth{Status: api.HealthDegraded, Findings: []api.Finding{
		{Check: "disks", Status: api.HealthDegraded}, {Check: "leader", Status: api.HealthOK},
	}}
	for _, all := range []bool{false, true} {
		var out app.Output
		writeHealth(&out, &h, all)
		if text := out.String(); !strings.Contains(text, "disks") || strings.Contains(text, "leader") != all || strings.Contains(text, "1 of 2") == all {
			t.Errorf("all = %v: got %q", all, text)
		}
	}
}
